package io.lazuli.cli.local;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.DeploymentApi.ListInstances;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.storage.QueueApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The archive from which nodes start several times faster: an AOT cache where the JDK can record one, else a class data
 * archive. It fits one distribution and one JDK, so it is recorded on the machine: a node of a throw-away cloud is started, used
 * a little and stopped. Nodes start without it too, so nothing here may fail a command. Role hosts have an archive of their own,
 * which a program of the node's records.
 */
public final class StartArchive {

    private static final String NAME = "node";
    private static final String ROLE_HOST_NAME = "role-host";
    private static final int FIRST_JAVA_WITH_AOT = 25;
    /** It limits its own time. */
    private static final String ROLE_HOST_RECORDER = "io.lazuli.host.process.RoleHostArchive";
    /** Away from the ports of the clouds that are started by hand. */
    private static final int REHEARSAL_PORT_OFFSET = 5_000;
    private static final long READY_TIMEOUT_MILLIS = 60_000;
    /** Writing the archive comes after the node's own stop. */
    private static final long STOP_TIMEOUT_MILLIS = 60_000;

    /** The better one first. */
    private enum Kind {
        AOT("aot", "-XX:AOTCacheOutput="),
        CLASS_DATA("jsa", "-XX:ArchiveClassesAtExit=");

        private final String extension;
        private final String recordOption;

        Kind(String extension, String recordOption) {
            this.extension = extension;
            this.recordOption = recordOption;
        }

        Path of(Path base) {
            return base.resolveSibling(base.getFileName() + "." + extension);
        }
    }

    private interface Recorder {
        void record(Kind kind, Path archive, Path scratch) throws IOException;
    }

    private StartArchive() {}

    /** @param note is told, in a line for people, that it takes a moment */
    public static void recordIfMissing(Consumer<String> note) {
        recordIfMissing(true, note);
    }

