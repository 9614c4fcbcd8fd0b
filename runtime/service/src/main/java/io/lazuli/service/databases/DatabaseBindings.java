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

    /** @param id changes when the database is made again under its name, restored or recovered */
    record Database(String name, String project, String id, int passwordVersion) {}

    /** @param parameters those that libpq and the JDBC driver share, such as {@code sslmode} */
    record Login(String host, int port, String user, String password, Map<String, String> parameters) {

        /** Without the password. */
        @Override
        public String toString() {
            return user + " at " + host + ":" + port;
        }
    }

    /** Of all projects, sorted by name. */
    CompletionStage<List<Database>> list();

    /** Completes when the database serves. The caller has checked the right to this. */
    CompletionStage<Void> create(String project, String name);

    /** The current one, for code on this node. It is empty if the project has no such database. */
    CompletionStage<Optional<Login>> login(String project, String name);
}
