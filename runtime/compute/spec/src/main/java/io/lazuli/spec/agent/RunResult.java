package io.lazuli.spec.agent;

/**
 * How far a run of a job has come.
 *
 * @param exitCode {@link Exits#NO_CODE} unless the code has ended by itself
 * @param error one line; empty if there is none
 */
public record RunResult(State state, int exitCode, String error) {

    /** From a node it means that the node has not started the code and never will. */
    public static final RunResult PENDING = of(State.PENDING, "");
    public static final RunResult RUNNING = of(State.RUNNING, "");

    /** The names are stored. */
    public enum State { PENDING, RUNNING, STOPPING, SUCCEEDED, FAILED, STOPPED, LOST }

    /** A result without an exit code. */
    public static RunResult of(State state, String error) {
        return new RunResult(state, Exits.NO_CODE, error);
    }

    /** Whether it is final. */
    public boolean hasEnded() {
        return switch (state) {
            case PENDING, RUNNING, STOPPING -> false;
            case SUCCEEDED, FAILED, STOPPED, LOST -> true;
        };
    }
}
