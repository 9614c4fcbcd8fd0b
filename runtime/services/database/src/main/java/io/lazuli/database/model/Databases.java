package io.lazuli.database.model;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The databases by their names. The methods block, so they are for virtual threads. They throw {@link DatabaseException}. */
public interface Databases {

    /**
     * @param passwordVersion from 1, and one more for each roll
     * @param extraPasswordVersions the same by the names of its {@link ExtraLogin}s
     */
    record Entry(Definition definition, long createdMillis, int passwordVersion, Map<String, Integer> extraPasswordVersions) {

        public Entry(Definition definition, long createdMillis, int passwordVersion) {
            this(definition, createdMillis, passwordVersion, Map.of());
        }
    }

    /** @param passwords of the two logins, in clear. That of the idle login is empty if it is lost */
    record Logins(int passwordVersion, List<String> passwords) {
        public int activeIndex() {
            return Definition.loginIndex(passwordVersion);
        }

        @Override
        public String toString() {
            return "passwords of version " + passwordVersion;
        }
    }

    /** The live ones, sorted by name. It is empty below the format level of databases. */
    List<Entry> list();

    /** Those that restores fill. */
    List<Entry> hidden();

    Optional<Entry> find(String name);

    /**
     * Of a live or hidden database. It is refused if the password in use is lost.
     *
     * @param login the name of an {@link ExtraLogin}; empty for the owner
     */
    Logins logins(String id, String login);

    /** Makes a database of the newest major version that enough nodes have, unless the project has it. Waits until it serves. */
    Entry create(String name, String project);

    /** Fails as {@link #createHidden} would for that name, version and options. It changes nothing. */
    void checkHidden(String name, int majorVersion, DatabaseOptions options);

    /**
     * Makes a hidden database of that major version, else of a newer one, and waits until it serves. Its name may be taken.
     * It is for the restore of a backup, which no quota refuses.
     *
     * @param options as {@link DatabaseOptions#inheritable} gives them
     * @param logins by the names that {@link #logins} takes. The others get new passwords
     */
    Entry createHidden(String name, String project, int majorVersion, DatabaseOptions options, Map<String, Logins> logins);

    /** The live or hidden database that {@link #addHidden} has made for the request. */
    Optional<Entry> madeFor(SeededDatabases.SeedRequest seedRequest);

    /** Stores a hidden database with new passwords, unless the request has one. It does not wait. */
    Entry addHidden(SeededDatabases.SeedRequest seedRequest, int majorVersion, DatabaseOptions options);

    /** Whether a hidden database serves within the limit, or the address leads to a live one. */
    boolean awaitServing(String id, Duration limit);

    /** Returns when a hidden database may create these extensions too, whatever the cloud's list says. */
    void allowExtensions(String id, List<String> extensions);

    /** Makes a hidden database live. With {@code replace}, the same write deletes the one of its name and project. */
    void publish(String id, boolean replace);

    /** Deletes a hidden database. It does nothing to any other. */
    void discard(String id);
}
