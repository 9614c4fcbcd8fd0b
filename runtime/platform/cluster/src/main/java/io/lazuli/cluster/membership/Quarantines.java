package io.lazuli.cluster.membership;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.cluster.UniqueAddress;

/**
 * Decides whether this node has been removed, from who refuses to speak with it. All members do that after a removal. But so
 * does a single one that is too busy to keep its connections, and it must not end every node that it meets.
 */
final class Quarantines {

    /** By then the others have removed one of two members that do not speak, if they can. */
    static final long LONE_WITNESS_NANOS = 2 * DowningPlan.MAX_SILENCE_NANOS;
    /** In a cloud of so many a second witness is too often missing. */
    private static final int FEW_MEMBERS = 3;

    private final Map<UniqueAddress, Long> sinceNanos = new HashMap<>();

    void add(UniqueAddress by, long nowNanos) {
        sinceNanos.putIfAbsent(by, nowNanos);
    }

    boolean isEmpty() {
        return sinceNanos.isEmpty();
    }

    /** @param members that are not being removed, this one among them */
    boolean proveRemoval(Set<UniqueAddress> members, long nowNanos) {
        sinceNanos.keySet().retainAll(members);
        return sinceNanos.size() >= (members.size() <= FEW_MEMBERS ? 1 : 2)
                || sinceNanos.values().stream().anyMatch(since -> nowNanos - since >= LONE_WITNESS_NANOS);
    }
}
