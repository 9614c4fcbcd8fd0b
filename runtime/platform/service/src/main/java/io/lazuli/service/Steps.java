package io.lazuli.service;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for the steps of a node's start and end. */
public final class Steps {

    private static final Logger LOG = LoggerFactory.getLogger(Steps.class);

    private Steps() {}

    /**
     * Blocks.
     *
     * @param what is being started, such as "the gateway"
     * @throws NodeStartException if the step fails or takes longer
     */
    public static <T> T await(CompletionStage<T> step, long timeoutMillis, String what) {
        try {
            return step.toCompletableFuture().get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeStartException("interrupted while starting " + what);
        } catch (ExecutionException e) {
            throw new NodeStartException("cannot start " + what + ": " + NodeStartException.rootOf(e).getMessage());
        } catch (TimeoutException e) {
            throw new NodeStartException(what + " did not start within " + timeoutMillis + " ms");
        }
    }

    /** Completes when a step of the end has, and logs its failure. */
    public static CompletionStage<Done> logged(CompletionStage<?> step) {
        return step.handle((value, failure) -> {
            if (failure != null) {
                LOG.warn("a part of the node did not end in order", failure);
            }
            return Done.getInstance();
        });
    }

    /** Logs a failure, so that the other parts are closed too. */
    public static void close(AutoCloseable part) {
        try {
            part.close();
        } catch (Exception e) {
            LOG.warn("a part of the node did not close", e);
        }
    }
}
