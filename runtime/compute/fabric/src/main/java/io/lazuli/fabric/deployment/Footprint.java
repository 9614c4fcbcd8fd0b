package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.VolumeShare;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a deployment takes of its project's quotas, and the host names that no other project may have. No step of an update,
 * no swap and no way back makes it grow, so only the requests of people and of the scaler need to be admitted.
 *
 * @param memoryMib the memory of each instance's role, added up
 * @param customHosts those of the hosts that are no default names, with wildcards
 */
public record Footprint(Tenancy tenancy, int instances, long memoryMib, Set<String> hosts, List<VolumeShare> volumes,
        Set<String> customHosts) {

    public Footprint {
        // A node of an earlier version sends none.
        volumes = volumes == null ? List.of() : List.copyOf(volumes);
        customHosts = customHosts == null ? Set.of() : Set.copyOf(customHosts);
    }

    public static Footprint of(DeploymentState state, String cloudDomain) {
        return new Footprint(state.tenancy(), instances(state), memoryMib(state),
                routes(state, cloudDomain).stream().map(Route::host).collect(Collectors.toUnmodifiableSet()), volumes(state),
                state.allVersions().filter(version -> state.tenure().held())
                        .flatMap(version -> customHosts(version.webRoles(state.name(), state.tenancy()), cloudDomain))
                        .collect(Collectors.toSet()));
    }

    private static Stream<String> customHosts(List<WebRoleInfo> webRoles, String cloudDomain) {
        List<WebRoleInfo> roles = webRoles.stream().flatMap(WebRoleInfo::andEndpoints).toList();
        Set<String> defaults = roles.stream().flatMap(role -> Stream.of(role.deployment(), role.label()))
                .map(label -> label + "." + cloudDomain).collect(Collectors.toSet());
        return roles.stream().flatMap(role -> role.routes().stream()).map(Route::host)
                .filter(host -> !host.isEmpty() && !defaults.contains(host));
    }

    /** The custom hosts that the deployment did not have in this project before, sorted. */
    public List<String> customHostsAddedTo(Footprint before) {
        Set<String> had = before.within(project()).customHosts;
        return customHosts.stream().filter(host -> !had.contains(host)).sorted().toList();
    }

    /** They count also while the deployment is stopped. */
    public static List<VolumeShare> volumes(DeploymentState state) {
        return state.phase() != DeploymentState.Phase.ACTIVE ? List.of() : state.rolesOfAllVersions().stream()
                .flatMap(role -> role.ownVolumes().stream().map(mount -> mount.shared()
                        ? VolumeShare.shared(mount, soleOwner(state, mount.name()))
                        : VolumeShare.of(role.name(), mount, 0, role.instances())))
                .distinct().toList();
    }

    /** A role that has the volume for itself in only one version of an update, while only the other shares it; or none. */
    private static String soleOwner(DeploymentState state, String volume) {
        Map<Boolean, List<Version>> bySharing = state.allVersions().collect(Collectors.partitioningBy(
                version -> rolesWith(version, volume, true).findAny().isPresent()));
        List<String> staying = bySharing.get(true).stream().flatMap(version -> rolesWith(version, volume, false)).toList();
        return bySharing.get(false).stream().flatMap(version -> rolesWith(version, volume, false))
                .filter(role -> !staying.contains(role)).findFirst().orElse("");
    }

    private static Stream<String> rolesWith(Version version, String volume, boolean shared) {
        return version.roles().stream().filter(role -> role.ownVolume(volume, shared).isPresent()).map(RoleSpec::name);
    }

    public static int instances(DeploymentState state) {
        return (int) sum(state, RoleSpec::instances);
    }

    public static long memoryMib(DeploymentState state) {
        return sum(state, role -> (long) role.instances()
                * Math.max(role.memoryMib(), role.options().sizing().resources().memoryMib()));
    }

    public String project() {
        return tenancy.project();
    }

    /** A role counts with its larger version, but a staged web role runs beside the live one. */
    private static long sum(DeploymentState state, ToLongFunction<RoleSpec> measure) {
        if (state.phase() != DeploymentState.Phase.ACTIVE || state.stopped()) {
            return 0;
        }
        boolean beside = state.update().map(update -> update.cause() == Cause.STAGE || update.cause() == Cause.SWAP).orElse(true);
        Map<String, Long> byRole = new HashMap<>();
        state.allVersions().flatMap(version -> version.roles().stream()).filter(role -> role.kind() != RoleKind.JOB)
                .forEach(role -> byRole.merge(role.name(), measure.applyAsLong(role),
                        beside && role.kind() == RoleKind.WEB ? Long::sum : Math::max));
        return byRole.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The default names go with the name of the deployment, and those for staging count before anything is staged. */
    public static Set<Route> routes(DeploymentState state, String cloudDomain) {
        if (!state.tenure().held()) {
            return Set.of();
        }
        return Stream.concat(
                        Stream.of(new WebRoleInfo(state.name(), RoleSpec.MAIN_ROLE, List.of(), "")),
                        state.allVersions().flatMap(version -> version.webRoles(state.name(), state.tenancy()).stream()))
                .flatMap(WebRoleInfo::andEndpoints).flatMap(role -> Stream.of(role, role.asStaged()))
                .flatMap(role -> role.allRoutes(cloudDomain).stream()).collect(Collectors.toUnmodifiableSet());
    }

    /** Whether this needs more instances, memory or volumes of its project than the other does. */
    public boolean isLargerThan(Footprint other) {
        Footprint had = other.within(project());
        return instances > had.instances || memoryMib > had.memoryMib
                || VolumeShare.totalMib(volumes, had.volumes) > VolumeShare.totalMib(had.volumes, List.of());
    }

    /** What of it the project has. */
    public Footprint within(String project) {
        return project().equals(project) ? this : new Footprint(tenancy, 0, 0, Set.of(), List.of(), Set.of());
    }
}
