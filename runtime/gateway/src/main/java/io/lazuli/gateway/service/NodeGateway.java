package io.lazuli.gateway.service;

import com.typesafe.config.Config;
import io.lazuli.gateway.Gateway;
import io.lazuli.gateway.GatewayPlace;
import io.lazuli.gateway.GatewaySettings;
import io.lazuli.gateway.RequestObserver;
import io.lazuli.gateway.TrafficListener;
import io.lazuli.gateway.feed.CloudRequestLog;
import io.lazuli.gateway.feed.EdgeState;
import io.lazuli.gateway.feed.GatewayFeed;
import io.lazuli.gateway.routes.GatewayView;
import io.lazuli.host.WebRoleInfo;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.node.NodeSettings;
import io.lazuli.node.NodeStart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;

/** The gateway of an edge node, and what the management API sees of it. */
public final class NodeGateway implements GatewayView, AutoCloseable {

    private static final long START_TIMEOUT_MILLIS = 60_000;
    private static final int HTTP_PORT = 80;

    private final ActorSystem<?> system;
    private final GatewayPlace place;
    private final EdgeState state;
    private final Gateway gateway;

    /** It listens when its {@link #feed} knows the routes. */
    public NodeGateway(ActorSystem<?> system, Config config, NodeSettings settings, NodeId node, String cloudDomain,
            Clock clock) {
        int sharedPort = settings.ports().sharedGateway();
        // By this `lazuli up` tells its own nodes from others on the shared port.
        String process = Long.toString(sharedPort == 0 ? 0 : ProcessHandle.current().pid());
        this.system = system;
        this.place = new GatewayPlace(
                node.value(), process, settings.host(), settings.bindHost(), settings.ports().gateway(), sharedPort, cloudDomain,
                settings.development());
        this.state = new EdgeState(node);
        this.gateway = NodeStart.await(
                Gateway.start(GatewaySettings.of(config), place, clock, () -> state.obstacle().isEmpty()), START_TIMEOUT_MILLIS,
                "the gateway");
        CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
        shutdown.addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "not-ready", () -> {
            state.leave();
            return CompletableFuture.completedFuture(Done.getInstance());
        });
        shutdown.addTask(
                CoordinatedShutdown.PhaseServiceUnbind(), "gateway", () -> NodeStart.done(gateway.stop(!state.hasInstances())));
    }

    public Behavior<GatewayFeed.Command> feed(NodeWarnings warnings) {
        return GatewayFeed.create(gateway, state, warnings);
    }

    public void onTraffic(TrafficListener listener) {
        gateway.onTraffic(listener);
    }

    public void observe(RequestObserver observer) {
        gateway.observe(observer);
    }

    public boolean isDrained(NodeId node) {
        return state.isDrained(node);
    }

    @Override
    public Optional<String> obstacle() {
        return state.obstacle();
    }

    @Override
    public List<String> urls(WebRoleInfo role) {
        int port = place.sharedPort() == 0 ? place.port() : place.sharedPort();
        return role.allRoutes(place.cloudDomain()).stream()
                .map(route -> "http://" + route.host() + (port == HTTP_PORT ? "" : ":" + port) + route.pathPrefix()).toList();
    }

    @Override
    public CompletionStage<CloudRequestLog.Page> requests(String deployment, Map<String, Long> afterSequences, int maxEach) {
        return CloudRequestLog.read(system, deployment, afterSequences, maxEach);
    }

    @Override
    public void close() {
        gateway.close();
    }
}
