package io.lazuli.storage.partition.transfer;

import io.lazuli.kernel.Failures;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Waits on a virtual thread for what has a time limit of its own. */
final class Blocking {

    private Blocking() {}

    /** Throws the cause of a failure itself. */
    static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw Failures.cause(e) instanceof RuntimeException cause ? cause : e;
        }
    }
}
