package io.lazuli.role.delivery;

import io.lazuli.role.RoleMessage;
import io.lazuli.role.RoleQueue;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Decides whether a received message is handled, and what follows a failure. Pure. */
public final class Attempts {

    /** Of the error beside a poison message, in code points. */
    public static final int MAX_ERROR_LENGTH = 1_000;

    private static final int MAX_CAUSES = 5;
    private static final Pattern WHITE_SPACE = Pattern.compile("\\s+");
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}\\x{FFFE}\\x{FFFF}]+");

    private Attempts() {}

    /** The handler's outcome. A message that has no attempt left or cannot be decoded is poison without a call. */
    public static Outcome make(QueueOptions options, RoleQueue.Message received, Function<RoleMessage, Outcome> handler) {
        if (received.dequeueCount() > options.maxAttempts()) {
            return new Outcome.Poison("attempt " + options.maxAttempts()
                    + " left no result: its process ended or lost contact with the queue; see the role's log");
        }
        String text;
        try {
            text = options.base64() ? decode(received.text()) : received.text();
        } catch (IllegalArgumentException e) {
            return new Outcome.Poison("the role has encoding = base64, but the message is not Base64");
        } catch (CharacterCodingException e) {
            return new Outcome.Poison("the message is Base64, but not of UTF-8 text");
        }
        return handler.apply(new RoleMessage(received.id(), text, received.dequeueCount(), options.maxAttempts()));
    }

    /**
     * What follows an exception of the handler. The delay doubles with each attempt.
     *
     * @param blameless whether the cloud has cut the handler short, as in a planned stop
     */
    public static Outcome failed(QueueOptions options, RoleMessage message, Throwable failure, boolean blameless) {
        if (blameless) {
            return new Outcome.Release(Duration.ZERO);
        }
        if (message.isLastAttempt()) {
            return new Outcome.Poison(describe(failure));
        }
        long delayMillis = options.retryDelayMillis() << Math.min(message.attempt() - 1, Integer.SIZE);
        // Queues count in whole seconds.
        return new Outcome.Retry(
                Duration.ofSeconds(Math.ceilDiv(Math.min(delayMillis, QueueOptions.MAX_RETRY_DELAY_MILLIS), 1_000)));
    }

    /**
     * The text of a message in Base64. Tools break that into lines, and .NET's writers can begin a text with a byte order mark.
     *
     * @throws IllegalArgumentException if it is not Base64
     * @throws CharacterCodingException if its bytes are not UTF-8
     */
    public static String decode(String encoded) throws CharacterCodingException {
        byte[] bytes = Base64.getDecoder().decode(WHITE_SPACE.matcher(encoded).replaceAll(""));
        String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** One line that XML can carry. */
    private static String describe(Throwable failure) {
        StringBuilder line = new StringBuilder();
        try {
            line.append(failure);
            Throwable cause = failure.getCause();
            for (int i = 0; cause != null && i < MAX_CAUSES; i++, cause = cause.getCause()) {
                if (line.indexOf(cause.toString()) < 0) {
                    line.append("; caused by ").append(cause);
                }
            }
        } catch (RuntimeException brokenException) {
            return failure.getClass().getName();
        }
        int[] kept = line.codePoints().limit(MAX_ERROR_LENGTH).toArray();
        return UNPRINTABLE.matcher(new String(kept, 0, kept.length)).replaceAll(" ");
    }
}
