package io.lazuli.host.code;

import io.lazuli.host.InstanceKey;
import io.lazuli.host.RoleKind;
import io.lazuli.host.RoleOptions;
import io.lazuli.host.packages.RoleJars;
import java.util.List;
import java.util.Map;

/**
 * What one run of an instance needs to know.
 *
 * @param generation of the instance
 * @param interruptAfterMillis from being asked to stop to being interrupted
 * @param memoryMib the role's {@code memory}
 * @param arguments of a job
 */
public record CodeSpec(
        InstanceKey key, long generation, long run, RoleKind kind, String roleClass, Map<String, String> settings,
        long stopTimeoutMillis, long interruptAfterMillis, RoleJars jars, RoleOptions options, int memoryMib, CodePlace place,
        List<String> arguments) {

    public CodeSpec {
        settings = Map.copyOf(settings);
        arguments = List.copyOf(arguments);
    }

    public CodeSpec(
            InstanceKey key, long generation, long run, RoleKind kind, String roleClass, Map<String, String> settings,
            long stopTimeoutMillis, long interruptAfterMillis, RoleJars jars, RoleOptions options, int memoryMib,
            CodePlace place) {
        this(key, generation, run, kind, roleClass, settings, stopTimeoutMillis, interruptAfterMillis, jars, options, memoryMib,
                place, List.of());
    }

    /** How long work may go on after a stop. The rest of the stop timeout is left for interrupts and for cleaning up. */
    long graceMillis() {
        return stopTimeoutMillis - Math.min(interruptAfterMillis, stopTimeoutMillis / 2);
    }

    /** The id that the code sees. A worker's code that runs as a job must not get the id of one of its instances. */
    public String instanceId() {
        return kind == RoleKind.JOB ? key.deployment() + "/" + key.role() + "/run-" + key.index() : key.toString();
    }
}
