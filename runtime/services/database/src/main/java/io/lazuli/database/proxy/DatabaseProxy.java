package io.lazuli.database.proxy;

import io.lazuli.database.model.Topology;
import io.lazuli.database.model.Topology.Route;
import io.lazuli.database.tunnel.ServerDialer;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.NameCache;
import io.lazuli.net.listen.ChannelListener;
import io.lazuli.net.listen.KeepAlive;
import io.lazuli.net.listen.Listeners;
import io.lazuli.net.tls.NodeTls;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.internal.VertxInternal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** The event loops and listeners of one edge node's proxy, and what its connections share. Any thread. */
final class DatabaseProxy implements AutoCloseable {

    /** For so long transactions may go on when the node stops. */
    private static final long DRAIN_MILLIS = 5_000;
    /** A proxy that has just opened has heard of one database. For the others it waits so many times as long as later. */
    private static final int FIRST_NAME_TIMEOUTS = 3;
    /** A statement costs its server several times more than the proxy, and a busier loop needs fewer wake-ups. */
    private static final int EVENT_LOOPS = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 8);

    enum Phase { SERVING, DRAINING, STOPPED }

    /** A connection that depends on the routes and the phase. */
    interface Follower {
        /** One of them may have changed. It is called on the connection's event loop. */
        void review();
    }

    private final ProxySettings settings;
    private final Topology topology;
    private final Cancels cancels;
    private final Vertx vertx;
    private final ServerDialer dialer;
    private final long openedNanos = System.nanoTime();
    private final List<ChannelListener> listeners = new CopyOnWriteArrayList<>();
    private final Map<Follower, EventLoop> followers = new ConcurrentHashMap<>();
    private final Map<String, Integer> heldByDatabase = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> emptied = new CompletableFuture<>();
    private volatile Phase phase = Phase.SERVING;

    DatabaseProxy(ProxySettings settings, Topology topology, Cancels cancels, String node, Optional<NodeTls> tls) {
        this.settings = settings;
        this.topology = topology;
        this.cancels = cancels;
        this.vertx = Listeners.vertx(new VertxOptions().setEventLoopPoolSize(EVENT_LOOPS)
                .setAddressResolverOptions(new AddressResolverOptions().setCacheMaxTimeToLive(NameCache.FOUND_SECONDS))
                .setWorkerPoolSize(1).setInternalBlockingPoolSize(1));
        this.dialer = new ServerDialer(vertx, node, tls);
        topology.onChange(this::reviewAll);
    }

    /** Blocks, and throws what the bind has failed with. */
    ChannelListener listen(Entrance entrance, HostPort address, boolean shared) {
        ChannelListener listener = new ChannelListener(
                (VertxInternal) vertx, "the proxy", address.host(), address.port(), shared, client -> accept(entrance, client));
        Blocking.await(listener.bind());
        listeners.add(listener);
        return listener;
    }

    private void accept(Entrance entrance, Channel client) {
        if (entrance.acceptor().admit(client)) {
            KeepAlive.enable(client);
            client.pipeline().addLast(new Negotiation(this, entrance, client));
        } else {
            client.close();
        }
    }

    ProxySettings settings() {
        return settings;
    }

    Topology topology() {
        return topology;
    }

    Cancels cancels() {
        return cancels;
    }

    ServerDialer dialer() {
        return dialer;
    }

    Phase phase() {
        return phase;
    }

    Optional<Route> route(String database) {
        return Optional.ofNullable(topology.routes().get(database));
    }

    long nameTimeoutMillis() {
        long openMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - openedNanos);
        return Math.max(settings.nameTimeoutMillis(), FIRST_NAME_TIMEOUTS * settings.nameTimeoutMillis() - openMillis);
    }

    boolean tryHold(String database) {
        if (heldByDatabase.merge(database, 1, Integer::sum) <= settings.maxHeld()) {
            return true;
        }
        releaseHold(database);
        return false;
    }

    void releaseHold(String database) {
        heldByDatabase.compute(database, (name, count) -> count == 1 ? null : count - 1);
    }

    int heldConnections() {
        return heldByDatabase.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** The caller must look at the routes after this, or it could miss a change. */
    void follow(Follower follower, EventLoop loop) {
        followers.put(follower, loop);
    }

    void unfollow(Follower follower) {
        followers.remove(follower);
        noteIfEmptied();
    }

    private void reviewAll() {
        followers.forEach((follower, loop) -> {
            if (!loop.isShuttingDown()) {
                loop.execute(follower::review);
            }
        });
    }

    /** Takes no more connections, and ends each session after its transaction or when the time is up. */
    CompletionStage<Void> stop() {
        return CompletableFuture.allOf(listeners.stream().map(ChannelListener::close).toArray(CompletableFuture<?>[]::new))
                .thenCompose(closed -> {
                    enter(Phase.DRAINING);
                    vertx.setTimer(DRAIN_MILLIS, timer -> enter(Phase.STOPPED));
                    return emptied;
                });
    }

    private void enter(Phase next) {
        phase = next;
        reviewAll();
        noteIfEmptied();
    }

    private void noteIfEmptied() {
        if (phase != Phase.SERVING && followers.isEmpty()) {
            emptied.complete(null);
        }
    }

    @Override
    public void close() {
        Blocking.await(vertx.close().toCompletionStage());
    }
}
