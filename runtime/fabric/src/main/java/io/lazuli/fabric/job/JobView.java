package io.lazuli.fabric.job;

import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.RoleSpec;
import io.lazuli.host.RoleKind;
import io.lazuli.kernel.NodeId;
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

    /** Those that may get its runs. If none has the sandbox that it needs, a run fails on any of them and says why. */
    List<NodeId> openNodes() {
        List<NodeId> able = cloud.openNodes().stream()
                .filter(node -> !deployment.tenancy().sandbox() || !cloud.withoutSandbox().contains(node)).toList();
        return able.isEmpty() ? cloud.openNodes() : able;
    }

    List<RoleSpec> jobs() {
        return deployment.roles().stream().filter(role -> role.kind() == RoleKind.JOB).toList();
    }

    /** Whether the update under way waits for this run, or has waited for it. */
    boolean awaits(JobRun run) {
        return run.isMigration() && deployment.migrating().filter(next -> next.number() == run.cause().version()).isPresent();
    }
}
