package io.lazuli.storage.store.salvage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * RocksDB's list of the table files that count. Its records add and remove files; each is a row of tagged fields.
 *
 * @param files by their numbers
 */
record Manifest(Map<Long, Listed> files) {

    record Listed(long bytes, KeyRange keys) {}

    private static final int COMPARATOR = 1;
    private static final int LOG_NUMBER = 2;
    private static final int NEXT_FILE = 3;
    private static final int LAST_SEQUENCE = 4;
    private static final int REMOVED_FILE = 6;
    private static final int FORMER_LOG_NUMBER = 9;
    private static final int OLDEST_LOG_NUMBER = 10;
    private static final int ADDED_FILE = 103;
    private static final int HIGHEST_FAMILY = 203;
    /** A tag with this bit has a string that a reader may pass over. */
    private static final int OPTIONAL = 1 << 13;
    private static final int END_OF_FILE_FIELDS = 1;

    /** Of a database with one column family. Empty if it is damaged. */
    static Optional<Manifest> read(Path file) throws IOException {
        Map<Long, Listed> files = new HashMap<>();
        return RecordFile.read(file, edit -> apply(edit, files)) ? Optional.of(new Manifest(files)) : Optional.empty();
    }

    private static void apply(ByteBuffer edit, Map<Long, Listed> files) {
        while (edit.hasRemaining()) {
            int tag = (int) Bytes.varint(edit);
            switch (tag) {
                case LOG_NUMBER, NEXT_FILE, LAST_SEQUENCE, FORMER_LOG_NUMBER, OLDEST_LOG_NUMBER, HIGHEST_FAMILY ->
                        Bytes.varint(edit);
                case REMOVED_FILE -> files.remove(numberBehindLevel(edit));
                case ADDED_FILE -> files.put(numberBehindLevel(edit), listed(edit));
                default -> {
                    if (tag != COMPARATOR && (tag & OPTIONAL) == 0) {
                        throw new IllegalStateException("a MANIFEST has a field with the unknown tag " + tag);
                    }
                    Bytes.string(edit);
                }
            }
        }
    }

    private static long numberBehindLevel(ByteBuffer edit) {
        Bytes.varint(edit);
        return Bytes.varint(edit);
    }

    private static Listed listed(ByteBuffer edit) {
        long bytes = Bytes.varint(edit);
        byte[] first = Change.of(Bytes.string(edit), null).key();
        byte[] last = Change.of(Bytes.string(edit), null).key();
        // The lowest and the highest sequence number.
        Bytes.varint(edit);
        Bytes.varint(edit);
        while (Bytes.varint(edit) != END_OF_FILE_FIELDS) {
            Bytes.string(edit);
        }
        return new Listed(bytes, new KeyRange(first, KeyRange.behind(last)));
    }
}
