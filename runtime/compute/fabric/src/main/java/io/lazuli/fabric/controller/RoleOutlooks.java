package io.lazuli.fabric.controller;

import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DesiredCopy;
import io.lazuli.fabric.deployment.WebRoles;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells gateways whether the roles of one deployment can expect an instance in the newest plan. Pure. */
record RoleOutlooks(Fleet fleet, DeploymentState state) {

    Stream<WebRoleInfo> served() {
        List<DesiredCopy> copies = state.desiredCopies();
        return WebRoles.served(state).stream().map(role -> withOutlook(role, copies.stream()
                .filter(copy -> (copy.use() == DesiredCopy.Use.STAGED) == role.staged())
                .filter(copy -> copy.spec().key().role().equals(role.role())).toList()));
    }

    private WebRoleInfo withOutlook(WebRoleInfo role, List<DesiredCopy> copies) {
        List<InstanceSpec> own = copies.stream().filter(copy -> !copy.isDone()).map(DesiredCopy::spec).toList();
        if (own.isEmpty() && !copies.isEmpty()) {
            return role.withOutlook("its program has exited with code 0; 'lazuli restart " + role.deployment() + "/" + role.role()
                    + "' starts it again", 0);
        }
        long gapMillis = own.isEmpty() ? 0 : WebRoles.gapMillis(state, role.role());
        if (gapMillis > 0 && own.stream().allMatch(spec -> failure(spec).isPresent())) {
            return role.withOutlook(failure(own.getFirst()).orElseThrow(), 0);
        }
        return role.withOutlook(problem(role, own.stream().map(InstanceSpec::copy).toList()), gapMillis);
    }

    private Optional<String> failure(InstanceSpec spec) {
        return fleet.sighting(spec).status().filter(status -> status.state() == InstanceState.FAILED)
                .map(InstanceStatus::lastError);
    }

    /** Why no instance of the role has a node; empty if one has. */
    private String problem(WebRoleInfo role, List<CopyId> own) {
        Reconciler.Plan plan = fleet.plan();
        List<InstanceKey> keys = own.stream().map(CopyId::key).toList();
        if (state.stopped()) {
            return "its deployment is stopped; 'lazuli start " + role.deployment() + "' starts it";
        }
        if (keys.isEmpty() && state.migrating().isPresent()
                && state.roles().stream().noneMatch(current -> current.name().equals(role.role()))) {
            return "it starts after the jobs of its update; 'lazuli ps " + role.deployment() + "' shows the progress";
        }
        if (keys.isEmpty() && state.autoscaling().held()) {
            return "a budget has stopped it; 'lazuli budget' tells which";
        }
        if (keys.isEmpty() && role.onDemand()) {
            return "it has no instance yet; 'lazuli events " + role.deployment() + "' tells what its scale rule has decided";
        }
        if (keys.isEmpty()) {
            return "it is scaled to 0 instances; 'lazuli scale " + role.deployment() + " " + role.role() + "=1' starts one";
        }
        if (own.stream().allMatch(plan.cramped()::containsKey)) {
            return plan.cramped().get(own.getFirst());
        }
        return keys.stream().anyMatch(key -> plan.placement().containsKey(key) || fleet.volumePlan().waitsBriefly(key)) ? ""
                : plan.unplaced().getOrDefault(
                        keys.getFirst(), "no instance has a node; 'lazuli ps " + role.deployment() + "' shows why");
    }
}
