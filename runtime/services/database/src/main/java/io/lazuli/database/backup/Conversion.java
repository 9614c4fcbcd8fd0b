package io.lazuli.database.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.database.model.Databases;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Loads a hidden database straight from a dump of the original. It fails if anything is missing.
 *
 * @param load a partial one, so that all indexes are tried
 */
record Conversion(Load load, Path pgDump, Login original) {

    private static final int MAX_NAMED_STATEMENTS = 5;
    /** PostgreSQL numbers the objects of users from 16384. */
    private static final String TRACES_OF_A_LOAD = "select 1 from pg_depend where objid >= 16384";

    /** @param id of the hidden database */
    void run(Databases databases, String id) throws IOException, SQLException, InterruptedException {
        // A repeated request begins the job again if its node has forgotten it.
        try (Connection connection = load.admin().connect(load.job())) {
            if (databases.hidden().stream().noneMatch(hidden -> hidden.definition().id().equals(id))
                    || !Sql.texts(connection, TRACES_OF_A_LOAD, 1).isEmpty()) {
                throw new BackupException(Reason.GONE, "its load has broken off");
            }
        }
        List<String> missing = load.run(new Dump(load.job(), pgDump, original), this::refuse);
        if (!missing.isEmpty()) {
            throw failure(missing);
        }
    }

    private void refuse(Connection unprivileged, List<String> missing) throws IOException, SQLException {
        try (Connection source = original.connect(load.job())) {
            List<String> collisions = Collisions.find(source, unprivileged);
            throw collisions.isEmpty() ? failure(missing)
                    : new IOException("keys would collide. " + String.join(" ", collisions) + " Change or delete those rows");
        }
    }

    private static IOException failure(List<String> missing) {
        return new IOException("it cannot be loaded. " + String.join("; ", missing.stream().limit(MAX_NAMED_STATEMENTS).toList())
                + (missing.size() > MAX_NAMED_STATEMENTS ? "; and more" : ""));
    }
}
