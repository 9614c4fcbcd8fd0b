package io.lazuli.database.archive;

import io.lazuli.api.Answer;
import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Empty;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.database.ArchiveApi;
import io.lazuli.database.model.SeededDatabases;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** What the API does with archives. The routes of databases explain its refusals. */
public record ArchiveRoutes(ArchiveOperations archives, Executor waiting) {

    private static final int MAX_REQUEST_ID_CHARS = 64;

    public void addTo(Routes routes) {
        routes.serve(ArchiveApi.LIST,
                (search, call) -> CompletableFuture.supplyAsync(() -> new ArchiveApi.Archives(archives.list()
                .stream().filter(each -> search.database().isEmpty() || each.database().equals(search.database())).toList()),
                waiting));
        routes.answer(ArchiveApi.RESTORE, (request, call) -> {
            if (request.from() == null || request.requestId() == null || request.requestId().isEmpty()
                    || request.requestId().length() > MAX_REQUEST_ID_CHARS) {
                throw ApiException.invalid("a restore needs 'from', and a 'requestId' of 1 to " + MAX_REQUEST_ID_CHARS
                        + " characters");
            }
            SeededDatabases.SeedRequest seedRequest =
                    new SeededDatabases.SeedRequest(request.database(), project(call), request.requestId());
            OptionalLong toMillis = request.toMillis() == null ? OptionalLong.empty() : OptionalLong.of(request.toMillis());
            call.note("from " + request.from() + (toMillis.isEmpty() ? "" : " at " + Instant.ofEpochMilli(toMillis.getAsLong())));
            return CompletableFuture.supplyAsync(() -> archives.restore(seedRequest, request.from(), toMillis), waiting)
                    .thenApply(progress -> new Answer<>(progress.hasEnded() ? 201 : 202, progress));
        });
        routes.serve(ArchiveApi.PURGE, (request, call) -> {
            String project = project(call);
            call.note("database " + request.database());
            return CompletableFuture.runAsync(() -> archives.purge(request.database(), project), waiting)
                    .thenApply(erased -> Empty.INSTANCE);
        });
    }

    private static String project(Call call) {
        return call.admittedIn().or(call::project).orElse(Resource.DEFAULT_PROJECT);
    }
}
