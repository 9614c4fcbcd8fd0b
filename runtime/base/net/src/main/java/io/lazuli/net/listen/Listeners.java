package io.lazuli.net.listen;

import io.lazuli.kernel.HostPort;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.impl.HttpServerConnection;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.transport.Transport;
import java.net.StandardSocketOptions;
import java.util.function.Supplier;

/**
 * Opens every port that Vert.x serves, each behind an {@link Acceptor}. Vert.x cannot tell TLS from plain text on one port, and
 * has no hook for new connections. So its transport gets one, and TLS stands before servers that believe they are plain.
 */
public final class Listeners {

    private static final boolean SPREADS_CONNECTIONS = System.getProperty("os.name").equals("Linux");
    /** Vert.x asks its transport for the server's channel within {@code listen}, and tells it nothing of the server. */
    private static final ThreadLocal<Listening> LISTENING = ThreadLocal.withInitial(() -> new Listening(Acceptor.ALL, false));

    /** @param shared whether other processes may listen on the same port */
    private record Listening(Acceptor acceptor, boolean shared) {}

    private Listeners() {}

    /** Event loops for the other methods. Without files from the class path they need no cache directory or shutdown hook. */
    public static Vertx vertx(VertxOptions options) {
        return Vertx.builder().withTransport(new AcceptingTransport()).with(options.setFileSystemOptions(
                new FileSystemOptions().setClassPathResolvingEnabled(false).setFileCachingEnabled(false))).build();
    }

    public static Vertx vertx() {
        return vertx(new VertxOptions());
    }

    /** The handlers of an HTTP server. */
    public interface HttpHandlers {

        void request(HttpServerRequest request);

        /** For a request that the decoder could not read. */
        default void invalid(HttpServerRequest request) {
            HttpServerRequest.DEFAULT_INVALID_REQUEST_HANDLER.handle(request);
        }

        default void connected(HttpConnection connection) {}
    }

    /**
     * Opens a port for HTTP. Servers that ask for the same port share it, behind the acceptor of the first.
     *
     * @param options {@code setReusePort} lets other processes share the port, where the system spreads connections among them
     * @param address whose port is 0 for any free one, or negative for a free one that servers with the same number share
     */
    public static Future<HttpServer> http(
            Vertx vertx, HostPort address, HttpServerOptions options, ClientAcceptor acceptor, HttpHandlers handlers) {
        HttpServer server = vertx.createHttpServer(options).requestHandler(handlers::request)
                .invalidRequestHandler(handlers::invalid).connectionHandler(connection -> {
                    ClientAcceptor.watchRequests(((HttpServerConnection) connection).channelHandlerContext());
                    handlers.connected(connection);
                });
        return behind(vertx, new Listening(acceptor, options.isReusePort()), () -> server.listen(address.port(), address.host()));
    }

    public static boolean isSecure(HttpConnection connection) {
        return TlsChannels.isSecure(((HttpServerConnection) connection).channelHandlerContext().channel());
    }

    /** Closes at once, without waiting for a peer that does not read. */
    public static void abort(HttpConnection connection) {
        Channel channel = ((HttpServerConnection) connection).channelHandlerContext().channel();
        channel.pipeline().firstContext().close();
    }

    /**
     * Opens a port for a protocol of Lazuli's own.
     *
     * @param options with the host and port
     */
    public static Future<NetServer> tcp(Vertx vertx, NetServerOptions options, Acceptor acceptor, Handler<NetSocket> connected) {
        return behind(vertx, new Listening(acceptor, false), vertx.createNetServer(options).connectHandler(connected)::listen);
    }

    static boolean canSharePorts(VertxInternal vertx) {
        return SPREADS_CONNECTIONS && vertx.transport() instanceof AcceptingTransport;
    }

    private static <T> T behind(Vertx vertx, Listening listening, Supplier<T> listen) {
        if (!(((VertxInternal) vertx).transport() instanceof AcceptingTransport)) {
            throw new IllegalArgumentException("only the event loops of Listeners.vertx have acceptors");
        }
        LISTENING.set(listening);
        try {
            return listen.get();
        } finally {
            LISTENING.remove();
        }
    }

    private static final class AcceptingTransport extends NioTransport implements Transport {

        @Override
        public ChannelFactory<? extends ServerChannel> serverChannelFactory(boolean domainSocket) {
            ChannelFactory<? extends ServerChannel> channels =
                    domainSocket ? super.serverChannelFactory(true) : ClientServerChannel::new;
            Acceptor acceptor = LISTENING.get().acceptor();
            boolean shared = LISTENING.get().shared() && SPREADS_CONNECTIONS;
            return () -> {
                ServerChannel server = channels.newChannel();
                if (shared) {
                    server.config().setOption(NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT), true);
                }
                server.pipeline().addLast(new ChannelInboundHandlerAdapter() {
                    @Override
                    public void channelRead(ChannelHandlerContext context, Object accepted) {
                        if (acceptor.admit((Channel) accepted)) {
                            context.fireChannelRead(accepted);
                        } else {
                            // It has no event loop yet.
                            ((Channel) accepted).unsafe().closeForcibly();
                        }
                    }
                });
                return server;
            };
        }

        @Override
        public String name() {
            return "nio";
        }

        @Override
        public boolean available() {
            return true;
        }

        @Override
        public Throwable unavailabilityCause() {
            return null;
        }

        @Override
        public NioTransport implementation() {
            return this;
        }
    }
}
