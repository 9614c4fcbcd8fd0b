package io.lazuli.storage.store.raft;

import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.files.StoredFiles;
import io.lazuli.storage.store.raft.StoredLog.Position;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file that holds a replica's {@link LogMark} in three slots, each in a page of its own. The live slot is written at each
 * change and not synced. The two others are written in turn and synced, so a power cut leaves one of them whole. The valid
 * slot with the highest sequence number counts. Any thread may use it.
 */
public final class MarkFile implements AutoCloseable {

    static final String NAME = "mark";
    static final int SLOT_BYTES = 4 << 10;
    private static final int SLOTS = 3;
    private static final int LIVE_SLOT = 2;
    private static final Logger log = LoggerFactory.getLogger(MarkFile.class);

    private final Path path;
    private final AtomicReference<LogMark> mark;
    /** Each is the lock of its slots. They are no channels, because an interrupt would close those. */
    private final RandomAccessFile live;
    private final RandomAccessFile durable;
    private final AtomicBoolean syncing = new AtomicBoolean();
    private final AtomicBoolean failing = new AtomicBoolean();
    private long syncedSequence;
    private int nextSlot;

    private MarkFile(Path path, LogMark first) throws IOException {
        this.path = path;
        this.mark = new AtomicReference<>(first);
        this.syncedSequence = first.sequence();
        this.live = new RandomAccessFile(path.toFile(), "rw");
        this.durable = new RandomAccessFile(path.toFile(), "rw");
    }

    /**
     * The mark in the directory of a replica's log, votes and snapshots. Changes no file.
     *
     * @return empty if the replica has none
     * @throws DamagedFileException if no slot is valid
     */
    public static Optional<LogMark> read(Path raft) throws IOException {
        Path file = raft.resolve(NAME);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        byte[] bytes = StoredFiles.read(file);
        return Optional.of(IntStream.range(0, SLOTS).boxed()
                .flatMap(slot -> LogMark.decode(bytes, slot * SLOT_BYTES).stream())
                .max(Comparator.comparingLong(LogMark::sequence))
                .orElseThrow(() -> new DamagedFileException(file, "none of its checksums is right")));
    }

    /** Writes the file anew, which also mends slots that were torn. */
    static MarkFile create(Path raft, LogMark first) throws IOException {
        byte[] bytes = new byte[SLOTS * SLOT_BYTES];
        for (int slot = 0; slot < SLOTS; slot++) {
            System.arraycopy(first.encode(), 0, bytes, slot * SLOT_BYTES, LogMark.BYTES);
        }
        DurableFiles.moveInto(Files.write(raft.resolve(NAME + ".new"), bytes), raft.resolve(NAME));
        return new MarkFile(raft.resolve(NAME), first);
    }

    LogMark current() {
        return mark.get();
    }

    /** To be called after the log has synced that entry. */
    void synced(Position last) {
        mark.updateAndGet(known -> known.withSynced(last));
        writeLive();
    }

    /** To be called after the vote is synced. */
    void voted(long term, int vote) {
        mark.updateAndGet(known -> known.withVote(term, vote));
        writeLive();
    }

    /** Touches no disk, because a leader with a hanging disk must go on applying. The next write takes it along. */
    void applied(Position last) {
        mark.updateAndGet(known -> known.withCommitted(last));
    }

    /** To be called before the log is cut behind that entry. Returns when the disk has it. */
    void lower(Position last) throws IOException {
        mark.updateAndGet(known -> known.withSynced(last));
        sync();
    }

    /** Syncs what has changed, unless another thread is doing that. A failure leaves an older mark, which is still true. */
    void syncIfChanged() {
        if (!syncing.compareAndSet(false, true)) {
            return;
        }
        try {
            sync();
        } catch (IOException e) {
            warnOnce(e);
        } finally {
            syncing.set(false);
        }
    }

    private void sync() throws IOException {
        synchronized (durable) {
            LogMark now = mark.get();
            if (now.sequence() == syncedSequence) {
                return;
            }
            write(durable, nextSlot, now);
            durable.getFD().sync();
            nextSlot = 1 - nextSlot;
            syncedSequence = now.sequence();
            failing.set(false);
        }
    }

    private void writeLive() {
        try {
            synchronized (live) {
                write(live, LIVE_SLOT, mark.get());
            }
        } catch (IOException e) {
            warnOnce(e);
        }
    }

    private static void write(RandomAccessFile file, int slot, LogMark now) throws IOException {
        file.seek((long) slot * SLOT_BYTES);
        file.write(now.encode());
    }

    private void warnOnce(IOException failure) {
        if (failing.compareAndSet(false, true)) {
            log.warn("{} cannot be written, so a loss of the newest entries would not be noticed: {}", path, failure.toString());
        }
    }

    /** To be called when the replica writes no more. */
    @Override
    public void close() {
        try (live; durable) {
            sync();
        } catch (IOException e) {
            warnOnce(e);
        }
    }
}
