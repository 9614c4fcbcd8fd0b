package io.lazuli.storage.journal;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Deletes the journals of a deployment that runs nowhere. It may be cut off and repeated at any point. An attempt fences
 * those before it, so one that was paused cannot delete what a later deployment of the same name has stored.
 */
public final class JournalRemoval {

    private static final int PAGE_LOCATIONS = 64;
    private static final int VERSION = 1;

    /** What a deployment has stored. @param adopted whether any of it was stored before format level 6 */
    public record Holdings(boolean any, boolean adopted) {}

    private record Found(PartitionId locator, JournalLocation location) {}

    private final RowStore store;
    private final Executor executor;
    private final String deployment;
    private final String prefix;

    public JournalRemoval(RowStore store, Executor executor, String deployment) {
        this.store = store;
        this.executor = executor;
        this.deployment = deployment;
        this.prefix = JournalLocation.prefixOf(deployment);
    }

    /** Judged by the first page of locations. */
    public CompletionStage<Holdings> holdings() {
        return page(prefix).thenApply(
                page -> new Holdings(!page.isEmpty(), page.stream().anyMatch(found -> found.location().isAdopted())));
    }

    /** @param revision names the removal, and grows from one to the next */
    public CompletionStage<Void> delete(long revision, boolean adoptedToo) {
        return delete(revision, adoptedToo, fence -> CompletableFuture.completedFuture(null));
    }

    /** @param others deletes more within the same attempt. It is given a check that fails once a later attempt has begun */
    public CompletionStage<Void> delete(
            long revision, boolean adoptedToo, Function<Supplier<CompletionStage<?>>, CompletionStage<?>> others) {
        return claim(JournalLocation.removalOf(deployment)).thenCompose(fence -> fence.get(JournalLocation.KEY)
                .thenCompose(done -> done.isPresent() && new StoredReader("a removal", done.get(), VERSION).number() >= revision
                        ? CompletableFuture.completedFuture(null)
                        : deleteAfter(prefix, fence, adoptedToo).thenCompose(deleted -> others.apply(fence::confirm))
                                .thenCompose(deleted -> fence.commit(List.of(new RowOp.Put(
                                        JournalLocation.KEY, new StoredWriter(VERSION).number(revision).toByteArray()))))));
    }

    /** Adopted ids too, for as long as the caller holds the fence. */
    CompletionStage<Void> deleteAll(ClaimedRows fence) {
        return deleteAfter(prefix, fence, true);
    }

    private CompletionStage<Void> deleteAfter(String name, ClaimedRows fence, boolean adoptedToo) {
        return page(name).thenCompose(page -> page.isEmpty() ? CompletableFuture.completedFuture(null) : fence.confirm()
                .thenCompose(held -> all(page.stream().filter(found -> adoptedToo || !found.location().isAdopted())
                        .map(this::delete)))
                .thenCompose(deleted -> deleteAfter(page.getLast().locator().name(), fence, adoptedToo)));
    }

    private CompletionStage<Void> delete(Found found) {
        return claim(found.location().partition())
                .thenCompose(data -> data.commit(List.of(new RowOp.DeleteRange(new byte[0], null))))
                .thenCompose(deleted -> claim(found.locator()))
                .thenCompose(locator -> locator.get(JournalLocation.KEY).thenCompose(
                        now -> now.map(JournalLocation::decode).filter(found.location()::equals).isPresent()
                                ? locator.commit(List.of(new RowOp.Delete(JournalLocation.KEY)))
                                : CompletableFuture.completedFuture(null)));
    }

    /** Fails if another attempt deletes a location meanwhile. */
    private CompletionStage<List<Found>> page(String afterName) {
        return store.partitions(0, PartitionKind.JOURNAL, afterName, PAGE_LOCATIONS).thenComposeAsync(
                locators -> all(locators.stream().filter(locator -> locator.name().startsWith(prefix)).map(
                        locator -> store.get(locator, JournalLocation.KEY, ReadPoint.latest())
                                .thenApply(row -> new Found(locator, JournalLocation.decode(row.orElseThrow()))))),
                executor);
    }

    private CompletionStage<ClaimedRows> claim(PartitionId partition) {
        return ClaimedRows.claim(store, partition, executor);
    }

    private static <T> CompletionStage<List<T>> all(Stream<CompletionStage<T>> stages) {
        List<CompletableFuture<T>> futures = stages.map(CompletionStage::toCompletableFuture).toList();
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
    }
}