    /** @param ofNodes false to record only that of role hosts, which needs no cloud */
    public static void recordIfMissing(boolean ofNodes, Consumer<String> note) {
        String directory = System.getProperty("lazuli.archives");
        String home = System.getProperty("lazuli.home");
        if (directory == null || home == null || !Files.isWritable(Path.of(directory))) {
            return;
        }
        Path archive = Path.of(directory, NAME);
        Path roleHostArchive = Path.of(directory, ROLE_HOST_NAME);
        Path libraries = Path.of(home, "lib");
        try (FileChannel lock = FileChannel.open(
                Path.of(directory, "lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null || ((!ofNodes || isCurrent(archive, libraries)) && isCurrent(roleHostArchive, libraries))) {
                return;
            }
            note.accept("lazuli: preparing fast starts for this JDK (once)");
            deleteUnfinished(Path.of(directory));
            if (ofNodes && !isCurrent(archive, libraries)) {
                recordBest(archive, libraries, StartArchive::record, note);
            }
            if (!isCurrent(roleHostArchive, libraries)) {
                recordBest(roleHostArchive, libraries,
                        (kind, file, scratch) -> recordRoleHost(kind, file, libraries, scratch), note);
            }
        } catch (IOException | UncheckedIOException | CliException e) {
            note.accept("lazuli: nodes or roles will start more slowly, because fast starts could not be prepared: "
                    + firstLine(e));
        }
    }

    private static String firstLine(Exception failure) {
        return String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    }

    private static void recordBest(Path base, Path libraries, Recorder recorder, Consumer<String> note) throws IOException {
        if (Runtime.version().feature() >= FIRST_JAVA_WITH_AOT) {
            try {
                Rehearsal.run(scratch -> recorder.record(Kind.AOT, Kind.AOT.of(base), scratch));
            } catch (UncheckedIOException | CliException e) {
                note.accept("lazuli: no AOT cache was recorded, so a class data archive is tried: " + firstLine(e));
            }
            deleteUnfinished(base.getParent());
        }
        if (!isCurrent(base, libraries)) {
            Rehearsal.run(scratch -> recorder.record(Kind.CLASS_DATA, Kind.CLASS_DATA.of(base), scratch));
        }
    }

    private static boolean isCurrent(Path base, Path libraries) throws IOException {
        return isNewer(Kind.AOT.of(base), libraries) || isNewer(Kind.CLASS_DATA.of(base), libraries);
    }

    private static boolean isNewer(Path archive, Path libraries) throws IOException {
        if (!Files.exists(archive)) {
            return false;
        }
        long archivedAtMillis = Files.getLastModifiedTime(archive).toMillis();
        try (Stream<Path> files = Files.list(libraries)) {
            return files.allMatch(file -> file.toFile().lastModified() <= archivedAtMillis);
        }
    }

    private static void record(Kind kind, Path archive, Path directory) throws IOException {
        Path fresh = archive.resolveSibling(archive.getFileName() + "." + ProcessHandle.current().pid());
        try {
            CloudDirectory cloud = new CloudDirectory(directory);
            int offset = PortPlan.freeOffset("127.0.0.1", 1, REHEARSAL_PORT_OFFSET).orElseThrow(() -> new CliException("there are no free ports"));
            NodeLauncher launcher = NodeLauncher.shipped(Map.of(
                    "LAZULI_RECORD_OPTION", kind.recordOption + fresh,
                    "LAZULI_REHEARSAL_OF", Long.toString(ProcessHandle.current().pid())));
            LocalNode node = new CloudStarter(cloud, launcher, progress -> {})
                    .start(OptionalInt.of(1), OptionalInt.of(offset), READY_TIMEOUT_MILLIS).nodes().getFirst();
            use(CloudDirectory.admin(List.of(node), directory.toString()));
            CloudStopper.Result stopped = new CloudStopper(cloud, progress -> {}).stop(STOP_TIMEOUT_MILLIS);
            if (stopped.killed().isEmpty() && Files.exists(fresh)) {
                publish(fresh, archive);
            }
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    private static void recordRoleHost(Kind kind, Path archive, Path libraries, Path scratch) throws IOException {
        Path fresh = archive.resolveSibling(archive.getFileName() + "." + ProcessHandle.current().pid());
        Path log = archive.resolveSibling("role-host.log");
        try {
            Process recorder = new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1", "-cp", libraries + "/*", ROLE_HOST_RECORDER, fresh.toString(), scratch.toString(),
                    kind.extension)
                    .redirectErrorStream(true).redirectOutput(log.toFile()).start();
            if (recorder.waitFor() != 0 || Files.notExists(fresh)) {
                throw new CliException("a role host that was started for it failed; see " + log);
            }
            publish(fresh, archive);
        } catch (InterruptedException e) {
            throw new CliException("interrupted");
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    /** Java 21 makes its archives read-only, and a file is opened for writing to be synced. */
    private static void publish(Path fresh, Path archive) throws IOException {
        fresh.toFile().setWritable(true);
        DurableFiles.moveInto(fresh, archive);
    }

    /** What a recording left that was killed. */
    private static void deleteUnfinished(Path directory) throws IOException {
        try (DirectoryStream<Path> unfinished = Files.newDirectoryStream(directory, "{node,role-host}.{jsa,aot}.*")) {
            for (Path file : unfinished) {
                Files.deleteIfExists(file);
            }
        }
    }

    private static void use(AdminClient admin) {
        try {
            String queue = "rehearsal";
            admin.call(StatusApi.STATUS);
            admin.call(QueueApi.CREATE, new QueueApi.OfQueue(null, queue));
            admin.call(QueueApi.PUT, new QueueApi.Put(null, queue, new QueueApi.NewMessage("rehearsal")));
            admin.call(QueueApi.RECEIVE, new QueueApi.Receive(null, queue, 1, 30L, true));
            admin.call(DeploymentApi.INSTANCES, ListInstances.of(null));
        } catch (AdminException e) {
            throw new CliException("a node that was started for it failed: " + e.getMessage());
        }
    }
}
