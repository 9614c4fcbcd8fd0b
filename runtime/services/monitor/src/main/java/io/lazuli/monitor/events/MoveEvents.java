package io.lazuli.monitor.events;

import io.lazuli.api.Resource;
import io.lazuli.fabric.api.Rebalancing.Move;
import io.lazuli.monitor.events.EventLog.Event;
import io.lazuli.monitor.events.EventLog.Kind;
import io.lazuli.monitor.events.EventLog.Severity;
import java.util.List;

/** The events of the moves that even out instances. Pure. */
final class MoveEvents {

    private MoveEvents() {}

    /** Names the newest move, so that the next look knows where to go on. @param moves oldest first, here and below */
    static String mark(String before, List<Move> moves) {
        return moves.isEmpty() ? before : markOf(moves.getLast());
    }

    /** Of the moves after the marked one. Those of another controller are all new. A removed deployment has no project. */
    static List<Event> after(String mark, List<Move> moves, Picture picture, long nowMillis) {
        int known = moves.stream().map(MoveEvents::markOf).toList().lastIndexOf(mark);
        return moves.stream().skip(known + 1L).filter(move -> picture.deployments().containsKey(move.instance().deployment()))
                .map(move -> event(move, Math.min(move.endedAtMillis(), nowMillis))
                        .in(picture.projectOf(Resource.deployment(move.instance().deployment())))).toList();
    }

    private static String markOf(Move move) {
        return move.instance() + "@" + move.endedAtMillis();
    }

    private static Event event(Move move, long atMillis) {
        String way = move.instance() + " from " + move.from() + " to " + move.to();
        return move.error().isEmpty()
                ? new Event(atMillis, Severity.INFO, Kind.INSTANCE, "moved", move.instance().deployment(),
                        "Rebalancing moved " + way + ": " + move.reason())
                : new Event(atMillis, Severity.WARNING, Kind.INSTANCE, "move-given-up", move.instance().deployment(),
                        "Rebalancing gave up moving " + way + ": " + Survey.cut(move.error()));
    }
}
