package io.lazuli.cli.key;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The group of the commands for the master key. */
@Command(name = "key", synopsisSubcommandLabel = "COMMAND", mixinStandardHelpOptions = true,
        description = "Manages the master key, which encrypts secrets and keys in the store.",
        subcommands = {KeyStatusCommand.class, CreateKeyCommand.class, AddKeyCommand.class, ChangeKeyCommand.class})
public final class KeyCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "'key' needs a command");
    }
}
