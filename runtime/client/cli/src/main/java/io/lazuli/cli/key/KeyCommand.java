package io.lazuli.cli.key;

import picocli.CommandLine.Command;

/** The group of the commands for the master key. */
@Command(name = "key", synopsisSubcommandLabel = "COMMAND", mixinStandardHelpOptions = true,
        description = "Manages the master key, which encrypts secrets and keys in the store.",
        subcommands = {KeyStatusCommand.class, CreateKeyCommand.class, AddKeyCommand.class, ChangeKeyCommand.class})
public final class KeyCommand {}
