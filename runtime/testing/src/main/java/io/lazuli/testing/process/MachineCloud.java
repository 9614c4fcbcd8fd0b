package io.lazuli.testing.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.CommandLine;
import io.lazuli.testing.DatabaseProcesses;
import io.lazuli.testing.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A cloud whose nodes are started one by one with {@code lazuli node}, as on machines of their own, with an account and a token
 * of its own. What happens to machines can happen to each. Closing ends all nodes and removes their network and disk, also when
 * the JVM is asked to end.
 */
public final class MachineCloud implements AutoCloseable {

    /** What a node with all duties has; it keeps replicas. */
    public static final String STORAGE = "storage, compute, edge";
    /** What a node without replicas has. */
    public static final String COMPUTE = "compute, edge";

    public static final String ACCOUNT = "faultrun";
    private static final int SECRET_BYTES = 48;
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration FORM_TIMEOUT = Duration.ofMinutes(3);
    private static final int STATUS_ROUNDS = 5;
    /** Replicas under traffic are never quite level. */
    private static final long MAX_LAG_ENTRIES = 100;
    /**
     * Linux shares the cores among sessions. In the test's own, a node would starve beside those that {@code lazuli up} starts.
     */
    private static final List<String> OWN_SESSION =
            Files.isExecutable(Path.of("/usr/bin/setsid")) ? List.of("/usr/bin/setsid") : List.of();

    private static final class Node {
        private final int number;
        private final String duties;
        private final Path home;
        private final Path data;
        private final AdminClient admin;
        private Process process;
        /** Whether the process was killed by the test. */
        private boolean killed;

        private Node(int number, String duties, Path home, Path data, AdminClient admin) {
            this.number = number;
            this.duties = duties;
            this.home = home;
            this.data = data;
            this.admin = admin;
        }
    }

    private final Path launcher;
    private final NodeNetwork network;
    private final Optional<PowerDisk> disk;
    private final String nodeOptions;
    private final String key = secret();
    private final String token = secret();
    private final Path directory;
    private final Map<String, Node> nodes = new TreeMap<>();
    private final Thread atExit = new Thread(this::release);
    private boolean keepLogs;

    /**
     * Starts nothing yet.
     *
     * @param launcher {@code bin/lazuli} of any version
     * @param duties of each node: {@link #STORAGE} or {@link #COMPUTE}; the first must be the former
     * @param network closed with the cloud
     * @param disk where all nodes keep their data, closed with the cloud; empty for the system's own
     * @param nodeOptions of the nodes' JVMs
     */
    public MachineCloud(Path launcher, List<String> duties, NodeNetwork network, Optional<PowerDisk> disk, String nodeOptions)
            throws IOException {
        this.launcher = launcher;
        this.network = network;
        this.disk = disk;
        this.nodeOptions = nodeOptions;
        Runtime.getRuntime().addShutdownHook(atExit);
        directory = Files.createTempDirectory("lazuli-machines");
        // Nodes of root run their database servers as another user, who must reach the data.
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
        Path dataRoot = disk.map(PowerDisk::root).orElse(directory);
        for (int number = 1; number <= duties.size(); number++) {
            String id = "node-" + number;
            Path home = Files.createDirectories(directory.resolve(id));
            Path data = Files.createDirectories(dataRoot.resolve(id + "-data"));
            nodes.put(id, new Node(number, duties.get(number - 1), home, data, admin(number)));
        }
        for (Map.Entry<String, Node> node : nodes.entrySet()) {
            Files.writeString(conf(node.getValue()), confText(node.getKey(), node.getValue()));
        }
    }

    private AdminClient admin(int number) {
        String url = "http://" + network.host(number) + ":" + network.ports(number).get("admin");
        return new AdminClient(List.of(url), Optional.of(token), "node-" + number).impatient(STATUS_TIMEOUT);
    }

