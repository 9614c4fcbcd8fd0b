package io.lazuli.storage.store.recovery;

import io.lazuli.storage.store.raft.SalvagedLog;
import io.lazuli.storage.store.raft.StoredLog;
import io.lazuli.storage.store.recovery.GroupHistory.Piece;
import io.lazuli.storage.store.rows.RowDatabase;
import io.lazuli.storage.store.rows.RowStateMachine;
import io.lazuli.storage.store.salvage.KeyRange;
import io.lazuli.storage.store.salvage.SalvagedDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.rocksdb.WriteBatch;

/** Brings a new database to the end of a {@link GroupHistory}. Holds the logs that it has opened. For one thread. */
final class RebuiltRows {

    /** So much is written in one batch. */
    private static final int MAX_RUN_BYTES = 8 << 20;

    private final GroupHistory history;
    private final RowDatabase database;
    private final Map<Path, SalvagedLog> logs = new HashMap<>();
    private int runBytes;

    /** @param database a copy of the history's base if that is sound, else empty */
    RebuiltRows(GroupHistory history, RowDatabase database) {
        this.history = history;
        this.database = database;
    }

    /** For a history that {@linkplain GroupHistory#isExact is exact}. */
    void replay(RowStateMachine machine) throws IOException {
        read(history.baseIndex() + 1, history.lastIndex(), () -> { }, (index, entry) -> {
            runBytes += entry.remaining();
            machine.apply(index, entry);
            if (runBytes >= MAX_RUN_BYTES) {
                machine.flushApplied();
                runBytes = 0;
            }
        });
        machine.flushApplied();
    }

    /** For any other. Returns the keys that may be missing, have older values, or be back after their deletion. */
    List<KeyRange> salvage() throws IOException {
        List<KeyRange> lost = history.isSalvaged() ? copySoundBlocks(history.base().orElseThrow().rows().database()) : List.of();
        if (!lost.isEmpty()) {
            try (GappedReplay replay = GappedReplay.again(database, lost)) {
                read(1, history.baseIndex(), replay::hole, (index, entry) -> replay.apply(entry));
            }
        }
        List<KeyRange> hit = new ArrayList<>(lost);
        boolean mayBeNewer = SurvivingRows.mayHaveLostIndex(lost);
        try (GappedReplay replay =
                GappedReplay.onward(database, key -> !mayBeNewer && lost.stream().noneMatch(range -> range.contains(key)))) {
            read(history.baseIndex() + 1, history.lastIndex(), replay::hole, (index, entry) -> replay.apply(entry));
            replay.finish(history.lastIndex());
            hit.addAll(replay.hit());
        }
        // An entry may have put an older value over one that a missing entry had written.
        if (mayBeNewer && !history.holes().isEmpty() && history.lastIndex() > history.baseIndex()) {
            hit.add(KeyRange.ALL);
        }
        return KeyRange.union(hit);
    }

    private List<KeyRange> copySoundBlocks(Path source) throws IOException {
        SalvagedDatabase salvaged = SalvagedDatabase.ofListedFiles(source);
        try (WriteBatch batch = new WriteBatch()) {
            salvaged.scan(KeyRange.ALL, (key, value) -> {
                GappedReplay.change(() -> batch.put(key, value));
                if (batch.getDataSize() >= MAX_RUN_BYTES) {
                    database.write(batch);
                    batch.clear();
                }
            });
            database.write(batch);
        }
        return salvaged.lost();
    }

    private void read(long first, long last, Runnable atHole, StoredLog.EntryReader reader) throws IOException {
        long next = first;
        for (Piece piece : history.between(first, last)) {
            if (piece.entries().first() > next) {
                atHole.run();
            }
            Path raft = piece.replica().directory().resolve("raft");
            if (!logs.containsKey(raft)) {
                logs.put(raft, SalvagedLog.open(raft));
            }
            logs.get(raft).read(piece.entries(), reader);
            next = piece.entries().last() + 1;
        }
    }
}
