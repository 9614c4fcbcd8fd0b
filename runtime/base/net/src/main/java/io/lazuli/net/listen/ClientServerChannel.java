package io.lazuli.net.listen;

import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Optional;

/** A listening channel whose connections have the remote address that {@link PipedClients} and {@link SandboxClients} show. */
final class ClientServerChannel extends NioServerSocketChannel {

    @Override
    protected int doReadMessages(List<Object> accepted) throws IOException {
        SocketChannel socket = javaChannel().accept();
        if (socket == null) {
            return 0;
        }
        Optional<InetSocketAddress> client = PipedClients.clientOf((InetSocketAddress) socket.getRemoteAddress());
        if (client.isEmpty()) {
            socket.close();
            return 0;
        }
        SocketAddress shown = new InetSocketAddress(SandboxClients.shown(client.get().getAddress()), client.get().getPort());
        accepted.add(new NioSocketChannel(this, socket) {
            @Override
            protected SocketAddress remoteAddress0() {
                return shown;
            }
        });
        return 1;
    }
}
