package io.lazuli.backup.pack;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A POSIX ustar archive of regular files, in memory. For one thread. */
final class TarBuilder {

    private static final int BLOCK_BYTES = 512;
    private static final int END_BYTES = 2 * BLOCK_BYTES;
    /** 2000-01-01 for all members; tar warns of 1970. */
    private static final long MODIFIED_SECONDS = 946_684_800;

    private final int expectedBytes;
    private byte[] bytes = new byte[END_BYTES];
    private int usedBytes;

    /** @param expectedBytes the buffer grows beyond this only as far as it must */
    TarBuilder(int expectedBytes) {
        this.expectedBytes = expectedBytes;
    }

    /** What a member of this length adds to an archive. */
    static int memberBytes(int lengthBytes) {
        return BLOCK_BYTES + Math.ceilDiv(lengthBytes, BLOCK_BYTES) * BLOCK_BYTES;
    }

    /**
     * @param name ASCII, with at most 155 characters before its last slash and 100 after it
     * @return the offset of the data in the archive
     */
    int add(String name, byte[] data) {
        int neededBytes = lengthBytes() + memberBytes(data.length);
        if (neededBytes > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(neededBytes, Math.min(expectedBytes, 4 * bytes.length)));
        }
        int slash = name.lastIndexOf('/');
        field(0, 100, name.substring(slash + 1));
        octal(100, 8, 0600);
        octal(108, 8, 0);
        octal(116, 8, 0);
        octal(124, 12, data.length);
        octal(136, 12, MODIFIED_SECONDS);
        field(148, 8, " ".repeat(8));
        field(156, 1, "0");
        field(257, 6, "ustar");
        field(263, 2, "00");
        field(345, 155, name.substring(0, Math.max(0, slash)));
        int checksum = 0;
        for (int i = 0; i < BLOCK_BYTES; i++) {
            checksum += bytes[usedBytes + i] & 0xff;
        }
        octal(148, 7, checksum);
        int offset = usedBytes + BLOCK_BYTES;
        System.arraycopy(data, 0, bytes, offset, data.length);
        usedBytes += memberBytes(data.length);
        return offset;
    }

    /** The first {@link #lengthBytes()} are the archive. */
    byte[] bytes() {
        return bytes;
    }

    int lengthBytes() {
        return usedBytes + END_BYTES;
    }

    private void octal(int offset, int width, long value) {
        String digits = Long.toOctalString(value);
        field(offset, width, "0".repeat(width - 1 - digits.length()) + digits + "\0");
    }

    private void field(int offset, int width, String text) {
        if (text.length() > width) {
            throw new IllegalArgumentException("too long for a tar header: " + text);
        }
        System.arraycopy(text.getBytes(StandardCharsets.US_ASCII), 0, bytes, usedBytes + offset, text.length());
    }
}
