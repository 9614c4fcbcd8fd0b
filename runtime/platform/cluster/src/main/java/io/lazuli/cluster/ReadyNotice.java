package io.lazuli.cluster;

import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.cluster.Cluster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Says once, on standard error and in the log, that this node is ready and where it is reached. */
public final class ReadyNotice {

    private static final Logger LOG = LoggerFactory.getLogger(ReadyNotice.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final ActorSystem<?> system;
    private final String text;

    public ReadyNotice(ActorSystem<?> system, Roster.NodeCard card) {
        this.system = system;
        this.text = card.node().value() + " is ready: " + card.endpoints().entrySet().stream().sorted(Map.Entry.comparingByKey())
                .map(endpoint -> endpoint.getKey() + " " + endpoint.getValue()).collect(Collectors.joining(", "));
    }

    /** For a node that takes no requests of clients. */
    public void whenMember() {
        Cluster.get(system).registerOnMemberUp(this::say);
    }

    /** For an edge node. It asks until the node serves or ends. */
    public void whenServing(CloudView view) {
        Cluster.get(system).registerOnMemberUp(() -> poll(view));
    }

    private void poll(CloudView view) {
        view.readiness().whenComplete((readiness, failure) -> {
            if (CoordinatedShutdown.get(system).getShutdownReason().isPresent()) {
                return;
            }
            if (failure == null && (readiness.ready() || readiness.serves())) {
                say();
            } else {
                system.scheduler().scheduleOnce(POLL_INTERVAL, () -> poll(view), system.executionContext());
            }
        });
    }

    private void say() {
        LOG.info("{}", text);
        system.dispatchers().lookup(DispatcherSelector.blocking()).execute(() -> System.err.println("lazuli node: " + text));
    }
}
