package io.lazuli.fleet.upgrade;

import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.fleet.UpgradeApi;
import io.lazuli.fleet.upgrade.Rollout.Kind;
import io.lazuli.fleet.upgrade.Rollout.Phase;
import io.lazuli.fleet.upgrade.Rollout.Step;
import io.lazuli.fleet.upgrade.Rollout.StepState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The stored state of upgrades and restarts, with all its transitions. It is pure. Old and new versions both write it, so a new
 * field or word needs a new format level.
 *
 * @param upgrade holds the format level; null if none is open
 * @param rollout the present or last one; null before the first
 */
record UpgradeState(Upgrade upgrade, Rollout rollout) {

    static final UpgradeState NONE = new UpgradeState(null, null);
    static final Duration HOLD = Duration.ofDays(1);

    /**
     * @param version its name for people; empty until a node has unpacked it
     * @param previous the earlier versions of the nodes that may have switched
     * @param finishAtMillis 0 until all nodes have the version
     * @param problem why it has stopped and what to do; empty if it has not
     */
    record Upgrade(String sha256, String version, Map<String, String> previous, long finishAtMillis, String problem) {

        Upgrade with(long newFinishAtMillis, String newProblem) {
            return new Upgrade(sha256, version, previous, newFinishAtMillis, newProblem);
        }

        Upgrade with(Map<String, String> newPrevious) {
            return new Upgrade(sha256, version, newPrevious, finishAtMillis, problem);
        }
    }

    boolean active() {
        return rollout != null && rollout.active();
    }

    boolean has(String rolloutId) {
        return rollout != null && rollout.id().equals(rolloutId);
    }

    private boolean runs(Kind kind) {
        return active() && rollout.kind() == kind;
    }

    /** Whether the stored {@link ApplicationBaseline} is still needed. A rollback may end on a version that leaves it behind. */
    boolean keepsBaseline() {
        return upgrade != null && rollout.kind() != Kind.ROLLBACK;
    }

    /** The version that the active rollout wants on one of its nodes. A restart wants none. */
    Optional<String> target(String node) {
        return switch (rollout.kind()) {
            case UPGRADE -> Optional.of(upgrade.sha256());
            case ROLLBACK -> Optional.of(upgrade.previous().get(node));
            case RESTART -> Optional.empty();
        };
    }

    /** The archive of the open upgrade continues that. */
    UpgradeState beginUpgrade(String id, String sha256, long timeoutMillis, List<String> nodes) {
        if (has(id) || (runs(Kind.UPGRADE) && upgrade.sha256().equals(sha256))) {
            return this;
        }
        requireIdle();
        if (upgrade != null && !upgrade.sha256().equals(sha256)) {
            throw new ApiException(409, "UpgradeOpen", "the upgrade to " + upgrade.version() + " is still open; first run "
                    + (upgrade.problem().isEmpty() ? "'lazuli upgrade finish' or " : "") + "'lazuli upgrade rollback'");
        }
        if (upgrade != null && upgrade.finishAtMillis() != 0 && rollout.kind() == Kind.UPGRADE
                && upgrade.previous().keySet().containsAll(nodes)) {
            return this;
        }
        return new UpgradeState(upgrade == null ? new Upgrade(sha256, "", Map.of(), 0, "") : upgrade.with(0, ""),
                Rollout.of(id, Kind.UPGRADE, timeoutMillis, nodes));
    }

    /** It replaces a running upgrade between two nodes. The node that has switched last goes first. */
    UpgradeState beginRollback(String id, long timeoutMillis, List<String> nodes) {
        if (has(id) || runs(Kind.ROLLBACK)) {
            return this;
        }
        if (upgrade == null) {
            throw new ApiException(409, "NoUpgrade", "no upgrade is open, and a finished one cannot be rolled back");
        }
        if (!runs(Kind.UPGRADE)) {
            requireIdle();
        } else if (rollout.turn().state() == StepState.RESTARTING) {
            throw new ApiException(409, UpgradeApi.NODE_RESTARTING, rollout.turn().node() + " is restarting");
        }
        List<String> switched = nodes.reversed().stream().filter(upgrade.previous()::containsKey).toList();
        UpgradeState begun = new UpgradeState(upgrade.with(0, ""), Rollout.of(id, Kind.ROLLBACK, timeoutMillis, switched));
        return switched.isEmpty() ? begun.completed(0) : begun;
    }

    /** The damage that a rollback is to undo may keep the cloud from becoming whole. */
    UpgradeState forceRollback(boolean force) {
        return force && runs(Kind.ROLLBACK) ? new UpgradeState(upgrade, rollout.force()) : this;
    }

