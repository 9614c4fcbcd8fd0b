package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.Overrides;
import io.lazuli.spec.conf.RoleComparison;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.instance.VolumeVersion;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A package with its settings, as instances run it.
 *
 * @param roles with the overrides applied
 * @param firstGeneration of instances that were never updated or restarted
 * @param generations by {@code role}, the revision that last changed it; by {@code role/index}, that of a later restart
 * @param endedNodes by {@code role/index}, which nodes the instance's generation has ended, in that order
 */
public record Version(
        int number, String packageDigest, List<RoleSpec> roles, Overrides overrides, long firstGeneration,
        Map<String, Long> generations, Map<String, List<EndedNode>> endedNodes) {

    public Version {
        roles = List.copyOf(roles);
        generations = Map.copyOf(generations);
        endedNodes = Map.copyOf(endedNodes);
    }

    public Optional<RoleSpec> role(String name) {
        return roles.stream().filter(role -> role.name().equals(name)).findFirst();
    }

    public List<DatabaseRef> databases() {
        return RoleSpec.databasesOf(roles);
    }

    /** The jobs that must succeed, in this order, before an instance of this version starts. */
    public List<RoleSpec> beforeUpdate() {
        return roles.stream().filter(role -> role.options().beforeUpdate() > 0)
                .sorted(Comparator.comparingInt(role -> role.options().beforeUpdate())).toList();
    }

    /** The roles with instances that the first so many of those jobs wait for, also through other roles. */
    Set<String> awaitedByJobs(int count) {
        Set<String> awaited = new HashSet<>();
        Deque<RoleSpec> open = new ArrayDeque<>(beforeUpdate().stream().limit(count).toList());
        while (!open.isEmpty()) {
            for (String name : open.poll().options().image().dependencies()) {
                role(name).filter(role -> role.kind() != RoleKind.JOB && awaited.add(name)).ifPresent(open::add);
            }
        }
        return awaited;
    }

    /** Its roles that listen, served by its own instances. Commands to entities are passed on by those of any version. */
    public List<WebRoleInfo> webRoles(String deployment, Tenancy tenancy) {
        return roles.stream().filter(role -> role.options().listens(role.kind())).map(role -> new WebRoleInfo(
                deployment, role.name(), role.options().routes(), "", false,
                role.kind() == RoleKind.ENTITY ? List.of() : List.of(roleGeneration(role.name())), role.kind() == RoleKind.ENTITY,
                role.options().entity().httpCommands()).withSignIn(role.options().identity().signIn())
                .withPolicy(role.gatewayPolicy(roles, packageDigest))
                .withExposure(Exposure.of(tenancy, role.kind(), role.options()))).toList();
    }

    boolean needsRoleSecret() {
        return needsRoleSecret(spec());
    }

    /** Whether calls between its roles must pass a sign-in or a password. */
    static boolean needsRoleSecret(VersionSpec version) {
        return version.overrides().password().isPresent()
                || version.roles().stream().anyMatch(role -> role.options().hasSignIn());
    }

    /** As a predecessor, of which a successor keeps the instances of these roles at most. */
    Version withOnly(List<RoleSpec> some) {
        return new Version(number, packageDigest, some, overrides, firstGeneration, generations, endedNodes);
    }

    /** In the order of role and index. Jobs have none. */
    List<DesiredCopy> copies(String deployment) {
        List<DesiredCopy> copies = new ArrayList<>();
        for (RoleSpec role : roles) {
            RoleOptions options = role.options().withoutGatewayPolicy().withEndpointRoutes(name -> List.of())
                    .withRoutes(role.options().routes().stream().limit(Route.MAX_PER_INSTANCE).toList());
            for (int index = 0; role.kind() != RoleKind.JOB && index < role.instances(); index++) {
                InstanceSpec spec = new InstanceSpec(
                        new InstanceKey(deployment, role.name(), index), generation(role.name(), index), packageDigest,
                        role.kind(), role.roleClass(), role.isolation(), role.settings(), role.stopTimeoutMillis(),
                        role.memoryMib(), options, roleGeneration(role.name()))
                        .withSecrets(role.secrets())
                        .withVolumeVersion(role.ownVolumes().isEmpty() ? VolumeVersion.NONE
                                : new VolumeVersion(number, 0, false));
                copies.add(new DesiredCopy(spec, number, DesiredCopy.Use.PRIMARY, false, endedNodes(role.name(), index)));
            }
        }
        return copies;
    }

    long roleGeneration(String role) {
        return generations.getOrDefault(role, 0L);
    }

    long generation(String role, int index) {
        return generations.getOrDefault(id(role, index), generations.getOrDefault(role, firstGeneration));
    }

    List<EndedNode> endedNodes(String role, int index) {
        return endedNodes.getOrDefault(id(role, index), List.of());
    }

    /**
     * The version after this one. Roles that run the same keep their generations, and so their instances.
     *
     * @param staged whether its web roles run beside these, and need instances of their own in any case
     */
    Version successor(int nextNumber, VersionSpec next, boolean staged, long revision) {
        Set<String> kept = next.roles().stream()
                .filter(role -> !(staged && role.kind() == RoleKind.WEB))
                .filter(role -> role(role.name()).filter(old -> RoleComparison.runAlike(role, old))
                        .filter(old -> packageDigest.equals(next.packageDigest())
                                || RoleComparison.outlivesPackage(old, next.roles()))
                        .isPresent())
                .map(RoleSpec::name).collect(Collectors.toSet());
        Map<String, Long> nextGenerations = ofRoles(generations, kept);
        next.roles().stream().map(RoleSpec::name).filter(role -> !kept.contains(role))
                .forEach(role -> nextGenerations.put(role, revision));
        return new Version(nextNumber, next.packageDigest(), next.roles(), next.overrides(), firstGeneration, nextGenerations,
                ofRoles(endedNodes, kept));
    }

    private static <T> Map<String, T> ofRoles(Map<String, T> byId, Set<String> roles) {
        Map<String, T> kept = new HashMap<>(byId);
        kept.keySet().removeIf(id -> !roles.contains(id.split("/", 2)[0]));
        return kept;
    }

    public VersionSpec spec() {
        return new VersionSpec(packageDigest, roles, overrides);
    }

    /** What its code has done before does not count against the swap. */
    Version swappedIn(int other) {
        return new Version(other, packageDigest, roles, overrides, firstGeneration, generations, Map.of());
    }

    Version withOverrides(Overrides others) {
        return new Version(number, packageDigest, roles, others, firstGeneration, generations, endedNodes);
    }

    Version scaled(Map<String, Integer> counts) {
        List<RoleSpec> scaled =
                roles.stream().map(role -> role.withInstances(counts.getOrDefault(role.name(), role.instances()))).toList();
        Overrides own = Overrides.ofCounts(counts).filter((role, property) -> role(role).isPresent());
        return new Version(number, packageDigest, scaled, overrides.and(own), firstGeneration, generations, endedNodes);
    }

    Version restarted(String role, int index, long revision) {
        Map<String, Long> changed = new HashMap<>(generations);
        changed.put(id(role, index), revision);
        Map<String, List<EndedNode>> others = new HashMap<>(endedNodes);
        others.remove(id(role, index));
        return new Version(number, packageDigest, roles, overrides, firstGeneration, changed, others);
    }

    Version withEndedNode(String role, int index, EndedNode node) {
        Map<String, List<EndedNode>> changed = new HashMap<>(endedNodes);
        changed.put(id(role, index), Stream.concat(endedNodes(role, index).stream(), Stream.of(node)).toList());
        return new Version(number, packageDigest, roles, overrides, firstGeneration, generations, changed);
    }

    private static String id(String role, int index) {
        return role + "/" + index;
    }
}
