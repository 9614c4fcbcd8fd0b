package io.lazuli.fabric.job;

import io.lazuli.fabric.api.NodeNeeds;
import io.lazuli.fabric.api.Readiness;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.GroupUpdate;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.RunResult;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Optional;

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

    private List<NodeId> openNodesFor(RoleOptions options) {
        if (!options.hasImage()) {
            return openNodes();
        }
        NodeNeeds needs = NodeNeeds.of(deployment.tenancy(), options);
        List<NodeId> able = cloud.openNodes().stream().filter(node -> !cloud.withoutNetwork().contains(node))
                .filter(node -> needs.problem("", "", cloud.images().get(node)).isEmpty()).toList();
        return able.isEmpty() ? cloud.openNodes() : needs.preferred(able, cloud.images()::get);
    }

    /** Says for which role the run waits. The deployment may be newer than the plan that the cloud comes from. */
    Optional<String> awaitedRole(JobRun run) {
        ImageOptions options = run.role().options().image();
        if (!options.hasDependencies() || !deployment.hasDependencies()) {
            return Optional.empty();
        }
        Readiness known = cloud.readiness().get(name());
        return known != null && known.revision() == deployment.revision() ? known.obstacle(options)
                : Optional.of("waiting for the state of the roles that it depends on");
    }

    /** Those that may get this run. One that needs memory or CPU goes only where room is kept for it. */
    List<NodeId> openNodes(JobRun run) {
        if (awaitedRole(run).isPresent()) {
            return List.of();
        }
        NodeId granted = cloud.grants().nodes().get(run.key(name()));
        List<NodeId> open = siteOf(run).map(site -> site.nodeFor(run).stream().toList())
                .orElseGet(() -> openNodesFor(run.role().options()));
        if (run.resources().isSet()) {
            return open.stream().filter(node -> node.equals(granted)).toList();
        }
        // Runs that start together must not ask two nodes to claim one volume.
        return run.volumeOwner(name()).filter(owner -> !open.isEmpty())
                .map(owner -> run.role().inGroup() ? InstanceKey.ofGroup(name()) : owner)
                .map(owner -> List.of(open.get(Math.floorMod(owner.toString().hashCode(), open.size())))).orElse(open);
    }

    Optional<VolumeSite> siteOf(JobRun run) {
        return run.volumeOwner(name()).map(cloud.volumeSites()::get);
    }

    /** Whether the instance shall run, is still stopping, or its scale rule may start it at any moment. */
    boolean mayRun(InstanceKey instance) {
        VolumeSite site = cloud.volumeSites().get(instance);
        if (site != null && site.inUse()) {
            return true;
        }
        return deployment.desiredInstances().stream().anyMatch(spec -> spec.key().equals(instance)) || (!deployment.stopped()
                && deployment.current().role(instance.role()).filter(role -> role.scaleRule().isSet()).isPresent());
    }

    /** Whether the update under way has the volumes of this role's runs to itself, for a migration or for a new group. */
    boolean updateNeedsVolumesOf(RoleSpec role) {
        return deployment.update().filter(update -> update.migratedRoles(deployment.current())
                .contains(role.options().volumes().ownerRole())).isPresent() || replacesGroupOf(role);
    }

    /** Whether the update under way replaces the roles with which a run of this role shares volumes. */
    boolean replacesGroupOf(RoleSpec role) {
        return deployment.update().filter(update -> new GroupUpdate(deployment.current(), update).endsRunsOf(role)).isPresent();
    }

    /** The same result, which says what is missing if the run waits for room, a volume or a role. */
    RunResult shownResult(JobRun run) {
        String missing = siteOf(run).filter(site -> site.nodeFor(run).isEmpty()).map(VolumeSite::obstacle)
                .or(() -> awaitedRole(run)).orElse(cloud.grants().refusals().get(run.key(name())));
        return missing != null && run.is(RunResult.State.PENDING) ? RunResult.of(RunResult.State.PENDING, missing) : run.result();
    }

    /** Those of its package. */
    List<RoleSpec> jobs() {
        return deployment.roles().stream().filter(role -> role.kind() == RoleKind.JOB).toList();
    }

    /** Whether the update under way waits for this run, or has waited for it. */
    boolean awaits(JobRun run) {
        return run.isMigration() && deployment.migrating().filter(next -> next.number() == run.cause().version()).isPresent();
    }
}
