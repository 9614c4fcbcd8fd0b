package io.lazuli.fabric;

import static io.lazuli.fabric.DeployablePackage.explained;
import static io.lazuli.fabric.FabricActors.found;

import io.lazuli.api.Permission;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.RoleKeys;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.SecretRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Makes a version of a deployment from a package and overrides, and pins its secrets. It only reads, and keeps no state. */
record VersionPreparer(FabricActors actors, FabricSettings settings, PackageSource packages, SecretValues secrets,
        VolumePathChecks volumePaths) {

    CompletionStage<Overrides> currentOverrides(DeploymentState state) {
        VersionSpec current = state.current().spec();
        return current.overrides().complete() ? CompletableFuture.completedStage(current.overrides())
                : manifest(current.packageDigest()).thenApply(manifest -> RoleValues.inferred(current, manifest));
    }

    CompletionStage<DeployablePackage> prepare(
            DeploymentState state, Cause cause, String digest, Overrides basis, Change change) {
        // A deploy may replace a paused update, and must not take off the password that this has brought.
        Overrides earlier = cause == Cause.DEPLOY && basis.password().isEmpty()
                ? basis.withPassword(state.versions().update().flatMap(update -> update.target().overrides().password()))
                : basis;
        return manifestForChange(digest, earlier, change).thenCompose(packaged -> (cause == Cause.ROLLBACK
                ? CompletableFuture.completedStage(
                        RoleValues.carriedOver(earlier, packaged, VolumeKeys.withRoles(change, earlier, packaged)))
                : volumePaths.carriedOver(state, digest, packaged, earlier, change)).thenCompose(carried -> {
            CompletionStage<PackageManifest> withKeys = carried.keys().isEmpty()
                    ? CompletableFuture.completedStage(packaged) : explained(packages.manifest(digest, carried.keys()));
            return withKeys.thenCompose(manifest -> {
                Overrides kept = DatabasePins.keepingLogins(state.latest().databases(),
                        RoleSpec.databasesOf(RoleValues.roles(manifest, Overrides.NONE)), change.overrides());
                if (!kept.values().isEmpty()) {
                    return prepare(state, cause, digest, earlier, change.with(kept));
                }
                Overrides next = RoleValues.yieldedToNewRules(carried, state.latest(), manifest, change)
                        .and(ProcfileCounts.kept(state.latest(), manifest, cause, change))
                        .and(cause == Cause.ROLLBACK ? RoleValues.countsOfLostRules(state.current(), manifest) : Overrides.NONE);
                if (cause == Cause.STAGE) {
                    requireSamePassword(state, next);
                }
                // Checked first, so that no more secrets are looked up than a deployment may have.
                DeployablePackage checked = DeployablePackage.of(state.name(), digest, manifest, next, settings);
                return next.secretRefs().isEmpty() ? CompletableFuture.completedStage(checked)
                        : actors.reached(checked.formatLevel(), checked.feature())
                                .thenCompose(level -> pinned(state, cause, next, change))
                                .thenApply(pinned -> DeployablePackage.of(state.name(), digest, manifest, pinned, settings));
            });
        })).thenCompose(checked -> cause == Cause.ROLLBACK ? CompletableFuture.completedStage(checked)
                : volumePaths.keysBelowApp(state, checked.roles()).thenCompose(keys -> keys.values().isEmpty()
                        ? admitPolicies(state, checked) : prepare(state, cause, digest, earlier, change.with(keys))));
    }

    /** Both versions have the same data and may share visitors, so neither a swap nor a share may change who gets in. */
    private static void requireSamePassword(DeploymentState state, Overrides staged) {
        if (!staged.password().map(SecretRef::name).equals(state.latest().overrides().password().map(SecretRef::name))) {
            throw new FabricException(FabricErrorCode.UPDATE_CONFLICT, "a staged version has the password of the live one, so"
                    + " --staged cannot change it; first run 'lazuli set " + state.name() + "' with that option");
        }
    }

    /** The keys are checked once the package is read, and so not on the caller's thread. */
    private CompletionStage<PackageManifest> manifestForChange(String digest, Overrides earlier, Change change) {
        return manifest(digest).thenApply(packaged -> {
            try {
                RoleKeys.checkNew(change.overrides().keys(), earlier.keys());
                return packaged;
            } catch (InvalidPackageException e) {
                throw DeployablePackage.unreadable(e);
            }
        });
    }

    private CompletionStage<DeployablePackage> admitPolicies(DeploymentState state, DeployablePackage checked) {
        PolicyAdmission admission =
                new PolicyAdmission(state.current().webRoles(state.name(), state.tenancy()), checked.webRoles(state.name()));
        admission.check(settings);
        return found(admission.newPages(), page -> explained(packages.page(page)).thenApply(content -> Optional.empty()))
                .thenApply(readable -> checked);
    }

    private CompletionStage<Overrides> pinned(DeploymentState state, Cause cause, Overrides next, Change change) {
        String project = actors.projectOf(state);
        if (!actors.requester().caller().mayInProject(Permission.OPERATE, project)) {
            SecretPins.requireInUse(state, next, project);
        }
        Set<String> named = change.overrides().secretRefs().stream().map(SecretRef::name).collect(Collectors.toSet());
        List<SecretRef> mayStay = next.secretRefs().stream()
                .filter(secret -> (cause == Cause.SET || cause == Cause.ROLLBACK) && !named.contains(secret.name())).toList();
        return stored(project, mayStay).thenCombine(
                newest(project, next.secretRefs()), (stored, newest) -> SecretPins.pinned(next, stored, newest, project));
    }

    /** Those that have their value. */
    CompletionStage<Set<SecretRef>> stored(String project, List<SecretRef> used) {
        return found(used, secret -> secrets.has(project, secret.name(), secret.version())
                .thenApply(has -> Optional.of(secret).filter(any -> has))).thenApply(Map::keySet);
    }

    CompletionStage<Map<String, Integer>> newest(String project, Set<SecretRef> used) {
        return found(used.stream().map(SecretRef::name).distinct().toList(), name -> secrets.newest(project, name));
    }

    CompletionStage<PackageManifest> manifest(String digest) {
        return explained(packages.manifest(digest));
    }
}
