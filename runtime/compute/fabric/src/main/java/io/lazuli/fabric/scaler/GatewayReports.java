package io.lazuli.fabric.scaler;

import io.lazuli.kernel.NodeId;
import io.lazuli.spec.web.GatewayDemand;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The last report of each gateway, added up by role. Times are those of a monotonic clock. No I/O. */
final class GatewayReports {
    /** Held requests stay in a gateway's mean for a second, and a new instance needs a moment for them. */
    static final long WAKING_MILLIS = 1_500;

    private record Heard(Map<String, GatewayDemand.RoleRequests> roles, long atMillis) {}

    private final Map<NodeId, Heard> byNode = new HashMap<>();
    private final Map<String, Long> lastHeldMillis = new HashMap<>();

    void hear(GatewayDemand.Report report, long nowMillis) {
        Heard heard = new Heard(report.roles().stream().collect(
                Collectors.toMap(role -> id(role.deployment(), role.role()), role -> role, (one, same) -> one)), nowMillis);
        byNode.put(report.node(), heard);
        heard.roles().forEach((id, role) -> {
            if (role.held() > 0) {
                lastHeldMillis.put(id, nowMillis);
            }
        });
    }

    void expire(long nowMillis) {
        byNode.values().removeIf(heard -> nowMillis - heard.atMillis() > Reading.MAX_AGE_MILLIS);
        lastHeldMillis.values().removeIf(millis -> nowMillis - millis > WAKING_MILLIS);
    }

    /** @param gateways how many there are, also those that do not answer */
    Optional<Load.Requests> of(Watched watched, int gateways) {
        String id = id(watched.deployment(), watched.role().name());
        List<GatewayDemand.RoleRequests> known =
                byNode.values().stream().map(heard -> heard.roles().get(id)).filter(Objects::nonNull).toList();
        return known.isEmpty() ? Optional.empty() : Optional.of(new Load.Requests(
                known.stream().mapToDouble(GatewayDemand.RoleRequests::meanUnderWay).sum(), lastHeldMillis.containsKey(id),
                known.size() >= gateways));
    }

    private static String id(String deployment, String role) {
        return deployment + "/" + role;
    }
}
