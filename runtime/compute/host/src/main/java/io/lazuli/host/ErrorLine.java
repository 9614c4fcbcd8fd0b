package io.lazuli.host;

import io.lazuli.support.persistence.PersistenceFailures;

/** Words what role code has thrown. */
public final class ErrorLine {

    private ErrorLine() {}

    /** Returns one line of any length. It also takes an exception whose own methods throw. */
    public static String of(Throwable thrown) {
        try {
            return PersistenceFailures.describe(thrown).strip().replaceAll("\\s+", " ");
        } catch (RuntimeException e) {
            return thrown.getClass().getName();
        }
    }
}
