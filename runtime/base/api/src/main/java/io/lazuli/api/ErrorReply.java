package io.lazuli.api;

/** The body of every answer that reports an error. */
public record ErrorReply(Problem error) {

    /**
     * @param code one word for programs, such as {@code QueueNotFound}
     * @param message one line for people
     */
    public record Problem(String code, String message) {}
}
