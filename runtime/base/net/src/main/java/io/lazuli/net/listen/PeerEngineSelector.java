package io.lazuli.net.listen;

import io.lazuli.net.tls.LinkEngines;
import io.lazuli.net.tls.NodeTls;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.AbstractSniHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.util.Optional;

/** Reads a node's hello, and gives way to the TLS of a link or to the JDK's, which can end one direction alone. */
final class PeerEngineSelector extends AbstractSniHandler<Optional<LinkEngines>> {

    /** A hello that resumes a session can hold the certificates of both ends. */
    private static final int MAX_HELLO_BYTES = 32 << 10;
    /** The guard has one deadline for all steps. */
    private static final long NO_TIMEOUT = 0;

    private final NodeTls tls;

    PeerEngineSelector(NodeTls tls) {
        super(MAX_HELLO_BYTES, NO_TIMEOUT);
        this.tls = tls;
    }

    @Override
    protected Future<Optional<LinkEngines>> lookup(ChannelHandlerContext context, String name) {
        Promise<Optional<LinkEngines>> chosen = context.executor().newPromise();
        if (!LinkEngines.SERVER_NAME.equals(name)) {
            return chosen.setSuccess(Optional.empty());
        }
        // Meanwhile nothing is read, so nothing piles up.
        context.channel().config().setAutoRead(false);
        tls.linkEngines().thenAccept(chosen::setSuccess);
        return chosen;
    }

    @Override
    protected void onLookupComplete(ChannelHandlerContext context, String name, Future<Optional<LinkEngines>> chosen) {
        if (context.channel().isActive()) {
            SslHandler handler = chosen.getNow().map(engines -> engines.serverHandler(context.alloc()))
                    .orElseGet(() -> new SslHandler(tls.serverEngine(), tls.handshakeThreads()));
            handler.setHandshakeTimeoutMillis(NO_TIMEOUT);
            context.pipeline().replace(this, null, handler);
            context.channel().config().setAutoRead(true);
        }
    }
}
