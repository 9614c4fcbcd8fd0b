package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.AddedJob;
import io.lazuli.fabric.api.BuildOrigin;
import io.lazuli.fabric.api.DurableRecord;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.StoredState.Disposal;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.web.TrafficState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What has happened to a deployment; kept in the journal for as long as the cloud lives. */
public sealed interface DeploymentEvent extends DurableRecord {

    /** @param requestId names the request, so that its repetition is recognized */
    record Deployed(String requestId, String packageDigest, List<RoleSpec> roles, long atMillis, Overrides overrides)
            implements DeploymentEvent {
        public Deployed {
            roles = List.copyOf(roles);
        }

        public Deployed(String requestId, String packageDigest, List<RoleSpec> roles, long atMillis) {
            this(requestId, packageDigest, roles, atMillis, Overrides.UNKNOWN);
        }
    }

    /**
     * It exists and is stopped. This and the next from the format level {@code BACKUPS} on.
     *
     * @param history its last entry is the current version
     */
    record Restored(
            String requestId, List<RoleSpec> roles, long createdAtMillis, List<HistoryEntry> history,
            List<String> missingSettings, boolean maintenance, List<AddedJob> addedJobs) implements DeploymentEvent {

        public Restored(String requestId, List<RoleSpec> roles, long createdAtMillis, List<HistoryEntry> history,
                List<String> missingSettings) {
            this(requestId, roles, createdAtMillis, history, missingSettings, false, List.of());
        }
    }

    record StoppedChanged(boolean stopped, long atMillis) implements DeploymentEvent {}

    /** @param counts instances by role, only those that change */
    record Scaled(Map<String, Integer> counts, long atMillis) implements DeploymentEvent {
        public Scaled {
            counts = Map.copyOf(counts);
        }
    }

    /** A role's rule has changed its count. This and the next two from the format level {@code SCALING} on. */
    record AutoScaled(String role, int from, int to, String reason, long atMillis) implements DeploymentEvent {}

    record RuleResumed(String role, long atMillis) implements DeploymentEvent {}

    /** See {@link Autoscaling#held}. */
    record HoldChanged(boolean held, long atMillis) implements DeploymentEvent {}

    record InstanceRestarted(String role, int index, long atMillis) implements DeploymentEvent {}

    /**
     * The instance's code has called exit in the process of a node, or has filled its disk.
     *
     * @param atMillis by that node's clock
     * @param generation 0 for that of the current version
     * @param filledDisk from the format level {@code INTEGRITY} on
     */
    record InstanceEndedNode(String role, int index, String node, long atMillis, long generation, boolean filledDisk)
            implements DeploymentEvent {
        public InstanceEndedNode(String role, int index, String node, long atMillis) {
            this(role, index, node, atMillis, 0, false);
        }
    }

    /** From the format level {@code COMPOSE} on. */
    record CopyDone(DoneCopy copy) implements DeploymentEvent {}

    /** From the format level {@code UPDATES} on. */
    sealed interface UpdateEvent extends DeploymentEvent {}

    /** Drops the staged version. Creates the deployment if its first version has a migration. */
    record UpdateStarted(String requestId, Update update, Overrides currentOverrides, long atMillis, int dataOfVersion)
            implements UpdateEvent {

        public UpdateStarted(String requestId, Update update, Overrides currentOverrides, long atMillis) {
            this(requestId, update, currentOverrides, atMillis, 0);
        }
    }

    record UpdateMoved(UpdateStage stage, int step) implements UpdateEvent {}

    /**
     * @param error empty if a person has cancelled it, with the request {@code requestId}
     * @param step where reverting begins; empty if there is nothing to undo, so that the update has ended
     */
    record UpdateReversed(String error, String requestId, Optional<Integer> step) implements UpdateEvent {}

    /** Its last step is done, or its first one undone. */
    record UpdateEnded() implements UpdateEvent {}

    /** From now on the update cannot be undone. This and the next from the format level {@code ROLE_STATE} on. */
    record NewEventTypeNoted(String className) implements UpdateEvent {}

    record UpdateHalted(String error) implements UpdateEvent {}

    record StagedDiscarded() implements UpdateEvent {}

    /** See {@link DeploymentRequest.NoteFirstStart}. From the format level {@code APPLICATIONS} on. */
    record FirstStartNoted(String error) implements UpdateEvent {}

    /** See {@link FirstStart}. This and the next from the format level {@code ATTRIBUTES} on. */
    record ReadyRolesNoted(List<String> readyRoles) implements UpdateEvent {}

    /** The update has failed and ends, but is not undone. */
    record UpdateKept(String error, List<String> readyRoles) implements UpdateEvent {}

    record RemovalRequested(long atMillis, Disposal disposal) implements DeploymentEvent {
        public RemovalRequested(long atMillis) {
            this(atMillis, Disposal.KEEP);
        }
    }

    /** The project that has the name from now on. From the format level {@code TEAMS} on. */
    record TenancyChanged(Tenancy tenancy, long atMillis) implements DeploymentEvent {}

    /**
     * From the format level {@code BUILDS} on.
     *
     * @param origin of the version that the event before it has made, if a build has made its package
     */
    record BuildsChanged(BuildLedger ledger, BuildOrigin origin) implements DeploymentEvent {}

    /** From the format level {@code GATEWAY} on. */
    record TrafficChanged(TrafficState traffic, long atMillis) implements DeploymentEvent {}

    /** It has all added jobs of the deployment. From the format level {@code RECIPES} on. */
    record AddedJobsChanged(List<AddedJob> jobs, long atMillis) implements DeploymentEvent {}

    /** All instances have stopped, and the name can be deployed again. */
    record Removed(long atMillis) implements DeploymentEvent {}
}
