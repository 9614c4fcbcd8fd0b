package io.lazuli.api.gateway;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import io.lazuli.api.monitor.StatusApi.Readiness;
import java.util.List;

/** What the gateways tell. */
public final class GatewayApi {

    /** Of this node alone, and without anything that a stranger must not know. */
    public static final Endpoint<Empty, Readiness> READY = Endpoint.get(
            "/ready", Permission.NONE, Empty.class, Readiness.class,
            "Tells a load balancer whether this node should get traffic").answering(200, 503).atRoot();
    public static final Endpoint<Empty, Readiness> READY_HEAD = Endpoint.of(
            "HEAD", "/ready", Permission.NONE, Empty.class, Readiness.class,
            "Tells a load balancer the same by the status alone").answering(200, 503).atRoot();
    public static final Endpoint<ListRequests, Requests> REQUESTS = Endpoint.get(
            "/deployments/{name}/requests", Permission.READ, ListRequests.class, Requests.class,
            "Lists the latest web requests of a deployment").revealing(Reveals.DATA).on(Target.DEPLOYMENT);
    public static final Endpoint<OfRole, Address> ADDRESS = Endpoint.get(
            "/deployments/{name}/address", Permission.OPERATE, OfRole.class, Address.class,
            "Tells the URL that a web role would have; neither it nor its deployment need exist")
            .on(Target.DEPLOYMENT.creating());

    private GatewayApi() {}

    public record OfRole(
            @InPath @Named(Name.DEPLOYMENT) String name, @InQuery(fallback = "web") @Named(Name.ROLE) String role,
            @InQuery(value = "The host of a route; without it the role's default name counts", fallback = "") String host) {}

    /** @param url ends with a slash */
    public record Address(String url) {}

    public record ListRequests(
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InQuery(fallback = "200") @Range(min = 1, max = 1_000) Integer maxPerGateway,
            @InQuery(value = "The nextMarker of the page before", fallback = "") String marker) {}

    /** @param silentGateways how many did not answer */
    public record Requests(List<Request> requests, String nextMarker, int silentGateways) {}

    /** The last two are null unless the staged version has served it, or maintenance has turned it away. */
    public record Request(
            long atMillis, String method, String path, int status, long durationMicros, String role, String instance,
            String requestId, @Omittable Boolean staged, @Omittable Boolean maintenance) {}
}
