package io.lazuli.support.persistence;

import io.lazuli.support.link.Endpoint;
import io.lazuli.support.link.JournalRequest.JournalId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** The journals of one run of an actor role, or of one copy of an entity. */
public final class PersistenceScope {

    private final Endpoint node;
    private final long copy;
    private final PayloadCodec payloads;
    private final Executor executor;
    private CompletionStage<?> lastTurn = CompletableFuture.completedFuture(null);

    /**
     * @param copy 0 for an actor role
     * @param executor may run the role's code, such as the constructors of its events
     */
    public PersistenceScope(Endpoint node, long copy, PayloadCodec payloads, Executor executor) {
        this.node = node;
        this.copy = copy;
        this.payloads = payloads;
        this.executor = executor;
    }

    /** Runs tasks in their order. Persistent actors wait for their replies, which bounds the tasks. */
    synchronized void inTurn(Runnable task) {
        lastTurn = lastTurn.handleAsync((done, failure) -> {
            task.run();
            return null;
        }, executor);
    }

    JournalId id(String persistenceId) {
        return new JournalId(persistenceId, copy);
    }

    Endpoint node() {
        return node;
    }

    PayloadCodec payloads() {
        return payloads;
    }

    Executor executor() {
        return executor;
    }
}
