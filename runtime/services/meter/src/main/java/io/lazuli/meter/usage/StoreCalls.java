package io.lazuli.meter.usage;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** Paged scans of the meter's rows. */
final class StoreCalls {

    private static final int PAGE_ROWS = 2_000;

    private StoreCalls() {}

    /** Hands over the rows from one key up to another, or to the end if that is null. Does not block. */
    static CompletionStage<Void> pages(RowStore store, PartitionId partition, byte[] from, byte[] to, Consumer<List<Row>> each) {
        return store.scan(partition, RowRange.ascending(from, to, PAGE_ROWS), ReadPoint.latest()).thenComposeAsync(page -> {
            each.accept(page.rows());
            return page.more() ? pages(store, partition, page.next(), to, each) : CompletableFuture.completedStage(null);
        }, Thread::startVirtualThread);
    }

    /** The rows whose keys are the prefix and the name of an account. It blocks. */
    static <T> Map<String, T> byAccount(RowStore store, PartitionId partition, String prefix, Function<byte[], T> decode) {
        Map<String, T> all = new HashMap<>();
        byte[] from = key(prefix);
        byte[] to = key(prefix + "~");
        while (from != null) {
            RowPage page = Blocking.await(store.scan(partition, RowRange.ascending(from, to, PAGE_ROWS), ReadPoint.latest()));
            page.rows().forEach(row -> all.put(
                    new String(row.key(), StandardCharsets.UTF_8).substring(prefix.length()), decode.apply(row.value())));
            from = page.next();
        }
        return all;
    }

    static byte[] key(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
