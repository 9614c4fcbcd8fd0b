package io.lazuli.spec.conf;

import io.lazuli.spec.role.Components;
import io.lazuli.spec.role.RoleSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Compares roles by the table. Pure. */
public final class RoleComparison {

    private static final List<RoleKey<?>> IN_PLACE =
            RoleKeyTable.ROWS.stream().filter(key -> key.has(RoleKey.Trait.IN_PLACE) && key.field().isPresent()).toList();

    private RoleComparison() {}

    /** What {@code diff} shows of a role, by key. It leaves out what the package does not say. */
    public static Map<String, String> values(RoleSpec role) {
        Map<String, String> values = new HashMap<>();
        RoleKeyTable.ROWS.forEach(key -> values.putAll(key.shown(role)));
        return values;
    }

    /** Whether an instance of the one would do as an instance of the other. */
    public static boolean runAlike(RoleSpec one, RoleSpec other) {
        return one.name().equals(other.name()) && (one.equals(other) || ofInstances(one).equals(ofInstances(other)));
    }

    /**
     * Whether the role's instances go on in a version of another package. An image takes only its mounted files from the package,
     * and their digest is in its options. It has to stop for a job that migrates its volumes, unless these are of a group.
     */
    public static boolean outlivesPackage(RoleSpec role, List<RoleSpec> next) {
        return role.options().hasImage() && next.stream().anyMatch(other -> runAlike(role, other))
                && (role.inGroup() || next.stream().noneMatch(
                        job -> job.options().beforeUpdate() > 0 && job.options().volumes().ownerRole().equals(role.name())));
    }

    private static RoleSpec ofInstances(RoleSpec role) {
        RoleSpec rest = role;
        for (RoleKey<?> key : IN_PLACE) {
            RoleKey.Field field = key.field().orElseThrow();
            rest = key.differsFromDefault(rest) ? Components.with(rest, field.path(), field.defaultValue()) : rest;
        }
        return rest;
    }
}
