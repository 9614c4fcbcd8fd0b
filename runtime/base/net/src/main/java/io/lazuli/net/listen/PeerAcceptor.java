package io.lazuli.net.listen;

import io.lazuli.kernel.HostPort;
import io.lazuli.net.tls.NodeTls;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** Mutual TLS on the connections between nodes that run on event loops. As an acceptor it bounds the handshakes of one port. */
public final class PeerAcceptor implements Acceptor {

    private static final AttributeKey<NodeTls.Peer> PEER = AttributeKey.valueOf(PeerAcceptor.class, "peer");

    private final NodeTls tls;
    private final HandshakeSlots handshakes;
    private final RefusalLog log;

    /** @param port its name, for the log */
    public PeerAcceptor(String port, NodeTls tls) {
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
        secure(channel, tls, tls.serverEngine(), new PeerSteps(tls, Optional.empty()) {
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
        secure(channel, tls, tls.clientEngine(peer.host(), peer.port()), new PeerSteps(tls, Optional.of(peer.host())));
    }

    /** The node at the other end. Empty without TLS, and before its handshake. */
    public static Optional<NodeTls.Peer> peerOf(Channel channel) {
        return Optional.ofNullable(channel.attr(PEER).get());
    }

    private static void secure(Channel channel, NodeTls tls, SSLEngine engine, PeerSteps steps) {
        SslHandler handler = new SslHandler(engine, tls.handshakeThreads());
        // The guard has the deadline.
        handler.setHandshakeTimeoutMillis(0);
        channel.pipeline().addFirst(handler, new HandshakeGuard(tls.limits().handshakeTimeoutMillis(), steps));
    }

    private static class PeerSteps implements HandshakeGuard.Steps {

        private final NodeTls tls;
        private final Optional<String> dialled;

        PeerSteps(NodeTls tls, Optional<String> dialled) {
            this.tls = tls;
            this.dialled = dialled;
        }

        @Override
        public void verify(Channel channel) throws SSLException {
            NodeTls.Peer peer = tls.verify(
                    channel.pipeline().get(SslHandler.class).engine().getSession(), dialled, () -> TlsChannels.abort(channel));
            channel.attr(PEER).set(peer);
            channel.closeFuture().addListener(closed -> peer.close());
        }

        @Override
        public void failed(ChannelHandlerContext context, String reason) {
            context.fireExceptionCaught(new SSLException(reason));
        }
    }
}
