package io.lazuli.cluster;

import io.lazuli.cluster.clock.ClockExchange;
import io.lazuli.cluster.directory.NodeDirectory;
import io.lazuli.cluster.directory.NodeFormats;
import io.lazuli.cluster.joining.Arrival;
import io.lazuli.cluster.links.LinkProbe;
import io.lazuli.cluster.links.LinkSurvey;
import io.lazuli.cluster.links.LinkWitness;
import io.lazuli.cluster.tls.TlsObstacles;
import io.lazuli.cluster.voters.Replicas;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.CloudClock;
import io.lazuli.kernel.FormatWatch;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.NodePlace;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.typed.Cluster;

/** What the nodes know of each other: the roster, clocks, the format level, and the status that follows from them. */
public final class NodeCluster implements Service {

    private static final Duration LINK_WATCH_INTERVAL = Duration.ofSeconds(1);

    @Override
    public Descriptor describe() {
        return Descriptor.named("cluster").listeningOn(PortTable.CLUSTER);
    }

    @Override
    public void start(ServiceContext node) {
        Arrival arrival = node.require(Arrival.class);
        NodeDirectory directory = arrival.directory();
        Optional<Replicas> replicas = node.all(Replicas.class).stream().findAny();
        NodePlace place = node.place();
        Roster.NodeCard card = new Roster.NodeCard(
                place.id(), ProcessHandle.current().pid(), node.machineClock().epochMillis(), arrival.own().toString(),
                place.facts().nodeRoles(), place.facts().faultDomain(), node.endpoints(), List.of());
        ActorRef<Roster.Command> roster = node.spawn(Roster.create(card, node.warnings()), "roster");
        node.spawnBlocking(MemberMemory.create(directory), "members");
        node.spawn(DeadLetterBouncer.create(), "dead-letter-bouncer");
        node.spawnBlocking(ClockExchange.create(new ClockExchange.Needs(place.id(), node.require(CloudClock.class), directory,
                node.warnings(), replicas.map(own -> own.store().leadershipBan()))), ClockExchange.NAME);
        node.spawnBlocking(NodeFormats.watch(directory.root(), node.system()), FormatWatch.NAME);

        MovedAddresses moved = MovedAddresses.of(node.config());
        TlsObstacles tls = new TlsObstacles(
                arrival::others, () -> isAmongOthers(node), node.require(CloudTls.class).nodes(), node.warnings());
        node.repeat(new Periodic.OnEveryNode("tls-obstacles", TlsObstacles.INTERVAL, tls));
        PeerPorts ports = new PeerPorts(node.system(), roster, arrival::others);
        LinkSurvey links = new LinkSurvey(new LinkProbe(node.system(), new LinkProbe.Peer(place.id().value(), card.endpoints()),
                ports::byClusterAddress, replicas, moved), arrival::others, node.machineClock());
        node.spawn(LinkWitness.create(links), LinkWitness.NAME);
        ClusterView view = new ClusterView(node, roster, moved, links,
                arrival.waiting().orElse("this node is not a member of the cluster yet"),
                () -> tls.found().or(() -> replicas.flatMap(own -> own.voters().warning())));
        node.provide(ClusterView.class, view);
        node.provide(PeerPorts.class, ports);
        node.provide(Hooks.HeardNodes.class, view::heardAmong);
        node.provide(Hooks.FlappingNodes.class, view::flappingNodes);
        // This leader downs a node for a broken link. It must have seen the fault before, to remember it while that node starts.
        node.repeat(new Periodic.OnEveryNode("link-watch", LINK_WATCH_INTERVAL, () -> {
            if (node.leadsStore() && !Cluster.get(node.system()).state().unreachable().isEmpty()) {
                Blocking.await(view.health());
            }
        }));
        node.provide(ReadyNotice.class, new ReadyNotice(node.system(), card, node::trafficObstacle));
        node.routes(routes -> new NodeRoutes(new NodeRetirements(view, node, moved)).addTo(routes));
        node.routes(routes -> new NodeLossRoutes(node.require(Hooks.CloudNodes.class),
                Hooks.SoleCopies.ofAll(node.all(Hooks.SoleCopies.class))).addTo(routes));
    }

    private static boolean isAmongOthers(ServiceContext node) {
        ClusterEvent.CurrentClusterState state = Cluster.get(node.system()).state();
        return state.members().size() - state.unreachable().size() > 1;
    }
}
