package io.lazuli.database.routes;

import io.lazuli.api.database.LoginApi;
import io.lazuli.api.database.OptionApi;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.routes.DatabaseOperations.Named;
import io.lazuli.database.routes.DatabaseOperations.Seen;
import java.time.Duration;
import java.util.Map;

/**
 * What people do with the options of databases. All methods block, and refuse by a {@link DatabaseException}. Each can be
 * repeated, and waits for the servers at most for its limit.
 */
public interface OptionOperations {

    /** It is refused as busy until the login has its rights. */
    Seen addLogin(Named database, String login, LoginApi.Access access, Duration limit);

    void removeLogin(Named database, String login, Duration limit);

    /** @param values as a person has written them. An empty one restores the default */
    Seen set(Named database, Map<String, String> values, Duration limit);

    Seen allowScratch(Named database, boolean allowed, Duration limit);

    Seen restart(Named database);

    /** @param node empty for that of the primary */
    OptionApi.Log log(Named database, String node, int maxEntries);

    OptionApi.Extensions extensions();

    OptionApi.Extensions allowExtension(String extension, boolean allowed, Duration limit);
}
