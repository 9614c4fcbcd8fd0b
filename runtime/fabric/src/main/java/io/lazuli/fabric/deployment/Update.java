package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateStage;

/**
 * The way from the current version to another one.
 *
 * @param step as {@link Rollout} numbers them. Rolling, its instances are being replaced; paused, they are replaced;
 *     reverting, they are being put back
 */
public record Update(HistoryEntry.Cause cause, Version target, UpdatePolicy policy, UpdateStage stage, int step) {

    Update at(UpdateStage otherStage, int otherStep) {
        return new Update(cause, target, policy, otherStage, otherStep);
    }

    Update withTarget(Version other) {
        return new Update(cause, other, policy, stage, step);
    }

    /** Its number of domains has passed, so it does not pause again. */
    Update withoutPause() {
        return new Update(cause, target, new UpdatePolicy(0, policy.minReadyMillis(), policy.healthTimeoutMillis()), stage, step);
    }
}
