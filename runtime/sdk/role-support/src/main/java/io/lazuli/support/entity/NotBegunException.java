package io.lazuli.support.entity;

import java.util.concurrent.CompletableFuture;

/** An actor has not begun a message of its queue, and never will. The message goes back without using an attempt. */
public final class NotBegunException extends Exception {

    private final transient CompletableFuture<?> turn;

    NotBegunException(CompletableFuture<?> turn) {
        super("the actor has not begun the message", null, false, false);
        this.turn = turn;
    }

    /**
     * Completes when the actor would have begun the message, or when the instance stops. The handler takes no other message
     * until then, so that a busy actor leaves the queue to the others.
     */
    public CompletableFuture<?> turn() {
        return turn;
    }
}
