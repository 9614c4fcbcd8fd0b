package io.lazuli.testing.process;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.LocalNode;
import io.lazuli.cli.local.PortPlan;
import io.lazuli.cli.local.Processes;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.CommandLine;
import io.lazuli.testing.DatabaseProcesses;
import io.lazuli.testing.Output;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * A cloud whose nodes are processes of their own, which {@code lazuli up} starts in a directory and on ports of their own. Nodes
 * can be killed, paused and continued. Commands run in the test's JVM, unless {@link #launch} or {@link #use} says otherwise.
 * Closing kills all nodes, and so does the end of the JVM.
 */
public final class LazuliCloud implements Cloud {

    /** As many groups as on machines of their own, so that every node leads one. */
    private static final String GROUPS = "-Dlazuli.store.max-groups=3";
    /** For each node: they share the cores of one machine, which may be busy. */
    private static final int START_SECONDS = 100;
    /** So many nodes can be added to a cloud without meeting the ports of another. */
    private static final int SPARE_NODES = 2;

    private final Path data;
    private final Map<String, String> nodeEnvironment;
    private final Thread atExit = new Thread(this::end, "end-cloud");
    private int nodes;
    private Optional<Path> otherLauncher = Optional.empty();
    private Optional<PortClaim> ports = Optional.empty();
    private BooleanSupplier findsSuccessor = () -> false;
    private volatile boolean keepLogs;

