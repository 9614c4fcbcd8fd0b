package io.lazuli.gateway;

import io.lazuli.gateway.routing.Access;
import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.gateway.routing.ServedRole;
import io.lazuli.spec.role.Route;
import java.net.InetAddress;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * A sandbox or a tunnel that speaks HTTP to the gateway.
 *
 * @param project whose private roles it reaches
 * @param role finds the role of its private name, which gets all its requests; empty if they are routed by host and path
 * @param index of the only instance that it reaches
 */
record PrivateClient(String project, PrivateGateway.Caller caller,
        Optional<Function<RouteTable, Optional<ServedRole>>> role, OptionalInt index) {

    InetAddress address() {
        return caller.address();
    }

    Access access() {
        return new Access(project, role.isPresent(), caller.isOperator(), index, () -> Optional.of(address()));
    }

    /** For a private name. Null if its role is gone. */
    RouteTable.Match match(RouteTable table) {
        return role.orElseThrow().apply(table).map(found -> new RouteTable.Match(found, "", Route.ALL_PATHS, ""))
                .orElse(null);
    }
}
