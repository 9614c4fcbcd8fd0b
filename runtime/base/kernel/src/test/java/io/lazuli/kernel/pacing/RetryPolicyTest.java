package io.lazuli.kernel.pacing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class RetryPolicyTest {

    private final RetryPolicy policy = new RetryPolicy(3, Backoff.linear(1, 1), IllegalStateException.class::isInstance);
    private int attempts;

    @Test
    void aTemporaryFailureIsRepeatedUpToTheLimit() throws InterruptedException {
        assertEquals(3, policy.call(() -> failUntil(3, new IllegalStateException())));

        attempts = 0;
        assertThrows(IllegalStateException.class, () -> policy.call(() -> failUntil(4, new IllegalStateException())));
        assertEquals(3, attempts);
    }

    @Test
    void anotherFailureIsThrownAtOnce() {
        assertThrows(IllegalArgumentException.class, () -> policy.call(() -> failUntil(2, new IllegalArgumentException())));
    }

    @Test
    void anInterruptEndsTheAttemptsAndStaysSet() {
        Thread.currentThread().interrupt();

        CompletionException thrown = assertThrows(CompletionException.class,
                () -> policy.callUnchecked(() -> failUntil(2, new IllegalStateException())));

        assertTrue(Thread.interrupted());
        assertInstanceOf(InterruptedException.class, thrown.getCause());
    }

    private int failUntil(int attempt, RuntimeException failure) {
        if (++attempts < attempt) {
            throw failure;
        }
        return attempts;
    }
}
