package io.lazuli.host.session;

/**
 * The terminal of a caller.
 *
 * @param type for the variable {@code TERM}; an empty or odd one counts as {@code xterm}
 */
public record Terminal(String type, int columns, int rows) {

    public Terminal {
        type = type.matches("[\\w.+-]{1,64}") ? type : "xterm";
    }
}
