package io.lazuli.backup.destination;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.storage.client.BlobCalls;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The URL of a container, taken apart. No message repeats the text, since a secret may be anywhere in a mistyped one.
 *
 * @param url of the container, without a query
 * @param prefix empty, or ends with a slash; not encoded
 * @param signature the query; empty if there is none
 */
record ContainerAddress(String url, String account, String prefix, String signature) {

    private static final String FORMS =
            "write http(s)://HOST/ACCOUNT/CONTAINER or https://ACCOUNT.blob.core.windows.net/CONTAINER";
    /** A scheme, a host without one, or a secret: nobody means a folder by these. */
    private static final Pattern NO_FOLDER = Pattern.compile(
            "^\\s*([a-z][a-z0-9+.-]*://|https?:|[\\w.-]+:\\d+/|\\w+\\.blob\\.core\\.)"
                    + "|[?&]sig=|AccountKey=|UseDevelopmentStorage=",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern CONTAINER = Pattern.compile("(?=.{3,63}$)[a-z0-9]+(-[a-z0-9]+)*");
    private static final int MAX_PORT = 65_535;

    static boolean resemblesOne(String text) {
        return NO_FOLDER.matcher(text).find();
    }

    static ContainerAddress parse(String text) {
        URI uri;
        try {
            uri = new URI(text.strip().replace(" ", "%20"));
        } catch (URISyntaxException e) {
            throw refusal("is malformed (" + e.getReason() + ")");
        }
        String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
        if (!scheme.equals("http") && !scheme.equals("https")) {
            throw refusal("does not begin with http:// or https://");
        }
        if (uri.getHost() == null || uri.getPort() > MAX_PORT || uri.getRawUserInfo() != null || uri.getRawFragment() != null) {
            throw refusal("has no valid host and port, or has a user name or a #");
        }
        String host = uri.getHost().toLowerCase(Locale.ROOT);
        List<String> segments = Arrays.stream(uri.getPath().split("/")).filter(segment -> !segment.isEmpty()).toList();
        int container = host.contains(".blob.") ? 0 : 1;
        if (segments.size() <= container) {
            throw refusal("names no container");
        }
        if (!CONTAINER.matcher(segments.get(container)).matches()) {
            throw refusal("has a container name that is not 3 to 63 small letters, digits and single hyphens");
        }
        if (segments.stream().anyMatch(segment -> segment.matches("\\.\\.?|(?s).*sig=.*"))) {
            throw refusal("has '.', '..' or a signature in its path (a signature follows a '?')");
        }
        String signature = uri.getRawQuery() == null ? "" : uri.getRawQuery();
        if (!signature.isEmpty() && !("&" + signature).contains("&sig=")) {
            throw refusal("has a query without 'sig' (in a shell, put the URL in quotes)");
        }
        String account = container == 0 ? host.replaceFirst("(-secondary)?\\..*", "") : segments.getFirst();
        String prefix = String.join("/", segments.subList(container + 1, segments.size()));
        String path = BlobCalls.path(String.join("/", segments.subList(0, container + 1)));
        return new ContainerAddress(
                scheme + "://" + uri.getRawAuthority() + path, account, prefix.isEmpty() ? "" : prefix + "/", signature);
    }

    /** Of a file, behind {@link #url}. */
    String pathOf(String name) {
        return BlobCalls.path(prefix + name);
    }

    @Override
    public String toString() {
        return prefix.isEmpty() ? url : url + "/" + prefix.substring(0, prefix.length() - 1);
    }

    private static BackupException refusal(String problem) {
        return new BackupException(Reason.FAILED, "the URL of the backups " + problem + ": " + FORMS);
    }
}
