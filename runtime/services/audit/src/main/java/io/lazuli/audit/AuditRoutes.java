package io.lazuli.audit;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Caller;
import io.lazuli.api.Routes;
import io.lazuli.api.audit.AuditApi;
import io.lazuli.storage.store.StoreUnavailableException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

/** Shows the audit log. Searches run on threads of their own. */
public final class AuditRoutes {

    private static final int MAX_SEARCHES = 8;

    private final AuditLog log;
    private final Semaphore searches = new Semaphore(MAX_SEARCHES);

    public AuditRoutes(AuditLog log) {
        this.log = log;
    }

    public void addTo(Routes routes) {
        routes.serve(AuditApi.LIST, this::list);
    }

    private CompletionStage<AuditApi.Entries> list(AuditApi.ListEntries query, Call call) {
        Caller caller = call.caller();
        Optional<String> project = call.project();
        if (!searches.tryAcquire()) {
            throw ApiException.busy("this node is already searching the audit log for " + MAX_SEARCHES + " requests");
        }
        return CompletableFuture.supplyAsync(() -> {
            try {
                return log.find(query, caller, project);
            } catch (StoreUnavailableException e) {
                throw new ApiException(503, "Unavailable", "the audit log cannot be read now: " + e.getMessage());
            } finally {
                searches.release();
            }
        }, Thread::startVirtualThread);
    }
}
