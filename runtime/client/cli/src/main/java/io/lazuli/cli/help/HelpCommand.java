package io.lazuli.cli.help;

import io.lazuli.cli.command.CloudCommand;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli help COMMAND} is {@code lazuli COMMAND --help}. */
@Command(name = "help", description = "Shows the options and examples of a command, or lists all commands.")
public final class HelpCommand extends CloudCommand {

    @Parameters(paramLabel = "COMMAND", description = "A command, such as deploy or volume restore.")
    private List<String> words = List.of();

    @Option(names = StandardOptions.JSON, hidden = true)
    private boolean json;

    @Override
    public Integer call() {
        // After a --, the option --help would be an argument, and the command would run.
        Stream<String> command = words.stream().takeWhile(word -> !word.equals("--"));
        Stream<String> flags = json ? Stream.of("--help", StandardOptions.JSON) : Stream.of("--help");
        return options().executeIn(options().data(), Stream.concat(command, flags).toArray(String[]::new));
    }
}
