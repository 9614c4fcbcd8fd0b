package io.lazuli.fabric.routes;

import io.lazuli.api.Answer;
import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Call;
import io.lazuli.api.Empty;
import io.lazuli.api.Routes;
import io.lazuli.api.fabric.Accepted;
import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.ConfigApi.Settings;
import io.lazuli.api.fabric.Deployed;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.fabric.api.BuildChange;
import io.lazuli.fabric.api.BuildOrigin;
import io.lazuli.fabric.api.BuildResults;
import io.lazuli.fabric.api.EndingCommand;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.fabric.api.UpdateService.IfExists;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.role.SecretRef;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the API does with the versions of deployments.
 *
 * @param urls where clients reach a role, its default address first
 */
public record UpdateRoutes(
        FabricService fabric, PackageSource packages, Function<WebRoleInfo, List<String>> urls, Supplier<BuildResults> builds,
        Optional<String> edgeHost) {

    public UpdateRoutes(FabricService fabric, PackageSource packages, Function<WebRoleInfo, List<String>> urls) {
        this(fabric, packages, urls, () -> BuildResults.NONE, Optional.empty());
    }

    public void addTo(Routes routes) {
        FabricErrors.addTo(routes);
        new ScalingRoutes(fabric).addTo(routes);
        routes.answer(UpdateApi.DEPLOY, (request, call) -> request.isPlain() ? create(request, call) : deploy(request, call));
        routes.answer(UpdateApi.SET, (request, call) ->
                updates(call).set(request.name(), ChangeParameters.read(request.change())).thenApply(UpdateRoutes::answer));
        routes.answer(UpdateApi.ROLL_BACK, this::rollBack);
        routes.answer(UpdateApi.SWAP, (request, call) -> updates(call)
                .swap(request.name(), read(request.change(), request.weakenSignIn())).thenApply(UpdateRoutes::answer));
        routes.answer(UpdateApi.RESUME, (request, call) -> updates(call).resume(request.name()).thenApply(UpdateRoutes::answer));
        routes.serve(UpdateApi.DISCARD_STAGED,
                (request, call) -> updates(call).discardStaged(request.name()).thenApply(Empty::after));
        PackageImages images = new PackageImages(packages);
        routes.serve(UpdateApi.HISTORY, (request, call) -> updates(call).history(request.name()).thenCompose(history -> images
                .of(history.hasImages() ? history.versions().stream().map(HistoryEntry::packageDigest).toList() : List.of())
                .thenApply(byPackage -> history(history, byPackage))));
        routes.serve(UpdateApi.DIFF, (request, call) -> diff(
                new ConfigApi.Compare(request.name(), request.digest(), request.change(), Settings.NONE), call, true));

        routes.answer(ConfigApi.DEPLOY, this::deployStored);
        routes.answer(ConfigApi.SET, (request, call) ->
                updates(call).set(request.name(), read(request.change(), request.body(), call)).thenApply(UpdateRoutes::answer));
        routes.serve(ConfigApi.KEYS, (request, call) -> updates(call).settableKeys().thenApply(ConfigApi.SettableKeys::new));
        routes.serve(ConfigApi.DIFF, (request, call) -> diff(request, call, true));
        routes.serve(ConfigApi.REVEAL_DIFF, (request, call) -> diff(request, call, false));
        routes.serve(ConfigApi.LOSSES, this::losses);
        routes.serve(ConfigApi.COMMAND_LOSSES,
                (request, call) -> updates(call).commandLosses(request.name(), endingCommand(request), request.quick()));
        routes.serve(ConfigApi.NODE_LOSSES, (request, call) -> updates(call).nodeLosses(request.node(), request.quick()));
        routes.serve(ConfigApi.SHOW,
                (request, call) -> updates(call).config(request.name()).thenApply(found -> config(found, true)));
        routes.serve(ConfigApi.REVEAL,
                (request, call) -> updates(call).config(request.name()).thenApply(found -> config(found, false)));
    }

    private CompletionStage<Answer<Accepted>> rollBack(UpdateApi.RollBack request, Call call) {
        UpdateService.Change change =
                read(request.change(), request.weakenSignIn()).returningData(Boolean.TRUE.equals(request.withData()));
        if (change.withData()) {
            call.note("with the data of its volumes");
        }
        return updates(call).rollBack(request.name(), request.version(), change).thenApply(UpdateRoutes::answer);
    }

    private UpdateService updates(Call call) {
        return fabric.on(call).updates();
    }

    private static UpdateService.Change read(UpdateApi.Change change, Boolean weakenSignIn) {
        return ChangeParameters.read(change).weakeningSignIn(Boolean.TRUE.equals(weakenSignIn));
    }

    static UpdateService.Change read(UpdateApi.Change change, Settings body, Call call) {
        if (!body.secrets().isEmpty() || (body.build() != null && !body.build().secrets().isEmpty())
                || ChangeParameters.password(body.keys()).isPresent()) {
            ChangeParameters.requireRightToSecrets(call);
        }
        return ChangeParameters.read(change, body).withBuild(BuildChange.of(BuildRequests.edit(body.build())));
    }

    private CompletionStage<Answer<Deployed>> create(UpdateApi.Deploy request, Call call) {
        Map<String, Integer> counts = ChangeParameters.counts(request.change().counts());
        Map<String, Map<String, String>> settings = ChangeParameters.settings(request.change().settings());
        Map<String, List<Route>> webRoutes = ChangeParameters.routes(request.change().routes());
        return call.upload(file -> fabric.on(call).deploy(request.name(), file, counts, settings, webRoutes))
                .thenApply(created -> new Answer<>(201, new DeploymentRoutes(fabric, urls, edgeHost).deployment(created)));
    }

    private CompletionStage<Answer<Deployed>> deploy(UpdateApi.Deploy request, Call call) {
        UpdateService.Change change = ChangeParameters.read(request.change());
        IfExists ifExists = ifExists(request.staged(), request.update());
        CompletionStage<String> stored = request.digest() != null ? usable(request.digest(), call)
                : call.upload(file -> PackageRoutes.explained(packages.store(file, PackageRoutes.tenantOf(call)), "stored"));
        return stored.thenCompose(digest -> updates(call).deploy(request.name(), digest, ifExists, change))
                .thenApply(UpdateRoutes::answer).thenApply(answer -> new Answer<>(answer.status(), answer.reply()));
    }

    private CompletionStage<Answer<Accepted>> deployStored(ConfigApi.DeployStored request, Call call) {
        UpdateService.Change change = read(request.change(), request.body(), call)
                .creatingDatabases(Boolean.TRUE.equals(request.createDatabases()));
        IfExists ifExists = ifExists(request.staged(), request.update());
        return usable(request.digest(), call)
                .thenCompose(digest -> withOrigin(change, request, digest, call)
                        .thenCompose(whole -> updates(call).deploy(request.name(), digest, ifExists, whole)))
                .thenApply(UpdateRoutes::answer);
    }

    private CompletionStage<UpdateService.Change> withOrigin(
            UpdateService.Change change, ConfigApi.DeployStored request, String digest, Call call) {
        Integer number = request.body().fromBuild();
        return number == null ? CompletableFuture.completedStage(change)
                : builds.get().find(call, request.name(), number, digest).thenApply(result -> change.withBuild(new BuildChange(
                        change.build().edit(), new BuildOrigin(number, result.commit()), result.startRevision())));
    }

    private static IfExists ifExists(Boolean staged, Boolean update) {
        return Boolean.TRUE.equals(staged) ? IfExists.STAGE : Boolean.TRUE.equals(update) ? IfExists.UPDATE : IfExists.REFUSE;
    }

    private CompletionStage<String> usable(String named, Call call) {
        return PackageRoutes.usable(named, fabric.on(call));
    }

    private CompletionStage<UpdateApi.Differences> diff(ConfigApi.Compare request, Call call, boolean masked) {
        UpdateService.Change change = read(request.change(), request.body(), call);
        return usable(request.digest(), call).thenCompose(digest -> updates(call).diff(request.name(), digest, change))
                .thenApply(found -> new UpdateApi.Differences(found.differences().stream()
                        .map(one -> new UpdateApi.Difference(
                                one.key(), one.before().orElse(null), one.after().orElse(null), one.overridden()))
                        .map(plain -> masked ? Masking.difference(plain) : plain).toList(), found.warnings()));
    }

    private CompletionStage<ConfigApi.Losses> losses(ConfigApi.Compare request, Call call) {
        UpdateService.Change change = read(request.change(), request.body(), call);
        return request.digest().isEmpty() ? updates(call).losses(request.name(), Optional.empty(), change)
                : usable(request.digest(), call)
                        .thenCompose(digest -> updates(call).losses(request.name(), Optional.of(digest), change));
    }

    private static EndingCommand endingCommand(ConfigApi.EndingCommand request) {
        if (request.index() != null && request.role() == null) {
            throw ApiException.invalid("'index' needs a 'role'");
        }
        UpdateService.Change change = new UpdateService.Change(
                UUID.randomUUID().toString(), Overrides.NONE, Set.of(), false, UpdatePolicy.DEFAULT)
                .weakeningSignIn(Boolean.TRUE.equals(request.weakenSignIn()))
                .returningData(Boolean.TRUE.equals(request.withData()));
        return switch (request.command()) {
            case "restart" -> request.index() != null ? new EndingCommand.RestartInstance(request.role(), request.index())
                    : new EndingCommand.RestartRoles(Objects.requireNonNullElse(request.role(), ""));
            case "stop" -> new EndingCommand.Stop();
            case "rm" -> new EndingCommand.Remove();
            case "scale" -> new EndingCommand.Scale(ChangeParameters.counts(request.counts()));
            case "rollback" -> new EndingCommand.RollBack(request.version(), change);
            case "swap" -> new EndingCommand.Swap(change);
            case "discard" -> new EndingCommand.DiscardStaged();
            default -> throw ApiException.invalid("the command must be restart, stop, rm, scale, rollback, swap or discard");
        };
    }

    private static ConfigApi.Config config(UpdateService.Config config, boolean masked) {
        Map<String, List<Deployment.DeclaredVolume>> volumes = new TreeMap<>();
        config.volumes().forEach((role, mounts) -> volumes.put(role, DeploymentRoutes.declared(mounts)));
        return new ConfigApi.Config(config.version(), config.settings().stream().map(setting -> {
            boolean hidden = masked && Masking.hides(setting.key(), setting.value());
            ConfigApi.SecretUse secret = use(setting.secret(), config);
            return new ConfigApi.Setting(setting.role(), setting.key(), ApiJson.word(setting.source()),
                    hidden || secret != null ? null : setting.value(), hidden, secret);
        }).toList(), config.keys().isEmpty() ? null : config.keys(), volumes.isEmpty() ? null : volumes,
                images(config.images()), BuildRequests.config(config.build(), masked), use(config.password(), config));
    }

    /** Null if there is no secret. */
    private static ConfigApi.SecretUse use(Optional<SecretRef> secret, UpdateService.Config config) {
        return secret.map(pinned -> new ConfigApi.SecretUse(
                pinned.name(), pinned.version(), config.newest().getOrDefault(pinned.name(), 0))).orElse(null);
    }

    /** Null if there are none. */
    private static Map<String, Deployment.Image> images(Map<String, ImageOptions> byRole) {
        Map<String, Deployment.Image> images = new TreeMap<>();
        byRole.forEach((role, image) -> images.put(role, DeploymentRoutes.image(image)));
        return images.isEmpty() ? null : images;
    }

    private UpdateApi.History history(UpdateService.History history, Map<String, Map<String, ImageOptions>> images) {
        return new UpdateApi.History(
                history.current(), history.staged() == 0 ? null : history.staged(),
                history.stagedRoles().stream().flatMap(WebRoleInfo::andEndpoints).map(role -> new UpdateApi.StagedRole(
                        role.role(), role.exposure().isRouted() ? urls.apply(role) : List.of())).toList(),
                history.update().map(UpdateRoutes::progress).orElse(null),
                history.versions().stream().map(entry -> version(entry, images.getOrDefault(entry.packageDigest(), Map.of()),
                        TakenBackSettings.of(history, entry))).toList(),
                history.unreleased() == 0 ? null : history.unreleased());
    }

    private static UpdateApi.Progress progress(UpdateService.Progress update) {
        List<UpdateApi.Step> steps = update.steps().stream().map(step -> new UpdateApi.Step(
                step.updateDomain(), step.instances().stream().map(key -> key.role() + "/" + key.index()).toList())).toList();
        return new UpdateApi.Progress(update.version(), ApiJson.word(update.stage()), update.step(), steps);
    }

    private static UpdateApi.Version version(HistoryEntry entry, Map<String, ImageOptions> images, List<String> takenBack) {
        String cause = entry.followsSecrets() ? "secret" : entry.followsPasswords() ? "password"
                : entry.isRestart() ? "restart" : ApiJson.word(entry.cause());
        return new UpdateApi.Version(
                entry.version(), cause, entry.packageDigest(),
                entry.atMillis(), ApiJson.word(entry.shownOutcome()), Masking.text(entry.error(), entry.overrides()),
                entry.overrides().values().keySet().stream().sorted().toList(), images(images),
                entry.origin().exists() ? entry.origin().number() : null,
                entry.origin().commit().isEmpty() ? null : entry.origin().commit(), takenBack.isEmpty() ? null : takenBack);
    }

    static Answer<Accepted> answer(UpdateService.Accepted accepted) {
        int status = switch (accepted.effect()) {
            case UNCHANGED -> 200;
            case CREATED -> 201;
            case UPDATING, CANCELLING -> 202;
        };
        return new Answer<>(status, new Accepted(ApiJson.word(accepted.effect()), accepted.version(), accepted.warnings()));
    }
}
