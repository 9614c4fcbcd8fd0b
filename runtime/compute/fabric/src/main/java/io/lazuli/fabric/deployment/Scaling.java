package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.deployment.DeploymentReply.Refused;
import io.lazuli.spec.conf.PackageLimits;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Which instance counts a deployment may be given; the one place that knows, for deploying as for scaling. */
public final class Scaling {

    /** The refusal if a count names no role of the deployment or is out of range (0 to {@code maxInstancesPerRole}). */
    public static Optional<Refused> check(String deployment, List<RoleSpec> roles, Map<String, Integer> counts, int maxInstancesPerRole) {
        if (counts.size() > roles.size()) {
            return Optional.of(unknownRole(deployment, roles, counts));
        }
        for (Map.Entry<String, Integer> count : new TreeMap<>(counts).entrySet()) {
            if (roles.stream().noneMatch(role -> role.name().equals(count.getKey()))) {
                return Optional.of(unknownRole(deployment, roles, counts));
            }
            if (count.getValue() != 0 && roles.stream().anyMatch(role -> role.name().equals(count.getKey()) && role.kind() == RoleKind.JOB)) {
                return Optional.of(new Refused(FabricErrorCode.INVALID_COUNT, "role '" + count.getKey()
                        + "' is a job and has no number of instances; 'lazuli run " + deployment + "/" + count.getKey() + "' starts it"));
            }
            if (count.getValue() < 0 || count.getValue() > maxInstancesPerRole) {
                return Optional.of(new Refused(FabricErrorCode.INVALID_COUNT, "role '" + count.getKey()
                        + "' can have 0 to " + maxInstancesPerRole + " instances, not " + count.getValue()));
            }
        }
        long volumes = roles.stream().filter(RoleSpec::inGroup).flatMap(role -> role.ownVolumes().stream()
                .flatMap(mount -> mount.shared() ? Stream.of(mount.name())
                        : IntStream.range(0, counts.getOrDefault(role.name(), role.instances()))
                                .mapToObj(index -> role.name() + "/" + index + "/" + mount.name()))).distinct().count();
        return volumes <= PackageLimits.MAX_VOLUMES_PER_GROUP ? Optional.empty()
                : Optional.of(new Refused(FabricErrorCode.INVALID_COUNT, "the roles that share volumes can have "
                        + PackageLimits.MAX_VOLUMES_PER_GROUP + " volumes with those of their instances, not " + volumes
                        + "; run fewer instances, or take volumes away with --no-volume"));
    }

    private static Refused unknownRole(String deployment, List<RoleSpec> roles, Map<String, Integer> counts) {
        List<String> known = roles.stream().map(RoleSpec::name).sorted().toList();
        String unknown = counts.keySet().stream().filter(name -> !known.contains(name)).sorted().findFirst().orElseThrow();
        return new Refused(FabricErrorCode.ROLE_NOT_FOUND,
                "deployment '" + deployment + "' has no role '" + unknown + "'; it has " + String.join(", ", known));
    }

    private Scaling() {}
}
