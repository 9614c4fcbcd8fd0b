package io.lazuli.support.workflow;

import io.lazuli.role.Signal;
import io.lazuli.support.json.Json;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/** Turns values into the texts of a history, and back. Null is an absent text. Methods throw {@link IllegalArgumentException}. */
public final class Payloads {

    /** As in a hub. */
    static final int MAX_BYTES = 1 << 20;

    /** The cause by which a value that is too large is told from a bug. */
    static final class TooLarge extends Exception {
        TooLarge() {
            super("the limit of payloads", null, false, false);
        }
    }

    private final Supplier<Json> json;

    public Payloads(Supplier<Json> json) {
        this.json = json;
    }

    /** @param what such as {@code the input of the step 'charge'} */
    public String write(Object value, Type type, String what) {
        if (value == null || value == Signal.None.NONE) {
            return null;
        }
        byte[] bytes;
        try {
            bytes = json.get().write(value, type);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(what + " cannot be written as JSON: " + e.getMessage(), e);
        }
        if (bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException(what + " has at most " + MAX_BYTES + " bytes of JSON, not " + bytes.length
                    + "; put it into a blob and pass the blob's name", new TooLarge());
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** The caller answers for it that {@code T} is the type. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public <T> T read(String text, Type type, String what) {
        if (type == Signal.None.class) {
            return (T) Signal.None.NONE;
        }
        try {
            return text == null || text.isEmpty() || type == Void.class ? null
                    : (T) json.get().readInOrder(text.getBytes(StandardCharsets.UTF_8), type);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(what + " cannot be read as " + type.getTypeName() + ": " + e.getMessage(), e);
        }
    }

    <T> String write(Signal<T> signal, T value) {
        if (value == null && signal.type() != Signal.None.class) {
            throw new IllegalArgumentException("the " + signal + " needs a value");
        }
        return write(value, signal.type(), "the " + signal);
    }
}
