package io.lazuli.admin.tokens;

import java.util.List;
import java.util.stream.Stream;

/**
 * The sessions of one token that were signed out. A session is known by its end. The latest {@value #MAX_LISTED} are listed. For
 * the others only the latest end is kept, which closes all sessions that are as old. So nothing is forgotten, and the size is
 * bounded.
 */
public record EndedSessions(long upToMillis, List<Long> endsMillis) {

    static final int MAX_LISTED = 16;
    static final EndedSessions NONE = new EndedSessions(0, List.of());

    static EndedSessions of(long endMillis) {
        return new EndedSessions(0, List.of(endMillis));
    }

    EndedSessions and(EndedSessions others) {
        long upTo = Math.max(upToMillis, others.upToMillis);
        List<Long> ends = Stream.concat(endsMillis.stream(), others.endsMillis.stream()).distinct().sorted().toList();
        int dropped = Math.max(0, ends.size() - MAX_LISTED);
        return new EndedSessions(dropped == 0 ? upTo : Math.max(upTo, ends.get(dropped - 1)),
                List.copyOf(ends.subList(dropped, ends.size())));
    }

    /** @param latestMillis that a session can have as its end now. A later bound is from a wrong clock, and is ignored */
    boolean contains(long endMillis, long latestMillis) {
        return endsMillis.contains(endMillis) || endMillis <= upToMillis && upToMillis <= latestMillis;
    }
}
