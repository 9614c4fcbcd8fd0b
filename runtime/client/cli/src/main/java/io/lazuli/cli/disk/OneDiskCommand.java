package io.lazuli.cli.disk;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.kernel.files.DiskDirectory;
import io.lazuli.kernel.files.DiskProbe;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that changes the files of one further disk. */
abstract class OneDiskCommand extends CloudCommand {

    @Parameters(paramLabel = "DIR", description = "Where the disk is mounted, or a directory on it.")
    private Path path;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** Returns what to tell the user. */
    abstract String change(DiskDirectory disk) throws IOException, InterruptedException;

    @Override
    public final Integer call() throws InterruptedException {
        DiskDirectory disk = new DiskDirectory(path.toAbsolutePath().normalize());
        if (path.toString().isEmpty() || !Files.isDirectory(disk.root())) {
            throw new CliException("there is no directory '" + path + "' on this machine; mount the disk first");
        }
        try {
            String outcome = change(disk);
            if (json) {
                printJson(DiskListing.of(disk));
            } else {
                console().print(Console.plain(outcome));
            }
            return 0;
        } catch (AccessDeniedException e) {
            throw new CliException("no access to " + e.getFile() + "; the node's user must own the disk and run this");
        } catch (IOException e) {
            throw new CliException("cannot use " + disk.root() + ": " + DiskProbe.reason(e));
        }
    }
}
