package io.lazuli.bench;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.Processes;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.certificate.Pem;
import io.lazuli.security.ConfiguredAccounts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/** A cloud on this machine that a distribution's own launcher starts, with the JVM options that it ships and on this JDK. */
final class LaunchedCloud {

    private static final int FIRST_PORT = 10_000;
    private static final int FIRST_WORKFLOW_PORT = 10_003;
    private static final int FIRST_GATEWAY_PORT = 10_088;
    private static final int FIRST_ADMIN_PORT = 10_080;
    private static final int PORTS_PER_NODE = 100;
    private static final long COMMAND_TIMEOUT_MINUTES = 5;

    private final Path data;
    private final int portOffset;
    private final Optional<String> tlsEngine;
    private final List<String> nodeOptions = new ArrayList<>();
    private Path distribution;
    private int nodes;
    private boolean ended;
    private final Set<Path> prepared = new HashSet<>();

    /** @param data does not exist yet, but its parent does */
    LaunchedCloud(Path distribution, Path data, int nodes, int portOffset) {
        this(distribution, data, nodes, portOffset, Optional.empty());
    }

    /** @param tlsEngine of a cloud that requires TLS of clients and nodes, as in {@code lazuli.tls.engine} */
    LaunchedCloud(Path distribution, Path data, int nodes, int portOffset, Optional<String> tlsEngine) {
        this.tlsEngine = tlsEngine;
        this.distribution = distribution;
        this.data = data;
        this.nodes = nodes;
        this.portOffset = portOffset;
        tlsEngine.ifPresent(engine -> nodeOptions.add("-Dlazuli.tls.engine=" + engine));
    }

    /** For the JVMs of its nodes, before they start. */
    void addNodeOption(String option) {
        nodeOptions.add(option);
    }

    Path directoryOf(String node) {
        return data.resolve(node);
    }

    /** The first offset whose ports this cloud leaves free. */
    int nextPortOffset() {
        return portOffset + nodes * PORTS_PER_NODE;
    }

    /** Starts the cloud, or its nodes that have ended, and returns how long {@code lazuli up} took. */
    synchronized Duration up() throws IOException, InterruptedException {
        // Otherwise the archives for fast starts would be recorded during the measurement.
        if (!ended && prepared.add(distribution)) {
            lazuli("prepare");
        }
        return upUnprepared();
    }

