package io.lazuli.database.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A run of {@code pg_dump} or {@code pg_restore}. It ends with its job, or by its broken pipe if the node dies. */
record ClientProgram(Path file, Process process, CompletableFuture<String> errors) {

    private static final Logger LOG = LoggerFactory.getLogger(ClientProgram.class);
    /** So much is kept of the start of its errors, and of their end. */
    private static final int MAX_ERROR_BYTES = 64 << 10;
    private static final int MAX_MESSAGE_CHARS = 1_000;

    static ClientProgram start(Job job, Path file, Login login, String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(file.toString(), "--no-password", "--dbname=" + login.database());
        builder.command().addAll(List.of(arguments));
        builder.environment().keySet().retainAll(Set.of("PATH", "LD_LIBRARY_PATH"));
        builder.environment().putAll(login.environment());
        Process process = builder.start();
        job.own(process.toHandle()::destroyForcibly);
        return new ClientProgram(file, process, CompletableFuture.supplyAsync(
                () -> readErrors(process), Thread.ofPlatform().name("database-transfer-errors").daemon()::start));
    }

    private static String readErrors(Process process) {
        try (InputStream errors = process.getErrorStream()) {
            String first = readSome(errors);
            String last = "";
            for (String more = readSome(errors); !more.isEmpty(); more = readSome(errors)) {
                last = last.substring(Math.max(0, last.length() - MAX_MESSAGE_CHARS)) + more;
            }
            return (first + last).strip();
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static String readSome(InputStream errors) throws IOException {
        return new String(errors.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
    }

    /** Returns whether the program still reads. */
    boolean feed(byte[] bytes) {
        try {
            process.getOutputStream().write(bytes);
            process.getOutputStream().flush();
            return true;
        } catch (IOException brokenPipe) {
            LOG.debug("{} reads no more", file, brokenPipe);
            return false;
        }
    }

    /** The job limits the wait. */
    void awaitSuccess() throws IOException, InterruptedException {
        int status = process.waitFor();
        if (status != 0) {
            String text = errors.join();
            throw new IOException(text.isEmpty() ? file.getFileName() + " has ended with " + status
                    : text.substring(0, Math.min(text.length(), MAX_MESSAGE_CHARS)));
        }
    }

    /** Ends the input of {@code pg_restore}, and returns what a partial load has left out. Any other failure is thrown. */
    List<String> awaitOmissions(boolean partial) throws IOException, InterruptedException {
        try {
            process.getOutputStream().close();
        } catch (IOException brokenPipe) {
            LOG.debug("{} reads no more", file, brokenPipe);
        }
        Optional<List<String>> omissions = process.waitFor() == 0 || !partial ? Optional.empty() : Omissions.of(errors.join());
        if (omissions.isEmpty()) {
            awaitSuccess();
        }
        return omissions.orElse(List.of());
    }
}
