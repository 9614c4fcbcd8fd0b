package io.lazuli.kernel.ids;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A running program of the machine, which gets no variable of this process and is killed at its timeout. Blocks. */
public final class SystemTool implements AutoCloseable {

    private static final String PATH = "/usr/bin:/bin:/usr/sbin:/sbin:" + System.getenv().getOrDefault("PATH", "/usr/local/bin");
    private static final int MAX_OUTPUT_BYTES = 16_384;
    private static final int MAX_COMPLAINT_CHARS = 400;

    private final Process process;
    private final Duration timeout;
    private final CompletableFuture<Boolean> timedOut = new CompletableFuture<>();
    private final CompletableFuture<String> errors = new CompletableFuture<>();

    public SystemTool(List<String> command, Duration timeout) throws IOException {
        this.process = builder(command).start();
        this.timeout = timeout;
        var unused = timedOut.completeOnTimeout(true, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .thenRun(process.toHandle()::destroyForcibly);
        Thread.ofPlatform().daemon().name("tool-errors").start(this::readErrors);
    }

    /** For a tool that has no timeout. */
    public static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).directory(Path.of("/").toFile());
        builder.environment().clear();
        builder.environment().put("PATH", PATH);
        return builder;
    }

    /** The program's path. */
    public static Optional<String> find(String program) {
        return Stream.of(PATH.split(":")).filter(directory -> directory.startsWith("/"))
                .map(directory -> Path.of(directory, program)).filter(Files::isExecutable).map(Path::toString).findFirst();
    }

    /** The program's path, or a failure that names the package. */
    public static String require(String program, String inPackage) throws IOException {
        return find(program).orElseThrow(() -> new IOException(program + " is missing; install the package " + inPackage));
    }

    /** Runs a command without input, as {@link #finish}. */
    public static String run(List<String> command, Duration timeout) throws IOException {
        try (SystemTool tool = new SystemTool(command, timeout)) {
            return tool.finish();
        }
    }

    public Process process() {
        return process;
    }

    /** Ends its input, and returns the start of its output. It fails with the first complaint unless the exit code is 0. */
    public String finish() throws IOException {
        Optional<IOException> unread = closeInput();
        String output = startOf(process.getInputStream());
        int exitCode = process.onExit().join().exitValue();
        if (exitCode == 0) {
            return output;
        }
        throw new IOException(timedOut.getNow(false) ? "it has not ended within " + timeout.toSeconds() + " s"
                : complaint().orElse("exit code " + exitCode), unread.orElse(null));
    }

    /** The first line of its error output, after its end. */
    public Optional<String> complaint() {
        return errors.join().lines().findFirst()
                .map(line -> line.substring(0, Math.min(line.length(), MAX_COMPLAINT_CHARS)).replaceAll("\\p{C}", "?"));
    }

    private Optional<IOException> closeInput() {
        try {
            process.getOutputStream().close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e);
        }
    }

    private void readErrors() {
        try {
            errors.complete(startOf(process.getErrorStream()));
        } catch (IOException e) {
            errors.complete(e.toString());
        }
    }

    private static String startOf(InputStream stream) throws IOException {
        try (stream) {
            String start = new String(stream.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8);
            stream.transferTo(OutputStream.nullOutputStream());
            return start;
        }
    }

    /** Kills it if it still runs, and waits for its end. */
    @Override
    public void close() {
        timedOut.complete(false);
        process.onExit().join();
    }
}
