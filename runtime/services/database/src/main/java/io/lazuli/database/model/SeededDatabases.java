package io.lazuli.database.model;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Databases that begin with the data of a seed. The methods block, and throw {@link DatabaseException}. */
public interface SeededDatabases {

    /** A request for a seeded database. Each retry has the same id. */
    record SeedRequest(String name, String project, String requestId) {}

    /** Fails unless the name is free and the quotas of the project allow one more database. */
    void check(SeedRequest seedRequest);

    /** Those that can hold a seed. It fails if too few can hold the other copies. */
    List<String> nodes(int majorVersion);

    /** Stores a live database with new passwords. It admits clients once its commits are as safe as those of any new one. */
    void add(SeedRequest seedRequest, int majorVersion, String id, String seedNode, DatabaseOptions options);

    /** Whether the database of this request has begun to serve within the limit. It is empty if there is none. */
    Optional<Boolean> await(SeedRequest seedRequest, Duration limit);
}
