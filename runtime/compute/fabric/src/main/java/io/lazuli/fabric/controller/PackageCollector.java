package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.deployment.Deployment;
import io.lazuli.fabric.deployment.DeploymentReply;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.kernel.Clock;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.spec.packages.PackageSource.Stored;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.RecipientRef;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Deletes the packages that nobody needs. A child of the controller that keeps nothing durable and makes one call at a time.
 *
 * <pre>
 * list the packages ▶ some are due ({@link UnusedPackages}) ▶ ask every deployment what it needs ▶ delete the rest if unchanged
 * </pre>
 *
 * The deployments are asked because the controller may have missed a change. Any failure ends the round.
 */
final class PackageCollector extends AbstractBehavior<PackageCollector.Command> {

    sealed interface Command {}

    /** What the controller knows now. Begins a round if it is time for one. */
    record Collect(Set<String> deployments, Set<String> neededDigests) implements Command {}

    private record Listed(Collect known, List<Stored> packages) implements Command {}

    private record Needed(Set<String> digests) implements Command {}

    private record Deleted() implements Command {}

    private record Failed(String reason) implements Command {}

    private final FabricSettings settings;
    private final Clock clock;
    private final Function<String, RecipientRef<Deployment.Command>> deployments;
    private final PackageSource packages;
    private final UnusedPackages unused = new UnusedPackages();
    private final Deque<String> toAsk = new ArrayDeque<>();
    private final Deque<Stored> due = new ArrayDeque<>();
    private boolean collecting;
    private long roundEndedNanos;

    static Behavior<Command> create(
            FabricSettings settings, Clock clock, Function<String, RecipientRef<Deployment.Command>> deployments,
            PackageSource packages) {
        Behavior<Command> collector =
                Behaviors.setup(context -> new PackageCollector(context, settings, clock, deployments, packages));
        return Behaviors.supervise(collector).onFailure(SupervisorStrategy.restart());
    }

    private PackageCollector(
            ActorContext<Command> context, FabricSettings settings, Clock clock,
            Function<String, RecipientRef<Deployment.Command>> deployments, PackageSource packages) {
        super(context);
        this.settings = settings;
        this.clock = clock;
        this.deployments = deployments;
        this.packages = packages;
        this.roundEndedNanos = clock.nanos();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Collect collect -> onCollect(collect);
            case Listed listed -> {
                due.addAll(unused.round(listed.packages(), listed.known().neededDigests()));
                toAsk.addAll(listed.known().deployments());
                proceed();
            }
            case Needed needed -> {
                due.removeIf(stored -> needed.digests().contains(stored.digest()));
                proceed();
            }
            case Deleted deleted -> proceed();
            case Failed failed -> {
                getContext().getLog().warn("unused packages will be collected later: {}", failed.reason());
                endRound();
            }
        }
        return this;
    }

    private void onCollect(Collect known) {
        long pauseNanos = settings.registrationGrace().toNanos() / UnusedPackages.ROUNDS_OF_GRACE;
        if (!collecting && clock.nanos() - roundEndedNanos >= pauseNanos) {
            collecting = true;
            getContext().pipeToSelf(packages.list(), (listed, failure) ->
                    failure == null ? new Listed(known, listed) : new Failed(FabricAsking.rootMessage(failure)));
        }
    }

    private void proceed() {
        if (due.isEmpty()) {
            endRound();
        } else if (toAsk.isEmpty()) {
            delete(due.remove());
        } else {
            ask(toAsk.remove());
        }
    }

    private void ask(String name) {
        getContext().ask(
                DeploymentReply.class, deployments.apply(name), settings.askTimeout(),
                replyTo -> new Deployment.Ask(new DeploymentRequest.Get(), replyTo),
                (reply, failure) -> reply instanceof DeploymentReply.Done done
                        ? new Needed(done.state().packagesNeeded()) : new Failed("deployment '" + name + "' does not answer"));
    }

    private void delete(Stored stored) {
        getContext().getLog().info("deleting package {}, which nobody needs", stored.digest());
        getContext().pipeToSelf(packages.delete(stored), (done, failure) ->
                failure == null ? new Deleted() : new Failed(FabricAsking.rootMessage(failure)));
    }

    private void endRound() {
        due.clear();
        toAsk.clear();
        collecting = false;
        roundEndedNanos = clock.nanos();
    }
}
