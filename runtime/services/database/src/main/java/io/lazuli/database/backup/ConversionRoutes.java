package io.lazuli.database.backup;

import io.lazuli.api.Answer;
import io.lazuli.api.ApiException;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.database.ArchiveApi;
import io.lazuli.database.model.DatabaseLocale;
import io.lazuli.database.model.SeededDatabases.SeedRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The API of copies with another locale. The routes of databases explain its refusals. */
public record ConversionRoutes(Conversions conversions, Executor waiting) {

    private static final int MAX_REQUEST_ID_CHARS = 64;

    public interface Conversions {

        /** Begins the copy unless it is under way, and waits a little. Returns its {@link ArchiveApi.Progress#step}. */
        String advance(SeedRequest seedRequest, String from, String locale);
    }

    public void addTo(Routes routes) {
        routes.answer(ArchiveApi.CONVERT, (request, call) -> {
            if (request.from() == null || request.locale() == null || request.requestId() == null
                    || request.requestId().isEmpty() || request.requestId().length() > MAX_REQUEST_ID_CHARS) {
                throw ApiException.invalid("a conversion needs 'from', 'locale', and a 'requestId' of 1 to "
                        + MAX_REQUEST_ID_CHARS + " characters");
            }
            String project = call.admittedIn().or(call::project).orElse(Resource.DEFAULT_PROJECT);
            SeedRequest seedRequest = new SeedRequest(request.database(), project, request.requestId());
            String locale = DatabaseLocale.parse(request.locale());
            call.note("from " + request.from() + " with the locale " + locale);
            return CompletableFuture.supplyAsync(() -> conversions.advance(seedRequest, request.from(), locale), waiting)
                    .thenApply(step -> new ArchiveApi.Progress(seedRequest.name(), step, 0, 0, 0))
                    .thenApply(progress -> new Answer<>(progress.hasEnded() ? 201 : 202, progress));
        });
    }
}
