package io.lazuli.admin.proxy;

import io.lazuli.api.ApiException;
import io.lazuli.api.Name;
import io.lazuli.api.server.ServerApi;
import io.lazuli.security.PercentCoding;
import io.lazuli.security.QueryString;
import io.lazuli.security.StorageService;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a request to {@code /api/v1/storage/ACCOUNT/SERVICE/REST?QUERY} asks of a front end. Paths are never normalised,
 * here or there, so {@code ..} is a part of a name and does not lead out of the account.
 *
 * @param rest the path below the account, escaped, without its first slash
 * @param query escaped, without the parameters that are for the proxy
 * @param download whether the answer is an attachment whatever its type
 */
public record StorageTarget(String account, StorageService service, String rest, String query, boolean download) {

    public static final String PREFIX = "/api/v1/storage/";

    private static final Pattern PATH = Pattern.compile(PREFIX + "([^/]*)/(blob|queue|table)(?:/(.*))?", Pattern.DOTALL);
    private static final Pattern NOT_IN_URI = Pattern.compile("[^A-Za-z0-9._~!$&'()*+,;=:@/%-]+");

    /**
     * @param path as in the request line, so also {@code query}, which may be null
     * @throws ApiException 400 or 404
     */
    public static StorageTarget parse(String path, String query) {
        Matcher parts = PATH.matcher(path);
        if (!parts.matches()) {
            throw new ApiException(404, "NotFound", "storage is at " + PREFIX + "ACCOUNT/blob, /queue and /table");
        }
        String account = Name.ACCOUNT.checked(parts.group(1));
        StorageService service = StorageService.valueOf(parts.group(2).toUpperCase(Locale.ROOT));
        String rest = parts.group(3) == null ? "" : parts.group(3);
        boolean download = false;
        StringJoiner passed = new StringJoiner("&");
        try {
            if (!(path + query).chars().allMatch(c -> c < 0x80)) {
                throw new IllegalArgumentException("a character beyond ASCII is not escaped");
            }
            // Browsers write a space in a query as a plus sign.
            QueryString given = QueryString.parse(query == null ? null : query.replace("+", "%20"));
            for (QueryString.Parameter parameter : given.parameters()) {
                switch (parameter.name()) {
                    case "lazuli-path" -> rest = parameter.value();
                    case "project", ServerApi.TICKET_PARAMETER -> { }
                    case "lazuli-download" -> download = parameter.value().equals("1");
                    default -> passed.add(PercentCoding.encode(parameter.name()).replace("%24", "$") + "="
                            + escape(parameter.rawValue()));
                }
            }
            PercentCoding.decode(rest);
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid("the path or the query is malformed: " + e.getMessage());
        }
        return new StorageTarget(account, service, escape(rest), passed.toString(), download);
    }

    /** Escapes what browsers leave as it is although a URI may not have it. Escapes that are there stay. */
    private static String escape(String text) {
        return NOT_IN_URI.matcher(text).replaceAll(found -> PercentCoding.encode(found.group()));
    }

    /** For the request line. */
    String uri() {
        return "/" + account + "/" + rest + (query.isEmpty() ? "" : "?" + query);
    }

    /** Whether a GET of it is Get Messages, which hides the messages that it reads. */
    boolean receivesMessages() {
        int slash = rest.indexOf('/');
        return service == StorageService.QUEUE && slash >= 0 && slash < rest.length() - 1
                && !"true".equalsIgnoreCase(QueryString.parse(query).first("peekonly"));
    }

    boolean waitsForChanges() {
        QueryString parameters = QueryString.parse(query);
        return service == StorageService.BLOB && "changes".equals(parameters.first("comp")) && parameters.first("wait") != null;
    }

    /** Whether it is about a container, queue or table as a whole or about the service, and not about the data in them. */
    public boolean isOfWhole() {
        QueryString parameters = QueryString.parse(query);
        String comp = parameters.first("comp");
        if (service == StorageService.TABLE) {
            return comp != null || rest.matches("(?i)Tables(\\W.*)?");
        }
        return !"batch".equals(comp) && (parameters.first("restype") != null
                || service == StorageService.QUEUE && !rest.matches("[^/]+/.+"));
    }

    /** The last part of a blob's name. */
    String fileName() {
        String name = PercentCoding.decode(rest);
        return name.substring(name.lastIndexOf('/') + 1);
    }
}
