package io.lazuli.gateway.feed;

import io.lazuli.kernel.NodeId;
import io.lazuli.service.StoreVoters;
import java.util.Optional;
import java.util.Set;

/** Judges whether this node reaches enough storage nodes for the cloud to start an instance. It has no clock. */
final class MajorityWatch {

    /** A node that is only busy can look unreachable for a moment, and held requests must outlast that. */
    static final int MIN_LOOKS_WITHOUT = 3;

    private int looksWithout;

    /**
     * Returns whether there may be a majority.
     *
     * @param voters empty while they are not known
     */
    boolean look(Optional<StoreVoters> voters, Set<NodeId> reachable) {
        boolean lacks =
                voters.filter(known -> known.nodes().stream().filter(reachable::contains).count() < known.majority()).isPresent();
        looksWithout = lacks ? Math.min(looksWithout + 1, MIN_LOOKS_WITHOUT) : 0;
        return looksWithout < MIN_LOOKS_WITHOUT;
    }
}
