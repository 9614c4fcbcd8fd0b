package io.lazuli.meter.service;

import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.RoleScaling;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.kernel.Blocking;
import io.lazuli.meter.budget.Deployments;
import io.lazuli.spec.role.RoleKind;
import java.util.Map;
import java.util.stream.Collectors;

/** Lets budgets stop and start deployments. */
record FabricDeployments(FabricService fabric) implements Deployments {

    @Override
    public Map<String, Scale> all() {
        return Blocking.await(fabric.deployments()).stream().filter(deployment -> !deployment.removing())
                .collect(Collectors.toMap(FabricService.DeploymentInfo::name, FabricDeployments::scaleOf));
    }

    private static Scale scaleOf(FabricService.DeploymentInfo deployment) {
        return new Scale(deployment.createdAtMillis(), deployment.roles().stream().filter(role -> role.kind() != RoleKind.JOB)
                .filter(role -> role.scaling().filter(scaling -> scaling.mode() != RoleScaling.Mode.PAUSED).isEmpty())
                .collect(Collectors.toMap(FabricService.RoleInfo::name, FabricService.RoleInfo::instances)));
    }

    @Override
    public boolean isUpdating(String deployment) {
        return Blocking.await(fabric.updates().history(deployment)).update()
                .filter(update -> update.stage() != UpdateStage.PAUSED).isPresent();
    }

    @Override
    public void scale(String deployment, Map<String, Integer> counts) {
        Blocking.await(fabric.scale(deployment, counts));
    }

    @Override
    public Map<String, Boolean> holds() {
        return Blocking.await(fabric.deployments()).stream()
                .filter(deployment -> !deployment.removing()
                        && (deployment.held() || deployment.roles().stream().anyMatch(role -> role.scaling().isPresent())))
                .collect(Collectors.toMap(FabricService.DeploymentInfo::name, FabricService.DeploymentInfo::held));
    }

    @Override
    public void hold(String deployment, boolean held) {
        Blocking.await(fabric.setHeld(deployment, held));
    }

    @Override
    public void stopRuns(String deployment) {
        Blocking.await(fabric.jobs().list(deployment)).runs().stream().filter(run -> !run.result().hasEnded())
                .forEach(run -> Blocking.await(fabric.jobs().stop(deployment, run.role(), run.number())));
    }
}
