package io.lazuli.cli.help;

import io.lazuli.cli.command.CloudCommand;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code lazuli help COMMAND} is {@code lazuli COMMAND --help}. */
@Command(name = "help", description = "Shows the options and examples of a command, or lists all commands.")
public final class HelpCommand extends CloudCommand {

    @Parameters(paramLabel = "COMMAND", description = "A command, such as deploy or volume restore.")
    private List<String> words = List.of();

    @Override
    public Integer call() {
        return options().executeIn(options().data(), Stream.concat(words.stream(), Stream.of("--help")).toArray(String[]::new));
    }
}
