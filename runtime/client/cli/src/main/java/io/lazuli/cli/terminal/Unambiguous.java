package io.lazuli.cli.terminal;

import io.lazuli.kernel.config.AmbiguousTextException;
import java.util.function.Supplier;

/** Ends a command whose argument has two meanings. */
public final class Unambiguous {

    private Unambiguous() {}

    /** @throws CliException with both meanings */
    public static <T> T read(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (AmbiguousTextException e) {
            throw new CliException(e.getMessage());
        }
    }
}
