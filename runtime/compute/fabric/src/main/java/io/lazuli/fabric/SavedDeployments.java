package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.SavedDeployment;
import io.lazuli.fabric.deployment.BuildLedger;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.Update;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.role.DatabaseRef;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** What a backup keeps of a deployment, and what a restore makes of it. Pure. */
public final class SavedDeployments {

    /** Stands for a missing setting in the roles, which do not run with it. */
    private static final String LEFT_OUT = "(left out)";

    private SavedDeployments() {}

    /**
     * The version before an update under way. It is the update's target if there is no such version, or if that could not read
     * what is stored by now. A staged version is not kept. Empty unless the deployment is active, and if its first
     * version has failed and was not kept.
     */
    public static Optional<SavedDeployment> of(DeploymentState state) {
        Optional<Version> unreleased = state.versions().unreleased().filter(kept -> state.update().isEmpty()
                || state.migrating().isPresent());
        Version current = unreleased.or(() -> state.update()
                .filter(update -> state.versions().number() == 0 || !update.newEventType().isEmpty()).map(Update::target))
                .orElseGet(state::current);
        if (state.phase() != DeploymentState.Phase.ACTIVE || current.number() == 0) {
            return Optional.empty();
        }
        List<HistoryEntry> history = state.versions().history();
        List<HistoryEntry> versions = new ArrayList<>(
                history.stream().filter(entry -> entry.wasLive() && entry.version() < current.number()).toList());
        versions.add(history.stream().filter(entry -> entry.version() == current.number()).findFirst().orElseThrow()
                .withOverrides(overridesOf(current))
                .ended(unreleased.isPresent() ? HistoryEntry.Outcome.FAILED : HistoryEntry.Outcome.SUCCEEDED, ""));
        return Optional.of(new SavedDeployment(state.createdAtMillis(), withoutRestarted(versions), state.missingSettings(),
                current.databases().stream().map(DatabaseRef::database).distinct().toList(), BuildLedger.of(state).options(),
                state.traffic().maintenance(), state.addedJobs()));
    }

    /** A backup does not mark restarts. So each takes the place of the version before it, or a rollback would change nothing. */
    private static List<HistoryEntry> withoutRestarted(List<HistoryEntry> versions) {
        return IntStream.range(0, versions.size()).filter(at -> at == versions.size() - 1 || !versions.get(at + 1).isRestart())
                .mapToObj(at -> versions.get(at).withDataOf(0)).toList();
    }

    /** An earlier release did not store what was set by hand. Then it is all that may have been. */
    private static Overrides overridesOf(Version version) {
        if (version.overrides().complete()) {
            return version.overrides();
        }
        Overrides all = RoleValues.settable(version.roles()).filter((role, property) -> !property.equals(Overrides.MEMORY));
        return new Overrides(all.and(version.overrides()).values(), false);
    }

    /** @throws FabricException if the package does not fit */
    static DeployablePackage current(String name, SavedDeployment saved, PackageManifest manifest, FabricSettings settings) {
        Map<String, String> values = new HashMap<>(saved.current().overrides().values());
        if (!saved.current().overrides().complete()) {
            values.entrySet().removeAll(RoleValues.settable(RoleValues.roles(manifest, Overrides.NONE)).values().entrySet());
        }
        Overrides overrides = new Overrides(values, true);
        saved.missingSettings().forEach(key -> values.putIfAbsent(key, LEFT_OUT));
        DeployablePackage checked =
                DeployablePackage.of(name, saved.current().packageDigest(), manifest, new Overrides(values, true), settings);
        return new DeployablePackage(checked.digest(), checked.roles(), overrides);
    }
}
