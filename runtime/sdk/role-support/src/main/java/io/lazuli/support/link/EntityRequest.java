package io.lazuli.support.link;

/** What role code asks of its node about entities. Commands are JSON. */
public sealed interface EntityRequest extends Request {

    /** Answered with a {@link Reply.Result}. @param key of an actor role, the index */
    record Call(String role, String key, byte[] command, long timeoutMillis) implements EntityRequest {}

    /** This run takes commands from now on. */
    record Serve() implements EntityRequest {}

    /** This run is to stop. Answered when it has no keys any more. */
    record Drain() implements EntityRequest {}

    record Remind(long copy, String name, byte[] command, long delayMillis) implements EntityRequest {}

    record CancelReminder(long copy, String name) implements EntityRequest {}
}
