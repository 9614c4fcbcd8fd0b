package io.lazuli.cluster.links;

import io.lazuli.cluster.links.LinkReport.Contact;
import io.lazuli.cluster.links.LinkReport.Fault;
import io.lazuli.cluster.voters.Replicas;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.pattern.Patterns;

/**
 * Tries to reach other nodes, whether they are members or not. Its methods block, and are for virtual threads.
 *
 * @param peers the nodes that this one knows, by their cluster addresses
 */
public record LinkProbe(
        ActorSystem<?> system, Peer self, Supplier<Map<String, Peer>> peers, Optional<Replicas> replicas, MovedAddresses moved) {

    private static final String CLUSTER = "cluster";
    private static final String RAFT = "raft";
    /** Every version has this actor. */
    private static final String GUARDIAN = "/user";
    private static final List<String> PORTS = List.of(CLUSTER, RAFT, "chunk");
    /** Long enough for a lost packet to be sent again. */
    private static final int CONNECT_TIMEOUT_MILLIS = 1_300;
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
    /** Longer than the two above. */
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(4);
    /** A replica without a leader asks for votes more often than this. */
    private static final long HEARD_WITHIN_MILLIS = 2_500;

    /** A node with the addresses of its ports, by their names. */
    public record Peer(String name, Map<String, String> endpoints) {}

    private enum Port { OPEN, REFUSING, SILENT }

    String ownAddress() {
        return self.endpoints().get(CLUSTER);
    }

    LinkReport report(List<String> targets, List<Fault> remembered) {
        Map<String, Peer> known = peers.get();
        List<Contact> contacts =
                inParallel(targets, target -> contact(target, known.getOrDefault(target, new Peer("", Map.of(CLUSTER, target)))));
        return new LinkReport(self.name(), ownAddress(), self.endpoints().getOrDefault(RAFT, ""), contacts,
                replicas.stream().flatMap(own -> own.store().kept().stream().filter(own.store()::hasLeader)).toList(),
                remembered);
    }

    /**
     * Returns the report of the witness. It is empty if that does not answer, or is of a version without reports.
     *
     * @param via the witness itself, or a node that passes the question on
     */
    Optional<LinkReport> ask(String via, String witness, List<String> targets) {
        if (Blocking.await(connect(via)) != Port.OPEN) {
            return Optional.empty();
        }
        return identify(via, GUARDIAN + "/" + LinkWitness.NAME).map(Adapter::<LinkWitness.Command>toTyped)
                .flatMap(actor -> Blocking.await(Asking.ask(actor,
                                (ActorRef<LinkWitness.Answer> replyTo) -> new LinkWitness.Ask(witness, targets, replyTo),
                                REPORT_TIMEOUT, system)
                        .handle((answer, silence) -> Optional.ofNullable(answer).flatMap(LinkWitness.Answer::report))));
    }

    static <T, R> List<R> inParallel(List<T> items, Function<T, R> work) {
        return items.stream().map(item -> CompletableFuture.supplyAsync(() -> work.apply(item), Thread::startVirtualThread))
                .toList().stream().map(Blocking::await).toList();
    }

    private Contact contact(String address, Peer peer) {
        Optional<RaftPeer> voter = Optional.ofNullable(peer.endpoints().get(RAFT)).map(moved::nameAt).map(RaftPeer::new);
        Optional<CompletableFuture<Boolean>> ping =
                voter.flatMap(one -> replicas.map(own -> own.raft().ping(one, CONNECT_TIMEOUT_MILLIS)));
        List<String> names = PORTS.stream().filter(peer.endpoints()::containsKey).toList();
        Map<String, CompletableFuture<Port>> attempts =
                names.stream().collect(Collectors.toMap(name -> name, name -> connect(peer.endpoints().get(name))));
        // After a message to a closed port, Pekko would go on trying to connect.
        boolean answered = Blocking.await(attempts.get(CLUSTER)) == Port.OPEN && identify(address, GUARDIAN).isPresent();
        Map<Port, List<String>> ports = names.stream().collect(Collectors.groupingBy(name -> Blocking.await(attempts.get(name))));
        boolean heard = ping.map(Blocking::await).orElse(false)
                || voter.flatMap(one -> replicas.filter(own -> own.raft().hasHeard(one, HEARD_WITHIN_MILLIS))).isPresent();
        return new Contact(address, peer.name(), answered, heard, ports.getOrDefault(Port.OPEN, List.of()),
                ports.getOrDefault(Port.REFUSING, List.of()), ports.getOrDefault(Port.SILENT, List.of()));
    }

    /** An answer without an actor proves nothing. Pekko gives it on this node too, if it cannot send the question. */
    private Optional<org.apache.pekko.actor.ActorRef> identify(String address, String actorPath) {
        String path = "pekko://" + system.name() + "@" + address + actorPath;
        return Blocking.await(Patterns.ask(Adapter.toClassic(system).actorSelection(path), new Identify(""), ANSWER_TIMEOUT)
                .handleAsync((answer, silence) -> Optional.ofNullable((ActorIdentity) answer), Runnable::run))
                .flatMap(ActorIdentity::getActorRef);
    }

    /** The second time limit is for the look-up of the name. */
    private static CompletableFuture<Port> connect(String address) {
        HostPort port = HostPort.parse(address);
        return CompletableFuture.supplyAsync(() -> {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(port.host(), port.port()), CONNECT_TIMEOUT_MILLIS);
                return Port.OPEN;
            } catch (IOException failure) {
                return failure instanceof ConnectException ? Port.REFUSING : Port.SILENT;
            }
        }, Thread::startVirtualThread).completeOnTimeout(Port.SILENT, ANSWER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
