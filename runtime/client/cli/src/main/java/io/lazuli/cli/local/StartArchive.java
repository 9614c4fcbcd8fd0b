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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The archive from which nodes start several times faster: an AOT cache where the JDK can record one, else a class data
 * archive. It fits one distribution and one JDK, so it is recorded on the machine: a node of a throw-away cloud is started, used
 * a little and stopped. Nodes start without it too, so nothing here may fail a command. Role hosts have an archive of their own,
 * which a program of the node's records. So have the two servlet containers.
 */
public final class StartArchive {

    private static final String NAME = "node";
    private static final String ROLE_HOST_NAME = "role-host";
    /** It limits its own time. */
    private static final String ROLE_HOST_RECORDER = "io.lazuli.host.process.RoleHostArchive";
    private static final String SERVLET_RECORDER = "io.lazuli.host.packages.ServletArchive";
    private static final String SERVLET_PREFIX = "servlet-";
    /** Between the ports of all clouds whose offset is a multiple of 100, since one of them may start meanwhile. */
    private static final int REHEARSAL_PORT_OFFSET = 5_005;
    /** The owner's options that an archive must fit, or a start needs. Others may name ports and files of the real cloud. */
    private static final Pattern KEPT_OPTION = Pattern.compile(
            "(-Xm[snx]|-XX:[+-](Use|Unlock|CompactStrings)|-XX:ObjectAlignment|--add-[a-z]+=|-Djava\\.io\\.tmpdir=).*");
    /** If the node signed a certificate, each start from its archive would verify the jars of Bouncy Castle. */
    private static final String WITHOUT_ISSUER = "-Dlazuli.tls.issuer=";
    /** It has the process id of its recorder in its name. The launcher follows the same rule. */
    private static final Pattern UNFINISHED = Pattern.compile("[a-z-]+\\.(?:aot|jsa)\\.([0-9]{1,10})(?:\\..*)?");
    private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(10);
    /** For the start of the node, and again for its stop, at which it writes the archive. */
    private static final long TIMEOUT_MILLIS = 120_000;
    private static final long BACKGROUND_TIMEOUT_MILLIS = 1_800_000;

    /** The better one first. */
    enum Kind {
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

    interface Recorder {
        void record(Kind kind, Path archive, Path scratch) throws IOException;
    }

    private final Path directory;
    private final Path libraries;
    /** Where the scratch files of a {@link BackgroundRecording} go. */
    private final Optional<Path> background;

    StartArchive(Path directory, Path libraries, Optional<Path> background) {
        this.directory = directory;
        this.libraries = libraries;
        this.background = background;
    }

    /** Empty if the launcher has found no place for new archives. */
    public static Optional<StartArchive> ofLauncher() {
        String home = System.getProperty("lazuli.home");
        return Optional.ofNullable(System.getProperty("lazuli.archives")).map(Path::of)
                .filter(directory -> home != null && Files.isWritable(directory))
                .map(directory -> new StartArchive(directory, Path.of(home, "lib"), Optional.empty()));
    }

    public StartArchive inBackground(Path scratch) {
        return new StartArchive(directory, libraries, Optional.of(scratch));
    }

    boolean isComplete() throws IOException {
        return isCurrent(NAME) && isCurrent(ROLE_HOST_NAME) && servletApisWithoutArchive().isEmpty();
    }

    /** Servlet containers get only AOT caches, and only where role hosts have one. An upgrade does not wait for them. */
    private List<String> servletApisWithoutArchive() throws IOException {
        if (!Files.exists(Kind.AOT.of(directory.resolve(ROLE_HOST_NAME))) || Files.exists(libraries.resolveSibling("staged"))) {
            return List.of();
        }
        List<String> apis = new ArrayList<>();
        for (String api : List.of("jakarta", "javax")) {
            Path jars = libraries.resolveSibling("servlet").resolve(api);
            if (Files.isDirectory(jars) && !isCurrent(SERVLET_PREFIX + api, jars)) {
                apis.add(api);
            }
        }
        return apis;
    }

