package io.lazuli.cli.distribution;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import picocli.CommandLine.Command;

/** Only for the list of commands: the launcher builds, because this program may be what is built. */
@Command(name = "build", description = "Builds Lazuli again from its sources.")
public final class BuildCommand extends CloudCommand {

    @Override
    public Integer call() {
        throw new CliException("'build' must be the first word: lazuli build");
    }
}
