package io.lazuli.support.entity;

import io.lazuli.role.EntityException.Reason;
import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import io.lazuli.support.json.Json;
import io.lazuli.support.link.Reply;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Hands the messages of a queue to the actor of its own instance. An error reply is a failed attempt, because an exception would
 * end the whole instance.
 *
 * @param stopped completes when the instance is to stop
 */
public record ActorFeed(Mailbox mailbox, Json json, CompletableFuture<?> stopped, Waiter waiter) implements QueueRole {

    /** A message that the actor has not begun by then goes back to the queue, where another instance can get it. */
    private static final long MAX_BEGIN_WAIT_MILLIS = 5_000;

    /** How a handler's thread waits. The testkit does that on its own clock. */
    public interface Waiter {
        /** Returns when the event has completed or the time is over. */
        void await(CompletableFuture<?> event, long maxMillis) throws InterruptedException;
    }

    @Override
    public void onMessage(RoleMessage message, RoleContext context) throws InterruptedException, NotBegunException {
        AtomicBoolean claimed = new AtomicBoolean();
        CompletableFuture<Reply> reply = mailbox.offer(message.text().getBytes(StandardCharsets.UTF_8), claimed);
        CompletableFuture<?> turn = CompletableFuture.anyOf(reply, stopped);
        try {
            waiter.await(turn, MAX_BEGIN_WAIT_MILLIS);
        } catch (InterruptedException e) {
            // The next wait throws it again, unless the message is not begun or is answered.
            Thread.currentThread().interrupt();
        }
        if (claimed.compareAndSet(false, true)) {
            throw new NotBegunException(turn);
        }
        // The mailbox limits the wait for an answer. A handler that blocks has no limit, as in a queue role.
        waiter.await(reply, Long.MAX_VALUE);
        Reply.Result result = (Reply.Result) reply.join();
        if (result.failure().equals(Optional.of(Reason.INVALID))) {
            QueueFeed.refuseBase64(message, json);
        }
        result.orThrow();
    }
}
