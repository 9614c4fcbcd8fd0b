package io.lazuli.cli.install;

import io.lazuli.api.fleet.JoinApi;
import io.lazuli.cli.distribution.BuildVersion;
import io.lazuli.cli.invite.JoinClient;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.certificate.JoinToken;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** What an invited machine asks the cloud: its terms, the checks, and at last the admission. */
final class JoinDialogue {

    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    /** The system completes so many connections to a port at which nothing is accepted. */
    private static final int BACKLOG = 256;

    private interface Request<R> {
        R sendTo(HostPort node) throws IOException;
    }

    private final JoinClient client;
    private final Consumer<String> warn;
    /** The one that has answered last comes first. */
    private final SequencedSet<HostPort> endpoints;

    JoinDialogue(JoinToken token, KeyPair keys, Consumer<String> warn) {
        this.client = new JoinClient(token, keys);
        this.warn = warn;
        this.endpoints = new LinkedHashSet<>(token.endpoints());
    }

    JoinApi.JoinFacts facts(NodeSpec node) {
        return ask(endpoint -> client.check(endpoint, applicant(node, Map.of())));
    }

    /** Fails with all that is wrong, a line each. */
    void check(NodeSpec node) throws IOException {
        long sentMillis = System.currentTimeMillis();
        JoinApi.JoinFacts facts = facts(node);
        long receivedMillis = System.currentTimeMillis();
        List<String> problems = new ArrayList<>();
        JoinRules.skew(facts, sentMillis, receivedMillis, JoinRules.MAX_SKEW_MILLIS).ifPresentOrElse(problems::add,
                () -> JoinRules.skew(facts, sentMillis, receivedMillis, JoinRules.WARNED_SKEW_MILLIS).ifPresent(warn));
        FormatLevel.UNDERSTOOD.refusal("this Lazuli", facts.formatLevel()).ifPresent(problems::add);
        JoinRules.versionWarning(BuildVersion.number(), facts.peers()).ifPresent(warn);
        problems.addAll(blockedPorts(node, facts.peers()));
        if (!problems.isEmpty()) {
            throw new CliException("this machine cannot join yet:\n  " + String.join("\n  ", problems)
                    + "\nCorrect that, and repeat the command with the same token.");
        }
    }

    JoinApi.Admission admit(NodeSpec node) {
        return ask(endpoint -> client.admit(endpoint, applicant(node, node.ports(false))));
    }

    private List<String> blockedPorts(NodeSpec node, List<JoinApi.JoinPeer> peers) throws IOException {
        List<ServerSocket> listeners = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int port : node.ports(false).values()) {
                listeners.add(new ServerSocket(port, BACKLOG, InetAddress.getByName(node.listenHost())));
            }
            List<Supplier<List<String>>> probes = new ArrayList<>();
            for (JoinApi.JoinPeer peer : peers) {
                new TreeSet<>(peer.ports().keySet()).forEach(port -> probes.add(() -> outbound(peer, port)));
                JoinRules.addressOf(peer, PortTable.ADMIN).ifPresent(admin -> probes.add(() -> inbound(peer, admin, node)));
            }
            List<CompletableFuture<List<String>>> running =
                    probes.stream().map(probe -> CompletableFuture.supplyAsync(probe, threads)).toList();
            return running.stream().flatMap(probe -> probe.join().stream()).toList();
        } finally {
            for (ServerSocket listener : listeners) {
                listener.close();
            }
        }
    }

    private static List<String> outbound(JoinApi.JoinPeer peer, String port) {
        int number = peer.ports().get(port);
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(peer.host(), number), CONNECT_TIMEOUT_MILLIS);
            return List.of();
        } catch (IOException e) {
            // This port opens only with the node's first database server. A refusal shows that packets arrive.
            if (e instanceof ConnectException && port.equals(PortTable.DATABASE_TUNNEL.name())) {
                return List.of();
            }
            return List.of("this machine cannot reach " + peer.node() + " at " + peer.host() + ":" + number + " (" + port + "): "
                    + (e instanceof UnknownHostException ? "the name is unknown" : reason(e)));
        }
    }

    private List<String> inbound(JoinApi.JoinPeer peer, HostPort admin, NodeSpec node) {
        Map<String, Integer> ports = node.ports(false);
        try {
            return new TreeMap<>(client.check(admin, applicant(node, ports)).unreachable()).entrySet().stream()
                    .map(port -> peer.node() + " cannot reach this machine at " + node.host() + ":" + ports.get(port.getKey())
                            + " (" + port.getKey() + "): " + port.getValue()).toList();
        } catch (IOException e) {
            // Nodes do not need each other's management API.
            warn.accept(peer.node() + " at " + admin + " could not be asked to try the ports of this machine: " + reason(e));
            return List.of();
        } catch (CliException refused) {
            return List.of(peer.node() + " refuses: " + refused.getMessage());
        }
    }

    private JoinApi.Applicant applicant(NodeSpec node, Map<String, Integer> ports) {
        return new JoinApi.Applicant(client.proof(), node.host(), node.name(), ports);
    }

    private <R> R ask(Request<R> request) {
        List<String> failures = new ArrayList<>();
        for (HostPort endpoint : List.copyOf(endpoints)) {
            try {
                R answer = request.sendTo(endpoint);
                endpoints.addFirst(endpoint);
                return answer;
            } catch (IOException e) {
                failures.add(endpoint + " (admin): " + reason(e));
            }
        }
        throw new CliException("no node of the cloud can be asked:\n  " + String.join("\n  ", failures)
                + "\nYou can repeat the command with the same token.");
    }

    private static String reason(IOException failure) {
        return Objects.requireNonNullElse(failure.getMessage(), failure.getClass().getSimpleName());
    }
}
