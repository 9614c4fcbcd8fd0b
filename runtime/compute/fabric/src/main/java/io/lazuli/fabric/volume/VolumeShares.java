package io.lazuli.fabric.volume;

import io.lazuli.fabric.api.Holding;
import io.lazuli.fabric.api.VolumeShare;
import io.lazuli.spec.instance.InstanceKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which stored volumes count for a project's quota. Pure. */
public final class VolumeShares {

    private VolumeShares() {}

    /**
     * The result is by deployment. A record learns of a move only at the next start, so the project that holds the name decides.
     *
     * @param arriving a deployment whose volumes count in any case
     */
    public static Map<String, List<VolumeShare>> stored(
            String project, List<Volume> volumes, List<Holding> holdings, Optional<String> arriving) {
        Map<String, String> projects = projectsByDeployment(holdings);
        holdings.stream().filter(one -> one.project().equals(project)).forEach(one -> projects.put(one.name(), project));
        arriving.ifPresent(name -> projects.put(name, project));
        return volumes.stream()
                .filter(volume -> projects.getOrDefault(volume.instance().deployment(), volume.owner().project()).equals(project))
                .collect(Collectors.groupingBy(volume -> volume.instance().deployment(),
                        Collectors.mapping(VolumeShares::of, Collectors.toList())));
    }

    /** What its deployments want, and what is kept without an instance. */
    public static long totalMib(String project, List<Volume> volumes, List<Holding> holdings) {
        Map<String, List<VolumeShare>> wanted = new HashMap<>();
        holdings.stream().filter(one -> one.project().equals(project)).forEach(one -> wanted.put(one.name(), one.volumes()));
        return totalMib(wanted, stored(project, volumes, holdings, Optional.empty()));
    }

    /** Both maps are by deployment. */
    public static long totalMib(Map<String, List<VolumeShare>> wanted, Map<String, List<VolumeShare>> stored) {
        return Stream.concat(wanted.keySet().stream(), stored.keySet().stream()).distinct().mapToLong(name ->
                VolumeShare.totalMib(wanted.getOrDefault(name, List.of()), stored.getOrDefault(name, List.of()))).sum();
    }

    /** The stored bytes of all snapshots by project, as they were last counted. */
    public static Map<String, Long> snapshotBytes(List<Volume> volumes, List<Holding> holdings) {
        Map<String, String> projects = projectsByDeployment(holdings);
        return volumes.stream().filter(volume -> !volume.isDeleted()).collect(Collectors.groupingBy(
                volume -> projects.getOrDefault(volume.instance().deployment(), volume.owner().project()),
                Collectors.summingLong(volume -> volume.history().storedBytes())));
    }

    private static Map<String, String> projectsByDeployment(List<Holding> holdings) {
        Map<String, String> projects = new HashMap<>();
        holdings.stream().filter(one -> one.standing() != Holding.ClaimState.ARRIVING)
                .forEach(one -> projects.put(one.name(), one.project()));
        return projects;
    }

    private static VolumeShare of(Volume volume) {
        InstanceKey instance = volume.instance();
        return VolumeShare.of(instance.role(), volume.mount(), instance.index(), instance.index() + 1);
    }
}
