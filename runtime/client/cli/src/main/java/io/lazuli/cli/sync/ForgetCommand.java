package io.lazuli.cli.sync;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.sync.SyncStatus;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "forget", description = "Takes a folder off the list of synced folders, with its link. No file is deleted.")
final class ForgetCommand extends FolderCommand {

    @Parameters(paramLabel = "DIR", description = "The synced folder.")
    private String folder;

    @Override
    int run() {
        Path path = pathOf(folder);
        if (Folders.status(path).filter(SyncStatus::running).isPresent()) {
            throw new CliException(path + " is being synced; stop that first");
        }
        if (!folders().forget(path)) {
            throw new CliException(path + " is no synced folder; 'lazuli sync status' shows those");
        }
        console().print(oneLine("Forgot " + path + ". Its files stay, here and in the cloud."));
        return 0;
    }
}
