package io.lazuli.kernel;

import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** For virtual threads that call the cloud's services. Never for actors and event loops. */
public final class Blocking {
    /** Longer than the services' own time limits. */
    public static final long MAX_WAIT_SECONDS = 60;

    private Blocking() {}

    /** Throws what the call has failed with. A time-out or an interrupt comes as the cause of a {@link CompletionException}. */
    public static <T> T await(CompletionStage<T> call) {
        try {
            return call.toCompletableFuture().get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        } catch (ExecutionException | TimeoutException e) {
            throw Failures.unchecked(Failures.cause(e));
        }
    }

    /** An interrupt comes as the cause of a {@link CompletionException}. */
    public static void sleep(Duration duration) {
        try {
            Thread.sleep(duration);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }
}
