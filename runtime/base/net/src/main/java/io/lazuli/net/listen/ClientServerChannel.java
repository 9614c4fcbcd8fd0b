package io.lazuli.net.listen;

import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;

/** A listening channel whose connections have the remote address that {@link SandboxClients#shown} gives. */
final class ClientServerChannel extends NioServerSocketChannel {

    @Override
    protected int doReadMessages(List<Object> accepted) throws IOException {
        SocketChannel socket = javaChannel().accept();
        if (socket == null) {
            return 0;
        }
        accepted.add(new NioSocketChannel(this, socket) {
            @Override
            protected SocketAddress remoteAddress0() {
                return super.remoteAddress0() instanceof InetSocketAddress client
                        ? new InetSocketAddress(SandboxClients.shown(client.getAddress()), client.getPort()) : null;
            }
        });
        return 1;
    }
}
