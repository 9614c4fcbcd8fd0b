package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.VolumeMount;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Makes the roles that share a volume agree on it. */
final class SharedVolumeConf {

    private record Member(RoleManifest role, VolumeMount mount) {}

    private SharedVolumeConf() {}

    /** Gives each shared volume one size, which is the largest that a role names. Images and programs must not share. */
    static List<RoleManifest> unified(SettingsReader top, List<RoleManifest> roles) {
        Map<String, Long> sizes = new HashMap<>();
        roles.stream().flatMap(role -> role.options().volumes().mounts().stream().filter(VolumeMount::shared)
                        .map(mount -> new Member(role, mount)))
                .collect(Collectors.groupingBy(member -> member.mount().name(), TreeMap::new, Collectors.toList()))
                .forEach((name, members) -> {
                    requireSameOwners(top, members);
                    sizes.put(name, members.stream().filter(member -> keysOf(top, member).has(VolumeConf.sizeKey(name)))
                            .mapToLong(member -> member.mount().sizeBytes()).max().orElse(PackageLimits.DEFAULT_VOLUME_BYTES));
                });
        return roles.stream().map(role -> !role.options().volumes().inGroup() ? role
                : role.withOptions(role.options().with("volumes.mounts", role.options().volumes().mounts().stream()
                        .map(mount -> mount.shared() ? mount.withSize(sizes.get(mount.name())) : mount).toList()))).toList();
    }

    private static void requireSameOwners(SettingsReader top, List<Member> members) {
        RoleManifest first = members.getFirst().role();
        for (Member other : members) {
            if (other.role().options().hasImage() != first.options().hasImage()) {
                throw keysOf(top, other).wrong(VolumeConf.sharedKey(other.mount().name()), "the files of an image have other"
                        + " owners than those of a program; give an 'image' to both '" + first.name() + "' and '"
                        + other.role().name() + "', or to neither");
            }
        }
    }

    private static SettingsReader keysOf(SettingsReader top, Member member) {
        return top.under("roles." + member.role().name());
    }
}
