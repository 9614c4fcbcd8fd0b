package io.lazuli.fabric.job;

import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.RoleSpec;
import io.lazuli.host.RoleKind;
import java.util.List;

/** What the controller knows, as far as it concerns the jobs of one deployment. */
record JobView(DeploymentState deployment, JobBooks.Cloud cloud) {

    String name() {
        return deployment.name();
    }

    boolean isActive() {
        return deployment.phase() == DeploymentState.Phase.ACTIVE;
    }

    /** Differs from that of earlier deployments of this name. */
    long generation() {
        return deployment.deployedRevision();
    }

    List<RoleSpec> jobs() {
        return deployment.roles().stream().filter(role -> role.kind() == RoleKind.JOB).toList();
    }

    /** Whether the update under way waits for this run, or has waited for it. */
    boolean awaits(JobRun run) {
        return run.isMigration() && deployment.migrating().filter(next -> next.number() == run.cause().version()).isPresent();
    }
}
