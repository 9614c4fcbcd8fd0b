package io.lazuli.host.link;

import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Where one run of role code reaches its node: a port of the loopback address, and the secret that names the run. */
public record LinkAddress(int port, String token, int maxFrameBytes) {

    /** For code that has no node to ask. */
    public static final LinkAddress NONE = new LinkAddress(0, "", 0);
    /** Named, since two JVMs may prefer different versions of IP. */
    static final InetAddress LOOPBACK = new InetSocketAddress("127.0.0.1", 0).getAddress();

    @Override
    public String toString() {
        return "LinkAddress[" + port + "]";
    }
}
