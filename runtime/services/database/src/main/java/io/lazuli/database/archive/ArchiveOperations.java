package io.lazuli.database.archive;

import io.lazuli.api.database.ArchiveApi;
import io.lazuli.database.model.Archives;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.SeededDatabases;
import java.util.OptionalLong;

/** What people do with archives. The methods block, and refuse by a {@link DatabaseException}. */
public interface ArchiveOperations extends Archives {

    /**
     * Begins the restore unless it is under way, and waits a little for its end.
     *
     * @param toMillis empty for the newest state
     */
    ArchiveApi.Progress restore(SeededDatabases.SeedRequest seedRequest, String from, OptionalLong toMillis);

    /** Erases the archives of the project's deleted databases of this name. */
    void purge(String name, String project);
}
