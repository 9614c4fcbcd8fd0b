package io.lazuli.storage.store.salvage;

import java.util.Arrays;
import java.util.Comparator;

/**
 * What RocksDB keeps of one put or deletion. Of the changes of a key the one with the highest sequence number counts.
 *
 * @param value of a deleted range the key behind it
 */
record Change(byte[] key, long sequence, int type, byte[] value) {

    static final int DELETE = 0;
    static final int PUT = 1;
    static final int DELETE_RANGE = 0xF;
    /** In table files and their list, a key ends with its type and sequence number. */
    static final int KEY_TRAILER_BYTES = Long.BYTES;

    /** By key, and of one key the newest first. */
    static final Comparator<Change> ORDER = Comparator.comparing(Change::key, Arrays::compareUnsigned)
            .thenComparing(Comparator.comparingLong(Change::sequence).reversed());

    static Change of(byte[] keyWithTrailer, byte[] value) {
        int length = keyWithTrailer.length - KEY_TRAILER_BYTES;
        long trailer = Bytes.littleEndian(keyWithTrailer).getLong(length);
        return new Change(Arrays.copyOf(keyWithTrailer, length), trailer >>> Byte.SIZE, (int) trailer & 0xFF, value);
    }
}
