package io.lazuli.database.engine;

import io.lazuli.database.model.ServerLinks;
import io.lazuli.database.model.Upstream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/** What an archiver asks of the primary on its own node. The methods block, and end at an interrupt. */
public record WalSource(Upstream primary, ServerLinks links) {

    /**
     * @param lsn the end of the flushed WAL
     * @param serverMillis the time by which the server dates its commits
     */
    public record End(long lsn, long serverMillis) {}

    /** Takes the bytes of a base backup. */
    public interface TarReader {
        void read(InputStream tar) throws IOException, InterruptedException;
    }

    private static final int MAX_ERROR_BYTES = 1_000;

    /** Fails unless the server is the primary of its timeline. */
    public End end() throws IOException, InterruptedException {
        try (Source source = Source.open(primary, links)) {
            // The first call may commit, which would make an idle database look changed.
            long lsn = Math.max(source.session().flushedLsn(), source.session().flushedLsn());
            return new End(lsn, source.session().one(
                    "select (extract(epoch from clock_timestamp()) * 1000)::bigint", row -> row.getLong(1)));
        }
    }

    /**
     * Streams a base backup without WAL. The server begins a new segment for it, so it needs no earlier one. The bytes count only
     * if this returns.
     *
     * @param started gets the process, whose end is the only way to interrupt the reader
     */
    public void backUp(Path program, Consumer<Process> started, TarReader reader) throws IOException, InterruptedException {
        ProcessBuilder builder = Child.builder(List.of(program.toString(), "--pgdata=-", "--format=tar", "--wal-method=none",
                "--dbname=" + ServerConfig.conninfo(links.dial(primary.address()), "lazuli-archive"), "--checkpoint=fast",
                "--no-manifest", "--no-password"), Path.of("/")).redirectErrorStream(false);
        builder.environment().put("PGPASSWORD", primary.password());
        Process process = builder.start();
        try (InputStream tar = process.getInputStream()) {
            started.accept(process);
            FutureTask<String> errors = new FutureTask<>(() -> lastWords(process));
            Thread.ofPlatform().daemon().name("database-archive-errors").start(errors);
            reader.read(tar);
            if (process.waitFor() != 0) {
                throw new IOException("pg_basebackup has ended with status " + process.exitValue() + ": " + errors.get());
            }
        } catch (ExecutionException e) {
            throw new IOException("pg_basebackup has failed", e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static String lastWords(Process process) throws IOException {
        try (InputStream errors = process.getErrorStream()) {
            String first = new String(errors.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
            errors.transferTo(OutputStream.nullOutputStream());
            return Programs.quote(first.lines().filter(line -> !line.startsWith("NOTICE")).toList());
        }
    }
}
