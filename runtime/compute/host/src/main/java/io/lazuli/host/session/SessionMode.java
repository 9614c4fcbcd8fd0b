package io.lazuli.host.session;

/** Which sessions the run of a program takes. */
public sealed interface SessionMode {

    /** An ordinary job. */
    record None() implements SessionMode {}

    /** An instance. */
    record Beside(SessionRegistry registry) implements SessionMode {}

    /**
     * A job whose command is its one session.
     *
     * @param onHangUp is run before the run's last event if the caller has left before the command's end
     */
    record Interactive(SessionRegistry registry, Runnable onHangUp) implements SessionMode {}
}
