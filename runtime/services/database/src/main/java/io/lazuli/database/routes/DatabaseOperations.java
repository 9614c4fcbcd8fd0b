package io.lazuli.database.routes;

import io.lazuli.api.database.DatabaseApi;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Databases;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What people do with databases. All methods block, and refuse by a {@link DatabaseException}. */
public interface DatabaseOperations {

    /** @param admittedIn a database of another project does not count, because the name may have changed hands */
    record Named(String name, Optional<String> admittedIn) {}

    /** @param status empty if its supervisor has not answered */
    record Seen(Databases.Entry entry, Optional<DatabaseStatus> status) {}

    /** Sorted by name. */
    List<Seen> list();

    Seen show(Named database);

    /**
     * Waits until the database is ready, but at most for the limit.
     *
     * @param majorVersion empty for the newest that enough nodes have
     * @param locale as a person has written it; empty for the default
     */
    Seen create(String name, String project, Optional<Integer> majorVersion, Optional<String> locale, String requestId,
            Duration limit);

    /** @param id empty for any */
    void delete(Named database, String id);

    /** @param login the name of an extra login; empty for the owner, here and below */
    Databases.Logins logins(Named database, String login);

    /** @param fromVersion 0 for the current one. Nothing changes if the database has a later one */
    DatabaseApi.Rolled roll(Named database, String login, int fromVersion, Duration limit);

    /** @param node empty for that of the best standby */
    Seen switchOver(Named database, String node);

    Seen acceptLoss(Named database);
}
