package io.lazuli.spec.instance;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.spec.role.RoleKind;
import java.net.URI;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Where the web instances of a node listen, and how its roles reach web roles and the workflow port.
 *
 * @param host as in {@link WebInstance}
 * @param bindHost the address that web instances listen on
 * @param gateway such as {@code http://127.0.0.1:10088}, without a path
 * @param workflows by an instance, and its project's account unless that is the node's own
 */
public record RoleNetwork(
        String host, String bindHost, URI gateway, BiFunction<InstanceSpec, Optional<StorageAccess>, WorkflowAccess> workflows) {

    /** Below it a gateway serves every web role as {@code DEPLOYMENT/ROLE/}, so that no name has to be resolved. */
    public static final String ROLES_PATH = "/.lazuli/roles/";

    /** Between the deployment and the role generation of a web instance that calls, so that staged roles reach each other. */
    public static final String CALLER_MARK = "~";

    /** Follows both, before the secret by which the roles of a deployment pass each other's sign-in. */
    public static final String SECRET_MARK = "@";

    /** Instances listen on the address at which they are reached. There is no workflow port. */
    public RoleNetwork(String host, URI gateway) {
        this(host, host, gateway, (spec, storage) -> WorkflowAccess.NONE);
    }

    /** As a sandbox with its own network sees it. */
    public RoleNetwork inside(URI gatewayInside) {
        return new RoleNetwork(host, LoopbackPort.HOST, gatewayInside, workflows);
    }

    /** A role's URL is this, its name and a slash. */
    public URI rolesOf(String deployment) {
        return gateway.resolve(ROLES_PATH + deployment + "/");
    }

    /** The same for calls by this instance. */
    public URI rolesOf(InstanceSpec caller, FormatLevel level, Optional<String> roleSecret) {
        boolean mayBeStaged = caller.kind() == RoleKind.WEB && level.hasReached(FormatLevel.UPDATES);
        return rolesOf(caller.key().deployment() + (mayBeStaged ? CALLER_MARK + caller.roleGeneration() : "")
                + roleSecret.map(secret -> SECRET_MARK + secret).orElse(""));
    }
}
