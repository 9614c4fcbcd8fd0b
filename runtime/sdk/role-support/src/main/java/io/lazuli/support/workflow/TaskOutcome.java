package io.lazuli.support.workflow;

/** What a worker answers to a {@link Task}. */
public sealed interface TaskOutcome {

    /** @param result JSON; null if there is none */
    record Completed(String result) implements TaskOutcome {}

    /** The history must keep {@link Failure#permanent()}. */
    record Failed(Failure failure) implements TaskOutcome {}

    /** Nothing is recorded, and the attempt is offered again. */
    record Abandoned(String reason) implements TaskOutcome {}
}
