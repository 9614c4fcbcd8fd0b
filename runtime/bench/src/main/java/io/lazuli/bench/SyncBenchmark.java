package io.lazuli.bench;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures {@code lazuli sync} beside Syncthing and {@code rclone bisync}, one after the other, and prints a table. */
@Command(name = "sync-benchmark", mixinStandardHelpOptions = true, sortOptions = false, showDefaultValues = true,
        description = "Time runs from a change in folder A until folder B has equal content. Relays count the bytes of each "
                + "link until it is quiet: A to the cloud + the cloud to B, or Syncthing's one.")
public final class SyncBenchmark implements Callable<Integer> {

    private static final int CHECKED_FILE_BYTES = 200;
    /** 1 MiB shifts the rest of a file by whole blocks of Syncthing, which is its best case. This number does not. */
    private static final int ODD_INSERTION = 1_000;

    enum Part { SMALL, SAVE, IDLE, INSERT, CHECK }

    @Option(names = "--distribution", required = true, description = "The distribution to measure.")
    private Path distribution;

    @Option(names = "--syncthing", description = "The program syncthing, version 2.")
    private Optional<Path> syncthing;

    @Option(names = "--rclone", description = "The program rclone, version 1.66 or newer.")
    private Optional<Path> rclone;

    @Option(names = "--parts", split = ",", description = "What to measure. SAVE and IDLE happen among the files of SMALL.")
    private Set<Part> parts = EnumSet.allOf(Part.class);

    @Option(names = "--files", defaultValue = "10000", description = "Of SMALL. They have up to 8 KiB, 100 in a folder.")
    private int files;

    @Option(names = "--saves", defaultValue = "7", description = "How often SAVE overwrites a file with 20 kB.")
    private int saves;

    @Option(names = "--idle-seconds", defaultValue = "30", description = "Of IDLE.")
    private int idleSeconds;

    @Option(names = "--mebibytes", defaultValue = "1024", description = "Of the file of INSERT.")
    private int mebibytes;

    @Option(names = "--checked-files", defaultValue = "100000", description = "Of CHECK.")
    private int checkedFiles;

    @Option(names = "--nodes", defaultValue = "1", description = "Of the cloud.")
    private int nodes;

    @Option(names = "--port-offset", defaultValue = "5000", description = "Of the cloud.")
    private int portOffset;

    @Option(names = "--data", defaultValue = "${sys:java.io.tmpdir}",
            description = "A directory on the disk to measure. The run needs about 10 GB there, and deletes them.")
    private Path data;

    /** By row, the figure of each tool. */
    private final Map<String, Map<String, String>> table = new LinkedHashMap<>();
    private Path directory;
    private Servers servers;
    private LaunchedCloud cloud;

