package io.lazuli.fabric;

import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DesiredCopy;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.agent.UnsavedSearch;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.spec.packages.PathKind;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads what {@link ImageVolumeChanges}, {@link AppVolumes} and {@link FileVolumes} need to decide where the volumes of a new
 * version lie. A rollback asks none of them. Keeps no state.
 */
record VolumePathChecks(FabricActors actors, PackageSource packages) {

    private static final Logger LOG = LoggerFactory.getLogger(VolumePathChecks.class);

    /** The overrides of the next version. @param next the package with this digest, without keys */
    CompletionStage<Overrides> carriedOver(
            DeploymentState state, String digest, PackageManifest next, Overrides earlier, Change change) {
        return previous(state, digest, next).thenApply(previous -> new ImageVolumeChanges(
                state.latest().roles(), AppVolumes.withoutStaleKeys(earlier, previous, next), previous.imageVolumes(), next)
                .carriedOver(change));
    }

    /** The keys that lead new volumes below {@code /app} into the package. Only a sandbox of a new node shows them at both. */
    CompletionStage<Overrides> keysBelowApp(DeploymentState state, List<RoleSpec> target) {
        if (AppVolumes.keys(state.latest().roles(), target, List.of()).values().isEmpty()) {
            return CompletableFuture.completedStage(Overrides.NONE);
        }
        // A cloud that has just been started is about to learn its level.
        return actors.reached(FormatLevel.VOLUMES, "volumes").thenCompose(known -> actors.hasSandbox(state))
                .thenCompose(sandbox -> sandbox && actors.hasReached(FormatLevel.ATTRIBUTES)
                        ? new VolumeChecks(actors).read(state)
                                .thenApply(stored -> AppVolumes.keys(state.latest().roles(), target, stored))
                        : CompletableFuture.completedStage(Overrides.NONE));
    }

    /** Gives the warnings. Fails if a {@code VOLUME} has moved without a word of the change, or a new volume names a file. */
    CompletionStage<List<String>> check(DeploymentState state, DeployablePackage target, Change change) {
        return joined(List.of(checkImages(state, target, change), checkFiles(state, target, change), unusedVolumes(state, target),
                CompletableFuture.completedStage(AppVolumes.warnings(state.name(), target.roles()))));
    }

    private CompletionStage<List<String>> checkImages(DeploymentState state, DeployablePackage target, Change change) {
        if (!VolumeAdmission.hasVolumes(state.latest().roles()) || !hasImages(target)
                || target.digest().equals(state.packageDigest())) {
            return CompletableFuture.completedStage(List.of());
        }
        return manifest(target).thenCompose(next -> previous(state, target.digest(), next).thenApply(previous ->
                new ImageVolumeChanges(state.latest().roles(), state.current().overrides(), previous.imageVolumes(), next)
                        .check(state.name(), target, change)));
    }

    private CompletionStage<List<String>> unusedVolumes(DeploymentState state, DeployablePackage target) {
        return state.phase() == DeploymentState.Phase.ACTIVE || !hasImages(target) ? CompletableFuture.completedStage(List.of())
                : new VolumeChecks(actors).readIfQuick(state)
                        .thenApply(stored -> ImageVolumeChanges.unused(state.name(), target.roles(), stored));
    }

    /** A damaged package must not keep its successor away. Each volume then counts as a {@code VOLUME}, which loses none. */
    private CompletionStage<PackageManifest> previous(DeploymentState state, String digest, PackageManifest next) {
        if (!VolumeAdmission.hasVolumes(state.latest().roles()) || digest.equals(state.packageDigest())) {
            return CompletableFuture.completedStage(next);
        }
        return packages.manifest(state.packageDigest()).exceptionally(failure -> {
            LOG.warn("The current package of '{}' cannot be read: {}", state.name(), failure.toString());
            return new PackageManifest(List.of(), "", state.latest().roles().stream().collect(Collectors.toMap(
                    RoleSpec::name, role -> role.ownVolumes().stream().map(VolumeMount::path).toList())), Map.of());
        });
    }

    private CompletionStage<List<String>> checkFiles(DeploymentState state, DeployablePackage target, Change change) {
        List<FileVolumes.Added> added = FileVolumes.added(state.latest().roles(), target.roles());
        if (added.isEmpty()) {
            return CompletableFuture.completedStage(List.of());
        }
        CompletionStage<List<Volume>> reading = new VolumeChecks(actors).readIfQuick(state);
        return refuseFilesOfInstances(state, added).thenCompose(none -> manifest(target))
                .thenCompose(next -> reading.thenCompose(stored -> joined(added.stream()
                        .map(volume -> kindAt(target, volume).thenApply(kind -> FileVolumes.check(volume, kind,
                                change.overrides(), next.imageVolumes().getOrDefault(volume.role().name(), List.of()), stored)))
                        .toList())));
    }

    private CompletionStage<PathKind> kindAt(DeployablePackage target, FileVolumes.Added volume) {
        return volume.isAmongPackageFiles()
                ? DeployablePackage.explained(packages.kindAt(target.digest(), volume.mount().path()))
                : CompletableFuture.completedStage(PathKind.ABSENT);
    }

    /** A node that does not answer holds nothing up. It keeps such a file for a week, as the instance's log then says. */
    private CompletionStage<Void> refuseFilesOfInstances(DeploymentState state, List<FileVolumes.Added> added) {
        List<UnsavedSearch.Replaced> copies = new ArrayList<>();
        for (InstanceSpec spec : state.desiredCopies().stream().map(DesiredCopy::spec).toList()) {
            List<VolumeMount> mounts = added.stream().filter(volume -> volume.role().name().equals(spec.key().role())
                    && volume.role().options().hasImage() == spec.options().hasImage()).map(FileVolumes.Added::mount).toList();
            if (spec.isolation() == Isolation.PROCESS && !mounts.isEmpty()) {
                copies.add(new UnsavedSearch.Replaced(spec.key(), spec.generation(), mounts));
            }
        }
        return actors.unsavedSurvey().findings(copies).thenAccept(findings -> findings.forEach(finding -> added.stream()
                .filter(volume -> volume.role().name().equals(finding.key().role())
                        && finding.filesAtVolumes().contains(volume.mount().path()))
                .findFirst().ifPresent(volume -> {
                    throw volume.refusal("where instance " + finding.key() + " has a file; copy it before any update");
                })));
    }

    private CompletionStage<PackageManifest> manifest(DeployablePackage target) {
        return DeployablePackage.explained(packages.manifest(target.digest()));
    }

    private static boolean hasImages(DeployablePackage target) {
        return target.roles().stream().anyMatch(role -> role.options().hasImage());
    }

    private static CompletionStage<List<String>> joined(List<CompletionStage<List<String>>> warnings) {
        return warnings.stream().reduce(CompletableFuture.completedStage(List.of()), (first, second) ->
                first.thenCombine(second, (some, more) -> Stream.concat(some.stream(), more.stream()).toList()));
    }
}
