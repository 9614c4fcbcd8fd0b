package io.lazuli.fabric.routes;

import io.lazuli.api.Answer;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Call;
import io.lazuli.api.Empty;
import io.lazuli.api.Routes;
import io.lazuli.api.fabric.Accepted;
import io.lazuli.api.fabric.Deployed;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.fabric.api.UpdateService.IfExists;
import io.lazuli.host.Route;
import io.lazuli.host.WebRoleInfo;
import io.lazuli.host.packages.PackageSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * What the API does with the versions of deployments.
 *
 * @param urls where clients reach a role, its default address first
 */
public record UpdateRoutes(FabricService fabric, PackageSource packages, Function<WebRoleInfo, List<String>> urls) {

    public void addTo(Routes routes) {
        UpdateService updates = fabric.updates();
        FabricErrors.addTo(routes);
        routes.answer(UpdateApi.DEPLOY, (request, call) -> request.isPlain() ? create(request, call) : deploy(request, call));
        routes.answer(UpdateApi.SET, (request, call) ->
                updates.set(request.name(), ChangeParameters.read(request.change())).thenApply(UpdateRoutes::answer));
        routes.answer(UpdateApi.ROLL_BACK, (request, call) -> updates
                .rollBack(request.name(), request.version(), ChangeParameters.read(request.change()))
                .thenApply(UpdateRoutes::answer));
        routes.answer(UpdateApi.SWAP, (request, call) ->
                updates.swap(request.name(), ChangeParameters.read(request.change())).thenApply(UpdateRoutes::answer));
        routes.answer(UpdateApi.RESUME, (request, call) -> updates.resume(request.name()).thenApply(UpdateRoutes::answer));
        routes.serve(UpdateApi.DISCARD_STAGED, request -> updates.discardStaged(request.name()).thenApply(Empty::after));
        routes.serve(UpdateApi.HISTORY, request -> updates.history(request.name()).thenApply(this::history));
        routes.serve(UpdateApi.DIFF, request -> updates
                .diff(request.name(), PackageRoutes.digest(request.digest()), ChangeParameters.read(request.change()))
                .thenApply(found -> new UpdateApi.Differences(found.stream().map(one -> new UpdateApi.Difference(
                        one.key(), one.before().orElse(null), one.after().orElse(null), one.overridden())).toList())));
    }

    private CompletionStage<Answer<Deployed>> create(UpdateApi.Deploy request, Call call) {
        Map<String, Integer> counts = ChangeParameters.counts(request.change().counts());
        Map<String, Map<String, String>> settings = ChangeParameters.settings(request.change().settings());
        Map<String, List<Route>> webRoutes = ChangeParameters.routes(request.change().routes());
        return call.upload(file -> fabric.deploy(request.name(), file, counts, settings, webRoutes))
                .thenApply(created -> new Answer<>(201, new DeploymentRoutes(fabric, urls).deployment(created)));
    }

    private CompletionStage<Answer<Deployed>> deploy(UpdateApi.Deploy request, Call call) {
        UpdateService.Change change = ChangeParameters.read(request.change());
        IfExists ifExists = Boolean.TRUE.equals(request.staged()) ? IfExists.STAGE
                : Boolean.TRUE.equals(request.update()) ? IfExists.UPDATE : IfExists.REFUSE;
        CompletionStage<String> stored = request.digest() != null
                ? CompletableFuture.completedStage(PackageRoutes.digest(request.digest()))
                : call.upload(file -> PackageRoutes.explained(packages.store(file), "stored"));
        return stored.thenCompose(digest -> fabric.updates().deploy(request.name(), digest, ifExists, change))
                .thenApply(UpdateRoutes::answer).thenApply(answer -> new Answer<>(answer.status(), answer.reply()));
    }

    private UpdateApi.History history(UpdateService.History history) {
        return new UpdateApi.History(
                history.current(), history.staged() == 0 ? null : history.staged(),
                history.stagedRoles().stream().map(role -> new UpdateApi.StagedRole(role.role(), urls.apply(role))).toList(),
                history.update().map(UpdateRoutes::progress).orElse(null),
                history.versions().stream().map(UpdateRoutes::version).toList());
    }

    private static UpdateApi.Progress progress(UpdateService.Progress update) {
        List<UpdateApi.Step> steps = update.steps().stream().map(step -> new UpdateApi.Step(
                step.updateDomain(), step.instances().stream().map(key -> key.role() + "/" + key.index()).toList())).toList();
        return new UpdateApi.Progress(update.version(), ApiJson.word(update.stage()), update.step(), steps);
    }

    private static UpdateApi.Version version(HistoryEntry entry) {
        return new UpdateApi.Version(
                entry.version(), ApiJson.word(entry.cause()), entry.packageDigest(), entry.atMillis(),
                ApiJson.word(entry.outcome()), entry.error(), entry.overrides().values().keySet().stream().sorted().toList());
    }

    private static Answer<Accepted> answer(UpdateService.Accepted accepted) {
        int status = switch (accepted.effect()) {
            case UNCHANGED -> 200;
            case CREATED -> 201;
            case UPDATING, CANCELLING -> 202;
        };
        return new Answer<>(status, new Accepted(ApiJson.word(accepted.effect()), accepted.version()));
    }
}
