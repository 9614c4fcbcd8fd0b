package io.lazuli.database.engine;

import io.lazuli.database.model.Server.Observation;
import io.lazuli.database.model.WalPosition;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** Measures what users do with a server. */
final class Usage {

    /** Measuring the size reads the attributes of each file. */
    private static final Duration SIZE_LIFETIME = Duration.ofSeconds(5);

    private final String database;
    private Deadline sizeExpiry = new Deadline(Duration.ZERO);
    private long sizeBytes;

    Usage(String database) {
        this.database = database;
    }

    long measureSizeBytes(AdminSession session) throws IOException, InterruptedException {
        sizeExpiry = new Deadline(SIZE_LIFETIME);
        sizeBytes = session.one(
                "select sum(pg_database_size(oid)) from pg_database where datname = ?", row -> row.getLong(1), database);
        return sizeBytes;
    }

    Observation observe(AdminSession session, WalPosition position, boolean streaming, Map<String, Long> flushedLsns)
            throws IOException, InterruptedException {
        long size = sizeBytes == 0 || sizeExpiry.hasPassed() ? measureSizeBytes(session) : sizeBytes;
        return session.one("""
                select count(*), count(*) filter (where state <> 'idle'),
                       exists (select from pg_stat_database where checksum_failures > 0)
                from pg_stat_activity where backend_type = 'client backend' and usename <> session_user""",
                row -> new Observation(position, streaming, flushedLsns, size, row.getInt(1), row.getInt(2), row.getBoolean(3)));
    }
}
