package io.lazuli.systemtest.support;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.Output;
import io.lazuli.testing.process.LazuliCloud;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A command with {@code --json} whose progress a test follows while it runs. */
public final class WatchedCommand implements AutoCloseable {

    private final Path out = Files.createTempFile("lazuli", ".out");
    private final Process process;
    private final BufferedReader progress;
    private final long startNanos = System.nanoTime();
    private final String name;
    private String last = "";
    private long peakKibibytes;

    public WatchedCommand(Cloud cloud, Map<String, String> environment, String... arguments) throws IOException {
        List<String> line = new ArrayList<>(List.of(LazuliCloud.launcher().toString()));
        line.addAll(List.of(arguments));
        line.addAll(List.of("--json", "--data", cloud.data().toString()));
        ProcessBuilder builder = new ProcessBuilder(line).redirectOutput(out.toFile());
        builder.environment().putAll(environment);
        name = arguments[0];
        process = builder.start();
        progress = process.errorReader(StandardCharsets.UTF_8);
    }

    /** Returns when a line of its progress has this text. */
    public void await(String text) throws IOException {
        while (readLine()) {
            if (last.contains(text)) {
                return;
            }
        }
        throw new AssertionError(name + " has ended before it came to '" + text + "': " + last);
    }

    public boolean isRunning() {
        return process.isAlive();
    }

    /** Waits for its end, which must be a success, and prints its time and memory. */
    public JsonNode result() throws IOException, InterruptedException {
        while (readLine()) {
            peakKibibytes = Math.max(peakKibibytes, peakKibibytes(process.pid()));
        }
        if (process.waitFor() != 0) {
            throw new AssertionError(name + " has failed: " + last);
        }
        System.out.printf("%s: %.1f s, peak resident memory %d MiB%n", name, (System.nanoTime() - startNanos) / 1e9,
                peakKibibytes / 1024);
        return new Output(0, Files.readString(out), last).json();
    }

    /** 0 if the process has ended, or on a system without {@code /proc}. */
    public static long peakKibibytes(long pid) {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
                    .filter(line -> line.startsWith("VmHWM:"))
                            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", ""))).sum();
        } catch (IOException e) {
            return 0;
        }
    }

    private boolean readLine() throws IOException {
        String line = progress.readLine();
        if (line != null) {
            last = line;
        }
        return line != null;
    }

    /** With SIGKILL, if it still runs. */
    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        Files.delete(out);
    }
}
