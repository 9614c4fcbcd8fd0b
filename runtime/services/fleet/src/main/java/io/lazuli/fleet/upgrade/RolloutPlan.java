package io.lazuli.fleet.upgrade;

import io.lazuli.fleet.upgrade.Rollout.Phase;
import io.lazuli.fleet.upgrade.Rollout.Step;
import io.lazuli.fleet.upgrade.Rollout.StepState;
import java.time.Duration;
import java.util.Optional;

/** Decides what one node does next in an active rollout. Every node decides for itself, so no leader is needed. It is pure. */
final class RolloutPlan {

    /** Beside its timeout, a node needs time to prepare fast starts, to stop, and to return to its old version. */
    static final Duration RESTART_ALLOWANCE = Duration.ofMinutes(4);

    enum Action { NONE, CHECK, TAKE_TURN, RESTART, REPORT_RETURN, REPORT_FALLBACK, VERIFY, COMPLETE, TIME_OUT }

    /** @param steady whether it has served for a while, and is not on trial */
    record Self(String node, String incarnation, String version, boolean steady) {}

    private RolloutPlan() {}

    /** @param stalledMillis how long this process has seen no progress, so the time of a power cut does not count */
    static Action next(UpgradeState state, Self self, long stalledMillis) {
        Rollout rollout = state.rollout();
        Step turn = rollout.turn();
        boolean nodeIsBusy = rollout.phase() == Phase.RUNNING && rollout.detail().isEmpty();
        long allowanceMillis = nodeIsBusy ? RESTART_ALLOWANCE.toMillis() : 0;
        if (stalledMillis > rollout.timeoutMillis() + allowanceMillis) {
            return Action.TIME_OUT;
        }
        if (rollout.phase() == Phase.CHECKING) {
            return rollout.nodesIn(StepState.CHECKING).contains(self.node()) ? Action.CHECK : Action.NONE;
        }
        if (!turn.node().equals(self.node())) {
            return Action.NONE;
        }
        return switch (turn.state()) {
            case WAITING -> state.target(self.node()).equals(Optional.of(self.version())) ? Action.VERIFY : Action.TAKE_TURN;
            case RESTARTING -> turn.incarnation().equals(self.incarnation()) ? Action.RESTART : afterRestart(state, self);
            case DONE -> Action.COMPLETE;
            case CHECKING, FAILED -> Action.NONE;
        };
    }

    private static Action afterRestart(UpgradeState state, Self self) {
        if (!state.target(self.node()).orElse(self.version()).equals(self.version())) {
            return Action.REPORT_FALLBACK;
        }
        return self.steady() ? Action.REPORT_RETURN : Action.NONE;
    }

    static UpgradeState timedOut(UpgradeState state) {
        Rollout rollout = state.rollout();
        String node = rollout.turn().node();
        String within = " within " + Duration.ofMillis(rollout.timeoutMillis()).toSeconds() + " s";
        if (rollout.phase() == Phase.CHECKING) {
            return state.stopped(String.join(" and ", rollout.nodesIn(StepState.CHECKING)) + " did not end the checks" + within);
        }
        if (rollout.turn().state() == StepState.RESTARTING) {
            return state.failed(node, node + " did not come back" + within);
        }
        return state.stopped(rollout.detail().isEmpty() ? node + " did not take its turn" + within
                : "the cloud was not whole" + within + ": " + rollout.detail());
    }
}