    public static void main(String[] args) {
        System.exit(new CommandLine(new SyncBenchmark()).setCaseInsensitiveEnumValuesAllowed(true).execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (IntStream.of(files, saves, idleSeconds, mebibytes, checkedFiles, nodes).anyMatch(one -> one < 1)) {
            System.err.println("counts, sizes and seconds must be at least 1");
            return CommandLine.ExitCode.USAGE;
        }
        directory = Files.createTempDirectory(data.toAbsolutePath(), "sync");
        servers = new Servers(directory);
        cloud = new LaunchedCloud(distribution.toAbsolutePath(), directory.resolve("cloud"), nodes, portOffset);
        // Nodes outlive the process that started them, also after Ctrl-C.
        Runtime.getRuntime().addShutdownHook(new Thread(this::cleanUp));
        cloud.up();
        List<SyncTool> tools = tools();
        if (!parts.equals(Set.of(Part.CHECK))) {
            for (SyncTool tool : tools) {
                measurePair(tool);
            }
        }
        if (parts.contains(Part.CHECK)) {
            measureChecks(tools);
        }
        print(tools.stream().map(SyncTool::name).toList());
        return 0;
    }

    private List<SyncTool> tools() throws IOException, InterruptedException {
        SyncContainer checked = SyncContainer.create(cloud, "checked");
        List<SyncTool> tools = new ArrayList<>(List.of(new LazuliSync(
                distribution.toAbsolutePath(), directory, servers, SyncContainer.create(cloud, "lazuli"), checked)));
        syncthing.ifPresent(program -> tools.add(new SyncthingPeer(program.toAbsolutePath(), directory, servers)));
        if (rclone.isPresent()) {
            tools.add(new RclonePeer(
                    rclone.get().toAbsolutePath(), directory, servers, SyncContainer.create(cloud, "rclone"), checked));
        }
        return tools;
    }

    private void measurePair(SyncTool tool) throws IOException, InterruptedException {
        Path folders = directory.resolve("folders");
        try (CountedLink ofA = new CountedLink(); CountedLink ofB = new CountedLink()) {
            SyncPair pair = new SyncPair(tool, folders, List.of(ofA, ofB), servers);
            if (parts.contains(Part.SMALL)) {
                note(tool, "%,d small files, just after the start".formatted(files), pair.addSmallFiles("cold", files));
                note(tool, "%,d more, warm".formatted(files), pair.addSmallFiles("warm", files));
            }
            if (parts.contains(Part.SAVE)) {
                note(tool, "one saved file: median of " + saves + " (worst)", pair.save(saves));
            }
            if (parts.contains(Part.IDLE)) {
                note(tool, "idle for " + idleSeconds + " s, both devices together", pair.idle(idleSeconds));
            }
            if (parts.contains(Part.INSERT)) {
                note(tool, "a new file of %,d MiB".formatted(mebibytes), pair.putLargeFile(mebibytes, 0));
                note(tool, "1 MiB inserted into its middle", pair.putLargeFile(mebibytes, SyncFiles.MEBIBYTE));
                note(tool, ODD_INSERTION + " more bytes inserted",
                        pair.putLargeFile(mebibytes, SyncFiles.MEBIBYTE + ODD_INSERTION));
            }
            servers.close();
        }
        DurableFiles.deleteTree(folders);
    }

    /** All tools check one folder, and those that need a container share it, so its files are uploaded only once. */
    private void measureChecks(List<SyncTool> tools) throws IOException, InterruptedException {
        Path folder = directory.resolve("checked");
        SyncFiles.writeSmall(folder, checkedFiles, CHECKED_FILE_BYTES, 0);
        for (SyncTool tool : tools) {
            tool.learn(folder);
            servers.run("flush", List.of("sync", "-f", directory.toString()));
            SyncTool.Check check = tool.check(folder);
            note(tool, "check of %,d unchanged files by a new process; peak memory".formatted(checkedFiles),
                    String.format(Locale.ROOT, "%.2f s; %s", check.seconds(), SyncPair.size(check.peakBytes())));
        }
    }

    private void note(SyncTool tool, String what, SyncPair.Carried carried) {
        note(tool, what, carried.figures());
    }

    private void note(SyncTool tool, String what, String figure) {
        table.computeIfAbsent(what, first -> new LinkedHashMap<>()).put(tool.name(), figure);
        System.err.println(tool.name() + ": " + what + ": " + figure);
    }

    private void print(List<String> tools) {
        System.out.println("| What | " + String.join(" | ", tools) + " |\n|---|" + "---|".repeat(tools.size()));
        table.forEach((what, figures) -> System.out.println(tools.stream().map(tool -> figures.getOrDefault(tool, ""))
                .collect(Collectors.joining(" | ", "| " + what + " | ", " |"))));
    }

    private void cleanUp() {
        try {
            servers.close();
            cloud.end();
            DurableFiles.deleteTree(directory);
        } catch (IOException | InterruptedException e) {
            System.err.println("nodes may still run in " + directory + ": " + e);
        }
    }
}
