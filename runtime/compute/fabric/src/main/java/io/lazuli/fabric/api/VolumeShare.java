package io.lazuli.fabric.api;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.VolumeMount;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One volume of the instances {@code firstIndex} to {@code endIndex - 1} of a role, as it counts for the project's quota.
 *
 * @param sameAsRole whose first instance has this shared volume before or after an update; otherwise empty
 */
public record VolumeShare(String role, String name, int firstIndex, int endIndex, long sizeMib, String sameAsRole) {

    private static final long MIB = 1 << 20;

    public VolumeShare {
        // A node of an earlier version sends none.
        sameAsRole = Objects.requireNonNullElse(sameAsRole, "");
    }

    public static VolumeShare of(String role, VolumeMount mount, int firstIndex, int endIndex) {
        return new VolumeShare(role, mount.name(), firstIndex, endIndex, Math.ceilDiv(mount.sizeBytes(), MIB), "");
    }

    public static VolumeShare shared(VolumeMount mount, String sameAsRole) {
        return new VolumeShare(InstanceKey.GROUP_ROLE, mount.name(), 0, 1, Math.ceilDiv(mount.sizeBytes(), MIB), sameAsRole);
    }

    /** Of one deployment. A volume that several shares name counts once, with its largest size. */
    public static long totalMib(List<VolumeShare> wanted, List<VolumeShare> stored) {
        Map<String, String> aliases = new HashMap<>();
        wanted.forEach(share -> aliases.put(share.sameAsRole + "/0/" + share.name, share.nameAt(0)));
        Map<String, Long> byVolume = new HashMap<>();
        Stream.concat(wanted.stream(), stored.stream()).forEach(share -> IntStream.range(share.firstIndex, share.endIndex)
                .mapToObj(share::nameAt)
                .forEach(volume -> byVolume.merge(aliases.getOrDefault(volume, volume), share.sizeMib, Math::max)));
        return byVolume.values().stream().mapToLong(Long::longValue).sum();
    }

    private String nameAt(int index) {
        return role + "/" + index + "/" + name;
    }
}
