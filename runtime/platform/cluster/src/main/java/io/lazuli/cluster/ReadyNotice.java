package io.lazuli.cluster;

import io.lazuli.service.Hooks;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.cluster.Cluster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Says once, on standard error and in the log, that this node is ready and where it is reached. Before, it names obstacles. */
public final class ReadyNotice {

    private static final Logger LOG = LoggerFactory.getLogger(ReadyNotice.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final ActorSystem<?> system;
    private final String text;
    private final String node;
    private final Supplier<Optional<String>> obstacle;
    private volatile String named = "";
    private volatile CompletionStage<?> portsOpened = CompletableFuture.completedStage(null);

    public ReadyNotice(ActorSystem<?> system, Roster.NodeCard card, Supplier<Optional<String>> obstacle) {
        this.node = card.node().value();
        this.obstacle = obstacle;
        this.system = system;
        this.text = node + " is ready: " + card.endpoints().entrySet().stream().sorted(Map.Entry.comparingByKey())
                .map(endpoint -> endpoint.getKey() + " " + endpoint.getValue()).collect(Collectors.joining(", "));
    }

    /** For a node that takes no requests of clients. */
    public void whenMember() {
        begin(() -> CompletableFuture.completedStage(true));
    }

    /** Lets the service manager wait for this too, before it takes a ready node for started. */
    void awaitPorts(CompletionStage<?> opened) {
        portsOpened = opened;
    }

    /** For an edge node. It asks until the node serves or ends. */
    public void whenServing(CloudView view) {
        begin(() -> view.readiness().thenApply(readiness -> readiness.ready() || readiness.serves()));
    }

    private void begin(Supplier<CompletionStage<Boolean>> serves) {
        // The obstacle may keep the node from becoming a member.
        obstacle.get().ifPresent(this::name);
        Cluster.get(system).registerOnMemberUp(() -> poll(serves));
    }

    private void poll(Supplier<CompletionStage<Boolean>> serves) {
        serves.get().whenComplete((serving, failure) -> {
            if (CoordinatedShutdown.get(system).getShutdownReason().isPresent()) {
                return;
            }
            Optional<String> found = obstacle.get();
            found.ifPresent(this::name);
            if (failure == null && serving && found.isEmpty()) {
                say(text, portsOpened);
            } else {
                system.scheduler().scheduleOnce(POLL_INTERVAL, () -> poll(serves), system.executionContext());
            }
        });
    }

    private void name(String found) {
        if (!found.equals(named) && !found.equals(Hooks.TrafficCheck.STARTING)) {
            named = found;
            say(node + " does not serve: " + found, CompletableFuture.completedStage(null));
        }
    }

    private void say(String line, CompletionStage<?> startIsOver) {
        LOG.info("{}", line);
        Executor blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
        blocking.execute(() -> System.err.println("lazuli node: " + line));
        startIsOver.thenRunAsync(StartedFile::write, blocking);
    }
}
