package io.lazuli.cli.backup;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** Only for the list of commands: the launcher runs a recovery itself, with the libraries of a node. */
@Command(name = "recover", description = {
    "Makes a new cloud from the disks that are left after a majority was lost.",
    "'lazuli recover --help', with 'recover' as the first word, shows its options."})
public final class RecoverCommand extends CloudCommand {

    @Unmatched
    private List<String> ignored;

    @Override
    public Integer call() {
        throw new CliException("'recover' must be the first word: lazuli recover --from NODE-DIR... [--to DIR --confirm]");
    }
}
