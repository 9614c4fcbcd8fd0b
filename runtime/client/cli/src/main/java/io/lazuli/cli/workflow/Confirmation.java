package io.lazuli.cli.workflow;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Keyboard;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The question before a command acts. */
final class Confirmation {

    @Option(names = {"-y", "--yes"}, description = "Do not ask. It is needed where there is no terminal.")
    private boolean yes;

    /** @param what the command would do, such as "delete it". It is not called with {@code --yes} */
    void require(Supplier<String> what) {
        if (!yes) {
            String effect = Console.plain(what.get());
            Keyboard keyboard = Keyboard.find().orElseThrow(
                    () -> new CliException("nothing was done: there is no terminal to ask; --yes would " + effect));
            if (!keyboard.confirms(Character.toUpperCase(effect.charAt(0)) + effect.substring(1) + "?")) {
                throw new CliException("nothing was done");
            }
        }
    }
}
