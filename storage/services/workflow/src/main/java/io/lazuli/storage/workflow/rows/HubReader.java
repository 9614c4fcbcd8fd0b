package io.lazuli.storage.workflow.rows;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.RowsWanted;
import io.lazuli.storage.store.StoreLimits;
import io.lazuli.storage.workflow.proto.EntityHead;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Header;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Reads the rows of one hub, on any node.
 *
 * @param executor takes the results from the threads of the store
 */
public record HubReader(RowStore store, PartitionId partition, ReadPoint at, Executor executor) {

    public HubReader at(ReadPoint other) {
        return new HubReader(store, partition, other, executor);
    }

    /** Empty if the hub has never been changed, or is deleted. */
    public CompletionStage<Optional<Header>> header() {
        return store.get(partition, HubRows.header(), at)
                .thenApply(row -> row.map(value -> HubRows.parse(Header.parser(), value)));
    }

    public CompletionStage<Optional<Head>> head(String id) {
        return store.get(partition, HubRows.head(id), at).thenApply(row -> row.map(value -> HubRows.parse(Head.parser(), value)));
    }

    public CompletionStage<Optional<EntityHead>> entityHead(String id) {
        return store.get(partition, EntityKeys.head(id), at)
                .thenApply(row -> row.map(value -> HubRows.parse(EntityHead.parser(), value)));
    }

    /** The values in the order of the keys. They are of one moment only if they fit into one read. */
    public CompletionStage<List<Optional<byte[]>>> values(List<byte[]> keys) {
        return values(keys, new ArrayList<>());
    }

    private CompletionStage<List<Optional<byte[]>>> values(List<byte[]> keys, List<Optional<byte[]>> found) {
        if (found.size() == keys.size()) {
            return CompletableFuture.completedStage(found);
        }
        List<byte[]> next = keys.subList(found.size(), Math.min(keys.size(), found.size() + StoreLimits.MAX_READ_KEYS));
        return store.read(partition, new RowsWanted(Optional.empty(), next), at).thenComposeAsync(read -> {
            found.addAll(read.values());
            return values(keys, found);
        }, executor);
    }

    public CompletionStage<RowPage> page(RowRange range) {
        return store.scan(partition, range, at).thenApplyAsync(page -> page, executor);
    }

    /** Gives all rows of the span to the consumer, one after the other. */
    public CompletionStage<Void> each(byte[] from, byte[] to, Consumer<Row> consumer) {
        return page(RowRange.ascending(from, to, StoreLimits.MAX_PAGE_ROWS)).thenCompose(page -> {
            page.rows().forEach(consumer);
            return page.more() ? each(page.next(), to, consumer) : CompletableFuture.completedStage(null);
        });
    }
}