    private static String secret() {
        byte[] bytes = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    private String confText(String id, Node node) {
        StringBuilder ports = new StringBuilder();
        network.ports(node.number).forEach((name, port) -> ports.append(name).append(" = ").append(port).append(", "));
        List<String> others = nodes.values().stream().filter(other -> other != node)
                .map(other -> '"' + network.host(other.number) + ":" + network.ports(other.number).get("cluster") + '"').toList();
        return """
                lazuli {
                  cloud.name = "fault-run"
                  mode = production
                  node { id = "%s", data-dir = "%s", host = "%s", roles = [%s] }
                  ports { %s }
                  accounts = [{ name = "%s", key1 = "%s" }]
                  admin.token = "%s"
                  join = %s
                }
                """.formatted(id, node.data, network.host(node.number), node.duties, ports, ACCOUNT, key, token, others);
    }

    private static Path conf(Node node) {
        return node.home.resolve("node.conf");
    }

    /**
     * Forms the cloud and starts all its nodes.
     *
     * @param oneByOne each when the one before is a member, so that the nodes' ages are known; takes longer
     */
    public void form(boolean oneByOne) throws IOException {
        long beganNanos = System.nanoTime();
        for (String id : nodes.keySet()) {
            start(id, id.equals("node-1") ? List.of("--form") : List.of());
            while (oneByOne && !isMember(id)) {
                if (System.nanoTime() - beganNanos > FORM_TIMEOUT.toNanos()) {
                    throw new IOException(id + " has not become a member in time");
                }
                Processes.pause();
            }
        }
    }

    private boolean isMember(String id) {
        for (JsonNode node : status(id).map(status -> status.path("nodes")).orElse(MissingNode.getInstance())) {
            if (node.path("id").asText().equals(id) && node.path("state").asText().equals("up")) {
                return true;
            }
        }
        return false;
    }

    /** Starts a node again, as its machine does. */
    public void start(String id) throws IOException {
        start(id, List.of());
    }

    private synchronized void start(String id, List<String> options) throws IOException {
        Node node = nodes.get(id);
        List<String> line = new ArrayList<>(OWN_SESSION);
        line.addAll(network.on(node.number));
        line.addAll(List.of(launcher.toString(), "node", "--config", conf(node).toString()));
        line.addAll(options);
        ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(node.home.resolve("console.log").toFile()));
        builder.environment().putAll(Launcher.nodeEnvironment(nodeOptions));
        node.process = builder.start();
        node.process.getOutputStream().close();
        node.killed = false;
    }

    /** SIGKILL to all of these at once; returns when they are gone. */
    public void kill(List<String> ids) throws IOException {
        List<Process> processes = new ArrayList<>();
        for (String id : ids) {
            Node node = nodes.get(id);
            node.killed = true;
            processes.add(node.process.destroyForcibly());
        }
        for (Process process : processes) {
            awaitEnd(process);
        }
    }

