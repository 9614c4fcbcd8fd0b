package io.lazuli.support.link;

/** What a node asks of role code. Each start of a key has a new number, and neither side knows a copy that has ended. */
public sealed interface CopyRequest extends Request {

    /** The only copy of an actor role's instance. */
    long ACTOR = 0;

    long copy();

    /** Starts a copy. Answered with {@link Reply.Ended} when it has ended. */
    record Activate(long copy, String key) implements CopyRequest {}

    /** Answered with a {@link Reply.Result} or {@link Reply.Skipped}. */
    record Deliver(long copy, byte[] command, long timeoutMillis) implements CopyRequest {}

    /** Has the commands answered whose time is over, even if the copy is blocked. */
    record Expire(long copy) implements CopyRequest {}

    /** @param now false to finish the commands and writes at hand first */
    record Passivate(long copy, boolean now) implements CopyRequest {}
}
