package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.AddedJob;
import io.lazuli.fabric.api.BuildChange;
import io.lazuli.fabric.api.BuildOptions;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.StoredState.Disposal;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;

/** What a deployment can be asked. Repeating any of them is harmless, so that an unanswered one may be sent again. */
public sealed interface DeploymentRequest extends WireMessage {

    /** @param requestId unique to the user's request, the same when it is sent again */
    record Deploy(String requestId, String packageDigest, List<RoleSpec> roles, Overrides overrides, BuildChange build)
            implements DeploymentRequest {
        public Deploy {
            roles = List.copyOf(roles);
            // A node of an earlier version sends none.
            overrides = overrides == null ? Overrides.UNKNOWN : overrides;
            build = BuildChange.orNone(build);
        }

        public Deploy(String requestId, String packageDigest, List<RoleSpec> roles, Overrides overrides) {
            this(requestId, packageDigest, roles, overrides, BuildChange.NONE);
        }

        public Deploy(String requestId, String packageDigest, List<RoleSpec> roles) {
            this(requestId, packageDigest, roles, Overrides.UNKNOWN);
        }
    }

    /** From the format level {@code UPDATES} on. */
    sealed interface UpdateRequest extends DeploymentRequest {}

    /**
     * @param revision of the state from which the target was made
     * @param currentOverrides complete, also where the state's own are not
     * @param dataOfVersion as in {@link HistoryEntry}
     */
    record StartUpdate(
            String requestId, long revision, HistoryEntry.Cause cause, VersionSpec target, Overrides currentOverrides,
            UpdatePolicy policy, int dataOfVersion, BuildChange build) implements UpdateRequest {

        public StartUpdate {
            build = BuildChange.orNone(build);
        }

        public StartUpdate(String requestId, long revision, HistoryEntry.Cause cause, VersionSpec target,
                Overrides currentOverrides, UpdatePolicy policy, int dataOfVersion) {
            this(requestId, revision, cause, target, currentOverrides, policy, dataOfVersion, BuildChange.NONE);
        }

        public StartUpdate(String requestId, long revision, HistoryEntry.Cause cause, VersionSpec target,
                Overrides currentOverrides, UpdatePolicy policy) {
            this(requestId, revision, cause, target, currentOverrides, policy, 0);
        }
    }

    /** @param staged the version that was seen to be Ready */
    record Swap(String requestId, int staged, UpdatePolicy policy) implements UpdateRequest {}

    /** The controller's word that the migration or the step of the state with this revision is done. */
    record AdvanceUpdate(long revision) implements UpdateRequest {}

    /** The controller's word that the version is bad. */
    record AbortUpdate(int version, String error) implements UpdateRequest {}

    record CancelUpdate(String requestId, int version) implements UpdateRequest {}

    record ResumeUpdate(int version) implements UpdateRequest {}

    /** Code of this package is about to store an event that the current package lacks. From {@code ROLE_STATE} on. */
    record NoteNewEventType(String packageDigest, String className) implements UpdateRequest {}

    record DiscardStaged() implements UpdateRequest {}

    /**
     * Replaces instances by an update to the same version. This and the next from the format level {@code APPLICATIONS} on.
     *
     * @param role empty for all roles
     */
    record StartRestart(String requestId, String role, UpdatePolicy policy) implements UpdateRequest {}

    /**
     * The controller's word on a first version, which no update has judged.
     *
     * @param error why it has not come up; empty if it has come up after all
     */
    record NoteFirstStart(long revision, String error) implements UpdateRequest {}

    /**
     * The controller's word that no version has come up before, and that these roles have been Ready. This and the next from
     * the format level {@code ATTRIBUTES} on.
     */
    record NoteReadyRoles(long revision, List<String> readyRoles) implements UpdateRequest {}

    /** The controller's word that the version has failed, but only in roles that never were Ready. */
    record KeepUpdate(long revision, String error, List<String> readyRoles) implements UpdateRequest {}

