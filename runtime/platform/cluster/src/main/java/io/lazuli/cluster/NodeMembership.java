package io.lazuli.cluster;

import io.lazuli.cluster.joining.Arrival;
import io.lazuli.cluster.joining.JoinCheck;
import io.lazuli.cluster.membership.Downing;
import io.lazuli.cluster.membership.Entering;
import io.lazuli.cluster.membership.GossipPace;
import io.lazuli.cluster.membership.OtherClusters;
import io.lazuli.cluster.voters.Replicas;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.StopStage;
import io.lazuli.storage.store.LeaderBoard;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.Cluster;

/** Makes the node a member of the cluster, and removes members that are gone. Both go by the JVM's clock, as heartbeats do. */
public final class NodeMembership implements Service {

    private static final String NO_DATA = "no-data";
    private static final String ALONE = "alone";
    private static final Duration ALONE_AFTER = Duration.ofSeconds(30);

    @Override
    public Descriptor describe() {
        return Descriptor.named("membership").at(Descriptor.Stage.JOIN);
    }

    @Override
    public void start(ServiceContext node) {
        Arrival arrival = node.require(Arrival.class);
        Optional<Replicas> replicas = node.all(Replicas.class).stream().findAny();
        arrival.waiting().ifPresentOrElse(text -> sayThatItWaits(node, text), () -> warnIfAlone(node, arrival, replicas));
        if (node.place().hasRole(MemberFacts.EDGE)) {
            node.all(Hooks.GatewayOpened.class).forEach(gateway -> node.require(ReadyNotice.class).awaitPorts(gateway.stage()));
            node.require(ReadyNotice.class).whenServing(node.require(ClusterView.class));
        } else {
            node.require(ReadyNotice.class).whenMember();
        }
        StartedFile.writeIfWaiting(node.system(), () -> replicas.flatMap(own -> own.voters().warning()).isPresent(),
                () -> !arrival.others().isEmpty());

        // A node that knows others refuses nobody, because the store may need the one that comes back.
        if (arrival.directory().members().stream().allMatch(arrival.own()::equals)) {
            JoinCheck.guardGrowth(node.system(),
                    () -> node.all(Hooks.GrowthCheck.class).stream().flatMap(check -> check.obstacle().stream()).findFirst());
        }
        LeaderBoard leaders = node.stores().leaderBoard();
        Runnable stepDown = () -> replicas.ifPresent(own -> node.blocking().execute(() -> own.store().transferAllAway()));
        ActorRef<Downing.Command> downing = node.spawn(
                Downing.create(leaders, node::leadsStore, stepDown, arrival.stableAfterMillis(), Clock.system()), "downing");
        // Nobody can reach the groups of a node that was removed, and its programs may take long to end.
        node.onStop(StopStage.HAND_OVER, () -> {
            if (!node.stopsByPlan()) {
                stepDown.run();
            }
            return CompletableFuture.completedStage(null);
        });
        node.spawn(GossipPace.create(), "gossip-pace");
        node.spawn(OtherClusters.create(leaders, node::leadsStore, addresses(node, arrival.others())), OtherClusters.NAME);
        replicas.ifPresent(own -> own.raft().onEnded(peer -> downing.tell(Downing.raftPortClosed(peer.address()))));

        boolean lowest = arrival.directory().members().stream().min(Comparator.naturalOrder()).equals(Optional.of(arrival.own()));
        node.spawn(Entering.create(addresses(node, arrival.joining().seeds()), node::leadsStore,
                () -> replicas.filter(own -> own.store().hasLeader(0)).isPresent(), arrival.joining().forms(), lowest,
                Clock.system()), "entering");
    }

    private static List<Address> addresses(ServiceContext node, Collection<HostPort> nodes) {
        return nodes.stream().map(other -> new Address("pekko", node.system().name(), other.host(), other.port())).toList();
    }

    /** On the terminal, in the log and in the status, until the others have taken this node in. */
    private static void sayThatItWaits(ServiceContext node, String text) {
        System.err.println("lazuli node: " + text);
        node.warnings().raise(NO_DATA, text);
        Cluster.get(node.system()).registerOnMemberUp(() -> node.warnings().clear(NO_DATA));
    }

    /** A node with data that may not form the cluster by itself waits as long as it finds nobody; its operator has to know. */
    private static void warnIfAlone(ServiceContext node, Arrival arrival, Optional<Replicas> replicas) {
        List<HostPort> seeds = arrival.joining().seeds();
        if (seeds.contains(arrival.own())) {
            return;
        }
        String others = seeds.stream().map(HostPort::toString).collect(Collectors.joining(", "));
        Cancellable warning = node.system().scheduler().scheduleOnce(ALONE_AFTER, () -> {
            if (replicas.flatMap(own -> own.voters().warning()).isEmpty()) {
                node.warnings().raise(ALONE, node.place().id().value() + " finds no cloud to join at " + others
                        + "; start those nodes, or restart this one with --form if they cannot be started");
            }
        }, node.system().executionContext());
        Cluster.get(node.system()).registerOnMemberUp(() -> {
            warning.cancel();
            node.warnings().clear(ALONE);
        });
    }
}
