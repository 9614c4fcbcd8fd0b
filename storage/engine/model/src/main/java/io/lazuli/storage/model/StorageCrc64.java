package io.lazuli.storage.model;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.Arrays;

/**
 * The checksum of {@code x-ms-content-crc64}: reflected polynomial 0x9A6C9329AC4BC9B5, begun with and at last exclusive-ored with all
 * ones (known as CRC-64/NVME). Takes eight bytes at a time by eight tables. Not for several threads at once.
 *
 * <p>Long input is first divided by a multiple of the polynomial that has few terms, and only the remainder goes through the
 * tables. That needs nothing but exclusive-ors of whole words (Russell, "Chorba: A novel CRC32 implementation", 2024).
 *
 * <p>In headers it is the Base64 of {@link #bytes}: the lowest byte first.
 */
public final class StorageCrc64 {

    public static final int BYTES = Long.BYTES;

    private static final long POLYNOMIAL = 0x9A6C9329AC4BC9B5L;
    private static final long[][] TABLES = tables();
    /** The degree of the multiple in {@link #carried}. */
    private static final int REMAINDER_WORDS = 820;
    private static final int MIN_DIVIDED_WORDS = 3 * REMAINDER_WORDS;
    /** A block and the words before it fit into the processor's first cache. */
    private static final int BLOCK_WORDS = 2048;

    private long register = -1;

    /** Takes the bytes from position to limit, which are then read. */
    public void update(ByteBuffer bytes) {
        ByteOrder order = bytes.order();
        bytes.order(ByteOrder.LITTLE_ENDIAN);
        long crc = register;
        int at = bytes.position();
        int end = bytes.limit();
        if ((end - at) / Long.BYTES >= MIN_DIVIDED_WORDS) {
            crc = byDivision(crc, bytes.asLongBuffer());
            at = end - (end - at) % Long.BYTES;
        }
        for (int last = end - Long.BYTES; at <= last; at += Long.BYTES) {
            crc = word(crc ^ bytes.getLong(at));
        }
        for (; at < end; at++) {
            crc = crc >>> 8 ^ TABLES[0][(int) (crc ^ bytes.get(at)) & 0xFF];
        }
        register = crc;
        bytes.order(order).position(end);
    }

    /** Of all that was taken so far. */
    public long value() {
        return ~register;
    }

    public static long of(byte[] bytes) {
        StorageCrc64 crc = new StorageCrc64();
        crc.update(ByteBuffer.wrap(bytes));
        return crc.value();
    }

    /** As headers have it, before Base64. */
    public static byte[] bytes(long value) {
        return ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(value).array();
    }

    private static long word(long word) {
        return TABLES[7][(int) word & 0xFF]
                ^ TABLES[6][(int) (word >>> 8) & 0xFF]
                ^ TABLES[5][(int) (word >>> 16) & 0xFF]
                ^ TABLES[4][(int) (word >>> 24) & 0xFF]
                ^ TABLES[3][(int) (word >>> 32) & 0xFF]
                ^ TABLES[2][(int) (word >>> 40) & 0xFF]
                ^ TABLES[1][(int) (word >>> 48) & 0xFF]
                ^ TABLES[0][(int) (word >>> 56)];
    }

    /** The register after all these words. The window begins with the last words of the quotient so far. */
    private static long byDivision(long register, LongBuffer words) {
        long[] window = new long[REMAINDER_WORDS + BLOCK_WORDS];
        // This place is carried into the first word and into no other.
        window[0] = register;
        while (words.remaining() > REMAINDER_WORDS) {
            int count = Math.min(BLOCK_WORDS, words.remaining() - REMAINDER_WORDS);
            words.get(window, REMAINDER_WORDS, count);
            divide(window, REMAINDER_WORDS + count);
            System.arraycopy(window, count, window, 0, REMAINDER_WORDS);
        }
        Arrays.fill(window, REMAINDER_WORDS, 2 * REMAINDER_WORDS, 0);
        long crc = 0;
        for (int at = REMAINDER_WORDS; at < 2 * REMAINDER_WORDS; at++) {
            crc = word(crc ^ words.get() ^ carried(window, at));
        }
        return crc;
    }

    private static void divide(long[] window, int end) {
        for (int at = REMAINDER_WORDS; at < end; at++) {
            window[at] ^= carried(window, at);
        }
    }

    /**
     * What earlier words of the quotient add at this place. The polynomial divides x^820 plus x^(820 - d) for these distances d.
     * Squaring that six times makes words of the bits.
     */
    private static long carried(long[] window, int at) {
        return window[at - 109] ^ window[at - 437] ^ window[at - 509] ^ window[at - 546] ^ window[at - 580]
                ^ window[at - 746] ^ window[at - 763] ^ window[at - 790] ^ window[at - REMAINDER_WORDS];
    }

    private static long[][] tables() {
        long[][] tables = new long[Long.BYTES][256];
        for (int i = 0; i < 256; i++) {
            long crc = i;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 1) == 0 ? crc >>> 1 : crc >>> 1 ^ POLYNOMIAL;
            }
            tables[0][i] = crc;
        }
        for (int table = 1; table < tables.length; table++) {
            for (int i = 0; i < 256; i++) {
                long before = tables[table - 1][i];
                tables[table][i] = before >>> 8 ^ tables[0][(int) before & 0xFF];
            }
        }
        return tables;
    }
}
