package io.lazuli.database.query;

import io.lazuli.api.Call;
import io.lazuli.api.Routes;
import io.lazuli.api.database.QueryApi;
import io.lazuli.database.routes.DatabaseOperations.Named;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** What the API does with the data of SQL databases. */
public record QueryRoutes(Queries queries, Ranker ranker, Executor waiting) {

    /** Finds the statements that have taken the most time. It blocks. */
    public interface Ranker {
        QueryApi.Statements slowest(Named database, QueryApi.Ranking by, int limit);
    }

    public void addTo(Routes routes) {
        TableBrowser browser = new TableBrowser(queries);
        routes.serve(QueryApi.TABLES, (request, call) -> on(request.database(), call, browser::tables));
        routes.serve(QueryApi.COLUMNS, (request, call) ->
                on(request.database(), call, database -> browser.columns(database, request.schema(), request.table())));
        routes.serve(QueryApi.ROWS, (request, call) -> on(request.database(), call, database -> browser.rows(database, request)));
        routes.serve(QueryApi.STATEMENTS, (request, call) ->
                on(request.database(), call, database -> ranker.slowest(database, request.by(), request.limit())));
        routes.serve(QueryApi.RUN, (request, call) ->
                on(request.database(), call, database -> queries.run(database, request.query(), request.maxRows())));
        routes.serve(QueryApi.DOWNLOAD, (request, call) -> on(request.database(), call,
                database -> queries.download(database, request.query(), request.format(), request.database())));
    }

    private <T> CompletionStage<T> on(String name, Call call, Function<Named, T> work) {
        Named database = new Named(name, call.admittedIn());
        return CompletableFuture.supplyAsync(() -> work.apply(database), waiting);
    }
}
