package io.lazuli.database.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A run of {@code pg_dump} or {@code pg_restore}. It ends with its job, or by its broken pipe if the node dies. */
record ClientProgram(Path file, Process process, CompletableFuture<String> errors) {

    private static final int MAX_ERROR_BYTES = 1_000;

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
            byte[] first = errors.readNBytes(MAX_ERROR_BYTES);
            errors.transferTo(OutputStream.nullOutputStream());
            return new String(first, StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** The job limits the wait. */
    void awaitSuccess() throws IOException, InterruptedException {
        int status = process.waitFor();
        if (status != 0) {
            throw new IOException(errors.join().isEmpty() ? file.getFileName() + " has ended with " + status : errors.join());
        }
    }
}
