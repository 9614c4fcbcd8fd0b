package io.lazuli.role;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Objects;

/**
 * A kind of message to a running workflow. Signals wait in their order until the workflow takes them, also if they come early.
 * One whose value is missing or cannot be read is dropped, with a warning in the role's log.
 *
 * <pre>{@code
 * static final Signal<Approval> APPROVED = Signal.of("approved", Approval.class);
 * static final Signal<List<Item>> ADDED = new Signal<>("added") {};
 * }</pre>
 *
 * @param <T> the value
 */
public class Signal<T> {

    /** The value of a signal that has none. */
    public enum None { NONE }

    private final String name;
    private final Type type;

    /** For a generic type, which an anonymous subclass keeps. Throws as {@link #of(String, Class)}. */
    protected Signal(String name) {
        if (!(getClass().getGenericSuperclass() instanceof ParameterizedType signal) || signal.getRawType() != Signal.class) {
            throw new IllegalArgumentException("write new Signal<ItsType>(\"" + name + "\") {}");
        }
        this.name = Names.checked("a signal", name);
        this.type = signal.getActualTypeArguments()[0];
    }

    private Signal(String name, Class<T> type) {
        this.name = Names.checked("a signal", name);
        this.type = Objects.requireNonNull(type, "type");
    }

    /**
     * A signal with a value.
     *
     * @param name 1 to 100 bytes of letters, digits and {@code _}, with spaces and {@code .:/-} between them. A signal that is
     *     sent in another letter case arrives, too
     * @throws IllegalArgumentException for any other name
     */
    public static <T> Signal<T> of(String name, Class<T> type) {
        if (type == Void.class) {
            throw new IllegalArgumentException("for a signal without a value, write Signal.of(\"" + name + "\")");
        }
        return new Signal<>(name, type);
    }

    /** A signal without a value. Whatever is sent with it is ignored. */
    public static Signal<None> of(String name) {
        return new Signal<>(name, None.class);
    }

    /** As {@code lazuli workflow signal} takes it. */
    public final String name() {
        return name;
    }

    /** Of the value. */
    public final Type type() {
        return type;
    }

    @Override
    public final String toString() {
        return "signal '" + name + "'";
    }
}
