package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.controller.ControllerReply.Refused;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DeploymentState.Phase;
import io.lazuli.kernel.ReservedPool;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Keeps a part of the cloud's deployments and routes free for each project, by the rule of {@link ReservedPool}. Only growth is
 * checked, so a project keeps what it has. The project of a pending deploy or move is kept in memory only.
 */
final class ProjectReserves {

    /**
     * A deploy, update or move.
     *
     * @param project that has the deployment afterwards. It is empty for a restore, which may take the reserve
     * @param created all projects but {@code default}, which has a share only while it owns a deployment
     * @param routesBefore the size of the deployment's routes, as {@link RouteClaims} counts it
     */
    record Request(String name, String project, List<String> created, int routesBefore, int routesAfter) {}

    private final int maxDeployments;
    private final Function<String, DeploymentState> deployments;
    private final Map<String, String> pendingProjects = new HashMap<>();

    ProjectReserves(int maxDeployments, Function<String, DeploymentState> deployments) {
        this.maxDeployments = maxDeployments;
        this.deployments = deployments;
    }

    /**
     * @param registered the names in the directory
     * @param routesByDeployment with those that are claimed
     */
    Optional<Refused> refusal(Request request, Set<String> registered, Map<String, Integer> routesByDeployment) {
        if (request.project().isEmpty()) {
            return Optional.empty();
        }
        Set<String> names = new HashSet<>(registered);
        names.addAll(pendingProjects.keySet());
        boolean isOwn = names.contains(request.name()) && projectOf(request.name()).equals(Optional.of(request.project()));
        names.remove(request.name());
        return excess(request, pool(maxDeployments, request, names, name -> 1), isOwn ? 1 : 0, 1, "deployments",
                "remove one first (outside of the project 'default' with --purge)")
                .or(() -> excess(request,
                        pool(RouteClaims.MAX_ROUTES, request, names, name -> routesByDeployment.getOrDefault(name, 0)),
                        isOwn ? request.routesBefore() : 0, request.routesAfter(), "web roles and routes", "remove some first"));
    }

    /** A name whose project is not known lessens the pool for all. */
    private ReservedPool pool(int capacity, Request request, Set<String> names, ToIntFunction<String> size) {
        Map<String, Integer> used = new HashMap<>();
        request.created().forEach(project -> used.put(project, 0));
        int unowned = 0;
        for (String name : names) {
            Optional<String> project = projectOf(name);
            project.ifPresent(owner -> used.merge(owner, size.applyAsInt(name), Integer::sum));
            unowned += project.isEmpty() ? size.applyAsInt(name) : 0;
        }
        return new ReservedPool(Math.max(0, capacity - unowned), used);
    }

    /** Without a reserve only the limit of the whole cloud holds, which the caller checks. */
    private static Optional<Refused> excess(Request request, ReservedPool pool, int had, int wanted, String unit, String remedy) {
        String project = request.project();
        int available = pool.availableTo(project);
        if (wanted <= had || wanted <= available || pool.reservedAgainst(project) == 0) {
            return Optional.empty();
        }
        int used = pool.usedByProject().getOrDefault(project, 0);
        return Optional.of(new Refused(FabricErrorCode.TOO_MANY_DEPLOYMENTS, "project '" + project + "' would have "
                + (used + wanted) + " " + unit + ", but the cloud keeps the rest for its other projects and has room for only "
                + (used + available) + "; " + remedy));
    }

    private Optional<String> projectOf(String name) {
        return Optional.ofNullable(pendingProjects.get(name)).or(() -> deployments.apply(name).tenure().project());
    }

    /** From now on the name counts for the project of the request. */
    void onAdmitted(Request request) {
        DeploymentState state = deployments.apply(request.name());
        boolean staysInProject = knowsItsProject(state) && state.tenancy().project().equals(request.project());
        if (!request.project().isEmpty() && !staysInProject) {
            pendingProjects.put(request.name(), request.project());
        }
    }

    /** The change was made or given up. The name of a failed deploy counts until the directory forgets it. */
    void onSettled(DeploymentState state) {
        if (knowsItsProject(state)) {
            pendingProjects.remove(state.name());
        }
    }

    void release(Predicate<String> isUnregistered) {
        pendingProjects.keySet().removeIf(isUnregistered);
    }

    private static boolean knowsItsProject(DeploymentState state) {
        return state.phase() != Phase.ABSENT || state.tenure().isOfTeam();
    }
}