    /**
     * A cloud of so many nodes that is in {@code data} already; {@link #up} starts it, on the ports that it has.
     *
     * @param options of the nodes' JVMs, after {@link Launcher#nodeOptions}
     */
    public LazuliCloud(Path data, int nodes, String options) {
        Launcher.built();
        this.data = data;
        this.nodes = nodes;
        this.nodeEnvironment = Launcher.nodeEnvironment(Launcher.nodeOptions(nodes) + " " + options);
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Starts a new cloud and returns when it is ready. */
    public static LazuliCloud start(int nodes) {
        return start(nodes, "");
    }

    public static LazuliCloud start(int nodes, String options) {
        return start(nodes, PortClaim.FIRST_OFFSET, options);
    }

    /**
     * Starts a new cloud and returns when it is ready.
     *
     * @param firstPortOffset where free ports are searched
     * @param options of the nodes' JVMs, e.g. {@code -Dlazuli.partition.table-directory.split-bytes=65536}; may be empty
     */
    public static LazuliCloud start(int nodes, int firstPortOffset, String options) {
        return inNewDirectory(nodes, options).found(firstPortOffset, offset -> { });
    }

    /** As {@link #start(int)}, in a directory of the test's choice. */
    public static LazuliCloud startIn(Path data, int nodes) {
        return new LazuliCloud(data, nodes, GROUPS).found(PortClaim.FIRST_OFFSET, offset -> { });
    }

    /** As {@link #start(int)}, with the launcher of another distribution, which stays in {@link #use}. */
    public static LazuliCloud startWith(Path launcher, int nodes) {
        LazuliCloud cloud = inNewDirectory(nodes, "");
        cloud.use(launcher);
        return cloud.found(PortClaim.FIRST_OFFSET, offset -> { });
    }

    /** As {@link #start(int, String)}, with an admin token. It is in the nodes' files, where commands find it. */
    public static LazuliCloud startWithToken(int nodes, String token, String options) {
        LazuliCloud cloud = inNewDirectory(nodes, options);
        return cloud.found(PortClaim.FIRST_OFFSET, offset -> {
            for (int number = 1; number <= nodes; number++) {
                cloud.writeConf(number, offset, token);
            }
        });
    }

    /** As {@link #start(int)}, with TLS required of clients and between the nodes. */
    public static LazuliCloud startWithTls(int nodes) {
        return inNewDirectory(nodes, "").found(PortClaim.FIRST_OFFSET, offset -> { }, "--tls", "--https", "required");
    }

    /** As {@link #startWithTls}, but clients may also come without TLS. */
    public static LazuliCloud startWithOptionalTls(int nodes) {
        return inNewDirectory(nodes, "").found(PortClaim.FIRST_OFFSET, offset -> { }, "--tls", "--https", "optional");
    }

    private static LazuliCloud inNewDirectory(int nodes, String options) {
        return new LazuliCloud(Launcher.temporaryDirectory("lazuli-cloud"), nodes, GROUPS + " " + options);
    }

    private void writeConf(int number, int portOffset, String token) {
        Path directory = data.resolve("node-" + number);
        List<String> lines = new ArrayList<>(List.of("lazuli.mode = development", "lazuli.admin.token = \"" + token + "\"",
                "lazuli.node { id = node-" + number + ", host = \"127.0.0.1\", data-dir = \"" + directory + "\" }",
                "lazuli.ports.shared-gateway = " + PortPlan.ports(1, portOffset).get("gateway")));
        PortPlan.ports(number, portOffset).forEach((name, port) -> lines.add("lazuli.ports." + name + " = " + port));
        try {
            Files.write(Files.createDirectories(directory).resolve("node.conf"), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private LazuliCloud found(int firstOffset, IntConsumer prepare, String... options) {
        ports = Optional.of(PortClaim.of(nodes + SPARE_NODES, firstOffset));
        int offset = ports.get().offset();
        prepare.accept(offset);
        Output up = run(Stream.concat(Stream.of("up", "--nodes=" + nodes, "--port-offset=" + offset, timeout()),
                Stream.of(options)).toArray(String[]::new));
        if (up.status() != 0) {
            keepLogs();
            close();
            throw new AssertionError("the cloud did not start:\n" + up.error());
        }
        return this;
    }

    private String timeout() {
        return "--timeout=" + START_SECONDS * nodes;
    }

    /** @param environment also added to that of the nodes which the command starts */
    @Override
    public Output run(Map<String, String> environment, String... arguments) {
        Map<String, String> variables = new HashMap<>(nodeEnvironment);
        variables.putAll(environment);
        return otherLauncher.map(launcher -> Launcher.run(launcher, variables, line(arguments)))
                .orElseGet(() -> CommandLine.run(variables, line(arguments).toArray(String[]::new)));
    }

    /** Runs a command on this cloud as a user does: through the launcher of this build, in a process of its own. */
    public Output launch(String... arguments) {
        return Launcher.run(Launcher.built(), nodeEnvironment, line(arguments));
    }

    private List<String> line(String... arguments) {
        return Stream.concat(Stream.of(arguments), Stream.of("--data", data.toString())).toList();
    }

    /** Prepares a process of the launcher that gets the options of this cloud's nodes, such as {@code lazuli node}. */
    public ProcessBuilder byHand(String... arguments) {
        ProcessBuilder builder = new ProcessBuilder(
                Stream.concat(Stream.of(Launcher.built().toString()), Stream.of(arguments)).toList());
        builder.environment().putAll(nodeEnvironment);
        return builder.redirectErrorStream(true);
    }

    /** From now on commands, and nodes that they start, are of the distribution with this launcher. */
    public void use(Path launcher) {
        otherLauncher = Optional.of(launcher).filter(other -> !other.equals(Launcher.built()));
    }

    @Override
    public Path data() {
        return data;
    }

    @Override
    public List<String> nodeIds() {
        return Stream.iterate(1, number -> number + 1).limit(nodes).map(number -> "node-" + number).toList();
    }

    /** For reports: the numbers of the store's groups that a node leads, e.g. {@code [0, 2]}. */
    public String groupsLedBy(String nodeId) {
        return asked("/status").stream().flatMap(status -> status.path("groups").valueStream())
                .filter(group -> group.path("leader").asText("").equals(nodeId))
                .map(group -> group.path("group").asInt()).toList().toString();
    }

    public long pid(String nodeId) {
        return process(nodeId).pid();
    }

    private ProcessHandle process(String nodeId) {
        return new CloudDirectory(data).nodes().stream().filter(node -> node.id().equals(nodeId)).findAny()
                .flatMap(LocalNode::process).orElseThrow(() -> new AssertionError(nodeId + " does not run"));
    }

    /** SIGKILL. */
    @Override
    public void kill(String nodeId) {
        killAll(List.of(process(nodeId)));
    }

    /** Sends SIGKILL to all of these before it waits for any. */
    public void killAtOnce(List<String> nodeIds) {
        killAll(nodeIds.stream().map(this::process).toList());
    }

    private static void killAll(List<ProcessHandle> processes) {
        processes.forEach(ProcessHandle::destroyForcibly);
        Await.until(processes + " have ended", () -> processes.stream().allMatch(LazuliCloud::isGone));
    }

    /** A process counts as ended with its first thread, but its ports take connections until its last one has ended. */
    private static boolean isGone(ProcessHandle process) {
        String[] threads = Path.of("/proc", Long.toString(process.pid()), "task").toFile().list();
        return !process.isAlive() || (!Processes.isRunning(process) && (threads == null || threads.length <= 1));
    }

    /** SIGTERM. */
    @Override
    public void stop(String nodeId) {
        ProcessHandle process = process(nodeId);
        process.destroy();
        Await.until(nodeId + " has ended", () -> isGone(process));
    }

    /** SIGSTOP: the process stands still, its connections stay open. */
    public void pause(long pid) {
        signal("STOP", pid);
    }

    /** SIGCONT. */
    public void resume(long pid) {
        signal("CONT", pid);
    }

    private static void signal(String name, long pid) {
        try {
            SystemCommands.signal(name, pid);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void up() {
        command("up", timeout());
    }

    @Override
    public void growTo(int count) {
        nodes = count;
        command("up", "--nodes", Integer.toString(count), timeout());
    }

    @Override
    public void awaitWhole() {
        awaitWhole(Await.PATIENCE.toMillis());
    }

    /** Starts again what has ended, and returns when every node and every replica of the store is there. */
    public void awaitWhole(long timeoutMillis) {
        AtomicReference<Optional<JsonNode>> status = new AtomicReference<>();
        up();
        Await.until(() -> "the cloud is whole: " + status.get(), Duration.ofMillis(timeoutMillis), () -> {
            if (processes().size() < nodes) {
                up();
            }
            status.set(asked("/status"));
            return status.get().filter(this::isWhole).isPresent();
        });
    }

    /**
     * Returns when every node has read all its bytes of blobs again, and compared with the others, since this was called, and
     * lacks none: only then may the next node lose its own. The clouds that wait for it should scrub and compare often.
     */
    public void awaitBlobsWhole(long timeoutMillis) {
        long sinceMillis = System.currentTimeMillis();
        AtomicReference<Optional<JsonNode>> chunks = new AtomicReference<>();
        Await.until(() -> "the bytes of blobs are whole: " + chunks.get(), Duration.ofMillis(timeoutMillis), () -> {
            chunks.set(asked("/chunks"));
            return chunks.get().filter(all -> areBlobsWhole(all, nodes, sinceMillis)).isPresent();
        });
        System.out.println("bytes of blobs: " + chunks.get().orElseThrow());
    }

    /** Whether each of so many nodes has verified and compared its chunks since then, and lacks none. */
    public static boolean areBlobsWhole(JsonNode chunks, int nodes, long sinceMillis) {
        for (JsonNode node : chunks.path("nodes")) {
            if (node.path("missingChunks").asLong(1) > 0 || node.path("damagedChunks").asLong(1) > 0
                    || node.path("comparedAtMillis").asLong() < sinceMillis
                    || node.path("scrubbedAtMillis").asLong() < sinceMillis) {
                return false;
            }
        }
        return chunks.path("nodes").size() == nodes;
    }

    /** Whether a status tells of every node, and of every group's leader and replicas, that it is there. */
    public boolean isWhole(JsonNode status) {
        return Cloud.isWhole(status, nodes, nodes);
    }

    @Override
    public void keepLogs() {
        keepLogs = true;
    }

    @Override
    public void deleteLogs() {
        keepLogs = false;
    }

    /** The next {@link #close} leaves the cloud running if this offer is taken. */
    public void offerAtClose(BooleanSupplier offer) {
        findsSuccessor = offer;
    }

    @Override
    public void close() {
        BooleanSupplier offer = findsSuccessor;
        findsSuccessor = () -> false;
        if (!offer.getAsBoolean()) {
            Runtime.getRuntime().removeShutdownHook(atExit);
            end();
        }
    }

    private void end() {
        killAll(processes().stream().flatMap(node -> Stream.concat(Stream.of(node), node.descendants())).toList());
        DatabaseProcesses.killAll(data);
        ports.ifPresent(PortClaim::close);
        if (keepLogs) {
            System.out.println("the cloud's directory is kept: " + data);
        } else {
            Launcher.delete(data);
        }
    }

    private List<ProcessHandle> processes() {
        return new CloudDirectory(data).nodes().stream().flatMap(node -> node.process().stream()).toList();
    }

    /** Of the distribution that this build has made. */
    public static Path launcher() {
        return Launcher.built();
    }
}
