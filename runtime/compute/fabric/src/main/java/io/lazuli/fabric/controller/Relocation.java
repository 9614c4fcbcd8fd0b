package io.lazuli.fabric.controller;

import io.lazuli.fabric.controller.Balance.Move;
import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import java.util.Optional;

/**
 * One move under way. {@link Evacuation} orders its starts and stops; this says where the instance shall be, and when that is
 * over. A move whose new copy does not become Ready turns back.
 */
final class Relocation {

    /** One end of the new copy may be an accident. */
    static final int MAX_FAILURES = 2;

    private final Move move;
    private final InstanceKey key;
    private final long startTimeoutMillis;
    private long waitingSinceMillis;
    private boolean arrived;
    private boolean failed;
    private String error = "";

    /** @param nowMillis of a monotonic clock, here and below */
    Relocation(Move move, long defaultStartTimeoutMillis, long nowMillis) {
        this.move = move;
        this.key = move.spec().key();
        long own = move.spec().options().startTimeoutMillis();
        this.startTimeoutMillis = own > 0 ? own : defaultStartTimeoutMillis;
        this.waitingSinceMillis = nowMillis;
    }

    Move move() {
        return move;
    }

    NodeId destination() {
        return error.isEmpty() ? move.to() : move.from();
    }

    /** Why it was given up; empty unless it was. */
    String error() {
        return error;
    }

    /** Whether the new copy is the reason that it was given up. */
    boolean hasFailed() {
        return failed;
    }

    /** Looks at the newest plan and reports, and tells whether the move is over. */
    boolean isOver(Fleet fleet, long nowMillis) {
        InstanceSpec spec = move.spec();
        boolean atTarget = move.to().equals(fleet.plan().placement().get(key));
        if (error.isEmpty() && !arrived) {
            waitingSinceMillis = atTarget ? waitingSinceMillis : nowMillis;
            Optional<InstanceStatus> status = fleet.statusOn(move.to(), spec.copy());
            arrived = atTarget && status.filter(Relocation::isReady).isPresent();
            if (!arrived) {
                error = interruption(fleet, atTarget).orElse("");
                if (error.isEmpty()) {
                    error = failure(status, nowMillis - waitingSinceMillis);
                    failed = !error.isEmpty();
                }
            }
        }
        NodeId left = error.isEmpty() ? move.from() : move.to();
        if (error.isEmpty()) {
            return arrived && (!isAvailable(fleet, left) || fleet.statusOn(left, spec.copy()).isEmpty() || !atTarget);
        }
        if (!isAvailable(fleet, move.from()) || !fleet.plan().placement().containsKey(key)
                || fleet.volumePlan().pinned().containsKey(key)) {
            return true;
        }
        // What stops first stays where it may be running, unless it fails there.
        return !atTarget || (!spec.overlaps() && (!failed || !isAvailable(fleet, left) || !isUnchanged(fleet)));
    }

    private Optional<String> interruption(Fleet fleet, boolean atTarget) {
        if (!isUnchanged(fleet)) {
            return Optional.of("its deployment was changed");
        }
        if (!isAvailable(fleet, move.to()) || (!atTarget && !fleet.takes(move.to(), move.spec()))) {
            return Optional.of(move.to().value() + " no longer takes it");
        }
        boolean atSource = move.from().equals(fleet.plan().placement().get(key));
        return atTarget || (atSource && isAvailable(fleet, move.from())) ? Optional.empty()
                : Optional.of("it has lost its node meanwhile");
    }

    private String failure(Optional<InstanceStatus> status, long waitedMillis) {
        String cause = status.map(InstanceStatus::lastError).filter(text -> !text.isEmpty()).map(text -> ": " + text).orElse("");
        if (status.filter(found -> found.failures() >= MAX_FAILURES).isPresent()) {
            return "it failed " + status.get().failures() + " times on " + move.to().value() + cause;
        }
        return waitedMillis < startTimeoutMillis ? ""
                : "it was not Ready on " + move.to().value() + " within " + startTimeoutMillis / 1_000 + " s" + cause;
    }

    /** Whether the copy is still wanted, and no other of its instance. */
    private boolean isUnchanged(Fleet fleet) {
        DeploymentState state = fleet.deployment(key.deployment());
        return state.allVersions().count() == 1
                && state.desiredCopies().stream().anyMatch(copy -> copy.spec().copy().equals(move.spec().copy()));
    }

    private static boolean isReady(InstanceStatus status) {
        return status.state() == InstanceState.READY;
    }

    private static boolean isAvailable(Fleet fleet, NodeId node) {
        return fleet.computeNodes().stream().anyMatch(one -> one.node().equals(node) && one.presence() == Presence.AVAILABLE);
    }
}
