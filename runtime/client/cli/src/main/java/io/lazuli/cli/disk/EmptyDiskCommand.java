package io.lazuli.cli.disk;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DiskDirectory;
import io.lazuli.kernel.files.DiskMarker;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "empty", description = "Has the node move all chunks off a disk, so that it can be unplugged.")
final class EmptyDiskCommand extends OneDiskCommand {

    private static final long POLL_MILLIS = 500;
    /** The wait ends when no node has had the disk open for so long, which is enough for a restart. */
    private static final long MAX_CLOSED_MILLIS = 120_000;

    @Option(names = "--wait", description = "Return when the disk may be unplugged.")
    private boolean wait;

    @Override
    String change(DiskDirectory disk) throws IOException, InterruptedException {
        DiskMarker marker = disk.marker().orElseThrow(() -> new CliException(disk.root() + " has no sound marker:"
                + " it is not mounted, or is no further disk. A data directory is emptied by 'lazuli node remove'"));
        disk.orderEmptying();
        if (marker.cloudId().isEmpty() && disk.chunkDirectories().isEmpty() && disk.isEmptying()) {
            disk.finishEmptying();
        }
        if (wait) {
            awaitEmptied(disk);
        }
        return disk.isEmptied() ? disk.root() + " is emptied and may be unplugged. Take it out of lazuli.node.disks."
                : "The chunks move off " + disk.root() + " while its node runs. Leave it plugged in until 'lazuli disk list "
                        + disk.root() + "' says emptied.";
    }

    private void awaitEmptied(DiskDirectory disk) throws IOException, InterruptedException {
        long closedMillis = 0;
        while (disk.isEmptying()) {
            closedMillis = disk.isOpen() ? 0 : closedMillis + POLL_MILLIS;
            if (closedMillis > MAX_CLOSED_MILLIS) {
                throw new CliException("no node uses " + disk.root() + "; it is emptied when its node runs. See 'lazuli status'");
            }
            console().progress(closedMillis > 0 ? "waiting for the disk's node" : "emptying; 'lazuli status' shows what is left");
            Thread.sleep(POLL_MILLIS);
        }
        if (!disk.isEmptied()) {
            throw new CliException(disk.root() + " is not emptied: it was added again, or is no longer mounted");
        }
    }
}
