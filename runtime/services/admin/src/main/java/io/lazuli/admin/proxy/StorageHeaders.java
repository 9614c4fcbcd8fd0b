package io.lazuli.admin.proxy;

import io.lazuli.api.ApiException;
import io.lazuli.security.PercentCoding;
import io.lazuli.security.SharedAccessSignature;
import io.vertx.core.MultiMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Which headers pass the storage proxy. Only listed ones do: no credentials, cookies, CORS or forwarding headers. */
final class StorageHeaders {

    private static final String COPY_SOURCE = "x-ms-copy-source";
    private static final Set<String> OF_REQUESTS = Set.of(
            "accept", "prefer", "range", "if-match", "if-none-match", "if-modified-since", "if-unmodified-since",
            "content-type", "content-length", "content-md5", "content-encoding", "content-language",
            "dataserviceversion", "maxdataserviceversion", "x-http-method");
    private static final Set<String> OF_ANSWERS = Set.of(
            "etag", "last-modified", "date", "accept-ranges", "retry-after", "preference-applied", "dataserviceversion",
            "content-type", "content-length", "content-md5", "content-encoding", "content-language", "content-range");
    /** The whole value must fit: of a list of types, browsers take the last. */
    private static final Pattern INLINE = Pattern.compile(
            "(?i)(text/plain|image/(png|jpeg|gif|webp|avif|bmp))(\\s*;\\s*charset=(\"[\\w-]+\"|[\\w-]+))?");
    private static final Pattern SOURCE = Pattern.compile("(?:https?://[^/?]+)?(" + StorageTarget.PREFIX + "[^?]*)(?:\\?(.*))?");
    /** Control characters, those that turn the direction of text, and the backslash. */
    private static final Pattern NOT_IN_FILE_NAME = Pattern.compile("[\\p{Cc}\\u202A-\\u202E\\u2066-\\u2069\\\\]");

    private StorageHeaders() {}

    /**
     * @param frontEnd {@code http://host:port}, as the request to it names it
     * @throws ApiException 400 for a copy source that is no blob of the target's account
     */
    static Map<String, String> ofRequest(MultiMap given, StorageTarget target, String frontEnd) {
        Map<String, String> passed = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Map.Entry<String, String> header : given) {
            if (passes(header.getKey(), OF_REQUESTS)) {
                passed.merge(header.getKey(), header.getValue(), (first, second) -> first + "," + second);
            }
        }
        passed.remove("x-ms-date");
        passed.putIfAbsent("x-ms-version", SharedAccessSignature.DEFAULT_VERSION);
        passed.computeIfPresent(COPY_SOURCE, (name, source) -> frontEnd + copySource(source, target).uri());
        // A download that is resumed must not join parts of two versions.
        if (given.get("If-Range") instanceof String validator && passed.containsKey("Range")) {
            passed.putIfAbsent(validator.endsWith("\"") ? "If-Match" : "If-Unmodified-Since", validator);
        }
        return passed;
    }

    /** A source is named by its address at the proxy. So the proxy never makes a node connect to another host. */
    private static StorageTarget copySource(String url, StorageTarget target) {
        Matcher parts = SOURCE.matcher(url);
        StorageTarget source = parts.matches() ? StorageTarget.parse(parts.group(1), parts.group(2)) : null;
        if (source == null || !source.account().equals(target.account()) || source.service() != target.service()) {
            throw ApiException.invalid(
                    COPY_SOURCE + " must be " + StorageTarget.PREFIX + target.account() + "/blob/CONTAINER/NAME here");
        }
        return source;
    }

    /** What a blob says about caching and downloading does not apply here, and comes under the names that set it. */
    static void ofAnswer(MultiMap given, MultiMap passed) {
        for (Map.Entry<String, String> header : given) {
            String name = header.getKey();
            if (passes(name, OF_ANSWERS)) {
                passed.add(name, header.getValue());
            } else if (name.equalsIgnoreCase("Cache-Control") || name.equalsIgnoreCase("Content-Disposition")) {
                passed.add("x-ms-blob-" + name.toLowerCase(Locale.ROOT), header.getValue());
            }
        }
        passed.set("Cache-Control", "no-store");
    }

    /** {@code Content-Disposition} by RFC 6266: only plain text and raster images are shown. The type may be null. */
    static String disposition(StorageTarget target, String contentType) {
        boolean inline = !target.download() && contentType != null && INLINE.matcher(contentType).matches();
        String name = target.fileName().isEmpty() ? "download" : NOT_IN_FILE_NAME.matcher(target.fileName()).replaceAll("_");
        return (inline ? "inline" : "attachment") + "; filename=\"" + name.replaceAll("[^A-Za-z0-9 ._()-]", "_")
                + "\"; filename*=UTF-8''" + PercentCoding.encode(name);
    }

    private static boolean passes(String name, Set<String> listed) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.startsWith("x-ms-") || listed.contains(lower);
    }
}
