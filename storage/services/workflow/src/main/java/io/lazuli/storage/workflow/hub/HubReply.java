package io.lazuli.storage.workflow.hub;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.writer.Refusal;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import java.util.List;

/** What a hub answers. */
public sealed interface HubReply extends WireMessage {

    HubReply CHANGED = new Done(true);
    HubReply UNCHANGED = new Done(false);

    /** @param changed false if there was nothing to do */
    record Done(boolean changed) implements HubReply {}

    /** @param readIndex from this index on, the rows have the change that has ended a wait */
    record Over(long readIndex) implements HubReply {}

    /** The hub has decided against it. */
    record Rejected(Reason reason, String message) implements HubReply {}

    /** The hub could not decide. */
    record Refused(StorageErrorCode error, boolean askAgain) implements HubReply, Refusal {}

    /** The directory does not name this partition. */
    record Gone() implements HubReply {}

    /**
     * @param openEpisodes without the batches of entities
     * @param lanes those with the oldest work, at most {@value #MAX_LANES}
     */
    record Overview(boolean paused, int workers, int openEpisodes, int openTasks, List<LaneView> lanes) implements HubReply {

        public static final int MAX_LANES = 200;
    }

    /**
     * The open work of one name.
     *
     * @param large whether the histories fit into no item, so that only a worker that streams them can serve
     * @param held whether some code does not match the histories
     * @param served whether a connected worker could take it
     * @param open all of it, with what is out
     * @param oldestMillis since when the next in line is open; 0 if none waits
     * @param entities whether the episodes are batches of entities. The name then has an @ in front
     */
    record LaneView(boolean episodes, String name, String version, boolean large, boolean held, boolean served, int open,
            long oldestMillis, boolean entities) {

        /** Of workflows or activities. */
        public LaneView(boolean episodes, String name, String version, boolean large, boolean held, boolean served, int open,
                long oldestMillis) {
            this(episodes, name, version, large, held, served, open, oldestMillis, false);
        }
    }

    record OpenWork(boolean paused, List<WorkView> items) implements HubReply {}

    /**
     * @param taskId {@link WorkToken#EPISODE} for the episode
     * @param outSinceMillis 0 unless a worker has it
     * @param deliveries since the hub's actor has started
     * @param worker the label of the one that has it
     * @param crashes of role hosts that have run it
     */
    record WorkView(int taskId, long outSinceMillis, int deliveries, boolean served, boolean large, String worker,
            int crashes) {}

    /** @param workers in the order in which they have come */
    record Workers(List<WorkerView> workers) implements HubReply {}

    /**
     * One connected worker.
     *
     * @param label the instance of a role, or the address of a program
     * @param code the version of a role; empty for a program
     * @param sinceMillis since when the hub's actor knows it
     * @param episodes that it has now, as {@code tasks}
     * @param maxTasks 0 while it drains
     * @param silent whether its node is late
     * @param isolated whether it is kept free for a step that may have crashed its instance
     * @param filters how many names it serves; 0 for all
     * @param names the first of those
     */
    record WorkerView(String label, String code, long sinceMillis, int episodes, int tasks, int maxTasks, boolean silent,
            boolean isolated, int filters, List<String> names) {}
}
