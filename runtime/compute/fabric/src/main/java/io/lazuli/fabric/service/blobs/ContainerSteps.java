package io.lazuli.fabric.service.blobs;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import io.lazuli.role.BlobChange;
import io.lazuli.role.BlobChange.Kind;
import io.lazuli.spec.role.WatchedBlobs;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.ChangePage;
import io.lazuli.storage.partition.blob.ChangeQuery;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the containers of a role, and reads what follows a position in one. It changes nothing but switches change logs on. */
record ContainerSteps(BlobService blobs, String account, WatchedBlobs watched) {

    /** Of changes, and of listed blobs, in one step. Each container may hold a step in memory. */
    private static final int PAGE = 100;
    private static final int CONTAINER_PAGE = 5_000;
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);
    private static final long TIMEOUT_SECONDS = 90;
    private static final BlobService.Include ONLY_CURRENT = new BlobService.Include(false, false, false, false);
    private static final Set<StorageErrorCode> USELESS_CURSOR = Set.of(StorageErrorCode.CURSOR_EXPIRED,
            StorageErrorCode.CURSOR_OF_OTHER_HISTORY, StorageErrorCode.INVALID_CURSOR, StorageErrorCode.CHANGES_NOT_RECORDED);
    private static final Logger LOG = LoggerFactory.getLogger(ContainerSteps.class);

    /** @param more whether the next step need not wait */
    record Step(List<BlobChange> messages, Position next, boolean more) {}

    /** By their names, each with its number. A container that is made again has another. Blocks. */
    SortedMap<String, Long> containers() {
        SortedMap<String, Long> found = new TreeMap<>();
        String marker = null;
        do {
            BlobService.ContainerListing page = Blocking.await(blobs.listContainers(
                    account, watched.firstCharacters(), marker, watched.isPattern() ? CONTAINER_PAGE : 1, false));
            page.containers().stream().filter(container -> watched.matches(container.name()))
                    .forEach(container -> found.put(container.name(), container.number()));
            marker = page.next();
        } while (marker != null && watched.isPattern());
        return found;
    }

    /**
     * The cursor is taken before the list begins, so no blob falls between them. Changes are read beside the list: a new blob
     * does not wait for all old ones, and the cursor does not expire meanwhile. Cancelling the result ends its wait.
     */
    CompletableFuture<Step> after(String container, Position at) {
        CompletableFuture<ChangePage> changes = blobs.changes(account, container, new ChangeQuery(watched.prefix(),
                at.cursor().isEmpty() ? null : at.cursor(), PAGE, at.listing().isPresent() ? Duration.ZERO : MAX_WAIT, true))
                .toCompletableFuture();
        CompletableFuture<Step> step = changes.thenCompose(page -> withListed(container, page, at.listing()))
                .exceptionally(failure -> beginAgain(container, Failures.cause(failure)))
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        CompletionStage<Step> ended = step;
        ended.whenComplete((done, failure) -> changes.cancel(false));
        return step;
    }

    private CompletionStage<Step> withListed(String container, ChangePage page, Optional<String> listing) {
        List<BlobChange> changed = page.changes().stream().flatMap(change -> switch (change.kind()) {
            case WRITTEN -> Stream.of(written(container, change.name(), change.etag(), change.lengthBytes()));
            case DELETED -> Stream.of(new BlobChange(container, change.name(), Kind.DELETED, "", 0));
            case PROPERTIES, INCOMPLETE -> Stream.empty();
        }).toList();
        if (listing.isEmpty()) {
            return CompletableFuture.completedStage(
                    new Step(changed, new Position(page.cursor(), listing), page.more() || !page.changes().isEmpty()));
        }
        return blobs.list(account, container, new BlobService.BlobQuery(
                watched.prefix(), null, listing.get().isEmpty() ? null : listing.get(), null, PAGE, ONLY_CURRENT))
                .thenApply(listed -> new Step(
                        Stream.concat(changed.stream(), listed.items().stream().map(BlobService.BlobListing.Item::state)
                                .filter(blob -> blob.copy() == null || blob.copy().status() == BlobState.CopyStatus.SUCCESS)
                                .map(blob -> written(container, blob.name(), blob.etag(), blob.lengthBytes()))).toList(),
                        new Position(page.cursor(), Optional.ofNullable(listed.next())), true));
    }

    private Step beginAgain(String container, Throwable failure) {
        if (failure instanceof StorageException refusal && USELESS_CURSOR.contains(refusal.error())) {
            LOG.info("all blobs of {}/{} are listed again: {}", account, container, refusal.error().code());
            return new Step(List.of(), Position.START, false);
        }
        throw Failures.unchecked(failure);
    }

    private static BlobChange written(String container, String name, String etag, long lengthBytes) {
        return new BlobChange(container, name, Kind.WRITTEN, etag.replace("\"", ""), lengthBytes);
    }
}
