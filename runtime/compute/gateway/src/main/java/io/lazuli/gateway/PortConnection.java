package io.lazuli.gateway;

import io.lazuli.gateway.routing.Attempts;
import io.lazuli.gateway.routing.RoleDemand;
import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.gateway.routing.ServedRole;
import io.lazuli.gateway.routing.Upstream;
import io.lazuli.gateway.tcp.BrowserGuard;
import io.lazuli.gateway.tcp.DialQueue;
import io.lazuli.gateway.tcp.PortCounters;
import io.lazuli.gateway.tcp.PortRefusal;
import io.lazuli.gateway.tcp.PortRoute;
import io.lazuli.net.relay.StreamEnd;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.web.WebInstance;
import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state machine of one connection to a TCP port, from its wait for an instance to its end. Runs on its event loop. */
final class PortConnection implements BufferedConnection {

    private static final Logger LOG = LoggerFactory.getLogger(PortConnection.class);
    /** The last bytes of an instance may arrive after the news of its end. */
    private static final long LOST_GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** After so long a connection to any port also goes to a starting instance, which may wait for it to become Ready. */
    private static final long READY_WAIT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private enum State { NEW, WAITING, CONNECTING, JOINED, ENDED }

    /** Each has its own queue of attempts, so a port that accepts nothing delays no other port of its instance. */
    record InstancePort(Upstream instance, PortCounters.Key port) {}

    private final ProxyLoop loop;
    private final SharedState shared;
    private final Channel channel;
    private final PortRoute route;
    private final PortCounters counters;
    private final Runnable releaseLimits;
    private final StreamEnd client = new StreamEnd();
    private final Attempts attempts = new Attempts();
    private final CompletableFuture<Void> joined = new CompletableFuture<>();
    private State state = State.NEW;
    /** Both are set during an attempt, and after its success. */
    private Upstream upstream;
    private StreamEnd instance;
    private Runnable dial;
    /** Where it counts as under way, and as held; null if nowhere. */
    private RoleDemand counted;
    private RoleDemand held;
    private RouteTable reviewedTable;
    private long progressAtNanos;
    private long deliveringAtNanos;
    private long reportedBytesIn;
    private long reportedBytesOut;

    PortConnection(ProxyLoop loop, Channel channel, PortRoute route, Runnable releaseLimits) {
        this.loop = loop;
        this.channel = channel;
        this.route = route;
        this.releaseLimits = releaseLimits;
        shared = loop.shared;
        counters = shared.portLimiter.countersOf(route.key());
        progressAtNanos = loop.nowNanos();
        deliveringAtNanos = progressAtNanos;
    }

    /** For a client that may be a browser. It must be called before {@link #begin}. */
    void guard(Function<String, BrowserGuard.Owner> owners) {
        channel.pipeline()
                .addLast(new BrowserGuard(owners, () -> refuse(PortRefusal.FOREIGN_HOST, "was called under another host")));
    }

    /**
     * Takes the channel over. The result completes when an instance has accepted, or fails with a message for people.
     *
     * @param handshake until it has succeeded, the client wakes no role
     */
    CompletionStage<Void> begin(Future<?> handshake) {
        loop.add(this);
        channel.closeFuture().addListener(closed -> endIfClosed());
        client.attach(channel);
        handshake.addListener(done -> {
            if (done.isSuccess() && state == State.NEW) {
                dispatch(loop.nowNanos());
            }
        });
        return joined;
    }

