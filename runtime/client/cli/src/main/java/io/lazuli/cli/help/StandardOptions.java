package io.lazuli.cli.help;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The options that every command takes, also if it does not declare them. */
public final class StandardOptions {

    public static final String JSON = "--json";

    private StandardOptions() {}

    /** Adds {@code --help} to a command and its subcommands, and {@code --json} for the errors of those without a JSON result. */
    public static void addTo(CommandLine line) {
        CommandSpec command = line.getCommandSpec();
        if (command.findOption("--help") == null) {
            command.addOption(OptionSpec.builder("-h", "--help").usageHelp(true).build());
        }
        if (command.parent() != null && command.subcommands().isEmpty() && command.findOption(JSON) == null) {
            command.addOption(OptionSpec.builder(JSON).hidden(true).build());
        }
        command.subcommands().values().forEach(StandardOptions::addTo);
    }
}
