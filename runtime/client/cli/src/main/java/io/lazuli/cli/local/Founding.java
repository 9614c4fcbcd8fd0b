package io.lazuli.cli.local;

import java.util.List;
import java.util.Optional;

/**
 * Which node forms the cluster when none of the cloud's nodes is a member of one. Where a node has data, one with data
 * does, which founds nothing: an empty node beside it would begin a second, empty cloud. A cloud is founded only where
 * no node has data and nobody elsewhere is known who might.
 */
final class Founding {

    /** What is known of a node before it starts. */
    enum Data {
        NONE,
        KEPT,
        /** On a disk that is not there. */
        MISSING
    }

    /**
     * @param storage whether it keeps data at all
     * @param metOthers whether it was a member beside others before
     * @param asksOthers whether its configuration names nodes that are not of this directory
     */
    record Candidate(String id, boolean storage, Data data, boolean metOthers, boolean asksOthers) {}

    /** @param argument what the node is started with */
    record Former(String id, String argument) {}

    private Founding() {}

    /** @param candidates those that can be started, in the order of preference; empty if all are to wait for others */
    static Optional<Former> former(List<Candidate> candidates) {
        Optional<Candidate> withData = candidates.stream().filter(node -> node.data() == Data.KEPT).findFirst();
        if (withData.isPresent()) {
            return withData.map(node -> new Former(node.id(), "--form"));
        }
        if (candidates.stream().anyMatch(node -> node.data() == Data.MISSING || node.asksOthers())) {
            return Optional.empty();
        }
        Optional<Candidate> founder = candidates.stream().filter(Candidate::storage).findFirst()
                .or(() -> candidates.stream().findFirst());
        // A first 'up' that was interrupted may have left a node that remembers others, none of which ever had data.
        return founder.map(node -> new Former(node.id(), node.metOthers() ? "--found" : "--form"));
    }
}
