package io.lazuli.net.listen;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;

/** Opens the ports that threads serve. It needs only the JDK, as role hosts do. */
public final class BlockingListeners {

    private BlockingListeners() {}

    /** The port can be bound again at once after a restart. */
    public static ServerSocketChannel tcp(InetSocketAddress address, int backlog) throws IOException {
        ServerSocketChannel channel = ServerSocketChannel.open();
        try {
            return channel.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address, backlog);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** Any free port of an address on loopback. */
    public static ServerSocket loopback(InetAddress address, int backlog) throws IOException {
        return new ServerSocket(0, backlog, address);
    }

    /** The server that the handlers of web roles are written for. It has not started. */
    public static HttpServer http(InetSocketAddress address, int backlog) throws IOException {
        return HttpServer.create(address, backlog);
    }
}
