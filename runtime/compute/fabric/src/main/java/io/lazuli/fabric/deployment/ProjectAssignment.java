package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.Tenure;
import io.lazuli.fabric.deployment.DeploymentEvent.TenancyChanged;
import io.lazuli.fabric.deployment.DeploymentReply.Refused;
import io.lazuli.fabric.deployment.DeploymentState.Decision;
import io.lazuli.fabric.deployment.DeploymentState.Phase;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides which project owns a deployment, and whether the deployment may move to another. Pure. */
public final class ProjectAssignment {

    /** The events are stored together. A refusal has none. */
    public record Outcome(List<DeploymentEvent> events, Optional<Refused> refusal) {

        private static Outcome refuse(FabricErrorCode code, String message) {
            return new Outcome(List.of(), Optional.of(new Refused(code, message)));
        }

        public DeploymentState appliedTo(DeploymentState before) {
            DeploymentState state = before;
            for (DeploymentEvent event : events) {
                state = state.apply(event);
            }
            return state;
        }
    }

    private ProjectAssignment() {}

    /** As {@link DeploymentState#decide}, if the preconditions and the {@link BuildOrder} allow it. */
    public static Outcome decide(
            DeploymentState state, DeploymentRequest request, DeploymentPreconditions preconditions, int maxInstancesPerRole,
            long nowMillis) {
        Optional<String> owner = state.tenure().project();
        if (isForeign(state, preconditions.project())) {
            return Outcome.refuse(FabricErrorCode.OTHER_PROJECT, textOfForeign(state.name()));
        }
        List<DeploymentEvent> events = new ArrayList<>();
        DeploymentState owned = state;
        if (creates(state, request)) {
            if (owner.isPresent() && !owner.get().equals(preconditions.tenancy().project())) {
                return Outcome.refuse(FabricErrorCode.OTHER_PROJECT, textOfKept(state.name(), owner.get()));
            }
            if (!preconditions.tenancy().equals(state.tenancy())) {
                events.add(new TenancyChanged(preconditions.tenancy(), nowMillis));
                owned = state.apply(events.getFirst());
            }
        }
        Decision decision = owned.decide(request, maxInstancesPerRole, nowMillis);
        Optional<Refused> refusal = BuildOrder.objection(state, request).or(decision::refusal);
        if (refusal.isPresent()) {
            return new Outcome(List.of(), refusal);
        }
        decision.event().ifPresent(events::add);
        BuildOrder.event(state, request, decision.event().map(owned::apply).orElse(owned)).ifPresent(events::add);
        if (!events.isEmpty() && preconditions.revision().filter(admitted -> admitted != state.revision()).isPresent()) {
            return Outcome.refuse(FabricErrorCode.UNAVAILABLE, "'" + state.name() + "' has changed in this moment; try again");
        }
        return new Outcome(events, Optional.empty());
    }

    public static boolean creates(DeploymentState state, DeploymentRequest request) {
        return state.phase() == Phase.ABSENT
                && (request instanceof DeploymentRequest.Deploy || request instanceof DeploymentRequest.Restore);
    }

    /** Whether the name belongs to another project than the one in which a request was admitted. */
    public static boolean isForeign(DeploymentState state, Optional<String> admittedIn) {
        return admittedIn.isPresent() && state.tenure().held() && !state.tenure().project().equals(admittedIn);
    }

    public static String textOfForeign(String name) {
        return "the name '" + name + "' belongs to another project";
    }

    /** Why another project cannot have the name of a removed deployment. */
    public static String textOfKept(String name, String project) {
        return "project '" + project + "' keeps the name '" + name + "' for the state and the logs of a removed deployment; "
                + "deploy with --project " + project + ", choose another --name, or free it with 'lazuli rm " + name
                + " --purge'";
    }

    static Decision decide(DeploymentState state, DeploymentRequest.SetTenancy wanted, long nowMillis) {
        Tenure tenure = state.tenure();
        String name = state.name();
        if (!tenure.held() && !wanted.takesFreeName()) {
            return Decision.refuse(FabricErrorCode.DEPLOYMENT_NOT_FOUND, "there is no deployment named '" + name + "'");
        }
        boolean moves = !tenure.project().equals(Optional.of(wanted.tenancy().project()));
        if (!moves && (state.phase() != Phase.ACTIVE || tenure.tenancy().equals(wanted.tenancy()))) {
            return Decision.nothing();
        }
        return obstacleToMove(state).filter(obstacle -> moves)
                .map(obstacle -> Decision.refuse(FabricErrorCode.MOVE_REFUSED, obstacle))
                .orElseGet(() -> Decision.persist(new TenancyChanged(wanted.tenancy(), nowMillis)));
    }

    private static Optional<String> obstacleToMove(DeploymentState state) {
        String name = state.name();
        if (state.phase() == Phase.REMOVING) {
            return Optional.of(DeploymentState.textOfRemoving(name));
        }
        if (state.update().isPresent()) {
            return Optional.of("an update of '" + name + "' has not ended; wait for it, or cancel it with 'lazuli rollback "
                    + name + "'");
        }
        // Such a role may make its hub in the old account at any moment.
        if (state.desiredInstances().stream().anyMatch(instance -> instance.kind() == RoleKind.WORKFLOW)
                || AutoCounts.following(state).stream().anyMatch(role -> role.kind() == RoleKind.WORKFLOW)) {
            return Optional.of("'" + name + "' runs workflows, whose hub cannot move with it; purge them, and run 'lazuli stop "
                    + name + "' first");
        }
        Optional<DatabaseRef> database = RoleSpec.databasesOf(state.rolesOfAllVersions()).stream().findFirst();
        if (database.isPresent()) {
            return Optional.of("'" + name + "' names the database '" + database.get().database()
                    + "', which stays in its project; take that back with 'lazuli set " + name + " --key databases=' first");
        }
        if (!BuildLedger.of(state).options().secretNames().isEmpty()) {
            return Optional.of("the builds of '" + name + "' use secrets of its project; take those back with 'lazuli set " + name
                    + " --build-unset KEY' first");
        }
        if (state.current().overrides().password().isPresent()) {
            return Optional.of("the password of '" + name + "' is a secret of its project; stop it, and take that off with"
                    + " 'lazuli set " + name + " --no-basic-auth' first");
        }
        return state.allVersions().anyMatch(version -> !version.overrides().secretRefs().isEmpty())
                ? Optional.of("'" + name + "' uses secrets of its project; take those settings back with 'lazuli set " + name
                        + " --unset KEY' first")
                : Optional.empty();
    }

    /**
     * The version with a new generation for each instance.
     *
     * @param shared for the copies that the current version has too; the others get the next number
     */
    static Version restarted(Version version, Version current, long shared) {
        Version changed = version;
        for (RoleSpec role : version.roles()) {
            for (int index = 0; index < role.instances(); index++) {
                boolean same = version.generation(role.name(), index) == current.generation(role.name(), index);
                changed = changed.restarted(role.name(), index, same ? shared : shared + 1);
            }
        }
        return changed;
    }
}
