package io.lazuli.database.model;

import io.lazuli.kernel.HostPort;
import java.io.IOException;

/** Leads plain connections to the servers of any node, through a tunnel where the nodes have mutual TLS. Any thread. */
public interface ServerLinks {

    /** What the servers of this node bind to. */
    String listenHost();

    /** The address of a server of this node. The first call opens the node's end of the tunnel, and blocks for that. */
    ServerAddress publish(int port) throws IOException;

    /** Where a program of this machine connects to reach the server, for as long as this node runs. It may block. */
    HostPort dial(ServerAddress server) throws IOException;
}
