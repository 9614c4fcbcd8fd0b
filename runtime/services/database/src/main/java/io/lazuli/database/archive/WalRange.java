package io.lazuli.database.archive;

import io.lazuli.api.database.ArchiveApi;
import io.lazuli.database.engine.History;
import io.lazuli.database.engine.WalLog;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A contiguous range of WAL, and the base backups within it. This is a stored form. Pure.
 *
 * @param endLsn the end of a record
 * @param committedLsn no commit is later
 * @param untilMillis all that was acknowledged by then is in it
 * @param walBytes of all pieces that were ever added, compressed
 * @param bases the oldest first
 */
public record WalRange(String id, History history, long endLsn, long committedLsn, long untilMillis, long walBytes,
        List<Base> bases) {

    /** A restore puts all WAL since its base on the disk. So a base is due when that is twice its size, and at least this. */
    private static final long MIN_WAL_PER_BASE_BYTES = 2L << 30;

    /**
     * One run of {@code pg_basebackup}.
     *
     * @param fromLsn the first segment that it needs
     * @param endLsn it is consistent there, and has no commit that is later than {@code doneMillis}
     * @param walBytesBefore of its WAL range when it began
     */
    public record Base(String id, long fromLsn, long endLsn, long doneMillis, int parts, long bytes, long rawBytes,
                       long walBytesBefore) {}

    static WalRange at(String id, History history, long lsn, long nowMillis) {
        return new WalRange(id, history, lsn, 0, nowMillis, 0, List.of());
    }

    Optional<ArchiveApi.Span> range() {
        return bases.stream().limit(1).filter(first -> first.doneMillis() <= untilMillis)
                .map(first -> new ArchiveApi.Span(first.doneMillis(), untilMillis)).findAny();
    }

    /** Whether its WAL is a prefix of that of a primary. It is not after an accepted loss. */
    boolean leadsTo(History primary, long primaryEndLsn) {
        return endLsn <= primaryEndLsn && primary.positionAt(endLsn).equals(history.positionAt(endLsn));
    }

    /** Returns the newest base backup from which this time can be restored. */
    Base baseFor(long millis) {
        return bases.reversed().stream().filter(base -> base.doneMillis() <= millis).findFirst().orElseThrow();
    }

    /** A restore to a time in its range needs no WAL from here on. */
    long endLsnFor(long millis) {
        // The watermark of the first later base may be a moment too early, because a base is dated after it.
        return bases.stream().filter(base -> base.doneMillis() > millis).skip(1).findFirst().map(Base::endLsn).orElse(endLsn);
    }

    /** A database without new commits needs no new base backup. */
    boolean needsBase(long intervalMillis) {
        if (bases.isEmpty()) {
            return true;
        }
        Base last = bases.getLast();
        return endLsn - last.endLsn() > Math.max(MIN_WAL_PER_BASE_BYTES, 2 * last.rawBytes())
                || (committedLsn > last.endLsn() && untilMillis - last.doneMillis() >= intervalMillis);
    }

    /** No base needs WAL before it. */
    long neededLsn() {
        return bases.isEmpty() ? 0 : bases.getFirst().fromLsn();
    }

    long sizeBytes() {
        return walBytes - (bases.isEmpty() ? 0 : bases.getFirst().walBytesBefore()) + bases.stream().mapToLong(Base::bytes).sum();
    }

    /** @throws DatabaseException if a write that had timed out has changed the range since it was read */
    WalRange extended(WalRange read, History primary, WalLog.Records records, long addedBytes, long markMillis) {
        if (!id.equals(read.id) || endLsn != read.endLsn) {
            throw new DatabaseException(Reason.BUSY, "the archive has changed during a step");
        }
        return new WalRange(id, primary, records.endLsn(), records.hasCommit() ? records.endLsn() : committedLsn,
                records.complete() ? markMillis : untilMillis, walBytes + addedBytes, bases);
    }

    WalRange withBase(Base base) {
        return with(Stream.concat(bases.stream(), Stream.of(base)).toList());
    }

    WalRange pruned(long cutoffMillis) {
        long expired = bases.stream().filter(base -> base.doneMillis() <= cutoffMillis).count();
        return with(bases.stream().skip(Math.max(0, expired - 1)).toList());
    }

    private WalRange with(List<Base> nextBases) {
        return new WalRange(id, history, endLsn, committedLsn, untilMillis, walBytes, nextBases);
    }
}
