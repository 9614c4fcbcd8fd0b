package io.lazuli.role;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Checks the names of steps and signals. */
final class Names {

    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_](?:[\\p{L}\\p{M}\\p{N}_.:/ -]*[\\p{L}\\p{M}\\p{N}_])?");
    /** Even with the longest name of a role in front, such a name fits the 200 bytes that a hub allows. */
    private static final int MAX_BYTES = 100;

    private Names() {}

    static String checked(String what, String name) {
        if (name.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("the name of " + what + " has 1 to " + MAX_BYTES
                    + " bytes of letters, digits and _, with spaces and .:/- between them, unlike '" + name + "'");
        }
        return name;
    }
}
