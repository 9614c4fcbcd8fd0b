package io.lazuli.gateway.routes;

import io.lazuli.api.Answer;
import io.lazuli.api.ApiException;
import io.lazuli.api.Routes;
import io.lazuli.api.gateway.GatewayApi;
import io.lazuli.api.monitor.StatusApi.Readiness;
import io.lazuli.gateway.LoggedRequest;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What the API tells of the gateways. */
public record GatewayRoutes(GatewayView gateways) {

    public void addTo(Routes routes) {
        routes.answer(GatewayApi.READY, (request, call) -> ready());
        routes.answer(GatewayApi.READY_HEAD, (request, call) -> ready());
        routes.serve(GatewayApi.ADDRESS, request -> CompletableFuture.completedStage(address(request)));
        routes.serve(GatewayApi.REQUESTS, request -> gateways
                .requests(request.name(), sequences(request.marker()), request.maxPerGateway())
                .thenApply(page -> new GatewayApi.Requests(page.requests().stream().map(GatewayRoutes::request).toList(),
                        marker(page.lastSequences()), page.silentGateways())));
    }

    private CompletionStage<Answer<Readiness>> ready() {
        List<String> reasons = gateways.obstacle().stream().toList();
        return CompletableFuture.completedStage(Readiness.of(reasons.isEmpty(), false, reasons).answer());
    }

    private GatewayApi.Address address(GatewayApi.OfRole request) {
        List<Route> routes = request.host().isEmpty() ? List.of() : List.of(routeOf(request.host()));
        List<String> urls = gateways.urls(new WebRoleInfo(request.name(), request.role(), routes, ""));
        // The default names come first.
        return new GatewayApi.Address(urls.stream()
                .filter(url -> routes.stream().allMatch(route -> url.matches("\\w+://" + Pattern.quote(route.host()) + "[:/].*")))
                .findFirst().orElse(urls.getFirst()));
    }

    private static Route routeOf(String host) {
        try {
            return Route.parse(host);
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid(e.getMessage());
        }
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
