package io.lazuli.support.json;

import java.lang.reflect.Type;

/**
 * JSON for the classes of one role. It names no class of Jackson, because a package may bring its own. Safe for any thread.
 * Each method throws {@link IllegalArgumentException} with a message for people.
 */
public interface Json {

    /** Names the subtype where a sealed type is declared. */
    String TYPE = "type";

    byte[] write(Object value, Type declared);

    /** Unknown components are ignored. Missing ones are 0, false, empty or null. {@code Object} gives maps and lists. */
    Object read(byte[] json, Type declared);
}
