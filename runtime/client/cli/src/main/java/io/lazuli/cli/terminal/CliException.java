package io.lazuli.cli.terminal;

import io.lazuli.api.ApiException;
import java.util.function.Supplier;

/** What went wrong, in one clear line for the person at the terminal; ends the program with a status that is not 0. */
public final class CliException extends RuntimeException {

    public CliException(String message) {
        super(message, null, false, false);
    }

    /** Applies a rule of the API to an argument, and ends the command with the rule's message if that refuses it. */
    public static <T> T checking(Supplier<T> rule) {
        try {
            return rule.get();
        } catch (ApiException e) {
            throw new CliException(e.getMessage());
        }
    }
}
