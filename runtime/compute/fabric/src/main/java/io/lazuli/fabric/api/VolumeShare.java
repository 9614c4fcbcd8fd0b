package io.lazuli.fabric.api;

import io.lazuli.spec.role.VolumeMount;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One volume of the instances {@code firstIndex} to {@code endIndex - 1} of a role, as it counts for the project's quota. */
public record VolumeShare(String role, String name, int firstIndex, int endIndex, long sizeMib) {

    private static final long MIB = 1 << 20;

    public static VolumeShare of(String role, VolumeMount mount, int firstIndex, int endIndex) {
        return new VolumeShare(role, mount.name(), firstIndex, endIndex, Math.ceilDiv(mount.sizeBytes(), MIB));
    }

    /** Of one deployment. A volume that several shares name counts once, with its largest size. */
    public static long totalMib(List<VolumeShare> wanted, List<VolumeShare> stored) {
        Map<String, Long> byVolume = new HashMap<>();
        Stream.concat(wanted.stream(), stored.stream()).forEach(share -> IntStream.range(share.firstIndex, share.endIndex)
                .forEach(index -> byVolume.merge(share.role + "/" + index + "/" + share.name, share.sizeMib, Math::max)));
        return byVolume.values().stream().mapToLong(Long::longValue).sum();
    }
}
