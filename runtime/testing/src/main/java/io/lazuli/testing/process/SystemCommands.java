package io.lazuli.testing.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Short commands of the operating system, for networks and file systems of a test's own. */
public final class SystemCommands {

    private SystemCommands() {}

    /** Returns what the command wrote. @throws IOException with that text if it failed */
    public static String run(String... line) throws IOException {
        return run(List.of(line));
    }

    /** Sends a signal, such as {@code STOP}. A minimal system has {@code kill} only in its shell. */
    public static void signal(String name, long... pids) throws IOException {
        run("sh", "-c", "kill -s " + name + LongStream.of(pids).mapToObj(pid -> " " + pid).collect(Collectors.joining()));
    }

    static String run(List<String> line) throws IOException {
        Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        try {
            if (process.waitFor() != 0) {
                throw new IOException(String.join(" ", line) + ": " + said);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        return said;
    }

    /** For cleaning up, where one failure must not keep the rest from being done: it is printed. */
    static void tryTo(String... line) {
        try {
            run(line);
        } catch (IOException e) {
            System.out.println("could not clean up: " + e.getMessage());
        }
    }
}
