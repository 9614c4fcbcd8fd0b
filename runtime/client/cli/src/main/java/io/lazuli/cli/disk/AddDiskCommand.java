package io.lazuli.cli.disk;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DiskDirectory;
import io.lazuli.kernel.files.DiskMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "add", description = {
    "Marks an empty directory as a disk for the bytes of blobs.",
    "The node that has it in lazuli.node.disks takes it. This also undoes 'lazuli disk empty'."})
final class AddDiskCommand extends OneDiskCommand {

    @Option(names = "--reassign", description = "Let another node of the same cloud take the disk, with its chunks.")
    private boolean reassign;

    @Override
    String change(DiskDirectory disk) throws IOException {
        Optional<DiskMarker> marker = disk.marker();
        if (marker.isEmpty()) {
            mark(disk);
        } else if (reassign) {
            if (disk.isOpen()) {
                throw new CliException("a node uses " + disk.root() + "; stop it first");
            }
            disk.write(marker.get().withoutOwner());
        }
        disk.cancelEmptying();
        return disk.marker().flatMap(DiskMarker::owner)
                .map(owner -> disk.root() + " is a disk of " + owner.name() + ", which may fill it.")
                .orElse("Marked " + disk.root() + ". Unless lazuli.node.disks has it, add it there and restart the node.");
    }

    private void mark(DiskDirectory disk) throws IOException {
        List<String> content = disk.content();
        if (!content.isEmpty()) {
            throw new CliException(disk.root() + " is not empty: it has " + content.getFirst()
                    + (disk.isMarked() ? " and a damaged marker" : "") + "; name an empty directory");
        }
        disk.enclosingDirectory().ifPresent(outer -> {
            throw new CliException(disk.root() + " lies within " + outer + ", which holds a node's data; name another directory");
        });
        disk.write(DiskMarker.blank(UUID.randomUUID()));
        if (Files.getAttribute(disk.root(), "unix:dev").equals(Files.getAttribute(disk.root().getRoot(), "unix:dev"))) {
            console().note("lazuli: warning: " + disk.root() + " is on the root file system. If a disk should be mounted there,"
                    + " delete the files lazuli-disk* in it, mount the disk, and add it again");
        }
    }
}
