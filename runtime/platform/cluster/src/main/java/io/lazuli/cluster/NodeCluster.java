package io.lazuli.cluster;

import io.lazuli.cluster.clock.ClockExchange;
import io.lazuli.cluster.directory.NodeDirectory;
import io.lazuli.cluster.directory.NodeFormats;
import io.lazuli.cluster.joining.Arrival;
import io.lazuli.cluster.tls.TlsObstacles;
import io.lazuli.cluster.voters.Replicas;
import io.lazuli.kernel.CloudClock;
import io.lazuli.kernel.FormatWatch;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.service.Descriptor;
import io.lazuli.service.NodePlace;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.typed.Cluster;

/** What the nodes know of each other: the roster, clocks, the format level, and the status that follows from them. */
public final class NodeCluster implements Service {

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
        ClusterView view = new ClusterView(node, roster, moved,
                arrival.waiting().orElse("this node is not a member of the cluster yet"),
                () -> tls.found().or(() -> replicas.flatMap(own -> own.voters().warning())));
        node.provide(ClusterView.class, view);
        node.provide(PeerPorts.class, new PeerPorts(node.system(), roster, arrival::others));
        node.provide(ReadyNotice.class, new ReadyNotice(node.system(), card));
        node.routes(routes -> new NodeRoutes(new NodeRetirements(view, node, moved)).addTo(routes));
    }

    private static boolean isAmongOthers(ServiceContext node) {
        ClusterEvent.CurrentClusterState state = Cluster.get(node.system()).state();
        return state.members().size() - state.unreachable().size() > 1;
    }
}
