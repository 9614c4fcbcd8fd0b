package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdateService.Roll;
import io.lazuli.fabric.api.UpdateService.SecretUse;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.fabric.deployment.BuildLedger;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.Update;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.spec.role.SecretRef;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which versions of secrets a deployment has, and when it takes newer ones. Pure. In all methods {@code newest} has the number
 * of each secret's newest version.
 */
final class SecretPins {

    private SecretPins() {}

    static SecretUse use(DeploymentState state) {
        Set<SecretRef> running = refs(state.allVersions().map(Version::overrides));
        Set<SecretRef> kept = refs(Stream.concat(state.allVersions().map(Version::overrides),
                state.versions().history().stream().filter(HistoryEntry::wasLive).map(HistoryEntry::overrides)));
        Stream<SecretRef> ofBuilds =
                BuildLedger.of(state).options().secretNames().stream().map(name -> new SecretRef(name, Overrides.UNPINNED));
        return new SecretUse(state.name(), running, Stream.concat(kept.stream(), ofBuilds).collect(Collectors.toSet()),
                IneffectiveSettings.secretsOfBuilds(state));
    }

    private static Set<SecretRef> refs(Stream<Overrides> versions) {
        return versions.flatMap(overrides -> overrides.secretRefs().stream()).collect(Collectors.toSet());
    }

    /**
     * Gives each secret its newest version, except those that stay.
     *
     * @throws FabricException if the project lacks one
     */
    static Overrides pinned(Overrides overrides, Set<SecretRef> staying, Map<String, Integer> newest, String project) {
        return overrides.pinned(secret -> {
            if (staying.contains(secret)) {
                return secret;
            }
            if (!newest.containsKey(secret.name())) {
                throw notFound(project, secret.name());
            }
            return new SecretRef(secret.name(), newest.get(secret.name()));
        });
    }

    static FabricException notFound(String project, String secret) {
        return new FabricException(FabricErrorCode.SECRET_NOT_FOUND, "project '" + project + "' has no secret '" + secret
                + "'; 'lazuli secret set " + secret + " --project " + project + "' makes it");
    }

    /**
     * For a caller who operates only the deployment. A rollback would otherwise bring back a secret that was taken from it, or
     * give it one of the project to which it was moved.
     */
    static void requireInUse(DeploymentState state, Overrides next, String project) {
        Set<String> inUse = use(state).running().stream().map(SecretRef::name).collect(Collectors.toSet());
        next.secretRefs().stream().map(SecretRef::name).filter(name -> !inUse.contains(name)).sorted().findFirst()
                .ifPresent(name -> {
                    throw new FabricException(FabricErrorCode.FORBIDDEN, "'" + state.name() + "' does not use the secret '" + name
                            + "' now; giving it that needs the role operator on project/" + project);
                });
    }

    /** @param stored those of the used versions that have their value */
    static void requireValues(String deployment, Set<SecretRef> used, Set<SecretRef> stored, Map<String, Integer> newest) {
        List<String> lacking =
                used.stream().filter(secret -> !stored.contains(secret)).map(SecretRef::name).distinct().sorted().toList();
        List<String> unset = lacking.stream().filter(name -> !newest.containsKey(name)).toList();
        if (!unset.isEmpty()) {
            throw new FabricException(FabricErrorCode.UPDATE_CONFLICT, "'" + deployment + "' uses secrets that have no value: "
                    + String.join(", ", unset) + "; give each with 'lazuli secret set NAME'");
        }
        if (!lacking.isEmpty()) {
            throw new FabricException(FabricErrorCode.UPDATE_CONFLICT, "'" + deployment + "' has a version of the secret '"
                    + lacking.getFirst() + "' that is gone; 'lazuli set " + deployment + " --secret KEY=" + lacking.getFirst()
                    + "' takes the newest");
        }
    }

    /**
     * Empty if an update is due. The history is the only memory: a version of a secret causes one update, however that ends. So
     * a failure makes no loop, and a rollback is not undone.
     */
    static Optional<Roll> standing(DeploymentState state, Map<String, Integer> newest) {
        Optional<Version> coming = state.update()
                .filter(update -> update.stage() != UpdateStage.REVERTING && update.cause() != HistoryEntry.Cause.STAGE)
                .map(Update::target);
        List<SecretRef> lacking = lacking(coming.orElseGet(state::current), newest);
        if (lacking.isEmpty() || state.phase() != DeploymentState.Phase.ACTIVE) {
            return Optional.of(coming.filter(target -> !lacking(state.current(), newest).isEmpty())
                    .map(target -> new Roll(Roll.State.UPDATING, target.number(), ""))
                    .orElseGet(() -> new Roll(Roll.State.CURRENT, 0, "")));
        }
        if (lacking.stream().allMatch(secret -> triedBy(state, secret).isPresent())) {
            HistoryEntry tried = triedBy(state, lacking.getFirst()).orElseThrow();
            return Optional.of(new Roll(Roll.State.HELD, 0, "its version " + tried.version() + ", which had version "
                    + lacking.getFirst().version() + " of the secret '" + lacking.getFirst().name() + "', "
                    + (tried.outcome() == HistoryEntry.Outcome.FAILED ? "has failed" : "was taken back")));
        }
        return state.update().map(update ->
                new Roll(Roll.State.WAITING, 0, "its update to version " + update.target().number() + " has not ended"));
    }

    /** The newest versions of those secrets of which it has another one. */
    private static List<SecretRef> lacking(Version version, Map<String, Integer> newest) {
        return version.overrides().secretRefs().stream()
                .filter(secret -> newest.getOrDefault(secret.name(), secret.version()) != secret.version())
                .map(secret -> new SecretRef(secret.name(), newest.get(secret.name())))
                .sorted(Comparator.comparing(SecretRef::name)).toList();
    }

    /** A deploy that has failed does not count, because its code may be the cause. */
    private static Optional<HistoryEntry> triedBy(DeploymentState state, SecretRef secret) {
        return state.versions().history().reversed().stream().filter(entry -> entry.followsSecrets() || entry.wasLive())
                .filter(entry -> entry.overrides().secretRefs().contains(secret)).findFirst();
    }
}
