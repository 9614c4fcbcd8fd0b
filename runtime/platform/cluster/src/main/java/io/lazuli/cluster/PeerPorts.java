package io.lazuli.cluster;

import io.lazuli.cluster.links.LinkProbe;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.HostPort;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The ports between nodes that this node knows of, its own among them: those in the roster, and the cluster ports that it
 * remembers or was told to join. Blocks.
 */
public record PeerPorts(ActorSystem<?> system, ActorRef<Roster.Command> roster, Supplier<Set<HostPort>> others)
        implements Supplier<Collection<String>> {

    private static final Duration ROSTER_TIMEOUT = Duration.ofSeconds(5);
    private static final List<String> BETWEEN_NODES = List.of("cluster", "raft", "chunk");

    @Override
    public Collection<String> get() {
        Set<String> addresses = new TreeSet<>();
        others.get().forEach(other -> addresses.add(other.toString()));
        Roster.Known known = Blocking.await(Asking.ask(roster, Roster.Ask::new, ROSTER_TIMEOUT, system));
        known.cards().values().forEach(card ->
                BETWEEN_NODES.stream().map(card.endpoints()::get).filter(Objects::nonNull).forEach(addresses::add));
        return addresses;
    }

    /** The nodes of the roster by their cluster addresses. Of two at one address, the later one counts. */
    Map<String, LinkProbe.Peer> byClusterAddress() {
        return Blocking.await(Asking.ask(roster, Roster.Ask::new, ROSTER_TIMEOUT, system)).cards().values().stream()
                .sorted(Comparator.comparingLong(Roster.NodeCard::startedAtMillis))
                .collect(Collectors.toMap(Roster.NodeCard::clusterAddress,
                        card -> new LinkProbe.Peer(card.node().value(), card.endpoints()), (earlier, later) -> later));
    }
}
