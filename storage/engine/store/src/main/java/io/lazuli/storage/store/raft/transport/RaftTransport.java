package io.lazuli.storage.store.raft.transport;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.NamedThreadFactory;
import com.alipay.sofa.jraft.util.concurrent.DefaultFixedThreadsExecutorGroupFactory;
import com.alipay.sofa.jraft.util.concurrent.FixedThreadsExecutorGroup;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.NameCache;
import io.lazuli.kernel.PeerRoutes;
import io.lazuli.net.listen.Listeners;
import io.lazuli.net.listen.PeerAcceptor;
import io.lazuli.net.tls.NodeTls;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Raft port of one node and its connections to the ports of its peers, shared by all groups of the node. Owns one
 * event loop and three small pools; nothing of it survives a crash. Bounded: connections, bytes that wait to be written or
 * to be handled per connection, worker threads.
 *
 * <p>The message formats and what strangers meet are in {@link Handshake}, {@link Frames} and {@link FrameType}.
 */
public final class RaftTransport implements AutoCloseable {

    /** Bytes that wait to be written on one connection before further messages fail. */
    static final int MAX_QUEUED_BYTES = 64 << 20;
    private static final int APPEND_THREADS = 2;
    private static final int REPLICATE_THREADS = 2;
    private static final int MAX_REPLICATE_TASKS_PER_THREAD = 32_768;
    /** Handling a snapshot's installation keeps a thread of these until it is done. */
    private static final int MAX_WORKERS = 64;
    private static final int WORKER_IDLE_SECONDS = 30;
    private static final long SWEEP_MILLIS = 100;
    /** After a connection has ended, its peer is tried at these times, until it answers or refuses. */
    private static final long[] SUSPECT_MILLIS = {1, 120, 240, 480};
    private static final long START_TIMEOUT_MILLIS = 10_000;
    private static final long STOP_TIMEOUT_MILLIS = 10_000;

    private static final Logger log = LoggerFactory.getLogger(RaftTransport.class);

    private final RaftSettings settings;
    private final LogSpaceGuard room;
    private final Starts starts;
    private final Optional<NodeTls> tls;
    private final Vertx vertx;
    private final NetClient client;
    private final ThreadPoolExecutor appenders;
    private final ThreadPoolExecutor workers;
    private final FixedThreadsExecutorGroup replicateExecutors;
    private final ConcurrentMap<Endpoint, PeerLink> links = new ConcurrentHashMap<>();
    private final List<RaftNodeOptions> listeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<Endpoint>> endedListeners = new CopyOnWriteArrayList<>();
    private final RaftServer server;
    private final Endpoint self;
    private volatile boolean closing;
    private final AtomicBoolean mendingOutdated = new AtomicBoolean();
    private volatile PeerRoutes routes = PeerRoutes.DIRECT;
    private volatile Runnable onOutdated = () -> {};

    private RaftTransport(RaftSettings settings, LogSpaceGuard room, Starts starts, Optional<NodeTls> tls) throws IOException {
        this.tls = tls;
        this.settings = settings;
        this.room = room;
        this.starts = starts;
        this.appenders = new ThreadPoolExecutor(APPEND_THREADS, APPEND_THREADS, WORKER_IDLE_SECONDS, TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(), new NamedThreadFactory("raft-append-", true));
        appenders.allowCoreThreadTimeOut(true);
        this.workers = new ThreadPoolExecutor(1, MAX_WORKERS, WORKER_IDLE_SECONDS, TimeUnit.SECONDS,
                new SynchronousQueue<>(), new NamedThreadFactory("raft-worker-", true));
        workers.allowCoreThreadTimeOut(true);
        this.replicateExecutors = DefaultFixedThreadsExecutorGroupFactory.INSTANCE.newExecutorGroup(
                REPLICATE_THREADS, "raft-replicate-", MAX_REPLICATE_TASKS_PER_THREAD, true);
        this.vertx = Listeners.vertx(new VertxOptions()
                .setAddressResolverOptions(new AddressResolverOptions().setCacheMaxTimeToLive(NameCache.FOUND_SECONDS))
                .setEventLoopPoolSize(1)
                .setWorkerPoolSize(1)
                .setInternalBlockingPoolSize(1)
                .setBlockedThreadCheckInterval(TimeUnit.SECONDS.toMillis(10)));
        this.client = vertx.createNetClient(new NetClientOptions()
                .setConnectTimeout(settings.connectTimeoutMillis())
                .setTcpNoDelay(true)
                .setTcpKeepAlive(true));
        this.server = new RaftServer(vertx, settings, room, starts, tls, appenders, workers, this::suspect);
        try {
            this.self = endpoint(settings.name(await(server.listen(), START_TIMEOUT_MILLIS)));
        } catch (IOException e) {
            close();
            throw new IOException("cannot open the Raft port " + settings.bindHost() + ":" + settings.port() + ": " + e.getMessage(), e);
        }
        vertx.setPeriodic(SWEEP_MILLIS, timer -> {
            long now = System.nanoTime();
            links.values().forEach(link -> link.sweep(now));
        });
    }

