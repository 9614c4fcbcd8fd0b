package io.lazuli.fabric.job;

import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.RoleSpec;
import io.lazuli.host.RoleKind;
import io.lazuli.host.RunResult;
import io.lazuli.kernel.NodeId;
import java.util.List;

/** What the controller knows, as far as it concerns the jobs of one deployment. */
record JobView(DeploymentState deployment, JobCoordinators.Cloud cloud) {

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

    /** Those that may get its runs. If none has the sandbox or network that it needs, a run fails on any of them and says why. */
    List<NodeId> openNodes() {
        List<NodeId> able = cloud.openNodes().stream()
                .filter(node -> !deployment.tenancy().sandbox() || !cloud.withoutSandbox().contains(node))
                .filter(node -> !deployment.tenancy().network() || !cloud.withoutNetwork().contains(node)).toList();
        return able.isEmpty() ? cloud.openNodes() : able;
    }

    /** Those that may get this run. One that needs memory or CPU goes only where room is kept for it. */
    List<NodeId> openNodes(JobRun run) {
        NodeId granted = cloud.grants().nodes().get(run.key(name()));
        return run.resources().isSet() ? openNodes().stream().filter(node -> node.equals(granted)).toList() : openNodes();
    }

    /** The same result, which says what is missing if the run waits for room. */
    RunResult shownResult(JobRun run) {
        String missing = cloud.grants().refusals().get(run.key(name()));
        return missing != null && run.is(RunResult.State.PENDING) ? RunResult.of(RunResult.State.PENDING, missing) : run.result();
    }

    List<RoleSpec> jobs() {
        return deployment.roles().stream().filter(role -> role.kind() == RoleKind.JOB).toList();
    }

    /** Whether the update under way waits for this run, or has waited for it. */
    boolean awaits(JobRun run) {
        return run.isMigration() && deployment.migrating().filter(next -> next.number() == run.cause().version()).isPresent();
    }
}
