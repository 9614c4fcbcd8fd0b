package io.lazuli.volume.snapshot.tar;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;

/** The fields of a ustar header. */
enum Field {
    NAME(0, 100), MODE(100, 8), UID(108, 8), GID(116, 8), SIZE(124, 12), MTIME(136, 12), CHECKSUM(148, 8), TYPE(156, 1),
    LINK_NAME(157, 100), MAGIC(257, 6), VERSION(263, 2), PREFIX(345, 155);

    static final int RECORD_BYTES = 512;

    private static final Pattern OCTAL = Pattern.compile("[0-7]*");

    final int offset;
    final int lengthBytes;

    Field(int offset, int lengthBytes) {
        this.offset = offset;
        this.lengthBytes = lengthBytes;
    }

    static long checksum(byte[] header) {
        long sum = 0;
        for (int i = 0; i < RECORD_BYTES; i++) {
            sum += i >= CHECKSUM.offset && i < TYPE.offset ? ' ' : header[i] & 0xff;
        }
        return sum;
    }

    static int paddingBytes(long lengthBytes) {
        return Math.floorMod(-lengthBytes, RECORD_BYTES);
    }

    /** Each character stands for one byte. */
    String text(byte[] header) {
        return new String(header, offset, lengthBytes, StandardCharsets.ISO_8859_1).split("\0", 2)[0];
    }

    long number(byte[] header) {
        if (header[offset] < 0) {
            // GNU tar writes what does not fit in base 256, and marks it by the first bit.
            byte[] digits = Arrays.copyOfRange(header, offset, offset + lengthBytes);
            digits[0] = (byte) ((byte) (digits[0] << 1) >> 1);
            BigInteger number = new BigInteger(digits);
            if (number.bitLength() < Long.SIZE) {
                return number.longValue();
            }
        }
        String digits = text(header).trim();
        if (!OCTAL.matcher(digits).matches()) {
            throw new IllegalArgumentException("this is no tar archive, or it is damaged");
        }
        return Long.parseLong("0" + digits, 8);
    }

    /** Returns false if it was cut. */
    boolean put(byte[] header, byte[] value) {
        System.arraycopy(value, 0, header, offset, Math.min(value.length, lengthBytes));
        return value.length <= lengthBytes;
    }

    /** Returns false if it does not fit. The field is zero then. */
    boolean put(byte[] header, long value) {
        String octal = Long.toOctalString(value);
        boolean fits = octal.length() < lengthBytes;
        String digits = fits ? octal : "";
        put(header, ("0".repeat(lengthBytes - 1 - digits.length()) + digits).getBytes(StandardCharsets.US_ASCII));
        return fits;
    }
}
