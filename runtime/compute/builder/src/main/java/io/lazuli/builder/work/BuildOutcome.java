package io.lazuli.builder.work;

/** How a build has ended on its node. */
public sealed interface BuildOutcome<R> {

    record Succeeded<R>(R result) implements BuildOutcome<R> {}

    /** @param reason for people, without secrets */
    record Failed<R>(String reason) implements BuildOutcome<R> {}

    record Stopped<R>() implements BuildOutcome<R> {}
}
