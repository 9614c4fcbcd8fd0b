package io.lazuli.host.code;

import io.lazuli.host.ErrorLine;

/** Says in one line what went wrong in role code. */
public final class Errors {

    /** Longest line; instances' logs have the whole. */
    static final int MAX_CHARS = 1_000;

    /** The error of code that is given up for no other reason than its stop timeout. */
    public static final String GIVEN_UP = "did not stop in time and was given up";

    private Errors() {}

    public static String describe(Throwable thrown) {
        return cut(ErrorLine.of(thrown));
    }

    /** Also for what a role host says, which is not trusted. */
    public static String cut(String line) {
        return line.length() <= MAX_CHARS ? line : line.substring(0, MAX_CHARS - 1) + "…";
    }
}
