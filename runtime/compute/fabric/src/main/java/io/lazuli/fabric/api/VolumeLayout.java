package io.lazuli.fabric.api;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The roles that decide now who has which volume of a deployment. Pure.
 *
 * @param roles of one version; none unless the deployment is active
 * @param version the number of that version
 * @param updating whether an update is under way, which may yet be undone
 */
public record VolumeLayout(
        String deployment, String project, long createdAtMillis, List<RoleSpec> roles, int version, boolean updating) {

    /** Of a version after all that have run. */
    public VolumeLayout(String deployment, String project, long createdAtMillis, List<RoleSpec> roles, boolean updating) {
        this(deployment, project, createdAtMillis, roles, Integer.MAX_VALUE, updating);
    }

    /** A role with its mount of a shared volume. */
    public record Member(RoleSpec role, VolumeMount mount) {}

    /** The roles that share this volume, in the order of their start. Of those that start together, writers come first. */
    public List<Member> members(String volume) {
        Map<String, Integer> depths = new HashMap<>();
        return roles.stream().flatMap(role -> role.ownVolume(volume, true).map(mount -> new Member(role, mount)).stream())
                .sorted(Comparator.comparingInt((Member member) -> depth(member.role(), depths))
                        .thenComparing(member -> member.mount().readOnly()).thenComparing(member -> rank(member.role()))
                        .thenComparing(member -> member.role().name())).toList();
    }

    /** The length of the longest chain of roles that it waits for. */
    private int depth(RoleSpec role, Map<String, Integer> known) {
        if (!known.containsKey(role.name())) {
            known.put(role.name(), role.options().image().dependencies().stream().flatMap(name -> role(name).stream())
                    .mapToInt(other -> depth(other, known) + 1).max().orElse(0));
        }
        return known.get(role.name());
    }

    /** The jobs of an update start before the instances, and other jobs after them. */
    private static int rank(RoleSpec role) {
        return role.options().beforeUpdate() > 0 ? 0 : role.kind() == RoleKind.JOB ? 2 : 1;
    }

    public SortedSet<String> sharedNames() {
        return roles.stream().flatMap(role -> role.ownVolumes().stream()).filter(VolumeMount::shared).map(VolumeMount::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public Optional<RoleSpec> role(String name) {
        return roles.stream().filter(role -> role.name().equals(name)).findAny();
    }

    /** Whether a role has this volume of that instance or group. The number of instances does not matter. */
    public boolean declares(InstanceKey owner, String volume) {
        return owner.isGroup() ? sharedNames().contains(volume)
                : role(owner.role()).flatMap(role -> role.ownVolume(volume, false)).isPresent();
    }

    /** The instances that have a volume of this name for themselves. A role without instances counts with its first. */
    public List<InstanceKey> ownersOf(String volume) {
        return roles.stream().filter(role -> role.ownVolume(volume, false).isPresent())
                .flatMap(role -> IntStream.range(0, Math.max(1, role.instances()))
                        .mapToObj(index -> new InstanceKey(deployment, role.name(), index))).toList();
    }
}
