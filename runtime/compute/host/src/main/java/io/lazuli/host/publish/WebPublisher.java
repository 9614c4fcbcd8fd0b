package io.lazuli.host.publish;

import static io.lazuli.spec.web.WebPublisherProtocol.FETCHING_GATEWAY_NAME;
import static io.lazuli.spec.web.WebPublisherProtocol.GATEWAYS_KEY;
import static io.lazuli.spec.web.WebPublisherProtocol.SERVICE_KEY;

import io.lazuli.host.instance.RoleInstance;
import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.web.WebCatalog;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebPublisherProtocol;
import io.lazuli.spec.web.WebPublisherProtocol.Command;
import io.lazuli.spec.web.WebPublisherProtocol.FetchCatalog;
import io.lazuli.spec.web.WebPublisherProtocol.LocalCommand;
import io.lazuli.spec.web.WebPublisherProtocol.Poll;
import io.lazuli.spec.web.WebPublisherProtocol.Release;
import io.lazuli.spec.web.WebReport;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.actor.typed.receptionist.Receptionist;

/**
 * Tells gateways which web instances this node has, and stops an instance when no gateway uses it any more. A child of the
 * node agent, registered under {@link WebPublisherProtocol#SERVICE_KEY}.
 *
 * <p>Only listed gateways know of instances, so the publisher knows whom it has to wait for. Bounded by the cluster's
 * members and the node's instances.
 */
public final class WebPublisher extends AbstractBehavior<Command> {

    private sealed interface Own extends LocalCommand {}

    /** The node's whole state. */
    public record Publish(WebCatalog catalog, List<WebInstance> instances) implements Own {}

    /** Stops the instance when all gateways have released it, or after the timeout. It is published as STOPPING afterwards. */
    public record Drain(InstanceKey key, int port, Duration timeout, ActorRef<RoleInstance.Command> instance)
            implements Own {}

    /** Stops the instances that are being drained without waiting any longer. */
    public record CutShort() implements Own {}

    private record DrainTimedOut(int port) implements Own {}

    private record GatewaysListed(Set<ActorRef<WebReport>> gateways) implements Own {}

    private record Draining(Drain drain, Set<ActorRef<WebReport>> awaited) {}

    private final TimerScheduler<Command> timers;
    private final Set<ActorRef<WebReport>> gateways = new HashSet<>();
    /** By port: two copies of an instance may stop at the same time. */
    private final Map<Integer, Draining> drains = new HashMap<>();
    private final InstanceVolumes volumes;
    private WebReport report;

    public static Behavior<Command> create(NodeId node, InstanceVolumes volumes) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new WebPublisher(context, timers, node, volumes)));
    }

    private WebPublisher(ActorContext<Command> context, TimerScheduler<Command> timers, NodeId node, InstanceVolumes volumes) {
        super(context);
        this.timers = timers;
        this.volumes = volumes;
        this.report = new WebReport(context.getSelf(), node, 1, WebCatalog.UNKNOWN, List.of());
        context.getSystem().receptionist().tell(Receptionist.register(SERVICE_KEY, context.getSelf()));
        context.getSystem().receptionist().tell(Receptionist.subscribe(GATEWAYS_KEY, context.messageAdapter(
                Receptionist.Listing.class, listing -> new GatewaysListed(listing.getAllServiceInstances(GATEWAYS_KEY)))));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Poll poll -> {
                if (gateways.contains(poll.gateway()) && poll.knownSequence() != report.sequence()) {
                    sendReport(poll.gateway());
                }
            }
            case FetchCatalog(ActorRef<WebReport> gateway) -> {
                if (gateways.contains(gateway)) {
                    gateway.tell(report);
                }
            }
            case Release release -> {
                Draining draining = drains.get(release.port());
                if (draining != null && draining.drain().key().equals(release.key())) {
                    draining.awaited().remove(release.gateway());
                }
            }
            case WebPublisherProtocol.Confirm confirm -> volumes.confirm(confirm.barrier()).thenAccept(confirm.replyTo()::tell);
            case LocalCommand local -> onOwn((Own) local);
        }
        stopIf(draining -> draining.awaited().isEmpty());
        return this;
    }

    private void onOwn(Own command) {
        switch (command) {
            case Publish publish -> onPublish(publish);
            case Drain drain -> {
                drains.put(drain.port(), new Draining(drain, new HashSet<>(gateways)));
                timers.startSingleTimer(drain.port(), new DrainTimedOut(drain.port()), drain.timeout());
            }
            case GatewaysListed listed -> onGatewaysListed(listed.gateways());
            case DrainTimedOut late -> stopIf(draining -> draining.drain().port() == late.port());
            case CutShort now -> stopIf(draining -> true);
        }
    }

    private void onGatewaysListed(Set<ActorRef<WebReport>> listed) {
        gateways.retainAll(listed);
        drains.values().forEach(draining -> draining.awaited().retainAll(listed));
        for (ActorRef<WebReport> gateway : listed) {
            if (gateways.add(gateway)) {
                // The report may still show these instances as Ready.
                drains.values().forEach(draining -> draining.awaited().add(gateway));
                sendReport(gateway);
            }
        }
    }

    private void onPublish(Publish publish) {
        if (!publish.catalog().equals(report.catalog()) || !publish.instances().equals(report.instances())) {
            report = new WebReport(
                    report.publisher(), report.node(), report.sequence() + 1, publish.catalog(), publish.instances());
            gateways.forEach(this::sendReport);
        }
        // Code that has ended by itself has no requests to finish.
        stopIf(draining -> publish.instances().stream().noneMatch(
                instance -> instance.key().equals(draining.drain().key()) && instance.port() == draining.drain().port()));
    }

    private void sendReport(ActorRef<WebReport> gateway) {
        gateway.tell(gateway.path().name().equals(FETCHING_GATEWAY_NAME) ? report.withoutCatalog() : report);
    }

    private void stopIf(Predicate<Draining> due) {
        for (Drain drain : drains.values().stream().filter(due).map(Draining::drain).toList()) {
            drains.remove(drain.port());
            timers.cancel(drain.port());
            drain.instance().tell(new RoleInstance.Stop());
        }
    }
}
