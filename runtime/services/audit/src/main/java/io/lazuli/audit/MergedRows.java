package io.lazuli.audit;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.Stream;

/** The rows of several partitions in the order of their keys, each key once. It reads page by page, and blocks. One thread. */
final class MergedRows {

    private static final int PAGE_ROWS = 500;

    private final RowStore store;
    private final boolean reverse;
    private final Queue<Source> sources;
    private byte[] lastKey;

    /** What is left of one partition. It is in the queue while it has a row at hand. */
    private static final class Source {

        private final PartitionId partition;
        private final Deque<Row> rows = new ArrayDeque<>();
        private byte[] from;
        private byte[] to;
        private boolean more = true;

        Source(PartitionId partition, byte[] from, byte[] to) {
            this.partition = partition;
            this.from = from;
            this.to = to;
        }
    }

    private MergedRows(RowStore store, boolean reverse) {
        Comparator<Source> order = Comparator.comparing(source -> source.rows.getFirst().key(), Arrays::compareUnsigned);
        this.store = store;
        this.reverse = reverse;
        this.sources = new PriorityQueue<>(reverse ? order.reversed() : order);
    }

    /** The rows from one key up to another, which is left out. */
    static Stream<Row> of(RowStore store, List<PartitionId> partitions, byte[] from, byte[] to, boolean reverse) {
        MergedRows merged = new MergedRows(store, reverse);
        if (Arrays.compareUnsigned(from, to) < 0) {
            partitions.forEach(partition -> merged.offer(new Source(partition, from, to)));
        }
        return Stream.iterate(merged.next(), row -> row != null, row -> merged.next());
    }

    /** Null at the end. */
    private Row next() {
        while (!sources.isEmpty()) {
            Source source = sources.remove();
            Row row = source.rows.removeFirst();
            offer(source);
            if (!Arrays.equals(row.key(), lastKey)) {
                lastKey = row.key();
                return row;
            }
        }
        return null;
    }

    private void offer(Source source) {
        if (source.rows.isEmpty() && source.more) {
            RowRange range = new RowRange(source.from, source.to, PAGE_ROWS, StoreLimits.MAX_PAGE_BYTES, reverse);
            RowPage page = Blocking.await(store.scan(source.partition, range, ReadPoint.latest()));
            source.rows.addAll(page.rows());
            source.more = page.more();
            if (page.more() && reverse) {
                source.to = page.rows().getLast().key();
            } else if (page.more()) {
                source.from = page.next();
            }
        }
        if (!source.rows.isEmpty()) {
            sources.add(source);
        }
    }
}
