package io.lazuli.service.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.kernel.Blocking;
import io.lazuli.storage.journal.ClaimedRows;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.model.RowScanner;
import io.lazuli.storage.model.RowWriter;
import io.lazuli.storage.store.Increment;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A partition in group 0 in which the restore of one item notes how far it is and what it has written. Each call of the restore
 * claims it, which fences the call before, on whatever node that ran. All methods block.
 *
 * <pre>
 * 'a'      version(1)=1 phase revision(8) attempt
 * 'n' ...  the restore's notes
 * </pre>
 */
public final class AttemptRows {

    /** The name of the item follows. */
    public static final String PREFIX = "restore of ";

    private static final byte VERSION = 1;
    private static final byte[] KEY = {'a'};
    private static final byte[] NOTES = {'n'};

    /** The names are stored. */
    public enum Phase { FILLING, PUBLISHING, FINISHED }

    /**
     * @param attempt empty if there is none
     * @param revision of a deployment's name when publishing began
     */
    public record Progress(String attempt, Phase phase, long revision) {

        static final Progress NONE = new Progress("", Phase.FILLING, 0);
    }

    private final RowStore store;
    private final PartitionId partition;
    private final ClaimedRows rows;
    private Progress progress;

    /** @param item names the partition */
    public AttemptRows(RowStore store, String item) {
        this.store = store;
        this.partition = partition(item);
        this.rows = Blocking.await(ClaimedRows.claim(store, partition, Thread::startVirtualThread));
        this.progress = decode(Blocking.await(rows.get(KEY)));
    }

    /** Without a claim. */
    public static Progress peek(RowStore store, String item) {
        return decode(Blocking.await(store.get(partition(item), KEY, ReadPoint.latest())));
    }

    /** Does not fence a later attempt. @throws BackupException if this one has ended */
    public static AttemptRows of(RowStore store, String item, String attempt) {
        return find(store, item, attempt)
                .orElseThrow(() -> new BackupException(Reason.GONE, "the restore of " + item + " was begun anew or given up"));
    }

    public static Optional<AttemptRows> find(RowStore store, String item, String attempt) {
        return Optional.of(peek(store, item)).filter(seen -> seen.attempt().equals(attempt))
                .map(seen -> new AttemptRows(store, item)).filter(claimed -> claimed.progress.attempt().equals(attempt));
    }

    public Progress progress() {
        return progress;
    }

    public ClaimedRows notes() {
        return rows.below(NOTES);
    }

    /** Adds to the counters of group 0, unless a later call has claimed the rows. */
    public void add(List<Increment> increments) {
        Blocking.await(store.commit(new RowBatch(partition, rows.epoch(), List.of(), increments)));
    }

    /** Ends the attempt before, lets {@code cleanUp} remove what that has left, and returns the id of a new one. */
    public String restart(Runnable cleanUp) {
        set(new Progress("", progress.phase(), progress.revision()));
        cleanUp.run();
        set(new Progress(UUID.randomUUID().toString(), Phase.FILLING, 0));
        return progress.attempt();
    }

    public void advance(Phase phase, long revision) {
        set(new Progress(progress.attempt(), phase, revision));
    }

    /** @throws BackupException once {@code finish} has begun to publish */
    public void requireFilling() {
        if (progress.phase() != Phase.FILLING) {
            throw new BackupException(Reason.GONE, "the restore takes no more entries");
        }
    }

    private void set(Progress next) {
        byte[] value = new RowWriter(VERSION).text(next.phase().name()).longs(next.revision()).text(next.attempt()).bytes();
        Blocking.await(rows.commit(List.of(new RowOp.Put(KEY, value))));
        progress = next;
    }

    private static Progress decode(Optional<byte[]> row) {
        return row.map(value -> new RowScanner(value, VERSION)).map(in -> {
            Phase phase = Phase.valueOf(in.text());
            long revision = in.longs();
            return new Progress(in.text(), phase, revision);
        }).orElse(Progress.NONE);
    }

    private static PartitionId partition(String item) {
        return new PartitionId(0, PartitionKind.MAP, PREFIX + item);
    }
}
