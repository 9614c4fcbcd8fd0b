package io.lazuli.gateway;

import io.lazuli.spec.web.GatewayDemand;
import java.util.Map;

/**
 * What a gateway has counted for one role on demand.
 *
 * @param refused requests since the role has its rule; a reason that never occurred is missing
 */
public record RoleLoad(GatewayDemand.RoleRequests requests, Map<HoldRefusal, Long> refused) {

    public RoleLoad {
        refused = Map.copyOf(refused);
    }
}
