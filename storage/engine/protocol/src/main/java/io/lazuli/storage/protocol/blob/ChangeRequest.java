package io.lazuli.storage.protocol.blob;

import io.lazuli.kernel.Clock;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.ChangePage;
import io.lazuli.storage.partition.blob.ChangeQuery;
import io.lazuli.storage.protocol.http.Access;
import io.lazuli.storage.protocol.http.Reply;
import io.lazuli.storage.protocol.http.ServiceRequest;
import io.lazuli.storage.protocol.http.StorageProtocol.PlannedRequest;
import io.lazuli.storage.protocol.service.Parameters;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One request for the changes of a container. One that waits is authorized before the wait and again after it, and only then
 * gets the page that has ended the wait. If something else has ended it, the service is asked once more, without waiting.
 */
final class ChangeRequest {

    /** So many changes with the longest names have less than 4 MiB. */
    static final int MAX_RESULTS = 1_000;

    /** A change with its provenance has two names and an author. */
    static final int MAX_RESULTS_WITH_PROVENANCE = 500;

    /** One change wakes all watchers of a container. Their answers are so small that they usually need no room. */
    static final int MAX_RESULTS_OF_WATCHER = 250;

    private static final int USUAL_CHANGE_BYTES = 128;

    private final BlobService blobs;
    private final ServiceRequest request;
    private final String container;
    private final Access access;
    private final Clock clock;
    private final Optional<ProvenanceView> provenance;
    private final ChangeQuery query;
    private final CompletableFuture<Void> waitEnded = new CompletableFuture<>();
    private volatile boolean waited;
    private volatile ChangePage awaited;

    ChangeRequest(BlobService blobs, ServiceRequest request, String container, Access access, Clock clock) {
        this.blobs = blobs;
        this.request = request;
        this.container = container;
        this.access = access;
        this.clock = clock;
        this.provenance = ProvenanceView.askedBy(request, access, blobs);
        this.query = read(request, !access.isAnonymous(), provenance.isPresent() ? MAX_RESULTS_WITH_PROVENANCE : MAX_RESULTS);
    }

    /** Only the request line limits a cursor, which grows with the ranges of its container. */
    private static ChangeQuery read(ServiceRequest request, boolean maySwitchOn, int limit) {
        String cursor = Parameters.optional(request, "cursor", Integer.MAX_VALUE);
        int seconds = Parameters.numberWithin(request, "wait", 0, (int) ChangeQuery.MAX_WAIT.toSeconds(), 0);
        Duration wait = Duration.ofSeconds(cursor.isEmpty() ? 0 : seconds);
        int maxResults = Parameters.numberWithin(request, "maxresults", 1, Integer.MAX_VALUE, MAX_RESULTS);
        return new ChangeQuery(
                Parameters.optional(request, "prefix", ListParameters.MAX_PREFIX_CHARS), cursor.isEmpty() ? null : cursor,
                Math.min(maxResults, wait.isZero() ? limit : MAX_RESULTS_OF_WATCHER), wait, maySwitchOn);
    }

    PlannedRequest plan() {
        if (query.maxWait().isZero()) {
            int expectedBytes = query.cursor() == null ? 0 : query.maxResults() * USUAL_CHANGE_BYTES;
            return new PlannedRequest(0, expectedBytes, body -> changesSoFar().thenApply(this::reply));
        }
        return new PlannedRequest(0, body -> afterWait())
                .watching(query.maxWait().toMillis(), this::await, () -> waitEnded.complete(null));
    }

    private CompletionStage<Void> await() {
        waited = true;
        CompletableFuture<ChangePage> page = blobs.changes(request.account(), container, query).toCompletableFuture();
        waitEnded.thenRun(() -> page.cancel(false));
        return page.thenAccept(found -> awaited = found);
    }

    /** A client that could not wait and got an empty page would ask again at once. */
    private CompletionStage<Reply> afterWait() {
        access.requireUnexpired(clock.epochMillis());
        return (awaited == null ? changesSoFar() : CompletableFuture.completedStage(awaited)).thenApply(page -> {
            if (!waited && page.changes().isEmpty() && !page.more()) {
                throw new StorageException(StorageErrorCode.SERVER_BUSY);
            }
            return reply(page);
        });
    }

    private CompletionStage<ChangePage> changesSoFar() {
        return blobs.changes(request.account(), container,
                new ChangeQuery(query.prefix(), query.cursor(), query.maxResults(), Duration.ZERO, query.maySwitchOn()));
    }

    private Reply reply(ChangePage page) {
        if (page.changes().isEmpty()) {
            request.foundNothing();
        }
        return Reply.of(200, ChangeBody.TYPE, ChangeBody.write(page, provenance)).header("Cache-Control", "no-store");
    }
}
