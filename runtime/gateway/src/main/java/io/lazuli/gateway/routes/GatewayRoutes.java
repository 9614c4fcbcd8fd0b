package io.lazuli.gateway.routes;

import io.lazuli.admin.AdminErrors;
import io.lazuli.admin.AdminJson;
import io.lazuli.admin.Answer;
import io.lazuli.admin.Parameters;
import io.lazuli.cluster.CloudView;
import io.lazuli.gateway.LoggedRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** What the API tells of the gateways. Keeps no state. */
public final class GatewayRoutes {

    private static final int DEFAULT_REQUESTS = 200;
    private static final int MAX_REQUESTS = 1_000;

    private final GatewayView gateways;

    public GatewayRoutes(GatewayView gateways) {
        this.gateways = gateways;
    }

    /** For load balancers: of this node alone, and without anything that a stranger must not know. */
    public Answer ready() {
        List<String> reasons = gateways.obstacle().stream().toList();
        CloudView.Readiness readiness = new CloudView.Readiness(reasons.isEmpty(), reasons);
        return new Answer(readiness.ready() ? 200 : 503, AdminJson.readiness(readiness));
    }

    public CompletionStage<Answer> requests(RoutingContext request) {
        String deployment = Parameters.deployment(request.pathParam("name"));
        int maxPerGateway = (int) Parameters.number(request, "maxPerGateway", DEFAULT_REQUESTS, 1, MAX_REQUESTS);
        return gateways.requests(deployment, sequences(Parameters.text(request, "marker", "")), maxPerGateway)
                .thenApply(page -> Answer.ok(new JsonObject()
                        .put("requests", AdminJson.array(page.requests(), GatewayRoutes::json))
                        .put("nextMarker", marker(page.lastSequences())).put("silentGateways", page.silentGateways())));
    }

    private static JsonObject json(LoggedRequest request) {
        return new JsonObject().put("atMillis", request.atMillis()).put("method", request.method()).put("path", request.path())
                .put("status", request.status()).put("durationMicros", request.durationMicros()).put("role", request.role())
                .put("instance", request.instance()).put("requestId", request.requestId());
    }

    /** Such as {@code node-1:17,node-2:4}. */
    private static String marker(Map<String, Long> sequences) {
        return sequences.entrySet().stream().map(node -> node.getKey() + ":" + node.getValue()).collect(Collectors.joining(","));
    }

    private static Map<String, Long> sequences(String marker) {
        Map<String, Long> sequences = new TreeMap<>();
        for (String part : marker.isEmpty() ? new String[0] : marker.split(",", -1)) {
            if (!part.matches("[a-z0-9-]+:-?[0-9]{1,18}")) {
                throw AdminErrors.invalid("'marker' must be the nextMarker of an earlier answer");
            }
            int colon = part.indexOf(':');
            sequences.put(part.substring(0, colon), Long.valueOf(part.substring(colon + 1)));
        }
        return sequences;
    }
}
