package io.lazuli.net.relay;

import io.lazuli.net.listen.PeerAcceptor;
import io.lazuli.net.tls.LinkEngines;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/** The caller's end of a link. */
final class OutgoingLink extends Link {

    /** For the last frames of a retired link. */
    private static final long END_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final LinkPool pool;
    private final long timeoutNanos;
    /** Those that the relay has not answered, by id. */
    private final Map<Integer, LinkPool.Call> calls = new LinkedHashMap<>();
    private int lastId;
    private int lastAcceptedId;
    private boolean ready;
    private boolean carriesTcp;
    private boolean retired;

    /** The relay has {@code timeoutNanos} for each of its replies. */
    OutgoingLink(LinkPool pool, long timeoutNanos) {
        this.pool = pool;
        this.timeoutNanos = timeoutNanos;
    }

    boolean wasReady() {
        return ready;
    }

    boolean isOutdated() {
        return ready && (!isUsable() || lastId == Integer.MAX_VALUE);
    }

    int load() {
        return calls.size() + connectionCount();
    }

    void open(LinkPool.Call call) {
        if (ready && !carriesTcp && call.target().isTcp()) {
            call.end(LinkPool.Outcome.DECLINED);
            return;
        }
        int id = ++lastId;
        calls.put(id, call);
        if (ready) {
            cancelDeadline();
            ByteBuf target = call.target().encode();
            writer().write(call.target().isTcp() ? LinkFrame.OPEN_TCP : LinkFrame.OPEN, id, target, target.readableBytes());
            socket().eventLoop().schedule(() -> retireUnlessAccepted(id), timeoutNanos, TimeUnit.NANOSECONDS);
        }
    }

    private void retireUnlessAccepted(int id) {
        if (lastAcceptedId < id) {
            retire();
        }
    }

    List<LinkPool.Call> takeCalls() {
        List<LinkPool.Call> taken = calls.values().stream().filter(LinkPool.Call::isWaiting).toList();
        calls.clear();
        return taken;
    }

    /** Its calls move to another link. Its connections go on, and it ends after the last. */
    void retire() {
        if (!retired) {
            retired = true;
            pool.remove(this);
            checkIdle();
        }
    }

    @Override
    void controlReceived(LinkFrame frame, int id, ByteBuf payload) {
        if (ready == (frame == LinkFrame.READY)) {
            throw unexpected(frame);
        }
        switch (frame) {
            case READY -> {
                ready = true;
                takeCalls().forEach(this::open);
                checkIdle();
            }
            case ACCEPTED -> lastAcceptedId = id;
            case REACHED, REFUSED -> answered(id, frame == LinkFrame.REACHED);
            case RETIRED -> retire();
            case OPEN, OPEN_TCP, DATA, END, RESET, CREDIT, QUICKACK, NARROW, SHUTDOWN -> throw unexpected(frame);
        }
    }

    private void answered(int id, boolean reached) {
        LinkPool.Call call = calls.remove(id);
        if (reached && call != null && call.isWaiting()) {
            call.succeed(beginConnection(id, call.target(), call.target().isTcp() ? LinkFrame.RESET : LinkFrame.END));
        } else if (reached) {
            writer().write(LinkFrame.RESET, id);
        } else if (call != null) {
            call.end(LinkPool.Outcome.FAILED);
        }
        checkIdle();
    }

    @Override
    void checkIdle() {
        if (load() > 0) {
            return;
        }
        if (retired) {
            // The relay closes when it has read this, so no data before it are lost.
            writer().write(LinkFrame.RETIRED, 0);
            abortAfter(END_TIMEOUT_NANOS);
        } else if (isOutdated()) {
            retire();
        } else {
            abortAfter(IDLE_NANOS);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == PeerAcceptor.LinkOffer.AGREED) {
            carriesTcp = LinkEngines.WITH_TCP.equals(context.pipeline().get(SslHandler.class).applicationProtocol());
            abortAfter(timeoutNanos);
        } else if (event == PeerAcceptor.LinkOffer.DECLINED) {
            pool.declined("it is of an earlier version");
            abort();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // The JDK knows keys that the native engine does not. A handshake that is merely slow is no such case.
        if (!ready && cause instanceof SSLException
                && context.pipeline().get(SslHandler.class).handshakeFuture().isDone()) {
            pool.declined(cause.toString());
        }
        super.exceptionCaught(context, cause);
    }
}
