package io.lazuli.security.identity;

import io.lazuli.kernel.Failures;
import io.lazuli.security.RefusedException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** A node's copy of the directory may be seconds old. So nobody is refused before the newest state has been asked for. */
public final class SecondLook {

    private SecondLook() {}

    /**
     * The result is complete at once if {@code current} is and the judge accepts it. Otherwise it completes on any thread.
     *
     * @param judge throws {@link RefusedException} to refuse. It may be called twice
     */
    public static <S, T> CompletableFuture<T> judge(
            CompletableFuture<S> current, Supplier<CompletableFuture<S>> newest, Function<S, T> judge) {
        CompletableFuture<T> first = current.thenApply(judge);
        if (first.isDone() && !first.isCompletedExceptionally()) {
            return first;
        }
        return first.exceptionallyCompose(
                failure -> isRefusal(failure) ? newest.get().thenApply(judge) : CompletableFuture.failedFuture(failure));
    }

    /** Whether it says no to the caller. Any other failure says that this node cannot tell. */
    public static boolean isRefusal(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        return cause instanceof RefusedException
                || cause instanceof IdentityException identity && identity.reason() == IdentityException.Reason.REFUSED;
    }
}
