package io.lazuli.fabric;

import static io.lazuli.fabric.FabricActors.answering;

import io.lazuli.fabric.api.BuildChange;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.RestoreService;
import io.lazuli.fabric.api.SavedDeployment;
import io.lazuli.fabric.controller.Controller;
import io.lazuli.fabric.controller.ControllerReply;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.packages.PackageSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Makes a deployment from a {@link SavedDeployment} by the steps of a deploy. Keeps no state. */
record ClusterRestoreService(FabricActors actors, FabricSettings settings, PackageSource packages, DatabaseBinder databases)
        implements RestoreService {

    @Override
    public CompletionStage<Status> status(String name) {
        return answering(name, () -> actors.askDeployment(actors.deadlineNanos(), name, new DeploymentRequest.Get())
                .thenApply(state -> new Status(state.revision(), state.phase() != DeploymentState.Phase.ABSENT,
                        state.requestId(), SavedDeployments.of(state))));
    }

    @Override
    public CompletionStage<Void> check(String name, SavedDeployment saved) {
        return answering(name, () -> prepare(name, saved)
                .thenCompose(checked -> actors.checkFit(name, checked).thenApply(free -> checked))
                .thenCompose(checked -> actors.askController(
                        actors.deadlineNanos(), ControllerReply.Acknowledged.class,
                        replyTo -> new Controller.ClaimRoutes(name, checked.webRoles(name), replyTo, "", List.of())))
                .thenApply(claimed -> null));
    }

    @Override
    public CompletionStage<Void> requireNetwork(String name) {
        return answering(name, () -> actors.tenancyOfRequester().thenAccept(tenancy -> {
            if (!tenancy.network()) {
                throw NetworkAdmission.lacksNetwork("'" + name + "' has its own network in the backup", tenancy.project());
            }
        }));
    }

    @Override
    public CompletionStage<Void> restore(String name, String requestId, SavedDeployment saved) {
        return answering(name, () -> actors.reached(FormatLevel.BACKUPS, "restores")
                .thenCompose(level -> prepare(name, saved)).thenCompose(databases::pinExisting)
                .thenCompose(checked -> register(name, checked).thenCompose(registered -> history(saved, checked))
                        .thenCompose(history -> actors.change(name, new DeploymentRequest.Restore(
                                requestId, checked.roles(), saved.createdAtMillis(), history, saved.missingSettings(),
                                BuildChange.of(saved.buildOptions().asEdit()), saved.maintenance(), saved.addedJobs()))))
                .thenApply(state -> null));
    }

    private CompletionStage<DeployablePackage> prepare(String name, SavedDeployment saved) {
        String digest = saved.current().packageDigest();
        return packages.keep(digest).thenCompose(kept -> packages.manifest(digest, saved.current().overrides().keys()))
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(DeployablePackage.unreadable(failure)))
                .thenApply(manifest -> SavedDeployments.current(name, saved, manifest, settings))
                .thenCompose(checked -> actors.reached(checked.formatLevel(), checked.feature()).thenApply(level -> checked))
                .thenCompose(checked -> !saved.maintenance() ? CompletableFuture.completedStage(checked)
                        : actors.reached(FormatLevel.GATEWAY, ClusterTrafficService.FEATURE).thenApply(level -> checked))
                .thenCompose(checked -> saved.addedJobs().isEmpty() ? CompletableFuture.completedStage(checked)
                        : actors.reached(FormatLevel.RECIPES, ClusterAddedJobService.FEATURE).thenApply(level -> checked))
                .thenCompose(checked -> !saved.isUnreleased() ? CompletableFuture.completedStage(checked)
                        : actors.reached(FormatLevel.ATTRIBUTES, "versions whose jobs have failed").thenApply(level -> checked))
                .thenCompose(checked -> !saved.usesBuilds() ? CompletableFuture.completedStage(checked)
                        : DeploymentBuilds.requireLevel(actors, saved.buildOptions().asEdit()).thenApply(level -> checked));
    }

    private CompletionStage<ControllerReply.Registered> register(String name, DeployablePackage checked) {
        return actors.askController(actors.deadlineNanos(), ControllerReply.Registered.class,
                replyTo -> new Controller.Register(name, checked.digest(), replyTo, checked.webRoles(name), "", List.of()));
    }

    private CompletionStage<List<HistoryEntry>> history(SavedDeployment saved, DeployablePackage checked) {
        CompletionStage<List<HistoryEntry>> later =
                CompletableFuture.completedStage(List.of(saved.current().withOverrides(checked.overrides())));
        for (HistoryEntry entry : saved.versions().reversed().subList(1, saved.versions().size())) {
            later = later.thenCombine(packages.keep(entry.packageDigest()),
                    (entries, stored) -> stored ? Stream.concat(Stream.of(entry), entries.stream()).toList() : entries);
        }
        return later;
    }
}