    private static void awaitEnd(Process process) throws IOException {
        try {
            process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** SIGSTOP: the process stands still, its connections stay open. */
    public void pause(String id) throws IOException {
        SystemCommands.signal("STOP", nodes.get(id).process.pid());
    }

    /** SIGCONT. */
    public void resume(String id) throws IOException {
        SystemCommands.signal("CONT", nodes.get(id).process.pid());
    }

    /** All packets from and to this node are lost, until {@link #joinAgain}. The cloud must have a {@link NamespaceNetwork}. */
    public void cutOff(String id) throws IOException {
        ((NamespaceNetwork) network).cutOff(nodes.get(id).number);
    }

    public void joinAgain(String id) throws IOException {
        ((NamespaceNetwork) network).joinAgain(nodes.get(id).number);
    }

    /** The disk of a node that does not run is replaced by an empty one. */
    public void replaceDisk(String id) throws IOException {
        Path data = nodes.get(id).data;
        DatabaseProcesses.killAll(data);
        DurableFiles.deleteTree(data);
        Files.createDirectory(data);
    }

    /** SIGTERM; returns when the node has left in order. */
    public void stop(String id) throws IOException {
        Node node = nodes.get(id);
        node.killed = true;
        node.process.destroy();
        awaitEnd(node.process);
    }

    public boolean runs(String id) {
        return nodes.get(id).process.isAlive();
    }

    /** The node's data directory. */
    public Path data(String id) {
        return nodes.get(id).data;
    }

    /** All that the node's processes have printed. */
    public String console(String id) throws IOException {
        return Files.readString(nodes.get(id).home.resolve("console.log"));
    }

    /** Keeps a copy of the disk of a node that is paused or does not run, once. */
    public void saveDisk(String id) throws IOException {
        SystemCommands.run("cp", "-a", data(id).toString(), nodes.get(id).home.resolve("saved").toString());
    }

    /** The disk of a node that does not run is put back to what {@link #saveDisk} has kept. */
    public void restoreDisk(String id) throws IOException {
        DurableFiles.deleteTree(data(id));
        SystemCommands.run("cp", "-a", nodes.get(id).home.resolve("saved").toString(), data(id).toString());
    }

    /** All nodes lose their power in the same moment, and have it again; none is started. */
    public void cutPower() throws IOException {
        PowerDisk powered = disk.orElseThrow();
        for (String id : nodes.keySet()) {
            pause(id);
        }
        powered.cutPower();
        kill(ids());
        DatabaseProcesses.killAll(powered.root());
        powered.restart();
    }

    /** {@code node-1} first. */
    public List<String> ids() {
        return List.copyOf(nodes.keySet());
    }

    private boolean keepsReplicas(String id) {
        return nodes.get(id).duties.equals(STORAGE);
    }

    /** Of the account {@link #ACCOUNT}. */
    public String key() {
        return key;
    }

    /** @param service blob, queue or table; @return a URL that ends with the account */
    public String endpoint(String id, String service) {
        Node node = nodes.get(id);
        return "http://" + network.host(node.number) + ":" + network.ports(node.number).get(service) + "/" + ACCOUNT;
    }

    /** The URL of a node's gateway or management API, without a path. @param port its name in {@code lazuli.ports} */
    public String url(String id, String port) {
        int number = nodes.get(id).number;
        return "http://" + network.host(number) + ":" + network.ports(number).get(port);
    }

    /** Of the management API. */
    public String token() {
        return token;
    }

    /** Runs a command of the command line that must succeed, in this JVM unless the launcher is of another build. */
    public void command(String... arguments) throws IOException {
        List<String> line = new ArrayList<>(List.of(arguments));
        line.addAll(List.of("--endpoint", url("node-1", "admin"), "--token", token));
        Output output = launcher.equals(Launcher.built())
                ? CommandLine.run(Map.of(), line.toArray(String[]::new)) : Launcher.run(launcher, Map.of(), line);
        if (output.status() != 0) {
            throw new IOException("lazuli " + String.join(" ", arguments) + ": " + output.error());
        }
    }

    /** What {@code lazuli status} says if it is asked of this node; empty if that does not answer. */
    public Optional<JsonNode> status(String id) {
        return ask(id, "/status");
    }

    /** What the node's management API answers at this path; empty if it does not. */
    public Optional<JsonNode> ask(String id, String path) {
        try {
            return Optional.of(nodes.get(id).admin.get(path));
        } catch (AdminException | CliException e) {
            return Optional.empty();
        }
    }

    /** The same of whichever node answers first. @throws IOException if none does in several rounds */
    public JsonNode status() throws IOException {
        for (int round = 0; round < STATUS_ROUNDS; round++) {
            for (String id : nodes.keySet()) {
                Optional<JsonNode> status = status(id);
                if (status.isPresent()) {
                    return status.get();
                }
            }
        }
        throw new IOException("no node answers");
    }

    /** Starts those again whose process has ended although nobody killed it, and returns them. */
    public List<String> startEnded() throws IOException {
        List<String> ended = nodes.entrySet().stream()
                .filter(node -> !node.getValue().killed && !node.getValue().process.isAlive()).map(Map.Entry::getKey).toList();
        for (String id : ended) {
            start(id);
        }
        return ended;
    }

    /** Whether every node says that all nodes are there, and all replicas with what they must have. */
    public boolean isWhole() {
        return nodes.keySet().stream().allMatch(this::seesAll);
    }

    /** Also that it knows the processes that now run: what is said of the ones before may be out of date. */
    private boolean seesAll(String id) {
        int storageNodes = (int) nodes.keySet().stream().filter(this::keepsReplicas).count();
        Optional<JsonNode> status = status(id);
        if (status.isEmpty() || !Cloud.isWhole(status.get(), nodes.size(), storageNodes)) {
            return false;
        }
        for (JsonNode lag : status.get().findValues("lagEntries")) {
            if (lag.asLong() < 0 || lag.asLong() > MAX_LAG_ENTRIES) {
                return false;
            }
        }
        for (JsonNode node : status.get().path("nodes")) {
            if (nodes.get(node.path("id").asText()).process.pid() != node.path("pid").asLong()) {
                return false;
            }
        }
        return true;
    }

    /** From now on {@link #close()} leaves the directory with the nodes' logs. Those of a {@link PowerDisk} go with it. */
    public void keepLogs() {
        keepLogs = true;
    }

    @Override
    public void close() throws IOException {
        release();
        Runtime.getRuntime().removeShutdownHook(atExit);
        if (keepLogs) {
            System.out.println("the nodes' directory is kept: " + directory);
        } else {
            DurableFiles.deleteTree(directory);
        }
    }

    private synchronized void release() {
        try {
            kill(nodes.entrySet().stream().filter(node -> node.getValue().process != null).map(Map.Entry::getKey).toList());
            ids().forEach(id -> DatabaseProcesses.killAll(data(id)));
            network.close();
            if (disk.isPresent()) {
                disk.get().close();
            }
        } catch (IOException e) {
            System.out.println("could not clean up: " + e.getMessage());
        }
    }
}
