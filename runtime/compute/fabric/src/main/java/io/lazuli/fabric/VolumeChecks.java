package io.lazuli.fabric;

import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.UpdateService.History;
import io.lazuli.fabric.api.VolumeLayout;
import io.lazuli.fabric.deployment.DeploymentInfos;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.spec.role.RoleSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the volumes that a change of versions must know. */
record VolumeChecks(FabricActors actors) {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeChecks.class);
    /** A way back and a history must not wait long for a hint. */
    private static final long HINT_TIMEOUT_MILLIS = 3_000;

    /** Gives warnings, and fails if a volume would be too small, merged or hidden. A rollback reads only for shared volumes. */
    CompletionStage<List<String>> check(DeploymentState state, DeployablePackage target, boolean rollback) {
        List<RoleSpec> before = state.latest().roles();
        if (rollback && Stream.concat(before.stream(), target.roles().stream()).noneMatch(RoleSpec::inGroup)) {
            return CompletableFuture.completedStage(List.of());
        }
        return read(state, target.roles()).thenApply(volumes -> {
            if (!rollback) {
                VolumeAdmission.checkSizes(state.roles(), target.roles(), volumes);
            }
            VolumeLayout next =
                    new VolumeLayout(state.name(), actors.projectOf(state), state.createdAtMillis(), target.roles(), true);
            return Stream.concat(new SharingAdmission(before, next, target.overrides(), volumes).check(rollback).stream(),
                    ofDurability(before, target, state).stream()).toList();
        });
    }

    /** A change that keeps the package repeats no warning. */
    private List<String> ofDurability(List<RoleSpec> before, DeployablePackage target, DeploymentState state) {
        if (target.roles().stream().map(role -> role.options().volumes())
                .noneMatch(volumes -> volumes.isDurable() || volumes.automaticFailover())) {
            return List.of();
        }
        DurabilityWarnings warnings = actors.durabilityWarnings();
        List<String> known = target.digest().equals(state.packageDigest()) ? warnings.of(before) : List.of();
        return warnings.of(target.roles()).stream().filter(warning -> !known.contains(warning)).toList();
    }

    /** Gives sentences for people. Only a rollback with data can fail. */
    CompletionStage<List<String>> ofRollback(DeploymentState state, int version, List<RoleSpec> target, boolean withData) {
        return withData ? read(state, target).thenApply(volumes -> new EarlierData(state, volumes).require(version, target))
                : hints(state, read(state, target)).thenApply(data -> data.ofRollback(version));
    }

    CompletionStage<Optional<String>> ofUndone(DeploymentState state, int version) {
        return hints(state, read(state)).thenApply(data -> data.ofUndone(version));
    }

    /** If the last update has undone itself, its error names the snapshots from before it. */
    CompletionStage<History> history(DeploymentState state) {
        History history = DeploymentInfos.history(state);
        if (history.versions().isEmpty() || history.versions().getLast().outcome() != HistoryEntry.Outcome.FAILED) {
            return CompletableFuture.completedStage(history);
        }
        List<HistoryEntry> versions = new ArrayList<>(history.versions());
        HistoryEntry failed = versions.removeLast();
        return ofUndone(state, failed.version()).thenApply(hint -> {
            versions.add(hint.map(text -> failed.ended(failed.outcome(), failed.error() + "; " + text)).orElse(failed));
            return new History(
                    history.current(), history.staged(), history.stagedRoles(), history.update(), versions, history.hasImages(),
                    history.unreleased());
        });
    }

    /** The deployment's volumes, or none if they cannot be read in time for a hint. */
    CompletionStage<List<Volume>> readIfQuick(DeploymentState state) {
        return hints(state, read(state)).thenApply(EarlierData::volumes);
    }

    private static CompletionStage<EarlierData> hints(DeploymentState state, CompletionStage<List<Volume>> reading) {
        return reading.toCompletableFuture().orTimeout(HINT_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    LOG.warn("The snapshots of '{}' cannot be named: {}", state.name(), failure.toString());
                    return List.of();
                }).thenApply(volumes -> new EarlierData(state, volumes));
    }

    private CompletionStage<List<Volume>> read(DeploymentState state, List<RoleSpec> roles) {
        return VolumeAdmission.hasVolumes(roles) ? read(state) : CompletableFuture.completedStage(List.of());
    }

    CompletionStage<List<Volume>> read(DeploymentState state) {
        return actors.volumes().of(state.name()).thenApply(all -> all.stream()
                .filter(volume -> volume.mayBelongTo(actors.projectOf(state), state.createdAtMillis())).toList());
    }

    /** The deployment's volumes, or none if its roles share none. */
    CompletionStage<List<Volume>> readOfGroup(DeploymentState state) {
        return read(state, state.latest().roles().stream().filter(RoleSpec::inGroup).toList());
    }
}
