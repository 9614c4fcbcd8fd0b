package io.lazuli.storage.store.rows;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The snapshots of one database that are kept for further reads. Readers give none back, so a reader that dies leaks nothing:
 * a snapshot is dropped when it is idle, or the least recently used of too many. It is released when it is dropped and no read
 * uses it. Any thread; reads run outside the lock.
 *
 * @param <S> the database's handle of a snapshot
 */
final class ReadSnapshots<S> {

    static final int MAX_KEPT = 2048;
    static final long MAX_IDLE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final class Kept {
        final S snapshot;
        /** The reads under way, and one until it is dropped. */
        int references = 1;
        long usedNanos;

        Kept(S snapshot) {
            this.snapshot = snapshot;
        }
    }

    private final Consumer<S> release;
    private final long maxIdleNanos;
    /** The least recently used first. */
    private final SequencedMap<Long, Kept> byId = new LinkedHashMap<>();

    ReadSnapshots(Consumer<S> release) {
        this(release, MAX_IDLE_NANOS);
    }

    ReadSnapshots(Consumer<S> release, long maxIdleNanos) {
        this.release = release;
        this.maxIdleNanos = maxIdleNanos;
    }

    /** Takes the snapshot over. Equal ids must mean equal content: only one such snapshot is kept. */
    <T> T keepAndRead(long id, S snapshot, long nowNanos, Function<S, T> reading) {
        return readAndLeave(keep(id, snapshot, nowNanos), reading);
    }

    /** Empty if that snapshot is not kept. */
    <T> Optional<T> read(long id, long nowNanos, Function<S, T> reading) {
        return enter(id, nowNanos).map(kept -> readAndLeave(kept, reading));
    }

    /** Returns whether any are left. */
    synchronized boolean dropIdle(long nowNanos) {
        while (!byId.isEmpty() && nowNanos - byId.firstEntry().getValue().usedNanos >= maxIdleNanos) {
            leave(byId.pollFirstEntry().getValue());
        }
        return !byId.isEmpty();
    }

    /**
     * Takes the snapshot over, and drops no other one for it.
     *
     * @return the one that has this id now, which may be an earlier one; empty if {@code max} others are kept
     */
    synchronized Optional<S> keepIfRoom(long id, S snapshot, int max, long nowNanos) {
        if (byId.size() >= max && !byId.containsKey(id)) {
            release.accept(snapshot);
            return Optional.empty();
        }
        return Optional.of(keepAndRead(id, snapshot, nowNanos, Function.identity()));
    }

    synchronized void drop(long id) {
        Kept kept = byId.remove(id);
        if (kept != null) {
            leave(kept);
        }
    }

    synchronized void dropAll() {
        byId.values().forEach(this::leave);
        byId.clear();
    }

    private synchronized Kept keep(long id, S snapshot, long nowNanos) {
        if (byId.putIfAbsent(id, new Kept(snapshot)) != null) {
            release.accept(snapshot);
        } else if (byId.size() > MAX_KEPT) {
            leave(byId.pollFirstEntry().getValue());
        }
        return enter(id, nowNanos).orElseThrow();
    }

    private synchronized Optional<Kept> enter(long id, long nowNanos) {
        Kept kept = byId.get(id);
        if (kept != null) {
            kept.references++;
            kept.usedNanos = nowNanos;
            byId.putLast(id, kept);
        }
        return Optional.ofNullable(kept);
    }

    private <T> T readAndLeave(Kept kept, Function<S, T> reading) {
        try {
            return reading.apply(kept.snapshot);
        } finally {
            leave(kept);
        }
    }

    private synchronized void leave(Kept kept) {
        if (--kept.references == 0) {
            release.accept(kept.snapshot);
        }
    }
}