    /** Opens the port. */
    public static RaftTransport start(RaftSettings settings, LogSpaceGuard room) throws IOException {
        return start(settings, room, Starts.untold());
    }

    /** Opens the port. */
    public static RaftTransport start(RaftSettings settings, LogSpaceGuard room, Starts starts) throws IOException {
        return start(settings, room, starts, Optional.empty());
    }

    /** Opens the port. @param tls empty for plain TCP */
    public static RaftTransport start(RaftSettings settings, LogSpaceGuard room, Starts starts, Optional<NodeTls> tls) throws IOException {
        return new RaftTransport(settings, room, starts, tls);
    }

    /**
     * Calls {@code listener} on a worker if a peer knows a newer start of this node's store, be it before or after this call. What is in the store's
     * directory is an older copy then. It is called once, and again if that was not mended.
     */
    public void onOutdated(Runnable listener) {
        onOutdated = listener;
        if (starts.isOutdated()) {
            outdated(starts.own());
        }
    }

    /** What fails here is tried again when the next peer says so. */
    private void outdated(StoreStart told) {
        if (!mendingOutdated.compareAndSet(false, true)) {
            return;
        }
        try {
            workers.execute(() -> mendOutdated(told));
        } catch (RejectedExecutionException e) {
            mendingOutdated.set(false);
        }
    }

    private void mendOutdated(StoreStart told) {
        try {
            if (noteOutdated(told)) {
                onOutdated.run();
            }
        } catch (RuntimeException e) {
            log.warn("an older copy of the store is not out of use yet", e);
        } finally {
            mendingOutdated.set(false);
        }
    }

    private boolean noteOutdated(StoreStart told) {
        try {
            return starts.noteOutdated(told);
        } catch (IOException e) {
            log.warn("that this store is an older copy cannot be written down", e);
            return true;
        }
    }

    /** Holds for the connections that are made from now on. */
    public void routeBy(PeerRoutes chosen) {
        routes = chosen;
    }

    /** The cloud's level, as this node knows it. */
    public FormatLevel formatLevel() {
        return starts.formatLevel();
    }

    /** Whether this node's disk has room for entries and snapshots. */
    public LogSpaceGuard room() {
        return room;
    }

    /** This node's name as a voter: the address of its Raft port, with the port that is bound, unless it has moved. */
    public Endpoint self() {
        return self;
    }

    private Future<NetSocket> connect(Endpoint address) {
        InetSocketAddress route = routes.to(InetSocketAddress.createUnresolved(address.getIp(), address.getPort()));
        return client.connect(route.getPort(), route.getHostString()).map(socket -> {
            tls.ifPresent(own -> PeerAcceptor.secureOutgoing(
                    ((NetSocketInternal) socket).channelHandlerContext().channel(), own, new HostPort(address.getIp(), address.getPort())));
            return socket;
        });
    }

    /** Admits requests of a group; until then peers are told that it is not here. */
    public void openGroup(String groupId, GroupEndpoint endpoint) {
        server.openGroup(groupId, endpoint);
    }

    public void closeGroup(String groupId) {
        server.closeGroup(groupId);
    }

    /** Completes with {@link GroupEndpoint#answer} of the peer's replica. Fails if it has none, or after the call timeout. */
    public CompletableFuture<String> ask(Endpoint peer, String groupId, String question) {
        CompletableFuture<String> answer = new CompletableFuture<>();
        try {
            link(peer).call(Questions.encode(new Questions.Question(groupId, question)), (response, failure) ->
                    Questions.decodeAnswer(response).ifPresentOrElse(answer::complete, () -> answer.completeExceptionally(
                            new IOException(failure == null ? "it has no replica that answers" : "it does not answer", failure))),
                    settings.callTimeoutMillis());
        } catch (RemotingException e) {
            answer.completeExceptionally(e);
        }
        return answer;
    }

    /** Threads that handle followers' responses, in order per follower. */
    public FixedThreadsExecutorGroup replicateExecutors() {
        return replicateExecutors;
    }

    /** For short blocking work of the host; rejects when too much is under way. */
    public Executor workers() {
        return workers;
    }

    /** Calls {@code task} on a worker again and again until the transport is closed. */
    public void everyMillis(long millis, Runnable task) {
        vertx.setPeriodic(millis, timer -> onWorker(task));
    }

    void addListener(RaftNodeOptions group) {
        listeners.add(group);
    }

    void removeListener(RaftNodeOptions group) {
        listeners.remove(group);
    }

    /** Connects to the peer unless that is done. */
    public void meet(Endpoint peer) {
        link(peer).connect();
    }

