package io.lazuli.database.model;

import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Reaches the supervisor of each database by the database's id. Any thread of any node. A stage fails with a
 * {@link DatabaseException}, which is temporary if no answer came within a few seconds.
 */
public interface Supervisors {

    /** Has each reachable storage node look for PostgreSQL. A copy is placed only on a node that was asked since its start. */
    CompletionStage<List<EngineOffer>> engines();

    /** Stores the definition unless it has a newer one, and wakes the supervisor. It does not wait for the servers. */
    CompletionStage<DatabaseStatus> define(Definition definition);

    CompletionStage<DatabaseStatus> status(String id);

    /**
     * Begins a switchover. It has ended when the database serves in a later epoch than that of the answer.
     *
     * @param node of the next primary; empty for the best standby
     */
    CompletionStage<DatabaseStatus> switchOver(String id, String node);

    /** Makes the best copy that answers the primary of a database that waits. Acknowledged commits may be lost. */
    CompletionStage<DatabaseStatus> acceptLoss(String id);

    /** See {@link Server#log}. It is refused if that node has no copy. */
    CompletionStage<List<String>> log(String id, String node, int maxEntries);

    /** The serving primary, with the superuser's password. */
    CompletionStage<Upstream> primary(String id);
}
