package io.lazuli.storage.client;

import io.lazuli.security.PercentCoding;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes a blob's name into an address that clients and proxies pass on unchanged. They resolve the segments {@code .} and
 * {@code ..} (RFC 3986, 5.2.4), browsers also when the dots are escaped, and some merge or drop empty segments.
 */
public final class BlobPaths {

    private BlobPaths() {}

    /** What follows the container's slash. Slashes stay readable, unless they mark off such a segment. */
    public static String encode(String name) {
        String escaped = PercentCoding.encode(name);
        boolean fragile = Stream.of(name.split("/", -1)).anyMatch(segment -> segment.isEmpty() || isDots(segment));
        return fragile ? escaped : escaped.replace("%2F", "/");
    }

    /** Why no address can lead to this blob; empty if one can. These two names have no slash that could be escaped. */
    public static Optional<String> obstacle(String name) {
        return isDots(name) ? Optional.of("no address can lead to a blob named '" + name + "', because browsers and curl take it "
                + "for a folder; copy it to another name with 'lazuli blob cp'") : Optional.empty();
    }

    private static boolean isDots(String segment) {
        return segment.equals(".") || segment.equals("..");
    }
}
