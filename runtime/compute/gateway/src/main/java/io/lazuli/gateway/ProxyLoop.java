package io.lazuli.gateway;

import io.lazuli.gateway.http.MessageEncoder;
import io.lazuli.gateway.routing.RoleDemand;
import io.lazuli.gateway.routing.ServedRole;
import io.lazuli.gateway.signin.PrincipalHeaders;
import io.lazuli.gateway.tcp.DialQueue;
import io.lazuli.net.listen.ClientAcceptor;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.vertx.core.internal.VertxInternal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The connections of one event loop. A request and its connections stay on one loop, so they need no locks. No request
 * has a timer: the loop reviews all its connections at intervals, and after each update.
 */
final class ProxyLoop {

    /** How long a gateway that stops waits for the next request of a kept connection, to answer it with "close". */
    private static final long STOP_GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long STOP_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long REVIEW_INTERVAL_MILLIS = 100;
    /** No volume fails over in less time. */
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** Connections above the limit that stay open until their client has read the 503. More are just closed. */
    private static final int MAX_REFUSED_CONNECTIONS = 256;
    /** The large windows of uploads over HTTP/2 may fill a quarter of the loop's buffer memory. */
    private static final int UPLOAD_WINDOWS_PART = 4;

    final SharedState shared;
    final GatewaySettings.Limits limits;
    final GatewaySettings.Times times;
    final Semaphore uploadWindows;
    final InstanceDialer dialer;
    final DialQueue<PortConnection.InstancePort> portDials = new DialQueue<>();
    final DialPacer dialPacer = new DialPacer();
    final ConnectionPool pool = new ConnectionPool();
    final SessionPool sessionPool = new SessionPool(this);
    final MessageEncoder encoder = new MessageEncoder();
    final ShortcutCommands shortcutCommands = new ShortcutCommands();
    final PrincipalHeaders principalHeaders = new PrincipalHeaders();

    private final EventLoop eventLoop;
    private final SplittableRandom random;
    private final Set<HttpConnection> clients = new LinkedHashSet<>();
    private final Set<PortConnection> portConnections = new LinkedHashSet<>();
    private final Map<RoleDemand, HeldRequestQueue> queues = new HashMap<>();
    private final Semaphore refusedConnections = new Semaphore(MAX_REFUSED_CONNECTIONS);
    private final AtomicBoolean reviewRequested = new AtomicBoolean();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private boolean timerSet;
    private boolean stopping;
    private boolean stoppingQuickly;
    private long stoppingSinceNanos;
    private long reviewedNanos;
    private long stallEndedNanos;

    ProxyLoop(VertxInternal vertx, EventLoop eventLoop, SharedState shared, SplittableRandom random) {
        this.eventLoop = eventLoop;
        this.shared = shared;
        this.random = random;
        reviewedNanos = nowNanos();
        stallEndedNanos = reviewedNanos;
        limits = shared.settings.limits();
        times = shared.settings.times();
        uploadWindows = new Semaphore((int) (bufferMemoryBytes() / UPLOAD_WINDOWS_PART / ClientStream.UPLOAD_WINDOW_BYTES));
        dialer = new InstanceDialer(vertx, eventLoop, shared);
        eventLoop.terminationFuture().addListener(ended -> stopped.complete(null));
    }

    long nowNanos() {
        return shared.clock.nanos();
    }

    /** Whether the loop has stood still since a request was sent, so that its table may have missed a whole failover. */
    boolean hasStalledSince(long sentNanos) {
        long nowNanos = nowNanos();
        return (nowNanos - reviewedNanos >= STALL_NANOS && nowNanos - sentNanos >= STALL_NANOS)
                || (stallEndedNanos - sentNanos >= STALL_NANOS);
    }

    boolean stoppingQuickly() {
        return stoppingQuickly;
    }

    HeldRequestQueue queueOf(ServedRole role) {
        return queues.computeIfAbsent(role.demand(), demand -> new HeldRequestQueue(this, role.info(), demand));
    }

    String newRequestId() {
        return HexFormat.of().toHexDigits(random.nextLong());
    }

    void accept(Channel channel, ClientAcceptor acceptor) {
        if (acceptor.admit(channel)) {
            open(channel, acceptor).offerHttp2(StreamSlots.ofPort(ClientAcceptor.placeOf(channel)));
        } else if (channel.remoteAddress() != null && !acceptor.security().descriptors().isNearlySpent()
                && refusedConnections.tryAcquire()) {
            channel.closeFuture().addListener(closed -> refusedConnections.release());
            open(channel, acceptor).refuse(Pages.TOO_MANY_CONNECTIONS);
        } else {
            channel.close();
        }
    }

