package io.lazuli.fabric.scaler;

import io.lazuli.fabric.api.Backlogs;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** For controllers in tests whose roles have no rule. */
public final class IdleScaler {
    public static final Scaler.Surroundings SURROUNDINGS = new Scaler.Surroundings(
            Backlogs.NONE, () -> CompletableFuture.completedStage(List.of()),
            (name, decision) -> CompletableFuture.failedStage(new AssertionError("no role has a rule")));

    private IdleScaler() {}
}
