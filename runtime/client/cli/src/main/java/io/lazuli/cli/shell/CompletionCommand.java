package io.lazuli.cli.shell;

import io.lazuli.cli.command.CloudCommand;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** One script serves both shells: it notices which one reads it. */
@Command(name = CompletionCommand.NAME, description = {
    "Prints the script with which bash and zsh complete commands and options.",
    "Add this line to ~/.bashrc or ~/.zshrc: source <(lazuli completion)"})
public final class CompletionCommand extends CloudCommand {

    public static final String NAME = "completion";

    private enum Shell { bash, zsh }

    @Parameters(paramLabel = "SHELL", arity = "0..1", description = "bash or zsh; both get the same script.")
    @SuppressWarnings("UnusedVariable") // only so that other shells are refused
    private Shell shell;

    @Spec
    private CommandSpec command;

    @Override
    public Integer call() {
        console().printRaw(AutoComplete.bash(command.root().name(), command.root().commandLine()));
        return 0;
    }
}
