package io.lazuli.monitor.events;

import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.HistoryEntry.Outcome;
import java.util.List;
import java.util.Map;

/**
 * As much of the cloud's state as its events tell of. It is stored as JSON, so the names here are a stored format. It has
 * nothing that changes in a quiet cloud, because every change is a commit.
 *
 * @param warnings of nodes and of the copies of the data, by {@link Survey#keyOf}
 * @param failures of instances, by their keys
 * @param accounts when each was created, in epoch milliseconds
 */
record Picture(
        Map<String, Node> nodes, Map<String, Warning> warnings, Map<String, Deployment> deployments,
                Map<String, Failure> failures,
        Map<String, Long> accounts) {

    static final Picture EMPTY = new Picture(Map.of(), Map.of(), Map.of(), Map.of(), Map.of());

    enum Presence { UP, LEFT, LOST }

    record Node(Presence presence, long startedAtMillis) {}

    /** @param node empty for a problem of the whole cloud */
    record Warning(String node, String text) {}

    /** @param counts of instances, by role */
    record Deployment(long createdAtMillis, boolean stopped, Map<String, Integer> counts, Past past) {}

    /** The newest versions and failed runs of a deployment, oldest first. */
    record Past(List<Version> versions, List<FailedRun> failedRuns) {

        static final Past NONE = new Past(List.of(), List.of());
    }

    record Version(int number, Cause cause, Outcome outcome, String error) {}

    record FailedRun(String role, int number, long endedAtMillis, String error) {}

    record Failure(String deployment, String error) {}
}
