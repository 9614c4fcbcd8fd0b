package io.lazuli.gateway;

import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.web.Exposure;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;

/**
 * Takes the connections that the sandboxes of this node make to roles. Every compute node has one. No method blocks. A channel
 * is an accepted one of the epoll transport that has no event loop yet. The gateway registers it, and closes it in the end.
 */
public interface PrivateGateway {

    /**
     * The code that has opened a connection.
     *
     * @param roleGeneration tells whether it belongs to a staged version; {@link #NEVER_STAGED} for all but web roles
     * @param address stands for it in headers, logs and limits
     * @param imageOnly whether it has its own network only because it is an image
     */
    record Caller(String project, String deployment, String role, long roleGeneration, InetAddress address, boolean imageOnly) {

        public static final long NEVER_STAGED = -1;

        public Caller(String project, String deployment, String role, long roleGeneration, InetAddress address) {
            this(project, deployment, role, roleGeneration, address, false);
        }

        public static Caller of(InstanceSpec spec, InetAddress address) {
            return new Caller(spec.tenancy().project(), spec.key().deployment(), spec.key().role(),
                    spec.kind() == RoleKind.WEB ? spec.roleGeneration() : NEVER_STAGED, address, !spec.tenancy().network());
        }

        /** The user of a tunnel, who may have a browser. */
        static Caller operator(String project, InetAddress address) {
            return new Caller(project, "", "", NEVER_STAGED, address);
        }

        boolean isOperator() {
            return deployment.isEmpty();
        }
    }

    /**
     * What a private name and a port stand for.
     *
     * @param project the connection reaches no role or instance of another one
     * @param index of the one instance that is meant
     */
    record Target(String project, String deployment, String role, OptionalInt index, int port) {}

    /** Makes it follow the cloud's roles, unless it does. It completes when they are known. */
    CompletionStage<?> activate();

    /** The role as this caller would reach it, whether it may or not. It is empty if no such role listens. */
    Optional<Exposure> find(Caller caller, String deployment, String role);

    /** The role that has this alias, which is in lower case. */
    Optional<String> roleOfAlias(String deployment, String alias);

    /** Serves a connection to a private name. The caller's right to reach the target has been checked. */
    void accept(Channel channel, Caller caller, Target target);

    /** Serves as the gateway's own port does, also in plain HTTP, and with the private roles of the caller's project. */
    void accept(Channel channel, Caller caller);
}
