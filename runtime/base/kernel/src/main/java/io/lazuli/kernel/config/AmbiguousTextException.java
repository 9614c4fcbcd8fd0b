package io.lazuli.kernel.config;

/** A person's text has more than one meaning. The message names the text, and how each meaning is written. */
public final class AmbiguousTextException extends IllegalArgumentException {

    public AmbiguousTextException(String text, String one, String other) {
        super("'" + text + "' can be read in two ways; write " + one + " or " + other);
    }
}
