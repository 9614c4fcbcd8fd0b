package io.lazuli.storage.service.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Routes;
import io.lazuli.api.storage.LostBlobApi;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.partition.blob.service.LostBlob;
import io.lazuli.storage.partition.blob.service.LostBlobSearch;
import io.lazuli.storage.service.manage.StorageFailures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** Serves the search for lost blobs, each page on a virtual thread. */
public final class LostBlobRoutes {

    private static final int MAX_CONCURRENT_PAGES = 4;

    private final Function<String, LostBlobSearch.Page> search;
    private final FormatLevel level;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT_PAGES);

    /** @param search returns the page at a marker, and may block */
    public LostBlobRoutes(Function<String, LostBlobSearch.Page> search, FormatLevel level) {
        this.search = search;
        this.level = level;
    }

    public void addTo(Routes routes) {
        routes.serve(LostBlobApi.SEARCH, request -> {
            if (!level.hasReached(FormatLevel.SLOTS)) {
                throw ApiException.nodesTooOld("searches for lost blobs", FormatLevel.SLOTS);
            }
            if (!permits.tryAcquire()) {
                throw ApiException.busy("too many searches for lost blobs are running");
            }
            return CompletableFuture.supplyAsync(() -> page(request.marker()), Thread.ofVirtual().name("lost-blobs")::start)
                    .whenComplete((page, failure) -> permits.release());
        });
    }

    private LostBlobApi.LostBlobs page(String marker) {
        try {
            LostBlobSearch.Page page = search.apply(marker);
            return new LostBlobApi.LostBlobs(page.blobs().stream().map(LostBlobRoutes::affected).toList(), page.unread(),
                    page.away(), page.checkedBlobs(), page.nextMarker().isEmpty() ? null : page.nextMarker());
        } catch (RuntimeException e) {
            throw Failures.unchecked(StorageFailures.forAdmin(e));
        }
    }

    private static LostBlobApi.AffectedBlob affected(LostBlob blob) {
        return new LostBlobApi.AffectedBlob(blob.account(), blob.container(), blob.name(),
                blob.gone() ? LostBlobApi.GONE : LostBlobApi.UNREACHABLE, blob.parts().stream().map(ApiJson::word).toList());
    }
}
