package io.lazuli.service.databases;

import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The deployments that name SQL databases. The fabric provides it. Methods return at once. They take a name as
 * {@link DatabaseBindings.Database} has it, so each is about one login.
 */
public interface DatabaseUsers {

    /** The password version of a deployment that runs no code with the database, such as a stopped one. */
    int NO_PASSWORD = Integer.MAX_VALUE;

    /** @param oldestPasswordVersion with which an instance or a job of it may still run, or {@link #NO_PASSWORD} */
    record User(String deployment, int oldestPasswordVersion) {}

    /** Those that name it in their live or staged version, in an update or in a run that goes on, sorted by name. */
    CompletionStage<List<User>> of(String project, String database);

    /**
     * Begins the updates that give those deployments the current password. The cloud does so by itself a little later.
     *
     * @return for people, one sentence for each deployment that does not have that password yet
     */
    CompletionStage<List<String>> followPassword(String project, String database);
}
