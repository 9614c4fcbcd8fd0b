package io.lazuli.gateway.routes;

import io.lazuli.api.Answer;
import io.lazuli.api.ApiException;
import io.lazuli.api.Routes;
import io.lazuli.api.gateway.GatewayApi;
import io.lazuli.api.monitor.StatusApi.Readiness;
import io.lazuli.gateway.LoggedRequest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** What the API tells of the gateways. */
public record GatewayRoutes(GatewayView gateways) {

    public void addTo(Routes routes) {
        routes.answer(GatewayApi.READY, (request, call) -> ready());
        routes.answer(GatewayApi.READY_HEAD, (request, call) -> ready());
        routes.serve(GatewayApi.REQUESTS, request -> gateways
                .requests(request.name(), sequences(request.marker()), request.maxPerGateway())
                .thenApply(page -> new GatewayApi.Requests(page.requests().stream().map(GatewayRoutes::request).toList(),
                        marker(page.lastSequences()), page.silentGateways())));
    }

    private CompletionStage<Answer<Readiness>> ready() {
        List<String> reasons = gateways.obstacle().stream().toList();
        return CompletableFuture.completedStage(Readiness.of(reasons.isEmpty(), false, reasons).answer());
    }

    private static GatewayApi.Request request(LoggedRequest logged) {
        return new GatewayApi.Request(logged.atMillis(), logged.method(), logged.path(), logged.status(), logged.durationMicros(),
                logged.role(), logged.instance(), logged.requestId(), logged.staged() ? true : null,
                logged.maintenance() ? true : null);
    }

    /** Such as {@code node-1:17,node-2:4}. */
    private static String marker(Map<String, Long> sequences) {
        return sequences.entrySet().stream().map(node -> node.getKey() + ":" + node.getValue()).collect(Collectors.joining(","));
    }

    private static Map<String, Long> sequences(String marker) {
        Map<String, Long> sequences = new TreeMap<>();
        for (String part : marker.isEmpty() ? new String[0] : marker.split(",", -1)) {
            if (!part.matches("[a-z0-9-]+:-?[0-9]{1,18}")) {
                throw ApiException.invalid("'marker' must be the nextMarker of an earlier answer");
            }
            int colon = part.indexOf(':');
            sequences.put(part.substring(0, colon), Long.valueOf(part.substring(colon + 1)));
        }
        return sequences;
    }
}
