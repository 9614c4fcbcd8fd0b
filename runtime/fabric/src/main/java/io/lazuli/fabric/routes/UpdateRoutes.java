package io.lazuli.fabric.routes;

import static io.lazuli.fabric.routes.PackageRoutes.digest;

import io.lazuli.admin.AdminJson;
import io.lazuli.admin.Answer;
import io.lazuli.admin.Parameters;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.fabric.api.UpdateService.Accepted;
import io.lazuli.fabric.api.UpdateService.IfExists;
import io.lazuli.gateway.routes.GatewayView;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What the API does with the versions of deployments. Keeps nothing. */
public final class UpdateRoutes {

    /** A PUT of a deployment without any of these creates it from the package in its body. */
    private static final List<String> DEPLOY_PARAMETERS = List.of("package", "update", "staged", "memory", "requestId");

    private final UpdateService updates;
    private final GatewayView gateways;
    private final PackageRoutes packages;

    public UpdateRoutes(UpdateService updates, GatewayView gateways, PackageRoutes packages) {
        this.updates = updates;
        this.gateways = gateways;
        this.packages = packages;
    }

    public static boolean takesDeploy(RoutingContext request) {
        return DEPLOY_PARAMETERS.stream().anyMatch(request.queryParams()::contains);
    }

    public CompletionStage<Answer> deploy(RoutingContext request) {
        String name = name(request);
        UpdateService.Change change = ChangeParameters.read(request);
        IfExists ifExists = Parameters.bool(request, "staged", false) ? IfExists.STAGE
                : Parameters.bool(request, "update", false) ? IfExists.UPDATE : IfExists.REFUSE;
        CompletionStage<String> stored = request.queryParams().contains("package")
                ? CompletableFuture.completedStage(digest(Parameters.text(request, "package", ""))) : packages.store(request);
        return stored.thenCompose(digest -> updates.deploy(name, digest, ifExists, change)).thenApply(UpdateRoutes::answer);
    }

    public CompletionStage<Answer> packageName(RoutingContext request) {
        return updates.nameOf(digest(request.pathParam("digest")))
                .thenApply(name -> Answer.ok(new JsonObject().put("name", name)));
    }

    public CompletionStage<Answer> set(RoutingContext request) {
        return updates.set(name(request), ChangeParameters.read(request)).thenApply(UpdateRoutes::answer);
    }

    public CompletionStage<Answer> rollBack(RoutingContext request) {
        int version = (int) Parameters.number(request, "version", 0, 0, Integer.MAX_VALUE);
        return updates.rollBack(name(request), version, ChangeParameters.read(request)).thenApply(UpdateRoutes::answer);
    }

    public CompletionStage<Answer> swap(RoutingContext request) {
        return updates.swap(name(request), ChangeParameters.read(request)).thenApply(UpdateRoutes::answer);
    }

    public CompletionStage<Answer> resume(RoutingContext request) {
        return updates.resume(name(request)).thenApply(UpdateRoutes::answer);
    }

    public CompletionStage<Answer> discardStaged(RoutingContext request) {
        return updates.discardStaged(name(request)).thenApply(done -> Answer.accepted());
    }

    public CompletionStage<Answer> diff(RoutingContext request) {
        return updates.diff(name(request), digest(Parameters.text(request, "package", "")), ChangeParameters.read(request))
                .thenApply(found -> Answer.ok(new JsonObject().put("differences", AdminJson.array(found, one -> new JsonObject()
                        .put("key", one.key()).put("before", one.before().orElse(null)).put("after", one.after().orElse(null))
                        .put("overridden", one.overridden())))));
    }

    public CompletionStage<Answer> history(RoutingContext request) {
        return updates.history(name(request)).thenApply(history -> Answer.ok(new JsonObject()
                .put("current", history.current()).put("staged", history.staged() == 0 ? null : history.staged())
                .put("stagedRoles", AdminJson.array(history.stagedRoles(),
                        role -> new JsonObject().put("name", role.role()).put("urls", new JsonArray(gateways.urls(role)))))
                .put("update", history.update().map(UpdateRoutes::progress).orElse(null))
                .put("versions", AdminJson.array(history.versions(), UpdateRoutes::entry))));
    }

    private static JsonObject progress(UpdateService.Progress update) {
        return new JsonObject().put("version", update.version()).put("stage", word(update.stage())).put("step", update.step())
                .put("steps", AdminJson.array(update.steps(), step -> new JsonObject().put("updateDomain", step.updateDomain())
                        .put("instances", step.instances().stream().map(key -> key.role() + "/" + key.index()).toList())));
    }

    /** The keys of overrides only: their values may be secrets. */
    private static JsonObject entry(HistoryEntry entry) {
        return new JsonObject().put("version", entry.version()).put("cause", word(entry.cause()))
                .put("packageDigest", entry.packageDigest()).put("atMillis", entry.atMillis())
                .put("outcome", word(entry.outcome())).put("error", entry.error())
                .put("overridden", entry.overrides().values().keySet().stream().sorted().toList());
    }

    private static Answer answer(Accepted accepted) {
        int status = switch (accepted.effect()) {
            case UNCHANGED -> 200;
            case CREATED -> 201;
            case UPDATING, CANCELLING -> 202;
        };
        return new Answer(status, new JsonObject().put("effect", word(accepted.effect())).put("version", accepted.version()));
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static String name(RoutingContext request) {
        return Parameters.deployment(request.pathParam("name"));
    }
}
