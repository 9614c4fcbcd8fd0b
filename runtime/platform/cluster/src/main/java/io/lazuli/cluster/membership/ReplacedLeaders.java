package io.lazuli.cluster.membership;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.cluster.UniqueAddress;

/**
 * Members in whose place a Raft group has just elected another leader. If such a member is silent in the cluster, too, two
 * majorities have missed it, on different connections. Holds one entry for each group, and one for each recent change.
 */
final class ReplacedLeaders {

    /** An earlier election had another cause than a silence that is noticed now. */
    static final long RECENT_NANOS = 4_000_000_000L;

    private final Map<Integer, UniqueAddress> leaders = new HashMap<>();
    private final Map<UniqueAddress, Long> replacedAtNanos = new HashMap<>();

    /** To be called regularly for each group whose leader is known. */
    void observe(int group, UniqueAddress leader, long nowNanos) {
        UniqueAddress former = leaders.put(group, leader);
        if (former != null && !former.equals(leader)) {
            replacedAtNanos.put(former, nowNanos);
            replacedAtNanos.remove(leader);
        }
        replacedAtNanos.values().removeIf(atNanos -> nowNanos - atNanos > RECENT_NANOS);
    }

    Set<UniqueAddress> members() {
        return Set.copyOf(replacedAtNanos.keySet());
    }
}
