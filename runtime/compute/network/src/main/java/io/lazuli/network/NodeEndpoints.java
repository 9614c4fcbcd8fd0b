package io.lazuli.network;

import io.lazuli.host.network.OwnNetwork;
import io.lazuli.kernel.DevelopmentMode;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.net.tls.TlsSettings;
import io.lazuli.security.identity.Authenticator;
import io.lazuli.service.ClusterMembers;
import io.lazuli.service.ServiceContext;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The ports of its own node that a sandbox reaches. */
record NodeEndpoints(ServiceContext node) {

    /** Settings and signed URLs name these too. The management API is only for code whose variables name it. */
    private static final List<Port> FOR_ALL_CODE = List.of(PortTable.BLOB, PortTable.QUEUE, PortTable.TABLE, PortTable.GATEWAY,
            PortTable.WORKFLOW, PortTable.DATABASE, PortTable.DATABASE_READ, PortTable.IDENTITY);

    /** Of {@code context.url}. A gateway in production has a port such as 80, which the code's own loopback must keep. */
    InetSocketAddress gatewayInside() {
        return new InetSocketAddress(LoopbackPort.HOST, node.place().host().equals(LoopbackPort.HOST)
                ? PortTable.GATEWAY.number(node.config()) : PortTable.GATEWAY.usualNumber());
    }

    Stream<Integer> clientPorts() {
        return FOR_ALL_CODE.stream().flatMap(port -> Stream.of(port.number(node.config()), port.advertised(node.config())));
    }

    Stream<HostPort> ofAllCode() {
        Stream<HostPort> own = clientPorts().filter(any -> node.place().hasRole(MemberFacts.EDGE))
                .map(number -> new HostPort(node.place().host(), number));
        return Stream.of(own, Stream.of(new HostPort(LoopbackPort.HOST, gatewayInside().getPort())),
                OwnNetwork.endpointsIn(node.require(Authenticator.class).issuer())).flatMap(Function.identity());
    }

    /** Fails with a message for people if the node's settings would break a promise of such networks. It blocks. */
    void requireSafe(Surroundings surroundings) throws IOException {
        InetAddress own = InetAddress.getAllByName(node.place().host())[0];
        if (own instanceof Inet6Address && own.isLoopbackAddress()) {
            throw new IOException("a sandbox cannot reach a node at ::1; set lazuli.node.host = 127.0.0.1");
        }
        if (!marksCalls(own) && surroundings.isTrustedProxy(own)) {
            throw new IOException("its roles call the cloud from " + own.getHostAddress()
                    + ", which is a trusted proxy; take that address out of all settings trusted-proxies");
        }
    }

    /** For the code of a project with its own network. */
    void requireTls() throws IOException {
        if (!TlsSettings.isBetweenNodes(node.config()) && new ClusterMembers(node.system()).addresses().size() > 1) {
            throw new IOException("its project has its own network, so several nodes need TLS between them");
        }
    }

    /** Open development mode copies blobs from any address, unless it knows that the caller is a sandbox. It blocks. */
    void requireJudgedCopies() throws IOException {
        if (DevelopmentMode.isOpen(node.config()) && !marksCalls(InetAddress.getAllByName(node.place().host())[0])) {
            throw new IOException("in development mode an image could read the nodes' ports by the copy of a blob; run"
                    + " 'lazuli secure', or give this node the duty edge and a host of IPv4");
        }
    }

    private boolean marksCalls(InetAddress own) {
        return own instanceof Inet4Address && (own.isLoopbackAddress() || node.place().hasRole(MemberFacts.EDGE));
    }
}
