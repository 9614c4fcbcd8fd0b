package io.lazuli.service.databases;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * What deployments need of SQL databases. Methods return at once. A stage that fails with a {@code ServiceRefusal} has a message
 * for people.
 */
public interface DatabaseBindings {

    /**
     * A database with one of its logins.
     *
     * @param name that of the database for the owner's login, and {@code DATABASE.LOGIN} for another
     * @param id changes when the database or the login is made again under its name, restored or recovered
     */
    record Database(String name, String project, String id, int passwordVersion) {}

    /** @param parameters those that libpq and the JDBC driver share, such as {@code sslmode} */
    record Login(String host, int port, String user, String password, Map<String, String> parameters) {

        /** Without the password. */
        @Override
        public String toString() {
            return user + " at " + host + ":" + port;
        }
    }

    /** Of all projects, with one entry for each login. */
    CompletionStage<List<Database>> list();

    /** Completes when the database serves. The caller has checked the right to this. */
    CompletionStage<Void> create(String project, String name);

    /**
     * The current user and password, for code on this node. It is empty if the project has no such database, or that has no such
     * login.
     *
     * @param login empty for the owner's
     */
    CompletionStage<Optional<Login>> login(String project, String database, String login);
}
