package io.lazuli.storage.workflow.hub;

import java.util.List;

/**
 * What one worker serves.
 *
 * @param label for people, such as an address or an instance
 * @param filters empty if it takes all but the work of roles
 * @param maxEpisodes that it has at a time
 * @param streamsHistory whether it takes a history that fits into no item
 * @param loneSignals whether each signal needs an episode of its own. The Java SDK 1.5.0 carries over all signals of its last
 *     episode, also those that it has consumed
 * @param code names the version of a role's code; empty for a worker that never holds a workflow
 * @param anyItemSize whether its SDK has no limit for messages by default
 * @param takesSentSignals false for the session of an earlier version, which would pass them on to any worker
 * @param process the same for the instances of a role that share a JVM; otherwise empty
 * @param maxBatches of entities, that it has at a time; 0 if its SDK has no entities
 */
public record WorkerProfile(String label, List<Filter> filters, int maxEpisodes, int maxTasks, boolean streamsHistory,
        boolean loneSignals, String code, boolean anyItemSize, boolean takesSentSignals, String process, int maxBatches) {

    public static final int MAX_FILTERS = 2_000;
    /** Of each kind. */
    public static final int MAX_ITEMS = 1_024;

    /**
     * @param workflow false for an activity
     * @param name letter case does not count. That of an entity has an @ in front
     * @param versions empty for all
     */
    public record Filter(boolean workflow, String name, List<String> versions) {}

    public WorkerProfile {
        // A node of an earlier version sends none.
        process = process == null ? "" : process;
    }

    /** A worker without entities. */
    public WorkerProfile(String label, List<Filter> filters, int maxEpisodes, int maxTasks, boolean streamsHistory,
            boolean loneSignals, String code, boolean anyItemSize, boolean takesSentSignals, String process) {
        this(label, filters, maxEpisodes, maxTasks, streamsHistory, loneSignals, code, anyItemSize, takesSentSignals, process, 0);
    }

    /** The same worker, which takes nothing new. */
    public WorkerProfile draining() {
        return withWindow(0, 0);
    }

    WorkerProfile withWindow(int episodes, int tasks) {
        return new WorkerProfile(label, filters, episodes, Math.min(tasks, maxTasks), streamsHistory, loneSignals, code,
                anyItemSize, takesSentSignals, process, episodes == 0 ? 0 : maxBatches);
    }

    boolean isRole() {
        return !code.isEmpty();
    }

    /** @param maxItemMib the hub's setting; 0 for none */
    boolean serves(Lane.Key lane, Reserved reserved, int maxItemMib) {
        boolean fits = streamsHistory || (maxItemMib == 0 ? anyItemSize || !lane.large() : lane.largeMib() <= maxItemMib);
        if (!fits || lane.heldBy().contains(code) || (lane.entities() && maxBatches == 0)) {
            return false;
        }
        if (filters.isEmpty()) {
            return !reserved.covers(lane);
        }
        // Workers with a strict version put it on their activities too, although those are scheduled without one.
        return filters.stream().anyMatch(filter -> filter.workflow == lane.episodes()
                && filter.name.equalsIgnoreCase(lane.name()) && (filter.versions.isEmpty()
                        || filter.versions.contains(lane.version()) || !lane.episodes() && lane.version().isEmpty()));
    }
}
