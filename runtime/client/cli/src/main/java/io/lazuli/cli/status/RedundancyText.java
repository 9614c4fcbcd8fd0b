package io.lazuli.cli.status;

import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.storage.PlacementApi.Placement;
import java.util.Optional;

/** Says whether the stored data of a cloud without problems would survive the loss of a node. It is pure. */
final class RedundancyText {

    private static final int MIN_COPIES_TO_SURVIVE = 3;

    private RedundancyText() {}

    /** Returns nothing while copies are being made or their number is unknown. */
    static Optional<String> of(StatusApi.Status status) {
        if (status.groups().stream().anyMatch(group -> group.replicas().size() < MIN_COPIES_TO_SURVIVE)) {
            return Optional.of("With fewer than three storage nodes, the cloud stops when one of them fails.");
        }
        Placement blobs = status.placement();
        boolean complete = blobs != null && blobs.complete() && blobs.copies() >= MIN_COPIES_TO_SURVIVE
                && status.groups().stream().flatMap(group -> group.replicas().stream()).allMatch(StatusApi.Replica::alive);
        return complete ? Optional.of("Queues, tables and blobs have all their copies, and survive the loss of one node.")
                : Optional.empty();
    }
}
