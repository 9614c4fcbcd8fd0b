package io.lazuli.kernel;

import java.net.InetSocketAddress;

/** Where a connection to another node's Raft or chunk port goes. A test leads it through a proxy that it can stall. */
@FunctionalInterface
public interface PeerRoutes {

    /** Every connection goes to the peer's own address. */
    PeerRoutes DIRECT = address -> address;

    /** Is asked for each connection, also on event loops, and so must not block. Both addresses may be unresolved. */
    InetSocketAddress to(InetSocketAddress address);
}
