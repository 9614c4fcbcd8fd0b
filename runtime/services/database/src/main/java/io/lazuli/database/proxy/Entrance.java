package io.lazuli.database.proxy;

import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.ports.Port;
import io.lazuli.net.listen.AddressShares;
import io.lazuli.net.listen.ClientAcceptor;
import io.lazuli.net.listen.DescriptorBudget;
import io.lazuli.net.listen.PortSecurity;
import io.lazuli.net.listen.RefusalLog;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

/** The limits and the TLS of one port. A node's own number and the shared one have the same entrance. Any thread. */
record Entrance(Port port, String identity, ClientAcceptor acceptor, AddressShares sessions, RefusalLog log) {

    static final String ALPN = "postgresql";
    /** Beyond twice the sessions. A full port still takes a cancel, and tells a client that it is full. */
    private static final int SPARE_CONNECTIONS = 64;

    /**
     * @param identity the answer to {@link Packet#IDENTITY_REQUEST}
     * @param unlimited addresses that may take more than their share
     */
    static Entrance of(
            Port port, String identity, PortSecurity security, int maxSessions, List<AddressRange> unlimited) {
        ClientAcceptor acceptor =
                new ClientAcceptor(port.name(), security, 2 * maxSessions + SPARE_CONNECTIONS, unlimited, () -> false)
                        .withUse(DescriptorBudget.Use.PROXIED);
        return new Entrance(port, identity, acceptor.withProtocol(ALPN), new AddressShares(maxSessions, unlimited),
                new RefusalLog(port.name()));
    }

    /** The place is free again when the channel closes. */
    boolean tryTakePlace(Channel client) {
        InetAddress address = ((InetSocketAddress) client.remoteAddress()).getAddress();
        if (!sessions.tryAcquire(address)) {
            return false;
        }
        client.closeFuture().addListener(closed -> sessions.release(address));
        return true;
    }

    void refuse(Channel client, Farewell reason) {
        log.refused(client.remoteAddress(), reason.text());
        reason.sendTo(client);
    }
}
