package io.lazuli.database.archive;

import io.lazuli.database.engine.WalLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Which blobs a restore to one time needs, and where in them it looks for the first commit that is too late. Pure.
 *
 * @param pieces without a gap, from the first segment of the base on
 * @param searchFromLsn the end of a record. No commit before it is too late
 */
record RestorePlan(WalRange stretch, WalRange.Base base, List<WalPiece> pieces, long searchFromLsn) {

    /**
     * @param stretch its range has the time
     * @param stored at least its pieces from the base on, in any order. Steps that have failed leave some that do not count
     */
    static RestorePlan of(WalRange stretch, long toMillis, List<WalPiece> stored) throws IOException {
        WalRange.Base base = stretch.baseFor(toMillis);
        Map<Long, WalPiece> byStart = stored.stream().collect(Collectors.toMap(WalPiece::startLsn, piece -> piece,
                BinaryOperator.maxBy(Comparator.comparingInt(WalPiece::timeline).thenComparingLong(WalPiece::endLsn)
                        .thenComparingLong(WalPiece::untilMillis))));
        List<WalPiece> pieces = new ArrayList<>();
        long searchFromLsn = base.endLsn();
        long lastDatedLsn = base.endLsn();
        for (long lsn = base.fromLsn(); lsn < stretch.endLsnFor(toMillis); lsn = pieces.getLast().endLsn()) {
            WalPiece piece = byStart.get(lsn);
            if (piece == null || piece.endLsn() <= lsn) {
                throw new IOException("the archive lacks the WAL after " + stretch.history().positionAt(lsn));
            }
            pieces.add(piece);
            if (piece.untilMillis() >= toMillis && piece.endLsn() >= base.endLsn()) {
                break;
            } else if (piece.untilMillis() != 0 && piece.endLsn() > base.endLsn()) {
                // A watermark may have commits that are a moment later than its time, but none later than that of the next.
                searchFromLsn = lastDatedLsn;
                lastDatedLsn = piece.endLsn();
            }
        }
        return new RestorePlan(stretch, base, pieces, searchFromLsn);
    }

    long endLsn() {
        return pieces.getLast().endLsn();
    }

    /** The start of the first segment in which the restore may end. The search for that end needs no earlier one. */
    long tailLsn() {
        return (searchFromLsn - 1) / WalLog.SEGMENT_BYTES * WalLog.SEGMENT_BYTES;
    }

    /** What the seed takes on a disk until its replay has ended, if the tables grow by as much as the WAL has. */
    long diskBytes() {
        return base.rawBytes() + 2 * (endLsn() - base.fromLsn() + WalLog.SEGMENT_BYTES);
    }

    /** By the end of a commit: the skew of the server that has dated it, also if its successor has stored it. */
    LongUnaryOperator skews() {
        NavigableMap<Long, WalPiece> byEnd = new TreeMap<>();
        Map<Integer, Long> lastSkews = new HashMap<>();
        pieces.forEach(piece -> {
            byEnd.put(piece.endLsn(), piece);
            lastSkews.put(piece.timeline(), piece.skewMillis());
        });
        return lsn -> {
            WalPiece piece = byEnd.ceilingEntry(lsn).getValue();
            int writer = stretch.history().positionAt(lsn).timeline();
            return writer == piece.timeline() ? piece.skewMillis() : lastSkews.getOrDefault(writer, 0L);
        };
    }

    List<String> baseNames() {
        return IntStream.range(0, base.parts()).mapToObj(part -> BaseBackup.partName(base.id(), part)).toList();
    }
}
