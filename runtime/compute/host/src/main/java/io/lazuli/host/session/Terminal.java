package io.lazuli.host.session;

/**
 * The terminal of a caller.
 *
 * @param type for the variable {@code TERM}; an empty or odd one counts as {@code xterm}
 */
public record Terminal(String type, int columns, int rows) {

    /** Of columns and of rows. */
    public static final int MAX_SIZE = 0xFFFF;

    public Terminal {
        columns = Math.clamp(columns, 0, MAX_SIZE);
        rows = Math.clamp(rows, 0, MAX_SIZE);
        type = type.matches("[\\w.+-]{1,64}") ? type : "xterm";
    }
}
