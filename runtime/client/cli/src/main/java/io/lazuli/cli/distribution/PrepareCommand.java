package io.lazuli.cli.distribution;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.StartArchive;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "prepare", description = "Records the archives from which nodes and roles start faster, as the first 'up' does.")
public final class PrepareCommand extends CloudCommand {
    @Option(names = "--roles-only", description = "Leave out the archive of nodes, for which a temporary cloud is started.")
    private boolean rolesOnly;

    @Override
    public Integer call() {
        StartArchive.recordIfMissing(!rolesOnly, console()::note);
        return 0;
    }
}
