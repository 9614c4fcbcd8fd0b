package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.BlobFeeds;
import io.lazuli.fabric.controller.Controller.Command;
import io.lazuli.fabric.controller.Controller.Tick;
import io.lazuli.fabric.deployment.BlobRoles;
import io.lazuli.fabric.job.JobCoordinators;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.spec.agent.NodeReport;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Makes each plan, and passes it to the agents, volumes, jobs, scaler, blob feeds, removals and updates, in that order. It
 * assigns nothing once a newer controller is known. A part of the controller's actor.
 */
final class PlanDriver {

    /** The parts that act on a plan. */
    record Targets(Agents agents, JobCoordinators jobs, ScaledRoles scaledRoles, ActorRef<BlobFeeds.Wanted> blobFeeds,
            RemovalDriver removals, UpdateDriver updates, VolumeDriver volumes) {}

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final Duration planDelay;
    private final Clock clock;
    private final Fleet fleet;
    private final Names names;
    private final Targets targets;
    private final Rebalancer rebalancer;
    private boolean superseded;

    PlanDriver(ActorContext<Command> context, TimerScheduler<Command> timers, Duration planDelay, Clock clock, Fleet fleet,
            Names names, Targets targets) {
        this.context = context;
        this.timers = timers;
        this.planDelay = planDelay;
        this.clock = clock;
        this.fleet = fleet;
        this.names = names;
        this.targets = targets;
        this.rebalancer = new Rebalancer(RebalanceSettings.of(context.getSystem().settings().config()));
    }

    boolean isSuperseded() {
        return superseded;
    }

    /** Fences this controller for good if the node obeys a newer one. */
    void checkEpoch(NodeReport report) {
        if (report.controllerEpoch() > names.epoch() && !superseded) {
            superseded = true;
            context.getLog().error("node {} obeys a controller of epoch {}, this one has {}: it assigns nothing any more",
                    report.node(), report.controllerEpoch(), names.epoch());
        }
    }

    /** Changes within the delay share one plan. */
    void planSoon() {
        if (!isPlanDue()) {
            timers.startSingleTimer(Tick.PLAN, Tick.PLAN, planDelay);
        }
    }

    boolean isPlanDue() {
        return timers.isTimerActive(Tick.PLAN);
    }

    void plan() {
        Reconciler.Plan plan = fleet.replan();
        // Nothing moves in the middle of an upgrade.
        if (!superseded && FormatLevels.of(context.getSystem()).hasReached(FormatLevel.SCALING)
                && rebalancer.step(fleet, TimeUnit.NANOSECONDS.toMillis(clock.nanos()), clock.epochMillis())) {
            plan = fleet.replan();
        }
        if (superseded) {
            targets.jobs().close();
        } else {
            targets.agents().assign(names.epoch(), plan);
            targets.volumes().store(fleet.volumePlan());
            targets.updates().noteDoneCopies();
            targets.updates().noteFirstStarts();
            targets.jobs().update(fleet.forJobs(names.epoch(), targets.agents().byNode()),
                    names.all().stream().map(fleet::deployment).toList());
        }
        targets.scaledRoles().update(superseded);
        targets.blobFeeds().tell(new BlobFeeds.Wanted(
                fleet.deployments().stream().flatMap(state -> BlobRoles.of(state).stream()).toList(), superseded));
        fleet.deploymentsBeingRemoved().stream().filter(targets.jobs()::isCleared)
                .filter(state -> !superseded && targets.agents().areFreeOf(state.name())).forEach(targets.removals()::complete);
        driveUpdates();
    }

    void driveUpdates() {
        if (!superseded && targets.updates().drive()) {
            timers.startSingleTimer(Tick.UPDATES, UpdateDriver.TICK);
        }
    }

    /** @param begin false only to get the status */
    ControllerReply rebalance(boolean begin) {
        if (begin) {
            rebalancer.request(fleet);
            plan();
        }
        return new ControllerReply.RebalancingTold(rebalancer.status(names.epoch()));
    }
}
