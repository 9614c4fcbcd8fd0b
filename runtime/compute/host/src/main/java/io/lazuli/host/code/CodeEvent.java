package io.lazuli.host.code;

import io.lazuli.spec.agent.Exits;

/** What an instance's supervisor hears of the code of one run, wherever it runs. */
public sealed interface CodeEvent {

    long run();

    /** The code has a process. */
    record Placed(long run, long pid) implements CodeEvent {}

    record Ready(long run) implements CodeEvent {}

    /** A part of it has failed, and the rest goes on. */
    record Problem(long run, String error) implements CodeEvent {}

    /** See {@link CodeEvents#blocked}. */
    record Blocked(long run, String keys) implements CodeEvent {}

    /** It has given no heartbeat for as long as its role allows. */
    record Hung(long run) implements CodeEvent {}

    /** Its role host has missed a sign of life, or has given one again. */
    record HostSilent(long run, boolean silent) implements CodeEvent {}

    /**
     * The last event.
     *
     * @param error why, one line; empty if it was asked to stop, or is a job that has returned
     * @param exitCode what decides about the success of a job, or {@link Exits#NO_CODE}
     * @param crashed whether its role host has ended by itself, or was ended for its memory or because it hung
     */
    record Ended(long run, String error, int exitCode, boolean crashed) implements CodeEvent {

        public Ended(long run, String error, int exitCode) {
            this(run, error, exitCode, false);
        }

        public Ended(long run, String error) {
            this(run, error, Exits.NO_CODE);
        }
    }
}