    /**
     * Connects to a peer that may just have come back: if an attempt fails, or is too soon after one that did, a second one follows after the pause.
     * Completes when there is a connection or the second attempt has failed, never exceptionally.
     */
    public CompletableFuture<Void> reach(Endpoint peer) {
        PeerLink link = link(peer);
        Executor afterPause = CompletableFuture.delayedExecutor(PeerLink.PAUSE_AFTER_FAILURE_MILLIS + 1, TimeUnit.MILLISECONDS, workers);
        return link.connect()
                .exceptionallyComposeAsync(failure -> link.connect(), afterPause)
                .handle((connected, failure) -> null);
    }

    /** Whether there is a connection to the peer. */
    public boolean reaches(Endpoint peer) {
        return link(peer).isLive();
    }

    /** Whether the peer answers on the connection that there is to it. It opens none, and never fails. */
    public CompletableFuture<Boolean> ping(Endpoint peer, long timeoutMillis) {
        if (!reaches(peer)) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Boolean> answered = new CompletableFuture<>();
        try {
            link(peer).call(PingRequest.newBuilder().setSendTimestamp(0).build(),
                    (response, failure) -> answered.complete(failure == null), timeoutMillis);
        } catch (RemotingException unsent) {
            answered.complete(false);
        }
        return answered;
    }

    /** Whether the peer has a connection to this node, and has sent something on it lately. */
    public boolean hasHeard(Endpoint peer, long withinMillis) {
        return server.hasHeard(peer.toString(), withinMillis);
    }

    private long greetingTimeoutMillis() {
        return settings.connectTimeoutMillis() + (tls.isPresent() ? NodeTls.HANDSHAKE_ALLOWANCE_MILLIS : 0);
    }

    static Endpoint endpoint(String address) {
        int colon = address.lastIndexOf(':');
        return new Endpoint(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    }

    PeerLink link(Endpoint peer) {
        PeerLink link = links.get(peer);
        return link != null ? link : links.computeIfAbsent(peer,
                p -> new PeerLink(p, self.toString(), settings, greetingTimeoutMillis(), vertx, this::connect, starts, workers, new PeerLink.Events() {
                    @Override
                    public void live() {
                        connected(p);
                    }

                    @Override
                    public void refused() {
                        ended(p);
                    }

                    @Override
                    public void outdated(StoreStart told) {
                        RaftTransport.this.outdated(told);
                    }
                }));
    }

    /**
     * Calls {@code listener} on a worker whenever a peer's port refuses a connection: its process has ended, or it has closed the port. This is
     * known within milliseconds, and heard again as long as somebody tries to reach the peer. A peer that is heard on its own connection to this
     * node has not ended.
     */
    public void onEnded(Consumer<Endpoint> listener) {
        endedListeners.add(listener);
    }

    /** Calls {@code task} on a worker once. */
    public void afterMillis(long millis, Runnable task) {
        vertx.setTimer(Math.max(millis, 1), timer -> onWorker(task));
    }

    private void ended(Endpoint peer) {
        // A firewall, too, may refuse connections in one direction. The connection of a process that has ended is gone.
        if (closing || server.hears(peer.toString())) {
            return;
        }
        endedListeners.forEach(listener -> onWorker(() -> listener.accept(peer)));
    }

    /** A peer's connection to this node has ended: it may have died, and this node may have no connection of its own to notice it by. */
    private void suspect(String peerAddress) {
        PeerId peer = new PeerId();
        if (closing || !peer.parse(peerAddress)) {
            return;
        }
        for (long millis : SUSPECT_MILLIS) {
            vertx.setTimer(millis, timer -> {
                PeerLink link = link(peer.getEndpoint());
                if (!link.isLive()) {
                    link.connect();
                }
            });
        }
    }

    /** Replication that found no connection starts now; this takes locks that connecting threads may hold, so not on the event loop. */
    private void connected(Endpoint peer) {
        for (RaftNodeOptions group : listeners) {
            onWorker(() -> group.connected(peer));
        }
    }

    private void onWorker(Runnable task) {
        try {
            workers.execute(task);
        } catch (RejectedExecutionException e) {
            log.warn("no worker is free; the next occasion will do");
        }
    }

    /** Closes the port and all connections; calls that are pending fail. Groups must be closed before. */
    @Override
    public void close() {
        if (closing) {
            return;
        }
        closing = true;
        links.values().forEach(PeerLink::close);
        try {
            await(server.close(), STOP_TIMEOUT_MILLIS);
            await(vertx.close(), STOP_TIMEOUT_MILLIS);
        } catch (IOException e) {
            log.warn("the Raft port did not close cleanly: {}", e.toString());
        }
        appenders.shutdown();
        workers.shutdown();
        replicateExecutors.shutdownGracefully();
    }

    private static <T> T await(Future<T> future, long timeoutMillis) throws IOException {
        try {
            return future.toCompletionStage().toCompletableFuture().get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("not done after " + timeoutMillis + " ms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
