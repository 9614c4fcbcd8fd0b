package io.lazuli.cli.distribution;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.BackgroundRecording;
import io.lazuli.cli.local.StartArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "prepare", description = "Records the archives from which nodes and roles start faster, as the first 'up' does.")
public final class PrepareCommand extends CloudCommand {
    @Option(names = "--roles-only", description = "Leave out the archive of nodes, for which a temporary cloud is started.")
    private boolean rolesOnly;

    @Option(names = BackgroundRecording.OPTION, hidden = true)
    private Path scratch;

    @Override
    public Integer call() throws IOException {
        StartArchive.ofLauncher().map(archive -> scratch == null ? archive : archive.inBackground(scratch))
                .ifPresent(archive -> archive.recordIfMissing(!rolesOnly, console()::note));
        if (scratch != null && Files.isDirectory(scratch)) {
            Files.delete(scratch);
        }
        return 0;
    }
}
