package io.lazuli.service.network;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/** Judges the connections that a node makes for a project, by the rules of that project's images. Every node has one. */
public interface ProjectEgress {

    /** The rules forbid the destination, so another attempt is of no use. The message is for people. */
    final class RefusedException extends IOException {

        private static final long serialVersionUID = 1;

        public RefusedException(String reason) {
            super(reason);
        }
    }

    /**
     * Returns the allowed addresses of a host, at least one. The caller must connect to these, and not resolve the name again.
     * No address of this machine is ever allowed. It blocks.
     *
     * @param host a name or an address; one of IPv6 may have brackets
     * @throws RefusedException if none is allowed
     * @throws IOException if the name, the rules or the nodes' addresses cannot be looked up
     */
    List<InetSocketAddress> resolve(String project, String host, int port) throws IOException;
}
