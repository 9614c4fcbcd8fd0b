package io.lazuli.audit;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Permission;
import io.lazuli.api.Routes;
import io.lazuli.api.View;
import io.lazuli.api.audit.AuditApi;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.projects.Project;
import io.lazuli.service.projects.Projects;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreUnavailableException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Shows the audit log. Searches run on threads of their own. */
final class AuditRoutes {

    private static final int MAX_SEARCHES = 8;
    private static final int MAX_SCANNED_ROWS = 50_000;

    private final AuditSearch search;
    private final AuditWriter writer;
    private final Supplier<Projects> projects;
    private final Semaphore searches = new Semaphore(MAX_SEARCHES);

    AuditRoutes(RowStore store, AuditWriter writer, Supplier<Projects> projects) {
        this.search = new AuditSearch(store, MAX_SCANNED_ROWS);
        this.writer = writer;
        this.projects = projects;
    }

    void addTo(Routes routes) {
        routes.serve(AuditApi.LIST, this::list);
    }

    private CompletionStage<AuditApi.Entries> list(AuditApi.ListEntries query, Call call) {
        View unowned = new View(call.caller(), call.project(), Map.of());
        if (!searches.tryAcquire()) {
            throw ApiException.busy("this node is already searching the audit log for " + MAX_SEARCHES + " requests");
        }
        return CompletableFuture.supplyAsync(() -> {
            try {
                writer.catchUp();
                return search.find(query, readership(unowned));
            } catch (StoreUnavailableException e) {
                throw new ApiException(503, "Unavailable", "the audit log cannot be read now: " + e.getMessage());
            } finally {
                searches.release();
            }
        }, Thread::startVirtualThread);
    }

    private Readership readership(View unowned) {
        if (unowned.caller().mayInCloud(Permission.OWN)) {
            return new Readership(unowned, Map.of());
        }
        View view = new View(unowned.caller(), unowned.project(), Blocking.await(projects.get().ownership()).projects());
        return new Readership(view, Blocking.await(projects.get().list()).stream()
                .collect(Collectors.toMap(Project::name, Project::createdAtMillis)));
    }
}