    /** The recorder's launcher does the same, but the next command may be quicker, and would record in the foreground. */
    void announceRecorder(long pid) throws IOException {
        if (!isCurrent("cli")) {
            Files.writeString(directory.resolve("cli.jsa." + pid + ".recording"), "");
        }
    }

    Path log() {
        return directory.resolve("background.log");
    }

    /**
     * Waits if another process records.
     *
     * @param ofNodes false to record only that of role hosts, which needs no cloud
     * @param note is told, in a line for people, that it takes a moment
     */
    public void recordIfMissing(boolean ofNodes, Consumer<String> note) {
        try (FileChannel lock = FileChannel.open(
                directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (ofNodes ? isComplete() : isCurrent(ROLE_HOST_NAME)) {
                return;
            }
            note.accept("lazuli: preparing fast starts for this JDK (once)");
            acquire(lock);
            deleteAbandoned();
            // This one is first, because it is quick and serves the cloud that runs already.
            recordBest(ROLE_HOST_NAME, this::recordRoleHost, note);
            if (ofNodes) {
                recordBest(NAME, this::recordNode, note);
                for (String api : servletApisWithoutArchive()) {
                    recordServlet(api, note);
                }
            }
        } catch (IOException | UncheckedIOException | CliException e) {
            note.accept(failureNote(e));
        }
    }

    private static void acquire(FileChannel lock) throws IOException {
        long beginNanos = System.nanoTime();
        while (lock.tryLock() == null) {
            if (System.nanoTime() - beginNanos > LOCK_TIMEOUT.toNanos()) {
                throw new CliException("another process has been preparing them for " + LOCK_TIMEOUT.toMinutes() + " minutes");
            }
            Processes.pauseLong();
        }
    }

    static String failureNote(Exception failure) {
        return "lazuli: nodes or roles will start more slowly, because fast starts could not be prepared: " + firstLine(failure);
    }

    private static String firstLine(Exception failure) {
        return String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    }

    private void recordBest(String name, Recorder recorder, Consumer<String> note) throws IOException {
        if (isCurrent(name)) {
            return;
        }
        for (Kind kind : Kind.values()) {
            try {
                record(name, kind, recorder);
                return;
            } catch (IOException | UncheckedIOException | CliException e) {
                // Beside a cloud the cause may be a passing lack of memory or time, and the weaker archive would stay for good.
                if (kind == Kind.CLASS_DATA || background.isPresent()) {
                    note.accept(failureNote(e));
                    return;
                }
                note.accept("lazuli: no AOT cache was recorded, so a class data archive is tried: " + firstLine(e));
            }
        }
    }

    /** An archive is dropped if the libraries were replaced meanwhile: it would pass for current, and no JVM would take it. */
    void record(String name, Kind kind, Recorder recorder) throws IOException {
        Path archive = kind.of(directory.resolve(name));
        Path fresh = Path.of(archive + "." + ProcessHandle.current().pid());
        long builtAtMillis = builtAtMillis(libraries);
        try {
            Rehearsal.run(background.orElse(Path.of(System.getProperty("java.io.tmpdir"))),
                    scratch -> recorder.record(kind, fresh, scratch));
            if (builtAtMillis == builtAtMillis(libraries)) {
                publish(fresh, archive);
            }
        } finally {
            Files.deleteIfExists(fresh);
            Files.deleteIfExists(Path.of(fresh + ".config"));
        }
    }

    private boolean isCurrent(String name) throws IOException {
        return isCurrent(name, libraries);
    }

    private boolean isCurrent(String name, Path jars) throws IOException {
        long builtAtMillis = builtAtMillis(jars);
        return Stream.of(Kind.values()).map(kind -> kind.of(directory.resolve(name)).toFile())
                .anyMatch(archive -> archive.exists() && archive.lastModified() >= builtAtMillis);
    }

    private static long builtAtMillis(Path jars) throws IOException {
        try (Stream<Path> files = Files.list(jars)) {
            return files.mapToLong(file -> file.toFile().lastModified()).max().orElse(0);
        }
    }

    /** The cloud is secured, because the code of a real cloud's teams may reach its ports. */
    private void recordNode(Kind kind, Path fresh, Path scratch) {
        CloudDirectory cloud = new CloudDirectory(scratch);
        int offset = PortPlan.freeOffset("127.0.0.1", 1, REHEARSAL_PORT_OFFSET)
                .orElseThrow(() -> new CliException("there are no free ports"));
        NodeLauncher launcher = NodeLauncher.shipped(Map.of(
                "LAZULI_RECORD_OPTION", kind.recordOption + fresh,
                "LAZULI_NODE_OPTS", Stream.of(System.getenv().getOrDefault("LAZULI_NODE_OPTS", "").split("\\s+"))
                        .filter(KEPT_OPTION.asMatchPredicate()).collect(Collectors.joining(" ", "", " " + WITHOUT_ISSUER)),
                "LAZULI_REHEARSAL_OF", Long.toString(ProcessHandle.current().pid())));
        long timeoutMillis = background.isPresent() ? BACKGROUND_TIMEOUT_MILLIS : TIMEOUT_MILLIS;
        List<LocalNode> nodes = new CloudStarter(cloud, background.isPresent() ? launcher.inThisSession() : launcher, line -> {})
                .with(new LocalTls(Optional.of(true), Optional.empty())).with(new LocalSecurity(false))
                .start(OptionalInt.of(1), OptionalInt.of(offset), timeoutMillis).nodes();
        use(CloudDirectory.admin(nodes, scratch.toString()));
        if (!new CloudStopper(cloud, line -> {}).stop(timeoutMillis).killed().isEmpty() || Files.notExists(fresh)) {
            throw new CliException("a node that was started for it wrote no archive");
        }
    }

    private void recordRoleHost(Kind kind, Path fresh, Path scratch) throws IOException {
        runRecorder(ROLE_HOST_NAME, ROLE_HOST_RECORDER, fresh, scratch, kind.extension);
    }

    private void recordServlet(String api, Consumer<String> note) {
        String name = SERVLET_PREFIX + api;
        try {
            record(name, Kind.AOT, (kind, fresh, scratch) -> runRecorder(name, SERVLET_RECORDER, fresh, scratch, api));
        } catch (IOException | UncheckedIOException | CliException e) {
            note.accept(failureNote(e));
        }
    }

    private void runRecorder(String name, String mainClass, Path fresh, Path scratch, String variant) throws IOException {
        Path log = directory.resolve(name + ".log");
        try {
            Process recorder = new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:+UseSerialGC", "-XX:-UsePerfData",
                    "-XX:TieredStopAtLevel=1", "-cp", libraries + "/*", mainClass, fresh.toString(), scratch.toString(), variant)
                    .redirectErrorStream(true).redirectOutput(log.toFile()).start();
            if (recorder.waitFor() != 0 || Files.notExists(fresh)) {
                throw new CliException("a JVM that was started for it failed; see " + log);
            }
        } catch (InterruptedException e) {
            throw new CliException("interrupted");
        }
    }

    /** The JVM may make an archive read-only, and a file is opened for writing to be synced. */
    private static void publish(Path fresh, Path archive) throws IOException {
        fresh.toFile().setWritable(true);
        DurableFiles.moveInto(fresh, archive);
    }

    /** Deletes the unfinished archives of recorders that were killed. */
    void deleteAbandoned() throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Matcher name = UNFINISHED.matcher(file.getFileName().toString());
                if (name.matches() && ProcessHandle.of(Long.parseLong(name.group(1))).filter(Processes::isRunning).isEmpty()) {
                    Files.deleteIfExists(file);
                }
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
