package io.lazuli.net.listen;

import io.lazuli.kernel.HostPort;
import io.lazuli.net.tls.LinkEngines;
import io.lazuli.net.tls.NodeTls;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Mutual TLS on the connections between nodes that run on event loops. As an acceptor it bounds the handshakes of one port. */
public final class PeerAcceptor implements Acceptor {

    private static final AttributeKey<NodeTls.Peer> PEER = AttributeKey.valueOf(PeerAcceptor.class, "peer");

    /** The event that follows the check of the peer, on a connection that may become a link to a relay. */
    public enum LinkOffer { AGREED, DECLINED }

    private final NodeTls tls;
    private final boolean takesLinks;
    private final HandshakeSlots handshakes;
    private final RefusalLog log;

    /** @param port its name, for the log */
    public PeerAcceptor(String port, NodeTls tls) {
        this(port, tls, false);
    }

    public PeerAcceptor(String port, NodeTls tls, boolean takesLinks) {
        this.takesLinks = takesLinks;
        this.tls = tls;
        this.handshakes = new HandshakeSlots(tls.limits().maxNodeHandshakes());
        this.log = new RefusalLog(port);
    }

    @Override
    public boolean admit(Channel channel) {
        if (!(channel.remoteAddress() instanceof InetSocketAddress remote)) {
            return false;
        }
        HandshakeSlots.Slot slot = handshakes.take(remote.getAddress(), () -> {
            log.refused(remote, "too many handshakes are in progress");
            // One that has no event loop yet is left to its deadline.
            if (channel.isRegistered()) {
                TlsChannels.abort(channel);
            }
        });
        ChannelHandler handler =
                takesLinks ? new PeerEngineSelector(tls) : new SslHandler(tls.serverEngine(), tls.handshakeThreads());
        secure(channel, tls, handler, new PeerSteps(tls, Optional.empty(), takesLinks) {
            @Override
            public void ended() {
                slot.close();
            }

            @Override
            public void failed(ChannelHandlerContext context, String reason) {
                log.refused(remote, reason);
            }
        });
        return true;
    }

    /**
     * Puts TLS first on a connection that this node has opened. What is written waits for the handshake. If that fails, the
     * handlers get an {@link SSLException} and the channel is closed.
     *
     * @param peer that was dialled, whose certificate must name its host
     */
    public static void secureOutgoing(Channel channel, NodeTls tls, HostPort peer) {
        secure(channel, tls, new SslHandler(tls.clientEngine(peer.host(), peer.port()), tls.handshakeThreads()),
                new PeerSteps(tls, Optional.of(peer.host()), false));
    }

    /** As {@link #secureOutgoing}, and asks the relay for a link. */
    public static void offerLink(Channel channel, NodeTls tls, LinkEngines engines, HostPort relay) {
        secure(channel, tls, engines.clientHandler(channel.alloc(), relay), new PeerSteps(tls, Optional.of(relay.host()), true));
    }

    /** The node at the other end. Empty without TLS, and before its handshake. */
    public static Optional<NodeTls.Peer> peerOf(Channel channel) {
        return Optional.ofNullable(channel.attr(PEER).get());
    }

    private static void secure(Channel channel, NodeTls tls, ChannelHandler handler, PeerSteps steps) {
        if (handler instanceof SslHandler chosen) {
            // The guard has the deadline.
            chosen.setHandshakeTimeoutMillis(0);
        }
        channel.pipeline().addFirst(handler, new HandshakeGuard(tls.limits().handshakeTimeoutMillis(), steps));
    }

    private static class PeerSteps implements HandshakeGuard.Steps {

        private final NodeTls tls;
        private final Optional<String> dialled;
        private final boolean mayBeLink;

        PeerSteps(NodeTls tls, Optional<String> dialled, boolean mayBeLink) {
            this.tls = tls;
            this.dialled = dialled;
            this.mayBeLink = mayBeLink;
        }

        @Override
        public void verify(Channel channel) throws SSLException {
            SslHandler handler = channel.pipeline().get(SslHandler.class);
            NodeTls.Peer peer = tls.verify(handler.engine().getSession(), dialled, () -> TlsChannels.abort(channel));
            channel.attr(PEER).set(peer);
            channel.closeFuture().addListener(closed -> peer.close());
            if (mayBeLink) {
                boolean agreed = LinkEngines.PROTOCOLS.stream().anyMatch(known -> known.equals(handler.applicationProtocol()));
                channel.pipeline().fireUserEventTriggered(agreed ? LinkOffer.AGREED : LinkOffer.DECLINED);
            }
        }

        @Override
        public void failed(ChannelHandlerContext context, String reason) {
            context.fireExceptionCaught(new SSLException(reason));
        }
    }
}
