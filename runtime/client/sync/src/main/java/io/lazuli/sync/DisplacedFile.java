package io.lazuli.sync;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file that was moved aside. Its file name encodes all components, so recovery after a crash needs no records. Pure.
 *
 * @param sha256 the bytes with which it may be dropped
 * @param name where it was; only the end, if all would be too long
 */
record DisplacedFile(Instant since, long number, String sha256, String name) {

    static final String UNKNOWN = "0";
    static final String NAMELESS = "recovered";

    private static final int MAX_ENCODED = 150;
    private static final Pattern FORM = Pattern.compile("(\\d{1,15})-(\\d{1,18})-([0-9a-f]+)-((?:[^%]|%[0-9A-F]{2})+)");

    /** A name that sync has not made stands for a file that must be kept. */
    static DisplacedFile parse(String fileName) {
        Matcher parts = FORM.matcher(fileName);
        if (!parts.matches()) {
            return new DisplacedFile(Instant.EPOCH, 0, UNKNOWN, NAMELESS);
        }
        return new DisplacedFile(
                Instant.ofEpochMilli(Long.parseLong(parts.group(1))), Long.parseLong(parts.group(2)), parts.group(3),
                URLDecoder.decode(parts.group(4), UTF_8));
    }

    String fileName() {
        String kept = encode(name).length() <= MAX_ENCODED ? name : name.substring(SyncPaths.parent(name).length());
        while (encode(kept).length() > MAX_ENCODED) {
            kept = kept.substring(kept.offsetByCodePoints(0, 1));
        }
        return since.toEpochMilli() + "-" + number + "-" + sha256 + "-" + encode(kept);
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("*", "%2A");
    }
}