    private void dispatch(long nowNanos) {
        RouteTable table = shared.table;
        ServedRole role = table.role(route.role()).only(listed -> portOf(listed, table).isPresent());
        List<WebInstance> full = state != State.NEW ? List.of()
                : role.ready().stream().filter(ready -> loop.portDials.isFull(portAt(ready), nowNanos))
                        .map(Upstream::listed).toList();
        if (!full.isEmpty() && full.size() == role.ready().size()) {
            refuse(PortRefusal.LIMIT, "takes connections too slowly");
            return;
        }
        state = State.WAITING;
        countIn(role.demand(), nowNanos);
        upstream = attempts.acquire(role.only(listed -> !full.contains(listed)), null, nowNanos);
        if (upstream == null && role.ready().isEmpty() && route instanceof PortRoute.AnyPort any
                && (any.fromStarting() || attempts.waitedNanos(nowNanos) >= READY_WAIT_NANOS)) {
            upstream = attempts.acquireStarting(table.starting(role));
        }
        if (upstream != null) {
            connect(upstream.listed(), table);
        } else if (attempts.waitedNanos(nowNanos) >= maxWaitNanos(role, nowNanos)) {
            refuse(PortRefusal.NO_INSTANCE, role.ready().isEmpty() ? "has no ready instance" : "accepts no connection");
        } else if (role.demand() != null && held == null) {
            if (shared.holdLimiter.tryEnter(role.demand(), 0)) {
                held = role.demand();
            } else {
                refuse(PortRefusal.LIMIT, "has too many connections that wait");
            }
        }
    }

    private InstancePort portAt(Upstream target) {
        return new InstancePort(target, route.key());
    }

    /** The number of the instance itself stands for its HTTP, which nobody may reach past the gateway's rules. */
    private Optional<Integer> portOf(WebInstance listed, RouteTable table) {
        return route.portOf(listed, table).filter(port -> port != listed.port());
    }

    private long maxWaitNanos(ServedRole role, long nowNanos) {
        long maxNanos = loop.times.instanceWaitNanos();
        boolean anyPort = route instanceof PortRoute.AnyPort;
        boolean warmingUp = anyPort && role.isWarmingUp(maxNanos, nowNanos);
        // Calls to a port where nothing listens must not fill the places of held requests.
        if (role.demand() == null || (anyPort && !warmingUp && !role.ready().isEmpty())) {
            return warmingUp ? maxNanos : role.waitNanos(maxNanos, nowNanos);
        }
        return shared.majority || role.expectsInstance() ? role.holdNanos(shared.settings.hold().timeoutNanos(), nowNanos) : 0;
    }

    private void connect(WebInstance listed, RouteTable table) {
        state = State.CONNECTING;
        progressAtNanos = loop.nowNanos();
        StreamEnd attempt = new StreamEnd();
        instance = attempt;
        portOf(listed, table).ifPresentOrElse(port -> {
            dial = () -> loop.dialer.connect(listed, port, created -> {
                attempt.attach(created);
                created.closeFuture().addListener(closed -> endIfClosed());
            }, () -> connectEnded(attempt, listed));
            loop.portDials.enter(portAt(upstream), dial, loop.nowNanos());
        }, this::tryAnother);
    }

    private void connectEnded(StreamEnd attempt, WebInstance listed) {
        if (attempt != instance) {
            return;
        }
        if (!attempt.isActive() || !upstream.listed().exposure().equals(listed.exposure())) {
            tryAnother();
            return;
        }
        state = State.JOINED;
        loop.portDials.leave(portAt(upstream), dial, DialQueue.End.CONNECTED);
        leaveHold();
        progressAtNanos = loop.nowNanos();
        shared.portTraffic.passed(route.role().deployment(), 1, 0, 0);
        joined.complete(null);
        attempt.write(route.headerFor(listed));
        client.join(attempt);
    }

    private void tryAnother() {
        attempts.failed(upstream, loop.nowNanos());
        leaveUpstream(DialQueue.End.FAILED);
        dispatch(loop.nowNanos());
    }

    /** Acts on the time that has passed, and on changes of instances. A failure ends only this connection. */
    void review(long nowNanos) {
        try {
            switch (state) {
                case NEW, ENDED -> { }
                case WAITING -> dispatch(nowNanos);
                case CONNECTING -> reviewConnecting(nowNanos);
                case JOINED -> reviewJoined(nowNanos);
            }
        } catch (RuntimeException e) {
            LOG.warn("Closing the connection with {}", channel.remoteAddress(), e);
            cut();
        }
    }

    private void reviewConnecting(long nowNanos) {
        if (upstream.availability() == Upstream.Availability.LOST || loop.portDials.waitsInVain(portAt(upstream), dial)) {
            tryAnother();
        } else if (client.hasInputEnded() && silentNanos(nowNanos) >= shared.settings.ports().halfClosedNanos()) {
            // A client that has given up looks like one that has only ended its direction.
            cut();
        }
    }

