package io.lazuli.support.json;

import java.lang.reflect.Type;
import java.util.Optional;

/**
 * JSON for the classes of one role. It names no class of Jackson, because a package may bring its own. Safe for any thread.
 * Each method throws {@link IllegalArgumentException} with a message for people.
 */
public interface Json {

    /** Names the subtype where a sealed type is declared. */
    String TYPE = "type";

    default byte[] write(Object value, Type declared) {
        return write(value, declared, null);
    }

    /** @param replyTo the one {@code ActorRef} that the value may have, which is left out; may be null */
    byte[] write(Object value, Type declared, Object replyTo);

    /** Unknown components are ignored. Missing ones are 0, false, empty or null. {@code Object} gives maps and lists. */
    default Object read(byte[] json, Type declared) {
        return read(json, declared, null);
    }

    /** @param replyTo is given to a constructor that takes an {@code ActorRef}; may be null */
    Object read(byte[] json, Type declared, Object replyTo);

    /** As {@link #read(byte[], Type)}, but a {@code Set} keeps the order of the text, which is the same in each JVM. */
    Object readInOrder(byte[] json, Type declared);

    /**
     * The last {@link #TYPE} of an object, if that is a string. Whoever admits commands by name has to read it this way, or a
     * second one could get past.
     */
    Optional<String> typeOf(byte[] json);
}
