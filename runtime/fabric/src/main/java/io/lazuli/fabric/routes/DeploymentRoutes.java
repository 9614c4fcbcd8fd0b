package io.lazuli.fabric.routes;

import io.lazuli.admin.AdminErrors;
import io.lazuli.admin.AdminJson;
import io.lazuli.admin.Answer;
import io.lazuli.admin.Parameters;
import io.lazuli.admin.upload.PackageUploads;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.StoredState;
import io.lazuli.fabric.api.StoredState.Disposal;
import io.lazuli.gateway.routes.GatewayView;
import io.lazuli.host.InstanceKey;
import io.lazuli.host.Route;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What the API does with deployments and instances. Keeps nothing. */
public final class DeploymentRoutes {

    private static final int DEFAULT_LOG_BYTES = 64 << 10;
    private static final int MAX_LOG_BYTES = 1 << 20;

    private final PackageUploads uploads;
    private final FabricService fabric;
    private final GatewayView gateways;

    public DeploymentRoutes(PackageUploads uploads, FabricService fabric, GatewayView gateways) {
        this.uploads = uploads;
        this.fabric = fabric;
        this.gateways = gateways;
    }

    public CompletionStage<Answer> list(RoutingContext request) {
        return fabric.deployments().thenApply(deployments -> Answer.ok(AdminJson.deployments(deployments, gateways)));
    }

    public CompletionStage<Answer> show(RoutingContext request) {
        return fabric.deployment(name(request)).thenApply(deployment -> Answer.ok(AdminJson.deployment(deployment, gateways)));
    }

    public CompletionStage<Answer> deploy(RoutingContext context) {
        String name = name(context);
        Map<String, Integer> counts = Parameters.counts(context);
        Map<String, Map<String, String>> overrides = Parameters.settings(context);
        Map<String, List<Route>> routes = Parameters.routes(context);
        return uploads.receive(context.request(), file -> fabric.deploy(name, file, counts, overrides, routes))
                .thenApply(deployment -> Answer.created(AdminJson.deployment(deployment, gateways)));
    }

    public CompletionStage<Answer> remove(RoutingContext request) {
        Disposal disposal = switch (Parameters.text(request, "state", "keep")) {
            case "keep" -> Disposal.KEEP;
            case "delete" -> Disposal.DELETE;
            case "delete-all" -> Disposal.DELETE_ALL;
            default -> throw AdminErrors.invalid("'state' must be keep, delete or delete-all");
        };
        return fabric.remove(name(request), disposal).thenApply(fate -> fate == StoredState.Fate.NONE ? Answer.accepted()
                : new Answer(202, new JsonObject().put("state", fate.name().toLowerCase(Locale.ROOT).replace('_', '-'))));
    }

    public CompletionStage<Answer> scale(RoutingContext request) {
        return fabric.scale(name(request), Parameters.countsInBody(request))
                .thenApply(deployment -> Answer.ok(AdminJson.deployment(deployment, gateways)));
    }

    public CompletionStage<Answer> start(RoutingContext request) {
        return fabric.setStopped(name(request), false).thenApply(done -> Answer.accepted());
    }

    public CompletionStage<Answer> stop(RoutingContext request) {
        return fabric.setStopped(name(request), true).thenApply(done -> Answer.accepted());
    }

    public CompletionStage<Answer> restart(RoutingContext request) {
        return fabric.restart(instance(request, request.pathParam("role"), request.pathParam("index"))).thenApply(done -> Answer.accepted());
    }

    public CompletionStage<Answer> instances(RoutingContext request) {
        Optional<String> deployment = Optional.ofNullable(Parameters.text(request, "deployment", null)).map(Parameters::deployment);
        boolean staged = Parameters.bool(request, "staged", false);
        return fabric.instances(deployment)
                .thenApply(instances -> Answer.ok(AdminJson.instances(instances.stream().filter(info -> info.staged() == staged).toList())));
    }

    public CompletionStage<Answer> log(RoutingContext request) {
        String[] instance = Parameters.text(request, "instance", "").split("/", -1);
        if (instance.length != 2) {
            throw AdminErrors.invalid("'instance' must be role/index");
        }
        long offset = Parameters.number(request, "offset", -DEFAULT_LOG_BYTES, Long.MIN_VALUE, Long.MAX_VALUE);
        int maxBytes = (int) Parameters.number(request, "maxBytes", DEFAULT_LOG_BYTES, 1, MAX_LOG_BYTES);
        return fabric.readLog(instance(request, instance[0], instance[1]), offset, maxBytes)
                .thenApply(log -> Answer.ok(AdminJson.log(log)));
    }

    private static InstanceKey instance(RoutingContext request, String role, String index) {
        return new InstanceKey(
                name(request), Parameters.role(role), (int) Parameters.number("index", index, 0, Integer.MAX_VALUE));
    }

    private static String name(RoutingContext request) {
        return Parameters.deployment(request.pathParam("name"));
    }
}
