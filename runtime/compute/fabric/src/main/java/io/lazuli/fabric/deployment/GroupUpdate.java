package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an update does to the roles that share volumes. They change versions together, because a volume has only one. Pure. */
public final class GroupUpdate {

    private final Version current;
    private final Update update;
    private final Set<String> roles = new HashSet<>();

    public GroupUpdate(Version current, Update update) {
        this.current = current;
        this.update = update;
        Version target = update.target();
        Set<String> shared = rolesOf(current, target).flatMap(role -> role.ownVolumes().stream()).filter(VolumeMount::shared)
                .map(VolumeMount::name).collect(Collectors.toSet());
        rolesOf(current, target).filter(role -> !shared.isEmpty() && (role.inGroup()
                        || !volumesAmong(shared, current, role.name()).equals(volumesAmong(shared, target, role.name()))))
                .forEach(role -> roles.add(role.name()));
    }

    private static Stream<RoleSpec> rolesOf(Version one, Version other) {
        return Stream.concat(one.roles().stream(), other.roles().stream());
    }

    private static List<String> volumesAmong(Set<String> names, Version version, String role) {
        return version.role(role).stream().flatMap(found -> found.ownVolumes().stream()).map(VolumeMount::name)
                .filter(names::contains).toList();
    }

    /** Whether a member is added, removed or changed. */
    static boolean changesMember(Version current, Version target) {
        return rolesOf(current, target).filter(RoleSpec::inGroup).anyMatch(role -> !goesOn(role.name(), current, target));
    }

    private static boolean goesOn(String role, Version current, Version target) {
        return current.role(role).isPresent() && target.role(role).isPresent()
                && current.roleGeneration(role) == target.roleGeneration(role);
    }

    /** The members of both versions, and the roles that may give a shared volume its files or get them from it. */
    Set<String> roles() {
        return roles;
    }

    /** Whether no member goes on. */
    boolean replacesGroup() {
        return !roles.isEmpty() && update.cause() != Cause.STAGE
                && roles.stream().noneMatch(role -> goesOn(role, current, update.target()));
    }

    /** Whether the group stops before the jobs, because these need its new version or its volumes. */
    boolean stopsForJobs() {
        Version target = update.target();
        return replacesGroup() && update.needsMigration(current) && (target.beforeUpdate().stream().anyMatch(this::usesVolumes)
                || target.awaitedByJobs(Integer.MAX_VALUE).stream().anyMatch(roles::contains));
    }

    private boolean usesVolumes(RoleSpec job) {
        return job.inGroup() || roles.contains(job.options().volumes().ownerRole());
    }

    /** Whether the volumes belong to the roles of the target now. */
    boolean hasSwitched() {
        return update.cause() != Cause.STAGE && !(update.stage() == UpdateStage.REVERTING && update.step() == 0)
                && (!update.isBeforeSteps() || !replacesGroup() || stopsForJobs());
    }

    /** Whether the former members have to end now. */
    boolean endsFormerGroup() {
        return replacesGroup() && hasSwitched();
    }

    /** Whether a run of this role must end, or wait for the end of the update. */
    public boolean endsRunsOf(RoleSpec role) {
        return usesVolumes(role) && endsFormerGroup();
    }
}
