package io.lazuli.host.inspection;

import java.util.List;
import java.util.stream.Collectors;

/** Puts names from a package into a warning. Those can have any length and any characters. */
final class WarningText {

    private static final int MAX_NAME_CHARS = 200;
    private static final int MAX_LISTED = 5;

    private WarningText() {}

    static String name(String text) {
        return (text.length() > MAX_NAME_CHARS ? text.substring(0, MAX_NAME_CHARS) + "..." : text).replaceAll("\\p{C}", "?");
    }

    /** Such as {@code 'a', 'b' and 3 more}. */
    static String quoted(List<String> names) {
        return names.stream().limit(MAX_LISTED).map(text -> "'" + name(text) + "'").collect(Collectors.joining(", "))
                + (names.size() > MAX_LISTED ? " and " + (names.size() - MAX_LISTED) + " more" : "");
    }
}
