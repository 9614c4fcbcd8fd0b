package io.lazuli.net.listen;

import io.lazuli.kernel.AddressRange;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Lets a port see the visitor behind a connection that this process pipes to it. Such connections come from a marked part of the
 * loopback range. One that was not announced is refused, so nobody passes for a local client that way. Any thread.
 */
public final class PipedClients {

    private static final AddressRange MARKED = AddressRange.parse("127.176.128.0/18").orElseThrow();
    private static final int NUMBER_MASK = (1 << MARKED.hostBits()) - 1;
    private static final AtomicInteger NEXT = new AtomicInteger();
    /** It has at most one entry for each open socket. */
    private static final Map<InetSocketAddress, InetSocketAddress> VISITORS = new ConcurrentHashMap<>();

    private PipedClients() {}

    /** The address to bind the next pipe to. They rotate, because closed connections keep their source ports for a minute. */
    public static InetAddress nextSource() {
        return MARKED.addressAt(NEXT.getAndIncrement() & NUMBER_MASK);
    }

    /**
     * Must be called between the bind and the connect. The caller runs the result when the pipe has closed.
     *
     * @param source the address and port that the pipe is bound to
     */
    public static Runnable announce(InetSocketAddress source, InetSocketAddress visitor) {
        VISITORS.put(source, visitor);
        return () -> VISITORS.remove(source, visitor);
    }

    /** The client of a connection that was just accepted. It is empty if the connection must be refused. */
    static Optional<InetSocketAddress> clientOf(InetSocketAddress peer) {
        return MARKED.contains(peer.getAddress()) ? Optional.ofNullable(VISITORS.remove(peer)) : Optional.of(peer);
    }
}
