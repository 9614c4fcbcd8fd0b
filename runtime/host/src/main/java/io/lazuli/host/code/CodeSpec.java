package io.lazuli.host.code;

import io.lazuli.host.InstanceKey;
import io.lazuli.host.RoleKind;
import io.lazuli.host.RoleOptions;
import io.lazuli.host.packages.RoleJars;
import java.util.Map;

/**
 * What one run of an instance needs to know.
 *
 * @param generation of the instance
 * @param interruptAfterMillis from being asked to stop to being interrupted
 * @param memoryMib the role's {@code memory}
 */
public record CodeSpec(
        InstanceKey key, long generation, long run, RoleKind kind, String roleClass, Map<String, String> settings,
        long stopTimeoutMillis, long interruptAfterMillis, RoleJars jars, RoleOptions options, int memoryMib, CodePlace place) {

    public CodeSpec {
        settings = Map.copyOf(settings);
    }
}
