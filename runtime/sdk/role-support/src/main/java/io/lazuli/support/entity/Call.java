package io.lazuli.support.entity;

import io.lazuli.role.EntityException;
import io.lazuli.support.link.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A command on its way. Equal only to itself.
 *
 * @param deadlineNanos of this node's monotonic clock
 */
public record Call(String key, byte[] command, long deadlineNanos, CompletableFuture<Reply.Result> result) {

    public static Call of(String key, byte[] command, long timeoutMillis, long nowNanos) {
        return new Call(key, command, nowNanos + TimeUnit.MILLISECONDS.toNanos(timeoutMillis), new CompletableFuture<>());
    }

    public long leftMillis(long nowNanos) {
        return TimeUnit.NANOSECONDS.toMillis(deadlineNanos - nowNanos);
    }

    public void fail(EntityException.Reason reason, String why) {
        result.complete(Reply.Result.failed(reason, why));
    }
}
