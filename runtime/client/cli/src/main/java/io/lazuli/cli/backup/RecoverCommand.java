package io.lazuli.cli.backup;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Only for the help: the launcher runs a recovery itself, with the libraries of a node. */
@Command(name = "recover", description = {
    "Makes a new cloud of one node from the data directories that are left after a majority was lost for good.",
    "It first says what may be missing. Without --confirm that is all. The old directories are only read."})
public final class RecoverCommand extends CloudCommand {

    @Mixin
    RecoverOptions options;

    @Override
    public Integer call() {
        throw new CliException("'recover' must be the first word: lazuli recover --from NODE-DIR... [--to DIR --confirm]");
    }
}
