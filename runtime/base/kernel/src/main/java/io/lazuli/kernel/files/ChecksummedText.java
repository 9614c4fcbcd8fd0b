package io.lazuli.kernel.files;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.CRC32C;

/** The text of a small file behind a first line with its CRC-32C, so that a changed or shortened file is noticed. */
public final class ChecksummedText {

    private static final String TAG = "crc32c ";

    private ChecksummedText() {}

    public static String wrap(String text) {
        return TAG + Integer.toHexString(checksum(text)) + "\n" + text;
    }

    /** Whether the content begins as {@link #wrap} begins it. */
    public static boolean isWrapped(String content) {
        return content.startsWith(TAG);
    }

    /** The text, or empty if the content is not what {@link #wrap} has made. */
    public static Optional<String> unwrap(String content) {
        String text = content.substring(content.indexOf('\n') + 1);
        return wrap(text).equals(content) ? Optional.of(text) : Optional.empty();
    }

    /** The CRC-32C of the text in UTF-8. */
    public static int checksum(String text) {
        CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        return (int) checksum.getValue();
    }
}
