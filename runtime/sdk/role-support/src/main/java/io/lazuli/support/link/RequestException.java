package io.lazuli.support.link;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** A request has failed. The message is for people. */
public final class RequestException extends RuntimeException {

    private static final int MAX_MESSAGE_CHARS = 2_000;

    /** Without a stack trace, which would show only the link. */
    public RequestException(String message) {
        super(message, null, false, false);
    }

    /** A stage that has failed with one. */
    public static <T> CompletionStage<T> failed(String message) {
        return CompletableFuture.failedFuture(new RequestException(message));
    }

    /** Without the wrapper that a stage adds. */
    public static Throwable causeOf(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** Short enough to be kept and passed on. */
    public static String shortened(String message) {
        return message.length() <= MAX_MESSAGE_CHARS ? message : message.substring(0, MAX_MESSAGE_CHARS) + "…";
    }

    /** What to tell the other side of a failure. */
    public static String messageOf(Throwable failure) {
        Throwable cause = causeOf(failure);
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }
}
