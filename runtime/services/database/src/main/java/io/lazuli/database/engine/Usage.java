package io.lazuli.database.engine;

import io.lazuli.database.model.Server.Observation;
import io.lazuli.database.model.WalPosition;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures what users do with a server, and watches over its {@link Readers}. */
final class Usage {

    private static final Logger LOG = LoggerFactory.getLogger(Usage.class);
    private static final Duration SIZE_LIFETIME = Duration.ofSeconds(5);
    /** The folders of {@code template1}, {@code template0}, {@code postgres} and temporary files. */
    private static final Set<String> NOT_THE_USERS = Set.of("1", "4", "5", "pgsql_tmp");

    private record Sessions(int connections, int transactions, int readers, boolean corrupt) {}

    private final CopyFiles files;
    /** Null while a measurement runs. */
    private volatile Deadline sizeExpiry = new Deadline(Duration.ZERO);
    private volatile long sizeBytes;

    Usage(CopyFiles files) {
        this.files = files;
    }

    /** It reads the attributes of each file. One that vanishes meanwhile counts as empty. */
    long measureSizeBytes() throws IOException {
        long bytes = 0;
        for (Path database : DurableFiles.list(files.data.resolve("base"))) {
            if (!NOT_THE_USERS.contains(database.getFileName().toString()) && Files.isDirectory(database)) {
                bytes += DurableFiles.list(database).stream().mapToLong(file -> file.toFile().length()).sum();
            }
        }
        return bytes;
    }

    Observation observe(AdminSession session, WalPosition position, boolean streaming, Map<String, Long> flushedLsns)
            throws IOException, InterruptedException {
        Deadline expiry = sizeExpiry;
        if (expiry != null && expiry.hasPassed()) {
            sizeExpiry = null;
            // A slow disk must not look like a server that does not answer.
            Thread.startVirtualThread(this::refreshSize);
        }
        boolean reported = BadPages.areReported(files);
        Sessions seen = session.one("""
                select count(*) filter (where not (%1$s)), count(*) filter (where not (%1$s) and state <> 'idle'),
                       count(*) filter (where %1$s), exists (select from pg_stat_database where checksum_failures > 0)
                from pg_stat_activity
                where backend_type = 'client backend' and usename <> session_user""".formatted(Readers.IS_READER),
                row -> new Sessions(row.getInt(1), row.getInt(2), row.getInt(3), row.getBoolean(4)));
        if (seen.readers() > 0) {
            Readers.endUnwanted(session);
        }
        return new Observation(
                position, streaming, flushedLsns, sizeBytes, seen.connections(), seen.transactions(), reported || seen.corrupt());
    }

    private void refreshSize() {
        try {
            sizeBytes = measureSizeBytes();
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("cannot measure {}", files.data, e);
        } finally {
            sizeExpiry = new Deadline(SIZE_LIFETIME);
        }
    }
}
