package io.lazuli.builder.control;

import java.util.List;

/**
 * What is stored of one build. The names of the components are stored too. A text or a time that is not known yet is empty or 0.
 *
 * @param candidates the nodes that can build it, the best first
 */
record BuildRecord(Origin origin, int number, BuildState state, String reason, String recipe, List<String> candidates,
        String node, long startedAtMillis, long endedAtMillis) {

    private static final int MAX_REASON_CHARS = 2_000;

    /**
     * What holds from the start.
     *
     * @param id names its source, log and result. Unlike a number it never repeats, not even after a purge
     * @param maxRunning how many builds its project may run at a time
     * @param payer the owner of its usage, in the text form
     */
    record Origin(String id, String project, String deployment, String principal, String requestId, String commit,
            long createdAtMillis, int maxRunning, String payer, Baseline baseline) {}

    /**
     * The deployment's name and the isolation of its project at the start.
     *
     * @param deployedAtMillis when its deployment was created; 0 if it had none
     */
    record Baseline(long tenure, long revision, long deployedAtMillis, boolean sandbox, boolean network) {}

    static BuildRecord uploading(Origin origin, int number) {
        return new BuildRecord(origin, number, BuildState.UPLOADING, "", "", List.of(), "", 0, 0);
    }

    BuildRecord queued(String byRecipe, List<String> nodes) {
        return new BuildRecord(origin, number, BuildState.QUEUED, "", byRecipe, nodes, "", 0, 0);
    }

    BuildRecord running(String onNode, long nowMillis) {
        return new BuildRecord(origin, number, BuildState.RUNNING, "", recipe, List.of(), onNode, notEarlier(nowMillis), 0);
    }

    BuildRecord ended(BuildState end, String why, long nowMillis) {
        return new BuildRecord(origin, number, end, why.substring(0, Math.min(why.length(), MAX_REASON_CHARS)), recipe,
                List.of(), node, startedAtMillis, notEarlier(nowMillis));
    }

    /** The times come from several nodes, whose clocks may differ. */
    private long notEarlier(long nowMillis) {
        return Math.max(nowMillis, Math.max(origin.createdAtMillis(), startedAtMillis));
    }

    String id() {
        return origin.id();
    }

    String project() {
        return origin.project();
    }

    String deployment() {
        return origin.deployment();
    }

    boolean runsOn(String other) {
        return state == BuildState.RUNNING && node.equals(other);
    }

    @Override
    public String toString() {
        return "build " + number + " of '" + deployment() + "'";
    }
}
