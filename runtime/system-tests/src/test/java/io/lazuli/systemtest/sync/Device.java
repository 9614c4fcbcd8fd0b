package io.lazuli.systemtest.sync;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.systemtest.sync.ContentLedger.Stored;
import io.lazuli.testing.Await;
import io.lazuli.testing.process.Launcher;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A folder and the process of {@code lazuli sync} that the launcher has started for it. Needs Linux. */
final class Device implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> STORING_EVENTS = Set.of("uploaded", "copied");
    private static final long STOP_POLL_NANOS = 200_000;

    private final String name;
    private final Path home;
    private final Path folder;
    private final String link;
    /** Sends signals, which is much cheaper than a process of {@code kill} for each. */
    private final Process shell = new ProcessBuilder("sh").redirectError(ProcessBuilder.Redirect.INHERIT).start();
    private Process process;
    private int starts;
    private boolean killed = true;

    interface Work {
        void run() throws IOException;
    }

    Device(String name, Path directory, String link) throws IOException {
        this.name = name;
        this.home = directory.resolve(name);
        this.folder = Files.createDirectories(home.resolve("files"));
        this.link = link;
    }

    String name() {
        return name;
    }

    Path resolve(String path) {
        return folder.resolve(path);
    }

    /** Does nothing while the client runs. */
    void start() throws IOException {
        if (killed) {
            launch();
        }
    }

    /** Ends the client, and starts one with {@code --once}. */
    void startOnce() throws IOException {
        kill();
        launch("--once");
    }

    private void launch(String... options) throws IOException {
        List<String> line = new ArrayList<>(
                List.of(Launcher.built().toString(), "sync", folder.toString(), link, "--json", "--device", name,
                        "--max-deletions", "1000000"));
        line.addAll(List.of(options));
        starts++;
        ProcessBuilder builder = new ProcessBuilder(line).redirectOutput(output(starts).toFile())
                .redirectError(errors().toFile());
        builder.environment().put("XDG_CONFIG_HOME", home.toString());
        builder.environment().put("XDG_STATE_HOME", home.toString());
        process = builder.start();
        killed = false;
    }

    void awaitSuccess() throws IOException, InterruptedException {
        if (!process.waitFor(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
            throw new AssertionError(name + " has not succeeded: " + Files.readString(errors()));
        }
        killed = true;
    }

    /** SIGKILL. */
    void kill() throws IOException {
        if (!killed) {
            requireAlive();
            process.destroyForcibly().onExit().join();
            killed = true;
        }
    }

    void requireAlive() throws IOException {
        if (!killed && !process.isAlive()) {
            throw new AssertionError(name + " has ended with " + process.exitValue() + ": " + Files.readString(errors()));
        }
    }

    /**
     * Stops the client wherever it is, does the work and lets it go on. So the work knows exactly what it overwrites, and can
     * still fall between any two steps of the client.
     */
    void whileStopped(Work work) throws IOException {
        if (killed) {
            work.run();
            return;
        }
        signal("STOP");
        try {
            while (!standsStill()) {
                requireAlive();
                LockSupport.parkNanos(STOP_POLL_NANOS);
            }
            work.run();
        } finally {
            signal("CONT");
        }
    }

    /** Returns when the signal has been sent. */
    private void signal(String signal) throws IOException {
        Writer commands = shell.outputWriter();
        commands.write("kill -" + signal + " " + process.pid() + "; echo\n");
        commands.flush();
        if (shell.inputReader().readLine() == null) {
            throw new IOException("the shell has ended");
        }
    }

    private boolean standsStill() {
        File[] threads = Path.of("/proc", Long.toString(process.pid()), "task").toFile().listFiles();
        try {
            for (File thread : Objects.requireNonNullElse(threads, new File[0])) {
                String stat = Files.readString(thread.toPath().resolve("stat"));
                if (stat.charAt(stat.lastIndexOf(')') + 2) != 'T') {
                    return false;
                }
            }
            return threads != null;
        } catch (IOException threadHasEnded) {
            return false;
        }
    }

    /** The names in the folder, without hashes and without the client's own files. */
    Tree names() {
        Tree tree = new Tree(new TreeMap<>(), new TreeSet<>());
        collect("", tree);
        return tree;
    }

    private void collect(String prefix, Tree tree) {
        for (File entry : Objects.requireNonNullElse(resolve(prefix).toFile().listFiles(), new File[0])) {
            if (entry.getName().startsWith(".lazuli")) {
                continue;
            }
            if (entry.isDirectory()) {
                tree.folders().add(prefix + entry.getName());
                collect(prefix + entry.getName() + "/", tree);
            } else {
                tree.files().put(prefix + entry.getName(), "");
            }
        }
    }

    /** Fails if a file goes away meanwhile. */
    Tree tree() throws IOException {
        Tree tree = names();
        for (String path : List.copyOf(tree.files().keySet())) {
            tree.files().put(path, ContentLedger.hash(Files.readAllBytes(resolve(path))));
        }
        return tree;
    }

    /** The events of all its clients. A line that a kill has cut short does not count. */
    List<JsonNode> events() throws IOException {
        List<JsonNode> events = new ArrayList<>();
        for (int start = 1; start <= starts; start++) {
            String text = Files.readString(output(start));
            for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
                events.add(JSON.readTree(line));
            }
        }
        return events;
    }

    List<Stored> reportedAsStored() throws IOException {
        return events().stream().filter(event -> STORING_EVENTS.contains(event.path("event").asText()))
                .filter(event -> !event.path("path").asText().endsWith("/"))
                .map(event -> new Stored(event.path("path").asText(), event.path("sha256").asText())).toList();
    }

    private Path output(int start) {
        return home.resolve("events-" + start);
    }

    private Path errors() {
        return home.resolve("errors-" + starts);
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
        shell.destroy();
    }
}
