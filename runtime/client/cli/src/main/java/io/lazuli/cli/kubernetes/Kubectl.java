package io.lazuli.cli.kubernetes;

import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The user's {@code kubectl}, with the user's configuration and rights. */
@FunctionalInterface
public interface Kubectl {

    /** Longer than the grace period of a pod, for which {@code delete} waits. */
    long MAX_SECONDS = 900;

    /**
     * Returns the standard output.
     *
     * @throws CliException if it fails
     */
    String run(String... arguments);

    /** @param program the program and the options of every call */
    static Kubectl of(List<String> program) {
        return arguments -> {
            List<String> line = new ArrayList<>(program);
            line.addAll(List.of(arguments));
            try {
                return execute(line);
            } catch (IOException e) {
                throw new CliException("cannot run " + program.getFirst() + ": " + e.getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CliException("interrupted");
            }
        };
    }

    private static String execute(List<String> line) throws IOException, InterruptedException {
        Path out = Files.createTempFile("kubectl", ".out");
        Path err = Files.createTempFile("kubectl", ".err");
        Process process = null;
        try {
            process = new ProcessBuilder(line).redirectOutput(out.toFile()).redirectError(err.toFile()).start();
            process.getOutputStream().close();
            if (!process.waitFor(MAX_SECONDS, TimeUnit.SECONDS)) {
                throw new CliException("'" + String.join(" ", line) + "' has not ended after " + MAX_SECONDS + " s");
            }
            if (process.exitValue() != 0) {
                throw new CliException("'" + String.join(" ", line) + "' has failed: " + text(err).strip());
            }
            return text(out);
        } finally {
            if (process != null) {
                process.destroyForcibly();
            }
            Files.deleteIfExists(out);
            Files.deleteIfExists(err);
        }
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
