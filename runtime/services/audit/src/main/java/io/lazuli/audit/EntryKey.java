package io.lazuli.audit;

import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * The key of an entry's row, which orders the log. It is unique among all nodes and clouds, so a row that is written or restored
 * twice is one row.
 *
 * @param writer is random for each life of a node
 * @param number counts the entries of that life
 */
record EntryKey(long atMillis, long writer, long number) {

    private static final int BYTES = 3 * Long.BYTES;

    /** Before all entries of that moment. */
    static byte[] first(long atMillis) {
        return new EntryKey(Math.max(0, atMillis), 0, 0).bytes();
    }

    static EntryKey of(byte[] key) {
        ByteBuffer in = ByteBuffer.wrap(key);
        return new EntryKey(in.getLong(), in.getLong(), in.getLong());
    }

    /** @throws IllegalArgumentException unless given the text form */
    static EntryKey parse(String text) {
        if (text.length() != 2 * BYTES) {
            throw new IllegalArgumentException("the id of an entry has " + 2 * BYTES + " hexadecimal digits");
        }
        return of(HexFormat.of().parseHex(text));
    }

    byte[] bytes() {
        return ByteBuffer.allocate(BYTES).putLong(atMillis).putLong(writer).putLong(number).array();
    }

    @Override
    public String toString() {
        return HexFormat.of().formatHex(bytes());
    }
}
