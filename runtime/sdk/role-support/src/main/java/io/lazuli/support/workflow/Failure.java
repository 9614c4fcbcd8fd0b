package io.lazuli.support.workflow;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Objects;

/**
 * An exception as a history keeps it. No component is null.
 *
 * @param type the name of its class, or a word of the hub
 * @param permanent whether no attempt follows. A replay obeys this flag and not the policy, which may have changed since
 */
public record Failure(String type, String message, String stackTrace, boolean permanent) {

    private static final int MAX_MESSAGE_CHARS = 2_000;
    private static final int MAX_STACK_TRACE_CHARS = 8_000;

    static Failure of(Throwable thrown, boolean permanent) {
        String type = thrown.getClass().getName();
        try {
            StringWriter trace = new StringWriter();
            thrown.printStackTrace(new PrintWriter(trace));
            return new Failure(type, shortened(Objects.requireNonNullElse(thrown.getMessage(), ""), MAX_MESSAGE_CHARS),
                    shortened(trace.toString(), MAX_STACK_TRACE_CHARS), permanent);
        } catch (RuntimeException broken) {
            return new Failure(type, "its getMessage has thrown a " + broken.getClass().getName(), "", permanent);
        }
    }

    /** The type without its package, and the message. */
    public String summary() {
        String simpleType = type.substring(Math.max(type.lastIndexOf('.'), type.lastIndexOf('$')) + 1);
        return message.isEmpty() ? simpleType : simpleType + ": " + message;
    }

    private static String shortened(String text, int maxChars) {
        return text.length() <= maxChars ? text
                : text.substring(0, Character.isHighSurrogate(text.charAt(maxChars - 1)) ? maxChars - 1 : maxChars) + "…";
    }
}
