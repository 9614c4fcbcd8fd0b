package io.lazuli.database.query;

import io.lazuli.api.ApiException;
import io.lazuli.api.Download;
import io.lazuli.api.database.QueryApi;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.routes.DatabaseOperations.Named;

/**
 * Runs statements that only read, within the node's limits. It works on any node, and checks no rights. All methods block, and
 * end at an interrupt. They refuse by an {@link ApiException}, whose status is 503 if a repetition may succeed, or by a
 * {@link DatabaseException}.
 */
public interface Queries {

    /** So many files of {@link #scheduled} may be open on a node. Its caller sees to that. */
    int MAX_SCHEDULED = 2;

    /** Has the database plan the statement, and does not run it. So it also checks the values that are not null. */
    void check(Named database, QueryApi.Query query);

    /** @param maxRows the node's own limit counts if it is lower */
    QueryApi.Result run(Named database, QueryApi.Query query, int maxRows);

    /**
     * Writes the result to a file of this node. The caller closes it, or gives it to the management API. It closes itself
     * when the time for sending it is over.
     *
     * @param name of the file, without its extension
     */
    Download download(Named database, QueryApi.Query query, QueryApi.Format format, String name);

    /** As {@link #download} of CSV, but it takes none of the places of other queries, and only its caller closes it. */
    Download scheduled(Named database, QueryApi.Query query, String name);
}
