package io.lazuli.cli.disk;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import io.lazuli.kernel.files.DiskDirectory;
import io.lazuli.kernel.files.DiskInventory;
import io.lazuli.kernel.files.DiskProbe;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "list", description = "Shows whose the disks are, and which may be unplugged.")
final class ListDisksCommand extends CloudCommand {

    private static final long TIMEOUT_SECONDS = 10;

    @Parameters(paramLabel = "DIR", arity = "0..*",
            description = "Disks (default: those with chunks of the cloud or the node in --data).")
    private List<Path> paths = new ArrayList<>();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        List<CompletableFuture<DiskListing>> reads = (paths.isEmpty() ? knownIn(directoryOnly().root()) : paths).stream()
                .map(path -> read(new DiskDirectory(path.toAbsolutePath().normalize()))).toList();
        List<DiskListing> disks = reads.stream().map(CompletableFuture::join).toList();
        if (json) {
            printJson(disks);
        } else if (disks.isEmpty()) {
            console().print("No node in " + directory().root() + " keeps chunks on a further disk.");
        } else {
            Table table = new Table("DISK", "STATE", "NODE", "SIZE", "FREE");
            disks.forEach(disk -> table.row(
                    disk.path(), disk.state(), disk.node(), ByteCount.of(disk.sizeBytes()), ByteCount.of(disk.freeBytes())));
            console().print(table.toString());
        }
        return 0;
    }

    private CompletableFuture<DiskListing> read(DiskDirectory disk) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return DiskListing.of(disk);
            } catch (IOException e) {
                console().note("lazuli: cannot read " + disk.root() + ": " + DiskProbe.reason(e));
                return DiskListing.unusable(disk, "unreadable");
            }
        }, Thread.ofPlatform().daemon()::start)
                .completeOnTimeout(DiskListing.unusable(disk, "no-answer"), TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    private static List<Path> knownIn(Path root) {
        try {
            List<String> known = new ArrayList<>();
            for (Path directory : Stream.concat(Stream.of(root), DurableFiles.list(root).stream()).toList()) {
                if (Files.exists(directory.resolve(DiskInventory.FILE))) {
                    DiskInventory.read(directory).ifPresent(inventory -> known.addAll(inventory.paths().values()));
                }
            }
            return known.stream().sorted().map(Path::of).toList();
        } catch (IOException e) {
            throw new CliException(
                    "cannot read " + root + ": " + DiskProbe.reason(e) + "; name the disks, or a data directory with --data");
        }
    }
}
