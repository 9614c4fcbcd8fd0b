package io.lazuli.fleet.upgrade;

import java.util.List;

/**
 * One pass over some nodes, which restarts one at a time.
 *
 * @param timeoutMillis for the checks, for each node to come back, and for each wait until the cloud is whole
 * @param detail what it waits for, or why it has stopped
 * @param forced whether nodes restart although copies are missing
 */
record Rollout(String id, Kind kind, long timeoutMillis, Phase phase, String detail, List<Step> steps, boolean forced) {

    enum Kind { UPGRADE, ROLLBACK, RESTART }

    enum Phase { CHECKING, RUNNING, DONE, STOPPED }

    enum StepState { CHECKING, WAITING, RESTARTING, DONE, FAILED }

    /** @param incarnation of the process that has begun to restart; empty in other states */
    record Step(String node, StepState state, String incarnation) {}

    static Rollout of(String id, Kind kind, long timeoutMillis, List<String> nodes) {
        return new Rollout(id, kind, timeoutMillis, nodes.isEmpty() ? Phase.DONE : Phase.CHECKING, "",
                nodes.stream().map(node -> new Step(node, StepState.CHECKING, "")).toList(), false);
    }

    Rollout force() {
        return new Rollout(id, kind, timeoutMillis, phase, detail, steps, true);
    }

    boolean active() {
        return phase == Phase.CHECKING || phase == Phase.RUNNING;
    }

    List<String> nodes() {
        return steps.stream().map(Step::node).toList();
    }

    List<String> nodesIn(StepState state) {
        return steps.stream().filter(step -> step.state() == state).map(Step::node).toList();
    }

    /** The first step that is not done. After all are, the last node waits until the cloud is whole. */
    Step turn() {
        return steps.stream().filter(step -> step.state() != StepState.DONE).findFirst().orElseGet(steps::getLast);
    }

    Rollout with(Step changed) {
        List<Step> next = steps.stream().map(step -> step.node().equals(changed.node()) ? changed : step).toList();
        boolean checking = next.stream().anyMatch(step -> step.state() == StepState.CHECKING);
        return new Rollout(id, kind, timeoutMillis, checking ? Phase.CHECKING : Phase.RUNNING, "", next, forced);
    }

    Rollout in(Phase next, String newDetail) {
        return new Rollout(id, kind, timeoutMillis, next, newDetail, steps, forced);
    }

    /** Whether nothing but the detail differs. */
    boolean sameProgress(Rollout other) {
        return other != null && equals(other.in(other.phase(), detail));
    }
}
