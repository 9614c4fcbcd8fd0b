package io.lazuli.fabric.api;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.SecretRef;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.web.CallableRole;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Changes the versions of deployments. A change is durable when its stage completes, and then goes on by itself;
 * {@link #history} tells how far it is. A deployment has one update at a time. Failures are as in {@link FabricService}.
 */
public interface UpdateService {

    /**
     * Creates or updates a deployment. It takes the newest versions of all secrets.
     *
     * @param packageDigest of a stored package
     */
    CompletionStage<Accepted> deploy(String name, String packageDigest, IfExists ifExists, Change change);

    /** The name that a stored package gives its deployment; empty if it gives none. */
    CompletionStage<String> nameOf(String packageDigest);

    /** The keys of roles that a change can set. Fails until every node supports that. */
    CompletionStage<List<String>> settableKeys();

    /** Updates a deployment with the package that it has. It takes the newest versions of the secrets that the change names. */
    CompletionStage<Accepted> set(String name, Change change);

    /**
     * As {@link #set}, but it also drops the count that a person has set for the role, so that the role follows its scale rule.
     * An empty change makes no version, so it is possible during an update, and its effect is {@code UNCHANGED}.
     * It fails with {@code INVALID_COUNT} if the role has no rule and the change gives it none.
     */
    CompletionStage<Accepted> followRule(String name, String role, Change change);

    /**
     * Cancels the update under way. Without one, returns to the package and overrides of an earlier version; counts stay.
     * It takes the versions of secrets that this had. For one that was removed since, it takes the newest of that name.
     * A role keeps a sign-in that the earlier version lacks, by keys that are set by hand, unless the change may weaken it.
     * It keeps its volumes and their sizes in the same way.
     *
     * @param version 0 for the one that was live before the current one
     */
    CompletionStage<Accepted> rollBack(String name, int version, Change change);

    /**
     * Exchanges the staged and the current version, or cancels a swap under way. Refused unless the staged one is Ready. A staged
     * version with a weaker sign-in replaces the current one step by step instead, with the keys that keep the sign-in.
     */
    CompletionStage<Accepted> swap(String name, Change change);

    /** Lets a paused update go on. Names the newest update, even if it has ended. */
    CompletionStage<Accepted> resume(String name);

    /** Stops the instances of the staged version, if there is one. */
    CompletionStage<Void> discardStaged(String name);

    CompletionStage<History> history(String name);

    /** Its entity and actor roles. */
    CompletionStage<Collection<CallableRole>> callableRoles(String name);

    /**
     * Says that code of the package is about to store an event which the current package lacks, so that its update cannot be
     * undone any more. Fails if that has begun.
     */
    CompletionStage<Void> noteNewEventType(String name, String packageDigest, String className);

    /** What {@link #deploy} would change, and which overrides it would keep, in the order of keys. */
    CompletionStage<Comparison> diff(String name, String packageDigest, Change change);

    /** Which files {@link #deploy} would delete with the programs that it replaces. Without a package: {@link #set}. */
    CompletionStage<ConfigApi.Losses> losses(String name, Optional<String> packageDigest, Change change);

    /**
     * Which files the command would delete with the programs that it ends. It fails if the deployment would refuse the command.
     *
     * @param quick whether it waits only 1.5 s for the nodes, and not 3 s
     */
    CompletionStage<ConfigApi.Losses> commandLosses(String name, EndingCommand command, boolean quick);

    /** As {@link #commandLosses}, for a drain of the node. */
    CompletionStage<ConfigApi.Losses> nodeLosses(String node, boolean quick);

    /** The settings of the current version's roles, in the order of role and key. */
    CompletionStage<Config> config(String name);

    /** The roles of the current versions, by deployment. It leaves out a name that has none, or one that is being removed. */
    CompletionStage<Map<String, List<CurrentRole>>> currentRoles(List<String> names);

    /** The groups that the sign-ins of all deployments name. It asks each deployment, one after the other. */
    CompletionStage<Set<String>> signInGroups();

    /** Which secrets it needs. There are none if the name has no deployment. */
    CompletionStage<SecretUse> secretUse(String name);

    /** Begins the update to the newest versions of its secrets, if one is due and can begin. */
    CompletionStage<Roll> followSecrets(String name);

    /** Which databases it needs. There are none if the name has no deployment, or one that is being removed. */
    CompletionStage<DatabaseUse> databaseUse(String name);

    /** As {@link #followSecrets}, for the passwords of its databases. Every other update takes the newest ones too. */
    CompletionStage<Roll> followPasswords(String name);

    /**
     * Checks further secrets for one run of a role, and pins their newest versions.
     *
     * @param secrets the names of secrets, by the keys of the settings
     */
    CompletionStage<Map<String, SecretRef>> secretsOfRun(String name, String role, Map<String, String> secrets);

    /** What a build gets if its result is going to be deployed with this change. The change itself is not stored. */
    CompletionStage<BuildInputs> openBuild(String name, Change change);

    /** @param newest the number of each secret's newest version, if it has one */
    record Config(int version, List<Setting> settings, Map<String, Integer> newest, Map<String, Map<String, String>> keys,
            Map<String, List<VolumeMount>> volumes, Map<String, ImageOptions> images, BuildOptions build,
            Optional<SecretRef> password) {

        public Config(int version, List<Setting> settings, Map<String, Integer> newest, Map<String, Map<String, String>> keys) {
            this(version, settings, newest, keys, Map.of(), Map.of(), BuildOptions.NONE, Optional.empty());
        }
    }

    /** @param value empty if it comes from a secret */
    record Setting(String role, String key, Source source, String value, Optional<SecretRef> secret) {}

    record CurrentRole(String name, RoleKind kind, RoleOptions options) {}

    /** Where a setting comes from. Each overrides those before it. */
    enum Source { PACKAGE, DEPLOYMENT, ROLE }

    /**
     * @param running of the current version, of the update under way, and of the staged version
     * @param kept those, and the ones that a rollback may return to. Those of builds are {@link Overrides#UNPINNED}
     * @param builtWith the names of the secrets that its builds get, if the cloud builds it
     */
    record SecretUse(String deployment, Set<SecretRef> running, Set<SecretRef> kept, Set<String> builtWith) {

        /** Whether its roles or its builds use the secret. */
        public boolean needs(String secret) {
            return running.stream().anyMatch(used -> used.name().equals(secret))
                    || kept.contains(new SecretRef(secret, Overrides.UNPINNED));
        }
    }

    /**
     * @param named by the current version, by the update under way, and by the staged version
     * @param running those, unless it is stopped, and those of the runs that have not ended
     */
    record DatabaseUse(List<DatabaseRef> named, List<DatabaseRef> running) {}

    /**
     * How a deployment stands to the newest versions of its secrets, or of its passwords.
     *
     * @param version of the update, while it is updating; else 0
     * @param reason why it waits or is held
     */
    record Roll(State state, int version, String reason) {

        /** A deployment is held if it has failed with those versions, or was rolled back from them. */
        public enum State { CURRENT, UPDATING, WAITING, HELD }
    }

    /** What a deploy does if the name has a deployment. */
    enum IfExists { REFUSE, UPDATE, STAGE }

    /**
     * @param requestId a request with an id that the history knows changes nothing again
     * @param unset keys of overrides that are dropped
     * @param reset whether all earlier overrides are dropped
     * @param createDatabases whether the databases are created that the new version names and its project lacks
     * @param weakenSignIn whether a rollback or a swap takes the sign-in of its target also where that is weaker
     * @param withData whether a rollback also returns the volumes to the state in which its target left them
     */
    record Change(
            String requestId, Overrides overrides, Set<String> unset, boolean reset, UpdatePolicy policy,
            boolean createDatabases, boolean weakenSignIn, boolean withData, BuildChange build) {

        public Change(String requestId, Overrides overrides, Set<String> unset, boolean reset, UpdatePolicy policy) {
            this(requestId, overrides, unset, reset, policy, false, false, false, BuildChange.NONE);
        }

        public Change creatingDatabases(boolean wanted) {
            return new Change(requestId, overrides, unset, reset, policy, wanted, weakenSignIn, withData, build);
        }

        /** With these values in the place of its own. */
        public Change with(Overrides newer) {
            return withOnly(overrides.and(newer));
        }

        public Change withOnly(Overrides others) {
            return new Change(requestId, others, unset, reset, policy, createDatabases, weakenSignIn, withData, build);
        }

        public Change withBuild(BuildChange other) {
            return new Change(requestId, overrides, unset, reset, policy, createDatabases, weakenSignIn, withData, other);
        }

        /** Whether it leaves all that was set by hand as it is. */
        public boolean keepsOverrides() {
            return overrides.values().isEmpty() && unset.isEmpty() && !reset;
        }

        public Change returningData(boolean wanted) {
            return new Change(requestId, overrides, unset, reset, policy, createDatabases, weakenSignIn, wanted, build);
        }

        public Change weakeningSignIn(boolean wanted) {
            return new Change(requestId, overrides, unset, reset, policy, createDatabases, wanted, withData, build);
        }
    }

    /**
     * @param version the one that the request has made, continued or cancelled
     * @param warnings sentences about what will not work as it was asked for
     */
    record Accepted(Effect effect, int version, List<String> warnings) {

        public Accepted(Effect effect, int version) {
            this(effect, version, List.of());
        }

        public Accepted warning(List<String> more) {
            return new Accepted(effect, version, Stream.concat(warnings.stream(), more.stream()).toList());
        }
    }

    /** What a request has done. */
    enum Effect { CREATED, UPDATING, CANCELLING, UNCHANGED }

    /**
     * @param current 0 until the migration of a first deploy has succeeded
     * @param staged 0 if there is none
     * @param versions oldest first
     * @param unreleased the version that is kept although its migration has failed; 0 if there is none
     */
    record History(
            int current, int staged, List<WebRoleInfo> stagedRoles, Optional<Progress> update, List<HistoryEntry> versions,
            boolean hasImages, int unreleased) {

        public History(
                int current, int staged, List<WebRoleInfo> stagedRoles, Optional<Progress> update, List<HistoryEntry> versions) {
            this(current, staged, stagedRoles, update, versions, false, 0);
        }
    }

    /** @param step index into {@code steps}; their number while the finished version is watched */
    record Progress(int version, UpdateStage stage, int step, List<Step> steps) {}

    /** Instances that are replaced together. */
    record Step(int updateDomain, List<InstanceKey> instances) {}

    /** @param warnings sentences about stored events and states that the package may not read */
    record Comparison(List<Difference> differences, List<String> warnings) {}

    /**
     * @param key {@code package}, or as in {@link Overrides}
     * @param overridden whether the value afterwards was set by hand
     */
    record Difference(String key, Optional<String> before, Optional<String> after, boolean overridden) {}
}
