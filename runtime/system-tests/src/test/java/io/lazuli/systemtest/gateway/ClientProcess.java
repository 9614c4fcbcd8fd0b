package io.lazuli.systemtest.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A client that runs without the user's settings and proxies. */
final class ClientProcess implements AutoCloseable {

    private final Path output;
    private final Process process;

    /** @param directory gets its output */
    ClientProcess(Path directory, String... command) throws IOException {
        output = Files.createTempFile(directory, "output", "");
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().keySet().retainAll(Set.of("PATH"));
        process = builder.start();
    }

    void awaitOutput(String text) {
        Await.until("the client prints " + text, () -> printed().contains(text) || !process.isAlive());
        assertTrue(process.isAlive(), this::printed);
    }

    /** Ends its input, and returns what it has printed. It must succeed. */
    String finish() throws IOException, InterruptedException {
        try (this) {
            process.getOutputStream().close();
            assertTrue(process.waitFor(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS), () -> "it has not ended: " + printed());
            assertEquals(0, process.exitValue(), this::printed);
            return printed();
        }
    }

    private String printed() {
        try {
            return Files.readString(output, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
