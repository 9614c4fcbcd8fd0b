package io.lazuli.database.engine;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A child process with a clean environment, whose output is read line by line. */
final class Child {

    private static final Logger LOG = LoggerFactory.getLogger(Child.class);
    private static final int MAX_LINE_BYTES = 8192;
    private static final int TAIL_LINES = 100;
    private static final Duration HELPER_TIMEOUT = Duration.ofSeconds(20);
    /** The output stays open while an orphan of the process lives. */
    private static final Duration LAST_OUTPUT_TIMEOUT = Duration.ofSeconds(2);

    /** The pieces of a long line overlap by so much. */
    private static final int OVERLAP_BYTES = 256;

    /** Takes the output of a process. */
    interface Output {
        /** It is cut off if it is long. */
        void line(String text);

        /** All of a line that is cut off, in pieces that overlap, before that line itself. */
        default void pieceOfLongLine(String text) {}
    }

    private final Process process;
    private final Thread reader;
    private final Deque<String> tail = new ArrayDeque<>();
    /** Present in a sandbox, whose program is the child of the process. It is 0 until that is found. */
    private volatile OptionalLong innerPid = OptionalLong.empty();
    private volatile long lastOutputNanos = System.nanoTime();

    private Child(Process process, Output lines) {
        this.process = process;
        reader = Thread.ofPlatform().daemon().name("database-output-" + process.pid()).unstarted(() -> read(lines));
    }

    static ProcessBuilder builder(List<String> command, Path directory) {
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().keySet().retainAll(Set.of("PATH", "LD_LIBRARY_PATH"));
        builder.environment().put("LC_ALL", "C");
        builder.environment().put("TZ", "UTC");
        return builder;
    }

    /** Linux sends the parent-death signal when the starting thread ends. So each child has a thread that outlives it. */
    static Child start(ProcessBuilder builder, Output lines, Runnable onExit) throws IOException {
        CompletableFuture<Process> started = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("database-parent").start(() -> {
            try {
                started.complete(builder.start());
                started.resultNow().waitFor();
                onExit.run();
            } catch (IOException | InterruptedException | RuntimeException | OutOfMemoryError e) {
                if (!started.completeExceptionally(e)) {
                    LOG.warn("cannot report the end of {}", builder.command(), e);
                }
            }
        });
        Throwable failure = started.handle((process, thrown) -> thrown).join();
        if (failure != null) {
            throw new IOException(failure.getMessage(), failure);
        }
        Child child = new Child(started.resultNow(), lines);
        child.reader.start();
        return child;
    }

    /** Runs a short command of the operating system to its end. */
    static Child run(List<String> command, Output lines) throws IOException, InterruptedException {
        Child child = start(builder(command, Path.of("/")), lines, () -> {});
        child.finish(command.getFirst(), "", Meanwhile.NOTHING, HELPER_TIMEOUT);
        return child;
    }

    static Child run(List<String> command) throws IOException, InterruptedException {
        return run(command, line -> LOG.debug("{}: {}", command.getFirst(), line));
    }

    /** Gives it a short input and waits for its end. It is killed at an interrupt, or if it is silent for too long. */
    void finish(String name, String input, Meanwhile meanwhile, Duration maxSilence) throws IOException, InterruptedException {
        try {
            try (OutputStream stdin = process.getOutputStream()) {
                stdin.write(input.getBytes(StandardCharsets.UTF_8));
            }
            meanwhile.run();
            // It may have waited for that work.
            lastOutputNanos = System.nanoTime();
            while (!awaitExit(maxSilence.minusNanos(System.nanoTime() - lastOutputNanos))) {
                if (System.nanoTime() - lastOutputNanos >= maxSilence.toNanos()) {
                    throw new IOException(name + " has made no progress for " + maxSilence.toSeconds() + " s");
                }
            }
            reader.join(HELPER_TIMEOUT);
        } finally {
            kill();
        }
    }

    boolean awaitExit(Duration timeout) throws InterruptedException {
        return process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** @param signal such as {@code HUP} */
    void signal(String signal) throws IOException, InterruptedException {
        if (isAlive()) {
            run(List.of("/bin/sh", "-c", "kill -s " + signal + " " + pid()));
        }
    }

    /** With its descendants. It does not wait. */
    void kill() {
        if (isAlive()) {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.toHandle().destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** From now on {@link #pid} and {@link #signal} mean the program in the sandbox. */
    Child inSandbox() {
        innerPid = OptionalLong.of(0);
        return this;
    }

    long pid() {
        if (innerPid.orElse(-1) == 0) {
            innerPid = OptionalLong.of(process.children().findAny().map(ProcessHandle::pid).orElse(0L));
        }
        return innerPid.orElse(0) == 0 ? process.pid() : innerPid.getAsLong();
    }

    int exitCode() {
        return process.exitValue();
    }

    /** The last lines of a process that has ended. */
    List<String> tail() throws InterruptedException {
        reader.join(LAST_OUTPUT_TIMEOUT);
        synchronized (tail) {
            return List.copyOf(tail);
        }
    }

    private void read(Output lines) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        Optional<String> start = Optional.empty();
        try (InputStream output = process.getInputStream()) {
            for (int next = output.read(); next >= 0; next = output.read()) {
                if (next != '\n') {
                    line.write(next);
                }
                if (next == '\n' || line.size() == MAX_LINE_BYTES) {
                    byte[] bytes = line.toByteArray();
                    String text = new String(bytes, StandardCharsets.UTF_8);
                    line.reset();
                    if (next != '\n' || start.isPresent()) {
                        lines.pieceOfLongLine(text);
                    }
                    if (next == '\n') {
                        remember(start.orElse(text));
                        lines.line(start.orElse(text));
                        start = Optional.empty();
                    } else {
                        start = start.or(() -> Optional.of(text));
                        line.write(bytes, MAX_LINE_BYTES - OVERLAP_BYTES, OVERLAP_BYTES);
                    }
                }
            }
        } catch (IOException e) {
            LOG.debug("cannot read the output of process {}", pid(), e);
        }
    }

    private void remember(String line) {
        lastOutputNanos = System.nanoTime();
        synchronized (tail) {
            if (tail.size() == TAIL_LINES) {
                tail.removeFirst();
            }
            tail.addLast(line);
        }
    }
}
