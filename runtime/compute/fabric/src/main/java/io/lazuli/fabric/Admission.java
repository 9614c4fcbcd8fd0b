package io.lazuli.fabric;

import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Quotas;
import io.lazuli.fabric.api.Requester;
import io.lazuli.fabric.controller.Controller;
import io.lazuli.fabric.deployment.DeploymentPreconditions;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.Footprint;
import io.lazuli.fabric.deployment.ProjectAssignment;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.fabric.project.WildcardRules;
import io.lazuli.service.ReservedHosts;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Route;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What the rules of projects say to one request for one revision of a deployment. Pure.
 *
 * @param request as the entity gets it
 * @param terms under which the entity may carry the request out
 * @param growth what the controller has yet to admit; empty if the deployment needs nothing that it lacks
 * @param arrivesIn the project that gets a name or a deployment by the request
 */
record Admission(DeploymentRequest request, DeploymentPreconditions terms, Optional<Controller.Growth> growth,
        Optional<String> arrivesIn) {

    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}");

    /** Whether the request can give a deployment code, instances, host names or a project that it does not have. */
    static boolean isNeeded(DeploymentRequest request) {
        return request instanceof DeploymentRequest.Deploy || request instanceof DeploymentRequest.Restore
                || request instanceof DeploymentRequest.StartUpdate || request instanceof DeploymentRequest.Scale
                || request instanceof DeploymentRequest.SetTenancy
                || (request instanceof DeploymentRequest.AutoScale decided && decided.to() > decided.from())
                || (request instanceof DeploymentRequest.SetStopped wanted && !wanted.stopped());
    }

    /**
     * @param claim as in {@link Controller.Growth}
     * @param cloudNames the host names of the cloud itself
     * @throws FabricException if the request is refused
     */
    static Admission of(DeploymentState state, DeploymentRequest asked, Requester requester, ProjectTable projects,
            FabricSettings settings, Optional<String> claim, ReservedHosts cloudNames) {
        DeploymentRequest request = upToDate(asked, projects);
        boolean creates = ProjectAssignment.creates(state, request);
        boolean deploys = request instanceof DeploymentRequest.StartUpdate start
                && (start.cause() == Cause.DEPLOY || start.cause() == Cause.STAGE);
        checkProject(state, requester, creates, deploys);
        DeploymentPreconditions terms = DeploymentPreconditions.within(requester.admittedIn())
                .at(state.revision(), creates ? projects.getOpen(requester.project()).tenancy() : state.tenancy());
        ProjectAssignment.Outcome outcome = ProjectAssignment.decide(state, request, terms, settings.maxInstancesPerRole(), 0);
        if (outcome.events().isEmpty()) {
            // The entity gives the same answer, or finds that it has changed.
            return new Admission(request, terms, Optional.empty(), Optional.empty());
        }
        DeploymentState next = outcome.appliedTo(state);
        String name = next.tenancy().project();
        boolean arrives = creates || !next.tenure().project().equals(state.tenure().project());
        // After a recovery a deployment may have a project that is not stored. It stays manageable.
        Optional<ProjectEntry> project = arrives ? Optional.of(projects.getOpen(name)) : projects.find(name);
        boolean sandbox = project.map(ProjectEntry::sandbox).orElse(next.tenancy().sandbox());
        boolean trusted = request instanceof DeploymentRequest.SetTenancy || requester.caller().mayInCloud(Permission.OPERATE);
        List<RoleSpec> newCode = newCode(next, request, arrives);
        checkIsolation(newCode, name, sandbox, trusted);
        VolumeAdmission.requireSandbox(
                request instanceof DeploymentRequest.SetTenancy ? next.rolesOfAllVersions() : newCode, name, sandbox);
        checkNetwork(next, request, project.map(ProjectEntry::tenancy).orElse(next.tenancy()), newCode);
        NetworkAdmission.checkPublicPorts(newCode, state, projects, name, cloudNames);

        Quotas quotas = project.map(ProjectEntry::quotas).orElse(Quotas.NONE);
        // Another project may have taken the host names of what the default project has removed.
        DeploymentState former = creates ? DeploymentState.absent(state.name()) : state;
        Footprint before = Footprint.of(former, settings.cloudDomain());
        Footprint after = Footprint.of(next, settings.cloudDomain());
        if (!trusted) {
            refuseNewAddresses(before, after);
        }
        if (!requester.caller().mayInCloud(Permission.OWN) && !(request instanceof DeploymentRequest.SetTenancy)) {
            refuseCloudNames(Footprint.routes(former, settings.cloudDomain()), Footprint.routes(next, settings.cloudDomain()),
                    cloudNames);
        }
        List<String> addedHosts = after.customHostsAddedTo(before);
        WildcardRules.requireAllowed(projects, name, addedHosts);
        boolean grows = arrives || !addedHosts.isEmpty() || !before.hosts().containsAll(after.hosts())
                || (!quotas.equals(Quotas.NONE) && after.isLargerThan(before));
        return new Admission(request, terms,
                Optional.of(new Controller.Growth(state.name(), claim, state.revision(), before, after, quotas))
                        .filter(growth -> grows),
                Optional.of(name).filter(owner -> arrives));
    }

    /** A deployment follows a change of its project a moment later. Meanwhile no request starts code on the shared network. */
    private static void checkNetwork(DeploymentState next, DeploymentRequest request, Tenancy ofProject, List<RoleSpec> newCode) {
        NetworkAdmission.requireNetwork(
                request instanceof DeploymentRequest.SetTenancy ? next.rolesOfAllVersions() : newCode, ofProject);
        if (ofProject.network() && !next.tenancy().network()) {
            throw new FabricException(FabricErrorCode.UNAVAILABLE,
                    "'" + next.name() + "' is about to get the network of project '" + ofProject.project() + "'; try again");
        }
    }

    /** The sender may have read the project before its last change. That must not take a deployment out of its sandbox. */
    private static DeploymentRequest upToDate(DeploymentRequest request, ProjectTable projects) {
        return request instanceof DeploymentRequest.SetTenancy(Tenancy sent, boolean takesFreeName)
                ? new DeploymentRequest.SetTenancy(
                        projects.find(sent.project()).map(ProjectEntry::tenancy).orElse(sent), takesFreeName)
                : request;
    }

    /** A route on the address of a node would answer the load balancer that asks whether the node is ready. */
    private static void refuseNewAddresses(Footprint before, Footprint after) {
        after.hosts().stream().filter(IP_ADDRESS.asMatchPredicate()).filter(host -> !before.hosts().contains(host)).findAny()
                .ifPresent(address -> {
                    throw new FabricException(FabricErrorCode.FORBIDDEN,
                            "a route on the IP address " + address + " needs the role operator in the cloud; use a host name");
                });
    }

    /** Whoever has been given one path of such a name must not take the others. */
    private static void refuseCloudNames(Set<Route> before, Set<Route> after, ReservedHosts cloudNames) {
        after.stream().filter(route -> !before.contains(route)).map(Route::host).filter(cloudNames::contains).findAny()
                .ifPresent(host -> {
                    throw new FabricException(FabricErrorCode.FORBIDDEN, host + " is a name of the cloud itself, which only an"
                            + " owner of the cloud gives out; choose another route, or another name for the deployment");
                });
    }

    /** A deploy that names a project must not update another project's deployment, nor create one where it has no grant. */
    static void checkProject(DeploymentState state, Requester requester, boolean creates, boolean deploys) {
        String name = state.name();
        String wanted = requester.project();
        String owner = state.tenure().project().orElse(wanted);
        if (creates && !owner.equals(wanted)) {
            throw new FabricException(FabricErrorCode.OTHER_PROJECT, ProjectAssignment.textOfKept(name, owner));
        }
        if (creates && !requester.caller().may(Permission.OPERATE, Resource.deployment(name), wanted)) {
            throw new FabricException(FabricErrorCode.FORBIDDEN, "this needs the role operator in project '" + wanted + "'");
        }
        if (deploys && requester.named().isPresent() && !owner.equals(wanted)) {
            throw new FabricException(FabricErrorCode.OTHER_PROJECT, "deployment '" + name + "' belongs to project '" + owner
                    + "', not to '" + wanted + "'; deploy with --project " + owner + ", or choose another --name");
        }
    }

    /** The roles that the request brings into the project. */
    private static List<RoleSpec> newCode(DeploymentState next, DeploymentRequest request, boolean arrives) {
        if (request instanceof DeploymentRequest.StartUpdate start) {
            return start.target().roles();
        }
        return arrives ? next.rolesOfAllVersions() : List.of();
    }

    static void checkIsolation(List<RoleSpec> roles, String project, boolean sandbox, boolean trusted) {
        roles.stream().filter(role -> role.isolation() == Isolation.NODE).findFirst().ifPresent(role -> {
            String cause = "role '" + role.name() + "' has isolation = node and would run inside the nodes";
            if (sandbox) {
                throw new FabricException(FabricErrorCode.SANDBOX_IMPOSSIBLE,
                        cause + ", but the code of project '" + project + "' runs in a sandbox; use isolation = service");
            }
            if (!trusted) {
                throw new FabricException(FabricErrorCode.FORBIDDEN, cause + "; this needs the role operator in the cloud");
            }
        });
    }
}
