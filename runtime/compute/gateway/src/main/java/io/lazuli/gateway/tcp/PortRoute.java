package io.lazuli.gateway.tcp;

import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.net.relay.SandboxConnector;
import io.lazuli.spec.role.PublicPort;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebRoleInfo;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.OptionalInt;

/** Decides which instances may get one connection, and at which port. Each instance is judged by its own version. */
public sealed interface PortRoute {

    WebRoleInfo role();

    PortCounters.Key key();

    /** The port inside the instance; empty if it must not get the connection. */
    Optional<Integer> portOf(WebInstance instance, RouteTable table);

    /** What an instance that has the port gets before the client's bytes. */
    ByteBuf headerFor(WebInstance instance);

    private static boolean isOfProject(WebInstance instance, WebRoleInfo role) {
        return instance.exposure().hasOwnNetwork() && instance.exposure().project().equals(role.exposure().project());
    }

    /** To a declared port, of one instance if there is an index. */
    record Private(WebRoleInfo role, OptionalInt index, int port) implements PortRoute {

        @Override
        public PortCounters.Key key() {
            return new PortCounters.Key(role.deployment(), role.role(), Integer.toString(port), false);
        }

        @Override
        public Optional<Integer> portOf(WebInstance instance, RouteTable table) {
            return Optional.of(port).filter(instance.exposure().options().ports()::containsValue).filter(any -> isFor(instance));
        }

        private boolean isFor(WebInstance instance) {
            return isOfProject(instance, role) && (index.isEmpty() || index.getAsInt() == instance.key().index());
        }

        @Override
        public ByteBuf headerFor(WebInstance instance) {
            return Unpooled.EMPTY_BUFFER;
        }
    }

    /**
     * From the own deployment or a tunnel to a role with {@code any-port}.
     *
     * @param fromStarting whether the caller's role has no Ready instance. It may need this connection to become Ready
     */
    record AnyPort(Private declared, boolean fromStarting) implements PortRoute {

        /** All undeclared ports count as one, so that callers cannot multiply the counters. */
        private static final String UNDECLARED = "any";

        @Override
        public WebRoleInfo role() {
            return declared.role();
        }

        @Override
        public PortCounters.Key key() {
            return role().exposure().options().ports().containsValue(declared.port()) ? declared.key()
                    : new PortCounters.Key(role().deployment(), role().role(), UNDECLARED, false);
        }

        @Override
        public Optional<Integer> portOf(WebInstance instance, RouteTable table) {
            return !instance.exposure().anyPort() || !declared.isFor(instance) ? declared.portOf(instance, table)
                    : Optional.of(declared.port() == instance.port() ? SandboxConnector.OWN_NUMBER : declared.port());
        }

        @Override
        public ByteBuf headerFor(WebInstance instance) {
            return Unpooled.EMPTY_BUFFER;
        }
    }

    /** From a public port, as the catalog had it when the client connected. */
    record Public(WebRoleInfo role, PublicPort port, InetSocketAddress client, InetSocketAddress server) implements PortRoute {

        @Override
        public PortCounters.Key key() {
            return new PortCounters.Key(role.deployment(), role.role(), Integer.toString(port.port()), true);
        }

        @Override
        public Optional<Integer> portOf(WebInstance instance, RouteTable table) {
            return publishedBy(instance).filter(own -> isOfProject(instance, role)
                            && own.tlsHost().isEmpty() == port.tlsHost().isEmpty()
                            && table.allows(own.clientNetworks(), client.getAddress()))
                    .map(own -> instance.exposure().options().ports().get(own.name()));
        }

        @Override
        public ByteBuf headerFor(WebInstance instance) {
            return ProxyHeader.of(publishedBy(instance).orElseThrow().proxyProtocol(), client, server);
        }

        private Optional<PublicPort> publishedBy(WebInstance instance) {
            return instance.exposure().options().published().stream().filter(own -> own.port() == port.port()).findFirst();
        }
    }
}
