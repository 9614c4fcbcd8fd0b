package io.lazuli.storage.store.recovery;

import io.lazuli.storage.store.files.RocksLibrary;
import io.lazuli.storage.store.rows.RowStateMachine;
import io.lazuli.storage.store.salvage.KeyRange;
import io.lazuli.storage.store.salvage.SalvagedDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * A database of rows in a replica that does not run: its own, or that of its snapshot.
 *
 * @param index the entry that the rows are as of, which was committed. Damaged rows may be newer
 * @param sound whether RocksDB opens it and finds all checksums right; else it has to be salvaged
 * @param soundShare about how much of it can be read, 0 to 1
 */
public record SurvivingRows(Path database, long index, boolean sound, double soundShare) {

    private static final int MAX_OPEN_FILES = 64;

    static {
        RocksLibrary.load();
    }

    /**
     * Reads all of it. Empty if there is no such directory.
     *
     * @param noun what it is called in {@code remarks}, which get what is wrong with it
     * @param assumedIndex it is taken to be at least as new as this, if its own index may be lost
     */
    static Optional<SurvivingRows> read(Path database, long assumedIndex, String noun, List<String> remarks) {
        try (Options options = new Options().setMaxOpenFiles(MAX_OPEN_FILES);
                RocksDB rocks = RocksDB.openReadOnly(options, database.toString())) {
            rocks.verifyChecksum();
            byte[] applied = rocks.get(RowStateMachine.APPLIED_KEY);
            return Optional.of(new SurvivingRows(database, applied == null ? 0 : RowStateMachine.decodeIndex(applied), true, 1));
        } catch (RocksDBException e) {
            remarks.add(noun + " cannot be read whole: " + e.getMessage());
        }
        try {
            SalvagedDatabase salvaged = SalvagedDatabase.ofListedFiles(database);
            salvaged.remarks().forEach(remark -> remarks.add(noun + ": " + remark));
            long[] index = {0};
            salvaged.scan(new KeyRange(RowStateMachine.APPLIED_KEY, KeyRange.behind(RowStateMachine.APPLIED_KEY)),
                    (key, value) -> index[0] = RowStateMachine.decodeIndex(value));
            long atLeast = mayHaveLostIndex(salvaged.lost()) ? assumedIndex : 0;
            return Optional.of(new SurvivingRows(database, Math.max(index[0], atLeast), false, salvaged.soundShare()));
        } catch (IOException e) {
            remarks.add(noun + " cannot be salvaged: " + e);
            return Optional.empty();
        }
    }

    static boolean mayHaveLostIndex(List<KeyRange> lost) {
        return lost.stream().anyMatch(range -> range.contains(RowStateMachine.APPLIED_KEY));
    }

    /** @param later no entry up to it is for the state machine */
    SurvivingRows asOf(long later) {
        return new SurvivingRows(database, Math.max(index, later), sound, soundShare);
    }
}