    private void reviewJoined(long nowNanos) {
        if (instance.receivedBytes() > reportedBytesOut || client.bufferedBytes() > 0) {
            deliveringAtNanos = nowNanos;
        }
        reportTraffic(nowNanos);
        if (reviewedTable != shared.table) {
            reviewedTable = shared.table;
            countIn(reviewedTable.role(route.role()).demand(), nowNanos);
        }
        boolean lost = upstream.lostFor(LOST_GRACE_NANOS, nowNanos) && !instance.hasInputEnded();
        // The end of a drained instance's output waits behind what a slow client has not taken.
        boolean delivering = upstream.wasLastListedAsDraining() && nowNanos - deliveringAtNanos < LOST_GRACE_NANOS;
        boolean halfClosed = lost || client.hasInputEnded() || instance.hasInputEnded();
        if ((lost && !delivering) || (halfClosed && silentNanos(nowNanos) >= shared.settings.ports().halfClosedNanos())
                || delaysSuccessor(nowNanos)) {
            cut();
        }
    }

    /** An idle connection must not keep an instance whose successor can start only after it. */
    private boolean delaysSuccessor(long nowNanos) {
        long graceNanos = loop.times.streamGraceNanos();
        return upstream.listed().state() == InstanceState.STOPPING && upstream.withdrawnFor(graceNanos, nowNanos)
                && silentNanos(nowNanos) >= graceNanos && bufferedBytes() == 0
                && reviewedTable.role(route.role()).info().gapMillis() > 0;
    }

    private void reportTraffic(long nowNanos) {
        long bytesIn = client.receivedBytes() - reportedBytesIn;
        long bytesOut = instance.receivedBytes() - reportedBytesOut;
        if (bytesIn + bytesOut > 0) {
            progressAtNanos = nowNanos;
            reportedBytesIn += bytesIn;
            reportedBytesOut += bytesOut;
            counters.passed(bytesIn, bytesOut);
            shared.portTraffic.passed(route.role().deployment(), 0, bytesIn, bytesOut);
        }
    }

    /** The reason follows the name of the role. */
    void refuse(PortRefusal refusal, String reason) {
        if (state != State.ENDED) {
            counters.refused(refusal);
            PortCounters.Key key = route.key();
            String message = key.deployment() + "/" + key.role() + " " + reason + " for port " + key.port();
            shared.portRefusals.get(refusal).refused(channel.remoteAddress(), message);
            joined.completeExceptionally(new IOException(message));
            cut();
        }
    }

    @Override
    public void cut() {
        client.reset();
        if (instance != null) {
            instance.reset();
        }
    }

    @Override
    public long bufferedBytes() {
        return client.bufferedBytes() + (instance == null ? 0 : instance.bufferedBytes());
    }

    @Override
    public long silentNanos(long nowNanos) {
        return nowNanos - progressAtNanos;
    }

    private void endIfClosed() {
        if (state == State.ENDED || channel.isOpen() || (state == State.JOINED && instance.isActive())) {
            return;
        }
        if (state == State.JOINED) {
            reportTraffic(loop.nowNanos());
        } else {
            joined.completeExceptionally(new IOException("the connection has ended before an instance took it"));
        }
        state = State.ENDED;
        countIn(null, loop.nowNanos());
        loop.remove(this);
        releaseLimits.run();
        leaveUpstream(DialQueue.End.GIVEN_UP);
    }

    private void countIn(RoleDemand demand, long nowNanos) {
        if (demand != counted) {
            leaveHold();
            counted = RoleDemand.move(counted, demand, nowNanos);
        }
    }

    private void leaveHold() {
        if (held != null) {
            shared.holdLimiter.leave(held, 0);
            held = null;
        }
    }

    private void leaveUpstream(DialQueue.End end) {
        if (upstream != null) {
            StreamEnd left = instance;
            instance = null;
            loop.portDials.leave(portAt(upstream), dial, end);
            upstream.release();
            upstream = null;
            left.reset();
        }
    }
}
