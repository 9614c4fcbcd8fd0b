package io.lazuli.builder.work;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.host.HostSettings;
import io.lazuli.host.ProjectResources;
import io.lazuli.host.agent.HostParts;
import io.lazuli.host.container.Containers;
import io.lazuli.host.disk.DiskNeeds;
import io.lazuli.host.image.ImageLayers;
import io.lazuli.host.image.ImageSource;
import io.lazuli.host.image.LayerDisk;
import io.lazuli.host.program.ProgramVolumes;
import io.lazuli.host.room.NodeResources;
import io.lazuli.host.room.ResourceSampler;
import io.lazuli.host.sandbox.Sandboxes;
import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.kernel.DataDisk;
import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.SourceFolder;
import io.lazuli.spec.instance.Tenancy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

/** The executor of a node without a cloud. Its processes are real, and its containers get networks without a link. */
public final class BuildNode {

    public static final Tenancy SANDBOXED = new Tenancy("team", "", true);
    static final long RESERVE_BYTES = 1 << 20;

    public final List<String> log = new CopyOnWriteArrayList<>();
    public final BuildExecutor executor;
    final ManualClock clock = new ManualClock(0);
    final Path data;
    volatile long freeBytes = Long.MAX_VALUE;
    volatile DataDisk freeBytesNow = () -> freeBytes;

    private final Path directory;

    BuildNode(Path directory, String settings) throws IOException {
        this(directory, settings, Optional.empty());
    }

    /** @param settings below {@code lazuli} */
    public BuildNode(Path directory, String settings, Optional<ImageSource> images) throws IOException {
        this.directory = directory;
        this.data = Files.createDirectories(directory.resolve("data"));
        Config config = ConfigFactory.parseString("lazuli { host.room.cgroups = off\n" + settings + "\n}")
                .withFallback(ConfigFactory.defaultReference());
        HostSettings host = HostSettings.of(config);
        DiskNeeds disk =
                new DiskNeeds(() -> freeBytesNow.freeBytes(), RESERVE_BYTES, new NodeWarnings(), DiskNeeds.unlimited().bar());
        HostParts parts = new HostParts(new Sandboxes(host.sandbox(), host.environment(), data, Runnable::run, () -> { }),
                new UnlinkedNetworks(),
                new Containers(images.map(stored -> new ImageLayers(data, stored, new LayerDisk(disk.disk(), 0))), Runnable::run,
                        () -> { }),
                new NodeResources(host.room(), data), host.environment(), ProjectResources.NONE,
                new ProgramVolumes(InstanceVolumes.NONE, data), disk);
        this.executor = new BuildExecutor(BuildLimits.of(config), data, () -> parts, clock, Runnable::run);
    }

    /** Watches the limits of builds until the kit is shut down. */
    public ActorTestKit startSampler() {
        ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString("pekko.actor.provider = local"));
        kit.spawn(ResourceSampler.create(executor.host().resources()));
        return kit;
    }

    /** Runs a script, and prints its log. The arguments are the directory, whether it gets a sandbox, and the script. */
    public static void main(String[] arguments) throws Exception {
        BuildNode node = new BuildNode(Path.of(arguments[0]), "");
        System.out.println(node.script(job(Boolean.parseBoolean(arguments[1])), arguments[2], System.out::println,
                new CompletableFuture<>()));
    }

    public static BuildJob job(boolean sandbox) {
        return new BuildJob(sandbox ? SANDBOXED : Tenancy.DEFAULT, 1, "shop", 0, 1, Map.of(), Map.of(), MirrorAccess.NONE, false);
    }

    /** @param files the texts of the source, by their paths */
    public <R> BuildOutcome<R> run(BuildJob job, Map<String, String> files, BuildTask<R> task) throws Exception {
        log.clear();
        return executor.run(job, source(files), log::add, new CompletableFuture<>(), task);
    }

    BuildOutcome<String> script(BuildJob job, String script) throws Exception {
        log.clear();
        return script(job, script, log::add, new CompletableFuture<>());
    }

    BuildOutcome<String> script(BuildJob job, String script, Consumer<String> lines, CompletionStage<?> stop) throws Exception {
        return executor.run(job, source(Map.of("a.txt", "source\n")), lines, stop, workspace -> {
            new NodeBuild(workspace).runScript(script, List.of());
            return "";
        });
    }

    public Path source(Map<String, String> files) throws IOException, PackingException {
        Path folder = Files.createTempDirectory(directory, "source");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.createDirectories(folder.resolve(file.getKey()).getParent());
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        try (SourceFolder source = SourceFolder.of(folder, Map.of())) {
            return source.select().pack(directory).file();
        }
    }

    /** What is in a directory below {@code host/builds}. */
    List<Path> files(String name) throws IOException {
        Path parent = data.resolve("host/builds").resolve(name);
        return Files.exists(parent) ? DurableFiles.list(parent) : List.of();
    }
}