    /** Creates it stopped. This and the next from the format level {@code BACKUPS} on. */
    record Restore(
            String requestId, List<RoleSpec> roles, long createdAtMillis, List<HistoryEntry> history,
            List<String> missingSettings, BuildChange build, boolean maintenance, List<AddedJob> addedJobs)
            implements DeploymentRequest {

        public Restore {
            build = BuildChange.orNone(build);
            // A node of an earlier version sends none.
            addedJobs = addedJobs == null ? List.of() : List.copyOf(addedJobs);
        }

        public Restore(String requestId, List<RoleSpec> roles, long createdAtMillis, List<HistoryEntry> history,
                List<String> missingSettings) {
            this(requestId, roles, createdAtMillis, history, missingSettings, BuildChange.NONE, false, List.of());
        }
    }

    record SetStopped(boolean stopped) implements DeploymentRequest {}

    /** Sets the named roles' instance counts. */
    record Scale(Map<String, Integer> counts) implements DeploymentRequest {
        public Scale {
            counts = Map.copyOf(counts);
        }
    }

    /**
     * The scaler's word on a role that follows a rule. This and the next two from the format level {@code SCALING} on.
     *
     * @param from the count that the scaler has seen; if the role has another by now, nothing changes
     */
    record AutoScale(String role, int from, int to, String reason) implements DeploymentRequest {}

    /** Drops the count that has paused the role's rule. */
    record FollowRule(String role) implements DeploymentRequest {}

    /** A budget's word. See {@link Autoscaling#held}. */
    record SetHeld(boolean held) implements DeploymentRequest {}

    /** Wants a new instance in the place of this one. */
    record RestartInstance(String role, int index) implements DeploymentRequest {}

    /**
     * Tells that an instance's code has called exit and so ended its node.
     *
     * @param generation of the instance then; what an instance did before a person restarted it is ignored
     * @param atMillis with the node's id names the end, so that its repetition is recognized
     * @param filledDisk see {@link EndedNode}
     */
    record NoteNodeEnded(String role, int index, long generation, String node, long atMillis, boolean filledDisk)
            implements DeploymentRequest {
        public NoteNodeEnded(String role, int index, long generation, String node, long atMillis) {
            this(role, index, generation, node, atMillis, false);
        }
    }

    /** The controller's word that a node reports the copy as done. From the format level {@code COMPOSE} on. */
    record NoteDone(DoneCopy copy) implements DeploymentRequest {}

    /** Wants all instances to stop, and the name to become free then. */
    record Remove(Disposal disposal) implements DeploymentRequest {
        public Remove {
            // A node of an earlier version sends none.
            disposal = disposal == null ? Disposal.KEEP : disposal;
        }

        public Remove() {
            this(Disposal.KEEP);
        }
    }

    /** The controller's word that no instance runs any more. @param revision the one whose removal it carried out */
    record ConfirmRemoved(long revision) implements DeploymentRequest {}

    /**
     * Moves the deployment, or changes its sandbox. From the format level {@code TEAMS} on.
     *
     * @param takesFreeName whether a name that nobody has goes to the project too
     */
    record SetTenancy(Tenancy tenancy, boolean takesFreeName) implements DeploymentRequest {}

    /** Afterwards the deployment has a {@link BuildLedger}. From the format level {@code BUILDS} on. */
    record ChangeBuilds(BuildOptions.Edit edit) implements DeploymentRequest {}

    /** From the format level {@code GATEWAY} on. */
    sealed interface TrafficRequest extends DeploymentRequest {}

    record SetMaintenance(boolean on) implements TrafficRequest {}

    /** @param staged the version that was checked; no other gets a share */
    record SetStagedShare(int staged, int percent) implements TrafficRequest {}

    /** From the format level {@code RECIPES} on. */
    sealed interface AddedJobRequest extends DeploymentRequest {}

    record AddJob(AddedJob job) implements AddedJobRequest {}

    record RemoveJob(String name) implements AddedJobRequest {}

    record Get() implements DeploymentRequest {}
}
