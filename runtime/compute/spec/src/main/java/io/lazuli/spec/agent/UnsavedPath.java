package io.lazuli.spec.agent;

import io.lazuli.kernel.wire.WireMessage;
import java.util.regex.Pattern;

/**
 * Where a program has written outside its volumes.
 *
 * @param path relative to the working directory, or beginning with {@code ~/}, or absolute in an image.
 *     The program has chosen its characters
 */
public record UnsavedPath(String path, Kind kind) implements WireMessage {

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}\\x{FFFD}]");
    private static final int MAX_SHOWN_CHARS = 200;

    /** Whether a volume can keep it. */
    public enum Kind {
        DIRECTORY,
        /** A volume there would hide the code of later packages. */
        DIRECTORY_WITH_CODE,
        /** Its directory cannot be a volume. */
        FILE
    }

    /** One line of text. A directory ends with a slash. */
    public String shown() {
        String cut = path.length() > MAX_SHOWN_CHARS ? path.substring(0, MAX_SHOWN_CHARS) + "..." : path;
        return UNPRINTABLE.matcher(cut).replaceAll("?") + (kind == Kind.FILE ? "" : "/");
    }
}
