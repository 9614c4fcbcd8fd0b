package io.lazuli.spec.role;

import io.lazuli.kernel.wire.WireMessage;
import java.util.Map;
import java.util.Set;

/**
 * One role of a package as its {@code service.conf} describes it.
 *
 * @param instances 0 to {@value PackageLimits#MAX_INSTANCES_PER_ROLE}
 * @param roleClass empty for a program
 * @param memoryMib the heap of its JVMs, see {@link RoleOptions#ownHeap}; of no effect with isolation {@code node}
 * @param requiredSettings names that must have a value, here or given when deploying
 */
public record RoleManifest(
        String name, RoleKind kind, String roleClass, int instances, Isolation isolation, int memoryMib, long stopTimeoutMillis,
        Map<String, String> settings, Set<String> requiredSettings, RoleOptions options) implements WireMessage {

    public RoleManifest {
        settings = Map.copyOf(settings);
        requiredSettings = Set.copyOf(requiredSettings);
        options = RoleOptions.orNone(options);
    }

    public RoleManifest(
            String name, RoleKind kind, String roleClass, int instances, Isolation isolation, int memoryMib, long stopTimeoutMillis,
            Map<String, String> settings, Set<String> requiredSettings) {
        this(name, kind, roleClass, instances, isolation, memoryMib, stopTimeoutMillis, settings, requiredSettings, RoleOptions.NONE);
    }

    /** The role as it runs if nothing is set by hand. */
    public RoleSpec spec() {
        return new RoleSpec(name, kind, roleClass, isolation, memoryMib, stopTimeoutMillis, settings, instances, options);
    }

    public RoleManifest withOptions(RoleOptions others) {
        return new RoleManifest(
                name, kind, roleClass, instances, isolation, memoryMib, stopTimeoutMillis, settings, requiredSettings, others);
    }
}
