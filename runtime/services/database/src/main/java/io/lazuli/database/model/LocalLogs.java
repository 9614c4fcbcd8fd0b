package io.lazuli.database.model;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The copies on this storage node, as their archivers need them. Any thread. */
public interface LocalLogs {

    /**
     * @param lsn the end of its WAL at its last report; 0 if that is unknown
     * @param sizeBytes of the user's database
     */
    record Log(Definition definition, Path directory, boolean serves, long lsn, long sizeBytes) {}

    /** It does not block. A log {@code serves} while its copy is a primary that admits clients. */
    List<Log> logs();

    /** Where the copies are. It may not exist yet. */
    Path directory();

    /** What archives and restores may write. It leaves the databases room to grow, and is negative if that is taken. */
    long spareBytes() throws IOException;
}
