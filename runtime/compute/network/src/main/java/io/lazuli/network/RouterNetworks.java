package io.lazuli.network;

import io.lazuli.gateway.service.ImageRelay;
import io.lazuli.host.network.NetworkNamespace;
import io.lazuli.host.network.SandboxNetworks;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.HostPort;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.service.ServiceContext;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.web.RelayAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes networks in the node's {@link SandboxRouter}, and keeps its rules current. Any thread. */
final class RouterNetworks implements SandboxNetworks {

    private static final Logger LOG = LoggerFactory.getLogger(RouterNetworks.class);
    private static final String WARNING = "network";
    /** So a node notices that a program was installed. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);
    /** Code starts after so long even if the gateway has not heard of all roles. */
    private static final long GATEWAY_TIMEOUT_SECONDS = 10;
    /** Longer than the backoff and the time limits of a start, which name their causes. */
    private static final long START_TIMEOUT_MINUTES = 5;

    private final ServiceContext node;
    private final Surroundings surroundings;
    private final NodeEndpoints endpoints;
    private final ImageRelay relay;
    private final ReachReader reader;
    private final RouterSupervisor supervisor;
    private final ActorRef<RouterSupervisor.Require> supervisorActor;
    private volatile String problem = "";
    private volatile long retryDueNanos;
    private volatile Runnable listener = () -> { };
    /** Guarded by this object. Callers share it, so they add at most one request to the supervisor's mailbox. */
    private CompletableFuture<String> trial = CompletableFuture.completedFuture("");

    RouterNetworks(ServiceContext node, Surroundings surroundings, NodeEndpoints endpoints, ImageRelay relay) {
        this.node = node;
        this.surroundings = surroundings;
        this.endpoints = endpoints;
        this.relay = relay;
        this.reader = new ReachReader(node);
        this.supervisor = node.own(new RouterSupervisor(this::startRouter, node.blocking()));
        this.supervisorActor = node.spawn(supervisor.behavior(), "network-router");
    }

    private SandboxRouter startRouter() {
        try {
            reader.readAddresses();
            return SandboxRouter.start(surroundings, reader.newest());
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    Optional<SandboxRouter> router() {
        return supervisor.started().filter(SandboxRouter::isAlive);
    }

    private SandboxRouter requireRouter() throws IOException {
        return router().orElseThrow(() -> new IOException("the node's network hub has ended"));
    }

    @Override
    public String problem() {
        return problem;
    }

    @Override
    public void onChange(Runnable other) {
        listener = other;
    }

    @Override
    public synchronized CompletionStage<String> tryOne() {
        if (trial.isDone()) {
            trial = CompletableFuture.supplyAsync(this::findProblem, Thread.ofPlatform().daemon().name("network-trial")::start);
        }
        return trial;
    }

    private String findProblem() {
        try {
            endpoints.requireSafe(surroundings);
            RouterSupervisor.require(supervisorActor).orTimeout(START_TIMEOUT_MINUTES, TimeUnit.MINUTES).join();
            requireRouter().keepUplink();
            return note("");
        } catch (IOException | RuntimeException e) {
            LOG.debug("This node cannot make a network", e);
            return Objects.toString(Failures.cause(e).getMessage(), e.toString());
        }
    }

    @Override
    public CompletionStage<String> prepare() {
        return tryOne().thenApply(this::note).thenCompose(found -> !found.isEmpty() ? CompletableFuture.completedStage(found)
                : surroundings.gateway().get().activate().toCompletableFuture().thenApply(known -> "")
                        .completeOnTimeout("", GATEWAY_TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }

    private synchronized String note(String found) {
        retryDueNanos = surroundings.clock().nanos() + RETRY_INTERVAL.toNanos();
        if (!found.equals(problem)) {
            problem = found;
            if (found.isEmpty()) {
                node.warnings().clear(WARNING);
            } else {
                node.warnings().raise(WARNING, node.place().id() + " cannot make the network that a project needs: " + found);
            }
            listener.run();
        }
        return found;
    }

    @Override
    public CompletionStage<?> applyPolicy() {
        return CompletableFuture.runAsync(() -> {
            try {
                reader.readPolicy();
                if (router().isPresent()) {
                    requireRouter().apply(reader::newest);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e.getMessage(), e);
            }
        }, node.blocking());
    }

    /** Catches up with changes that nobody has told of. It blocks. */
    void reconcile() {
        if (!problem.isEmpty() && surroundings.clock().nanos() - retryDueNanos >= 0) {
            note(Blocking.await(tryOne()));
        }
        router().ifPresent(running -> {
            try {
                reader.readAddresses();
                readPolicyOrKeepIt();
                reader.readOwnership();
                running.removeClosed();
                running.apply(reader::newest);
                running.keepUplink();
            } catch (IOException e) {
                note(e.getMessage());
            }
        });
    }

    /** Code also runs and restarts while the store has no majority. Nobody can change the rules then. */
    private void readPolicyOrKeepIt() {
        try {
            reader.readPolicy();
        } catch (IOException e) {
            LOG.debug("The last rules stay", e);
        }
    }

    @Override
    public URI gateway() {
        return URI.create("http://" + LoopbackPort.HOST + ":" + surroundings.gatewayAddress().getPort());
    }

    @Override
    public NetworkNamespace open(InstanceSpec spec, Set<HostPort> services) throws IOException {
        if (spec.tenancy().network()) {
            endpoints.requireTls();
        } else {
            endpoints.requireJudgedCopies();
            if (spec.listens() && relay.open()) {
                listener.run();
            }
        }
        Set<HostPort> all = Stream.concat(services.stream(), endpoints.ofAllCode()).collect(Collectors.toSet());
        return link(spec.tenancy(), LinkSpec.of(spec, all));
    }

    @Override
    public NetworkNamespace openForBuild(Tenancy tenancy, InstanceKey key, Set<HostPort> mirrors) throws IOException {
        return link(tenancy, LinkSpec.ofBuild(tenancy, key, mirrors));
    }

    private SandboxLink link(Tenancy tenancy, LinkSpec spec) throws IOException {
        if (!reader.knows(tenancy)) {
            reader.readPolicy();
        } else if (requireRouter().links().isEmpty()) {
            readPolicyOrKeepIt();
        }
        reader.addServices(spec.services());
        return requireRouter().open(spec, reader::newest);
    }

    @Override
    public RelayAccess relay() {
        return relay.access();
    }

    @Override
    public Socket probe(int instancePort, int port, int timeoutMillis) throws IOException {
        return ProbeSocket.open(requireRouter().loops.next(),
                loop -> surroundings.connector().probe(loop, instancePort, port, timeoutMillis), timeoutMillis);
    }
}
