package io.lazuli.storage.store.salvage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A file {@code *.log} of RocksDB. Each record is a batch: a sequence number, a count, and so many changes. */
final class WriteAheadLog {

    private static final int DELETE_IN_FAMILY = 4;
    private static final int PUT_IN_FAMILY = 5;
    private static final int DELETE_RANGE_IN_FAMILY = 0xE;

    private WriteAheadLog() {}

    /** Tells the sound changes of the default column family. Returns whether the file has no other than sound records. */
    static boolean read(Path file, Consumer<Change> changes) throws IOException {
        return RecordFile.read(file, batch -> {
            long first = batch.getLong();
            int count = batch.getInt();
            for (int i = 0; i < count; i++) {
                int tag = batch.get();
                int type = switch (tag) {
                    case Change.DELETE, DELETE_IN_FAMILY -> Change.DELETE;
                    case Change.PUT, PUT_IN_FAMILY -> Change.PUT;
                    case Change.DELETE_RANGE, DELETE_RANGE_IN_FAMILY -> Change.DELETE_RANGE;
                    default -> throw new IllegalStateException(file + " has a change of the unknown type " + tag);
                };
                long family = tag == type ? 0 : Bytes.varint(batch);
                byte[] key = Bytes.string(batch);
                byte[] value = type == Change.DELETE ? new byte[0] : Bytes.string(batch);
                if (family == 0) {
                    changes.accept(new Change(key, first + i, type, value));
                }
            }
        });
    }
}
