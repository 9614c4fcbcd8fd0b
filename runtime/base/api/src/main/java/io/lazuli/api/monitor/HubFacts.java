package io.lazuli.api.monitor;

import java.util.List;

/**
 * What any node tells {@code lazuli doctor} about the hubs of the whole cloud. Its lists are only the first few of each kind.
 *
 * @param unreadHubs those of the {@code hubs} that did not answer in time, or that are too many
 * @param notableHubs how many would be in the list
 */
public record HubFacts(int hubs, int unreadHubs, int notableHubs, List<Hub> notable) {

    /** Of {@link DiagnosisApi#ASK}. */
    public static final String TOPIC = "hubs";

    public record Hub(String account, String name, boolean paused, long heldWorkflows, List<Held> held, List<Unserved> unserved,
            List<LongHistory> longHistories, List<StuckEntity> stuckEntities) {

        public Hub {
            // A node of an earlier version sends none.
            stuckEntities = stuckEntities == null ? List.of() : stuckEntities;
        }
    }

    /** @param reason what the worker has said; it names the step */
    public record Held(String id, String reason) {}

    /**
     * Open work of one name that no connected worker can take.
     *
     * @param workflow false for an activity
     * @param version empty for none
     * @param large whether the histories are too large for the items that its workers take
     * @param entity whether it is the name of durable entities, with an @ in front. {@code open} then counts those
     */
    public record Unserved(boolean workflow, String name, String version, boolean large, int open, boolean entity) {}

    /**
     * A durable entity that does not go on, for at least one of three causes.
     *
     * @param holder the workflow that has held its lock for long while others wait; otherwise empty
     * @param failure what workers keep answering to its batch; otherwise empty
     * @param full whether its inbox refuses signals of clients
     */
    public record StuckEntity(String id, long waitingOperations, int lockRequests, String holder, long lockedMinutes,
            String failure, boolean full) {}

    /** Of an open workflow that has reached half of one of the limits. */
    public record LongHistory(String id, int events, int maxEvents, long bytes, long maxBytes) {}
}