    UpgradeState beginRestart(String id, long timeoutMillis, List<String> nodes) {
        if (has(id)) {
            return this;
        }
        requireIdle();
        return new UpgradeState(upgrade, Rollout.of(id, Kind.RESTART, timeoutMillis, nodes));
    }

    UpgradeState finish(boolean force) {
        requireIdle();
        if (upgrade != null && upgrade.finishAtMillis() == 0 && !force) {
            throw new ApiException(409, "UpgradeStopped", upgrade.problem() + ". With --force, each node keeps its version");
        }
        return new UpgradeState(null, rollout);
    }

    boolean isHoldOver(long nowMillis) {
        return upgrade != null && !active() && upgrade.finishAtMillis() != 0 && nowMillis >= upgrade.finishAtMillis();
    }

    /** The level stays held, although all nodes have the version. */
    UpgradeState stoppedAtEndOfHold(String reason) {
        return new UpgradeState(stoppedUpgrade(reason), rollout);
    }

    void requireIdle() {
        if (active()) {
            throw new ApiException(409, "RolloutRunning", "the " + ApiJson.word(rollout.kind())
                    + " of nodes is still running; 'lazuli upgrade status' shows it");
        }
    }

    /** The node can take its turn, or needs none. The version's name is empty unless it has unpacked an archive. */
    UpgradeState checked(String node, boolean done, String version) {
        return new UpgradeState(version.isEmpty() ? upgrade : new Upgrade(upgrade.sha256(), version, upgrade.previous(), 0, ""),
                rollout.with(new Step(node, done ? StepState.DONE : StepState.WAITING, "")));
    }

    UpgradeState waiting(String obstacles) {
        return new UpgradeState(upgrade, rollout.in(rollout.phase(), obstacles));
    }

    UpgradeState restarting(String node, String incarnation, String runningVersion) {
        Rollout next = rollout.with(new Step(node, StepState.RESTARTING, incarnation));
        if (rollout.kind() != Kind.UPGRADE) {
            return new UpgradeState(upgrade, next);
        }
        Map<String, String> previous = new TreeMap<>(upgrade.previous());
        previous.put(node, runningVersion);
        return new UpgradeState(upgrade.with(previous), next);
    }

    /**
     * In an upgrade the node waits once more and keeps the turn, because the next node may run a version that checks no
     * applications. Every version accepts a rollback while a node waits.
     */
    UpgradeState returned(String node) {
        return rollout.kind() != Kind.UPGRADE ? done(node)
                : new UpgradeState(upgrade, rollout.with(new Step(node, StepState.WAITING, "")))
                        .waiting(node + " is back, and checks the cloud");
    }

    UpgradeState done(String node) {
        return new UpgradeState(upgrade, rollout.with(new Step(node, StepState.DONE, "")));
    }

    UpgradeState failed(String node, String reason) {
        return new UpgradeState(upgrade, rollout.with(new Step(node, StepState.FAILED, ""))).stopped(reason);
    }

    /** An upgrade that has switched no node leaves nothing open. */
    UpgradeState stopped(String reason) {
        Upgrade left = switch (rollout.kind()) {
            case RESTART -> upgrade;
            case UPGRADE -> upgrade.previous().isEmpty() ? null : stoppedUpgrade(reason);
            case ROLLBACK -> upgrade.with(0, "the rollback has stopped: " + reason
                    + ". 'lazuli upgrade rollback' goes on, with --force also in a cloud that is not whole");
        };
        return new UpgradeState(left, rollout.in(Phase.STOPPED, reason));
    }

    private Upgrade stoppedUpgrade(String reason) {
        return upgrade.with(0, "the upgrade has stopped: " + reason
                + ". 'lazuli upgrade' with the same archive goes on, and 'lazuli upgrade rollback' goes back");
    }

    UpgradeState completed(long nowMillis) {
        Rollout done = rollout.in(Phase.DONE, "");
        return switch (rollout.kind()) {
            case RESTART -> new UpgradeState(upgrade, done);
            case UPGRADE -> new UpgradeState(
                    upgrade.previous().isEmpty() ? null : upgrade.with(nowMillis + HOLD.toMillis(), ""), done);
            case ROLLBACK -> {
                Map<String, String> absent = new TreeMap<>(upgrade.previous());
                rollout.nodes().forEach(absent::remove);
                yield absent.isEmpty() ? new UpgradeState(null, done) : new UpgradeState(upgrade.with(absent), rollout)
                        .stopped("start " + String.join(" and ", absent.keySet()) + ", which may still have the new version;"
                                + " for a node that is gone for good, run 'lazuli upgrade finish --force'");
            }
        };
    }
}
