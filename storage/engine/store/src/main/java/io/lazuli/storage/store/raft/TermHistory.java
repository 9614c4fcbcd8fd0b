package io.lazuli.storage.store.raft;

import io.lazuli.storage.store.raft.StoredLog.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * Where the terms of the applied entries begin and end, also after the log is cut. It holds the first and the last known entry of
 * the newest terms. Only the apply thread uses it.
 */
final class TermHistory {

    static final int MAX_POSITIONS = 4096;

    private final List<Position> positions = new ArrayList<>();

    /** Whether two entries cannot be in one log. Terms never fall along a log. */
    static boolean contradict(Position one, Position other) {
        int byIndex = Long.compare(one.index(), other.index());
        int byTerm = Long.compare(one.term(), other.term());
        return byIndex == 0 ? byTerm != 0 : byIndex * byTerm < 0;
    }

    /** @param termAt by index, for the entries without data with which a term begins; 0 if it is not known */
    void add(Position applied, LongUnaryOperator termAt) {
        Position last = positions.isEmpty() ? LogMark.NOTHING : positions.getLast();
        if (last.term() != applied.term()) {
            long first = applied.index();
            while (first - 1 > last.index() && termAt.applyAsLong(first - 1) == applied.term()) {
                first--;
            }
            positions.add(new Position(applied.term(), first));
        } else if (positions.size() > 1 && positions.get(positions.size() - 2).term() == applied.term()) {
            positions.removeLast();
        }
        positions.add(applied);
        while (positions.size() > MAX_POSITIONS) {
            positions.removeFirst();
        }
    }

    /** Begins anew with what a snapshot tells. */
    void replace(List<Position> known) {
        positions.clear();
        positions.addAll(known);
    }

    List<Position> positions() {
        return List.copyOf(positions);
    }
}
