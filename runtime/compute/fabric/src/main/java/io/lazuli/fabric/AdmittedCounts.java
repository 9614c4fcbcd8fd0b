package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.deployment.DeploymentRequest.AutoScale;
import io.lazuli.kernel.Failures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Carries out the scaler's decisions, as far as the quotas of their projects allow. */
record AdmittedCounts(FabricActors actors) {
    /** Gives the refusal of the quota if the role has got fewer instances than it needs, and otherwise an empty text. */
    CompletionStage<String> change(String name, AutoScale wanted) {
        if (wanted.to() < wanted.from()) {
            // The load may be back before a repetition arrives.
            return refusal(actors.changeOnce(name, wanted));
        }
        return refusal(actors.change(name, wanted)).thenCompose(problem -> problem.isEmpty()
                ? CompletableFuture.completedStage("")
                : greatest(name, wanted, wanted.from(), wanted.to())
                        .thenCompose(count -> count == wanted.from() ? CompletableFuture.completedStage("")
                                : refusal(actors.change(name, capped(wanted, count))))
                        .thenApply(again -> problem));
    }

    /** A binary search between a count that is admitted and one that is refused. */
    private CompletionStage<Integer> greatest(String name, AutoScale wanted, int admitted, int refused) {
        int middle = (admitted + refused) / 2;
        return middle == admitted ? CompletableFuture.completedStage(admitted)
                : refusal(actors.check(name, capped(wanted, middle))).thenCompose(problem -> problem.isEmpty()
                        ? greatest(name, wanted, middle, refused) : greatest(name, wanted, admitted, middle));
    }

    private static AutoScale capped(AutoScale wanted, int count) {
        return new AutoScale(wanted.role(), wanted.from(), count, wanted.reason() + "; the project's quota allows only " + count);
    }

    private static CompletionStage<String> refusal(CompletionStage<?> request) {
        return request.thenApply(done -> "").exceptionallyCompose(failure ->
                Failures.cause(failure) instanceof FabricException known && known.code() == FabricErrorCode.QUOTA_EXCEEDED
                        ? CompletableFuture.completedStage(known.getMessage()) : CompletableFuture.failedStage(failure));
    }
}
