package io.lazuli.cli.overview;

import com.fasterxml.jackson.annotation.JsonValue;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi.Instance;
import io.lazuli.api.fabric.UpdateApi.History;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** How a deployment stands, in one word. The first that applies counts. */
enum DeploymentState {
    REMOVING,
    STOPPED,
    /** Its versions or its instances cannot be read. */
    UNKNOWN,
    /** An update waits for a person. */
    PAUSED,
    UPDATING,
    /** An instance crashes, is unhealthy or cannot be reached, or no version has come up. */
    FAILING,
    /** An instance has no node yet. */
    PENDING,
    STARTING,
    MAINTENANCE,
    /** It needs no instance now: it has only jobs, or is scaled to zero. */
    IDLE,
    RUNNING;

    private static final Set<String> FAILING_INSTANCE = Set.of("Cycling", "Failed", "Unhealthy", "Unreachable");
    private static final int MIN_RESTARTS_OF_A_LOOP = 2;
    private static final long STABLE_AFTER_MILLIS = 60_000;

    /** @param instances of its live version */
    static DeploymentState of(Deployment deployment, Optional<History> history, Optional<List<Instance>> instances,
            long nowMillis) {
        if (deployment.removing()) {
            return REMOVING;
        }
        if (Boolean.TRUE.equals(deployment.stopped())) {
            return STOPPED;
        }
        if (history.isEmpty() || instances.isEmpty()) {
            return UNKNOWN;
        }
        if (history.get().update() != null) {
            return history.get().update().stage().equals("paused") ? PAUSED : UPDATING;
        }
        if (history.get().current() == 0
                || instances.get().stream().anyMatch(one -> isFailing(one) || isCrashLooping(one, nowMillis))) {
            return FAILING;
        }
        if (deployment.roles().stream().anyMatch(role -> role.ready() < role.instances())) {
            return instances.get().stream().anyMatch(instance -> instance.state().equals("Pending")) ? PENDING : STARTING;
        }
        if (Boolean.TRUE.equals(deployment.maintenance())) {
            return MAINTENANCE;
        }
        return deployment.roles().stream().allMatch(role -> role.instances() == 0) ? IDLE : RUNNING;
    }

    /** An instance that crashes again and again is Starting for a part of the time. */
    private static boolean isFailing(Instance instance) {
        return FAILING_INSTANCE.contains(instance.state())
                || (instance.state().equals("Starting") && instance.restartCount() > 0 && !instance.lastError().isEmpty());
    }

    /** An instance that crashes some seconds after each start is Ready for most of the time. */
    static boolean isCrashLooping(Instance instance, long nowMillis) {
        return hasJustCrashed(instance, nowMillis) && instance.restartCount() >= MIN_RESTARTS_OF_A_LOOP;
    }

    /** It is Ready again, but has not run long enough to show that it stays so. */
    static boolean hasJustCrashed(Instance instance, long nowMillis) {
        return instance.state().equals("Ready") && instance.restartCount() > 0
                && !instance.lastError().isEmpty() && nowMillis - instance.sinceMillis() < STABLE_AFTER_MILLIS;
    }

    @JsonValue
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