    private ClientConnection open(Channel channel, ClientAcceptor acceptor) {
        return add(new ClientConnection(this, channel, acceptor.security().requiresTls(), null));
    }

    void add(PortConnection connection) {
        portConnections.add(connection);
        setTimer();
    }

    void remove(PortConnection connection) {
        portConnections.remove(connection);
    }

    void replace(ClientConnection opened, ClientSession session) {
        clients.remove(opened);
        add(session);
    }

    <C extends HttpConnection> C add(C client) {
        clients.add(client);
        client.channel().closeFuture().addListener(closed -> clients.remove(client));
        setTimer();
        return client;
    }

    /** For any thread. */
    void reviewSoon() {
        if (reviewRequested.compareAndSet(false, true)) {
            execute(() -> {
                reviewRequested.set(false);
                review();
            });
        }
    }

    /** For any thread. */
    CompletableFuture<Void> stop(boolean quickly, long sinceNanos) {
        execute(() -> {
            if (!stopping) {
                stopping = true;
                stoppingSinceNanos = sinceNanos;
            }
            stoppingQuickly |= quickly;
            review();
        });
        return stopped;
    }

    /** For any thread. */
    void execute(Runnable task) {
        try {
            eventLoop.execute(task);
        } catch (RejectedExecutionException closed) {
            stopped.complete(null);
        }
    }

    void schedule(Runnable task, long delayMillis) {
        eventLoop.schedule(task, delayMillis, TimeUnit.MILLISECONDS);
    }

    /** A gateway without connections does not wake up. */
    private void setTimer() {
        if (!timerSet && !(clients.isEmpty() && pool.isEmpty() && sessionPool.isEmpty() && portConnections.isEmpty())) {
            timerSet = true;
            eventLoop.schedule(() -> {
                timerSet = false;
                setTimer();
                review();
            }, REVIEW_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void review() {
        long nowNanos = nowNanos();
        stallEndedNanos = nowNanos - reviewedNanos >= STALL_NANOS ? nowNanos : stallEndedNanos;
        reviewedNanos = nowNanos;
        pool.closeExpired(nowNanos);
        sessionPool.review(nowNanos);
        List<BufferedConnection> buffered = new ArrayList<>();
        for (HttpConnection client : new ArrayList<>(clients)) {
            review(client, nowNanos);
            client.forEachBuffered(buffered::add);
        }
        for (PortConnection connection : List.copyOf(portConnections)) {
            connection.review(nowNanos);
            if (stopping && (stoppingQuickly || nowNanos - stoppingSinceNanos >= STOP_TIMEOUT_NANOS)) {
                connection.cut();
            }
            buffered.add(connection);
        }
        queues.values().removeIf(HeldRequestQueue::isEmpty);
        List.copyOf(queues.values()).forEach(line -> line.release(nowNanos));
        long excessBytes = buffered.stream().mapToLong(BufferedConnection::bufferedBytes).sum() - bufferMemoryBytes();
        if (excessBytes > 0) {
            shed(buffered, excessBytes, nowNanos);
        }
        if (stopping && portConnections.isEmpty() && clients.stream().allMatch(HttpConnection::lingers)) {
            stopped.complete(null);
        }
    }

    /** A failure closes this connection, and does not keep the others from their review. */
    private void review(HttpConnection client, long nowNanos) {
        try {
            client.review(nowNanos);
            if (stopping && (stoppingQuickly || nowNanos - stoppingSinceNanos >= STOP_GRACE_NANOS)) {
                client.stop(nowNanos - stoppingSinceNanos >= STOP_TIMEOUT_NANOS);
            }
        } catch (RuntimeException e) {
            client.channel().pipeline().fireExceptionCaught(e);
        }
    }

    private long bufferMemoryBytes() {
        return limits.bufferMemoryBytes() / shared.settings.eventLoops();
    }

    private static void shed(List<BufferedConnection> buffered, long excessBytes, long nowNanos) {
        Iterator<BufferedConnection> slowest = buffered.stream().filter(client -> client.bufferedBytes() > 0)
                .sorted(Comparator.comparingLong(client -> -client.silentNanos(nowNanos))).toList().iterator();
        for (long left = excessBytes; left > 0 && slowest.hasNext(); ) {
            BufferedConnection client = slowest.next();
            left -= client.bufferedBytes();
            client.cut();
        }
    }
}
