package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.controller.Controller.Command;
import io.lazuli.fabric.controller.Controller.Tick;
import io.lazuli.kernel.Clock;
import java.time.Duration;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Owns the stages that {@link Controller} shows, and decides when it knows enough to assign. A part of its actor. */
final class ControllerStartup {

    private static final Duration SETTLE_TICK = Duration.ofMillis(500);

    private enum Stage { LOADING, SETTLING, RUNNING }

    private final TimerScheduler<Command> timers;
    private final FabricSettings settings;
    private final Clock clock;
    private final Fleet fleet;
    private final DeploymentReader reader;
    private final Agents agents;
    private final Runnable onRunning;
    private Stage stage = Stage.LOADING;
    private long membersChangedNanos;

    /** @param onRunning makes the first plan */
    ControllerStartup(TimerScheduler<Command> timers, FabricSettings settings, Clock clock, Fleet fleet,
            DeploymentReader reader, Agents agents, Runnable onRunning) {
        this.timers = timers;
        this.settings = settings;
        this.clock = clock;
        this.fleet = fleet;
        this.reader = reader;
        this.agents = agents;
        this.onRunning = onRunning;
    }

    boolean isLoading() {
        return stage == Stage.LOADING;
    }

    boolean isRunning() {
        return stage == Stage.RUNNING;
    }

    void onMembersChanged() {
        membersChangedNanos = clock.nanos();
    }

    void settleIfAllRead() {
        if (stage == Stage.LOADING && reader.hasReadAll()) {
            stage = Stage.SETTLING;
            fleet.inherit();
            timers.startSingleTimer(Tick.SETTLE_TIMEOUT, Tick.SETTLE_TIMEOUT, settings.settleTimeout());
            timers.startTimerWithFixedDelay(Tick.SETTLE, Tick.SETTLE, SETTLE_TICK);
            runIfSettled();
        }
    }

    void onSettleTick() {
        agents.askForMissingReports();
        runIfSettled();
    }

    void onSettleTimeout() {
        if (stage == Stage.SETTLING) {
            run();
            agents.warnOfSilentNodes();
        }
    }

    void runIfSettled() {
        fleet.adopt();
        boolean quiet = clock.nanos() - membersChangedNanos >= settings.quietTime().toNanos();
        if (stage == Stage.SETTLING && fleet.hasNodes() && fleet.nodesWithoutReport().isEmpty()
                && (fleet.homes().isKnown() || !fleet.wantsVolumes())
                && (fleet.runsAnything() || !fleet.wantsInstances() || quiet)) {
            run();
        }
    }

    private void run() {
        stage = Stage.RUNNING;
        timers.cancel(Tick.SETTLE);
        timers.cancel(Tick.SETTLE_TIMEOUT);
        timers.startTimerWithFixedDelay(Tick.RESYNC, Tick.RESYNC, settings.resyncInterval());
        fleet.adopt();
        fleet.holdBackForSilentNodes();
        onRunning.run();
    }
}