    /** The same, whether the archives for fast starts exist or not. */
    synchronized Duration upUnprepared() throws IOException, InterruptedException {
        if (ended) {
            throw new InterruptedException("the benchmark ends");
        }
        long startNanos = System.nanoTime();
        List<String> line = new ArrayList<>(List.of("up", "--nodes=" + nodes, "--port-offset=" + portOffset,
                "--timeout=" + TimeUnit.MINUTES.toSeconds(COMMAND_TIMEOUT_MINUTES - 1)));
        if (tlsEngine.isPresent()) {
            line.addAll(List.of("--tls", "--https=required"));
        }
        lazuli(line.toArray(String[]::new));
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Adds nodes until there are so many. */
    synchronized void growTo(int count) throws IOException, InterruptedException {
        nodes = count;
        up();
    }

    /** Stops one node in order, and starts it with another distribution. All later commands use that one too. */
    synchronized void upgrade(int node, Path newDistribution) throws IOException, InterruptedException {
        ProcessHandle process = process(node);
        process.destroy();
        awaitEnd(List.of(process));
        distribution = newDistribution;
        up();
    }

    /** Waits for a start that is under way, kills all nodes, and refuses further starts. Their data stay. Any thread. */
    synchronized void kill() throws IOException {
        ended = true;
        List<ProcessHandle> processes =
                new CloudDirectory(data).nodes().stream().flatMap(node -> node.process().stream()).toList();
        processes.forEach(ProcessHandle::destroyForcibly);
        awaitEnd(processes);
    }

    private static void awaitEnd(List<ProcessHandle> processes) throws IOException {
        long startNanos = System.nanoTime();
        while (processes.stream().anyMatch(Processes::isRunning)) {
            if (System.nanoTime() - startNanos > TimeUnit.MINUTES.toNanos(COMMAND_TIMEOUT_MINUTES)) {
                throw new IOException("the processes " + processes + " did not end");
            }
            Processes.pause();
        }
    }

    /** Stops the cloud, and returns how long {@code lazuli down} took. */
    synchronized Duration down() throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        lazuli("down");
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Stops the cloud and deletes its data, if it has any. */
    synchronized void remove() throws IOException, InterruptedException {
        if (Files.exists(data.resolve("node-1"))) {
            lazuli("down");
            DurableFiles.deleteTree(data);
        }
    }

    /** Waits for a start that is under way, removes the cloud, and refuses further starts. Any thread. */
    synchronized void end() throws IOException, InterruptedException {
        ended = true;
        remove();
    }

    /** One for each node, with the account as its path. */
    List<URI> endpoints(Workload.Service service) {
        return IntStream.range(0, nodes).map(node -> FIRST_PORT + portOffset + node * PORTS_PER_NODE + service.ordinal())
                .mapToObj(port -> URI.create(scheme() + "://127.0.0.1:" + port + "/" + ConfiguredAccounts.DEVELOPMENT_ACCOUNT))
                .toList();
    }

    /** One for each node. */
    List<URI> gateways(String site, String path) {
        return IntStream.range(0, nodes).map(node -> FIRST_GATEWAY_PORT + portOffset + node * PORTS_PER_NODE)
                .mapToObj(port -> URI.create(scheme() + "://" + site + ".localhost:" + port + path)).toList();
    }

    /** The host and port that the nodes share. */
    String workflowAddress() {
        return "127.0.0.1:" + (FIRST_WORKFLOW_PORT + portOffset);
    }

    URI admin() {
        return URI.create(adminEndpoint(1) + "/api/v1");
    }

    /** @param node counted from 1 */
    String adminEndpoint(int node) {
        return scheme() + "://127.0.0.1:" + (FIRST_ADMIN_PORT + portOffset + (node - 1) * PORTS_PER_NODE);
    }

    private String scheme() {
        return tlsEngine.isPresent() ? "https" : "http";
    }

    /** For clients of a cloud that requires TLS. It trusts the cloud's CA alone. */
    Optional<SSLContext> clientTls() throws IOException {
        return tlsEngine.isEmpty() ? Optional.empty() : Optional.of(KeyStores.context(
                Optional.empty(), KeyStores.trusting(Pem.certificatesOf(data.resolve("certs/ca.pem")))));
    }

    JsonNode status() {
        return adminClient().get("/status");
    }

    AdminClient adminClient() {
        return CloudDirectory.admin(new CloudDirectory(data).nodes(), data.toString());
    }

    int nodes() {
        return nodes;
    }

    Path sample(String name) {
        return distribution.resolve("samples/" + name + ".jar");
    }

    /** The CPU time that all nodes have used since they started. */
    long cpuNanos() throws IOException {
        long sum = 0;
        for (int node = 1; node <= nodes; node++) {
            sum += ClosedLoop.cpuNanos(process(node));
        }
        return sum;
    }

    /** @param node counted from 1 */
    ProcessHandle process(int node) throws IOException {
        String pid = Files.readString(data.resolve("node-" + node + "/node.pid")).strip().split("\\s")[0];
        return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    }

    /** Runs a command of the distribution on this cloud, and returns its output. */
    String lazuli(String... arguments) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(distribution.resolve("bin/lazuli").toString()));
        line.addAll(List.of(arguments));
        line.add(line.contains("--") ? line.indexOf("--") : line.size(), "--data=" + data);
        Path log = data.resolveSibling(data.getFileName() + ".log");
        ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().keySet().removeAll(List.of("LAZULI_NODE_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
        builder.environment().put("LAZULI_JAVA_HOME", System.getProperty("java.home"));
        if (!nodeOptions.isEmpty()) {
            builder.environment().put("LAZULI_NODE_OPTS", String.join(" ", nodeOptions));
        }
        Process process = builder.start();
        if (!process.waitFor(COMMAND_TIMEOUT_MINUTES, TimeUnit.MINUTES) || process.exitValue() != 0) {
            process.destroy();
            throw new IOException(String.join(" ", line) + " failed:\n" + Files.readString(log));
        }
        return Files.readString(log);
    }
}
