package io.lazuli.storage.partition.blob.service;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.ChangeRows;
import io.lazuli.storage.partition.blob.ContainerSwitch;
import io.lazuli.storage.partition.blob.LogEntry;
import io.lazuli.storage.partition.blob.LogHead;
import io.lazuli.storage.partition.blob.LogPosition;
import io.lazuli.storage.partition.range.RangeHeader;
import io.lazuli.storage.partition.range.RangeRows;
import io.lazuli.storage.partition.range.RangeSize;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.RowsRead;
import io.lazuli.storage.store.RowsWanted;
import io.lazuli.storage.store.StoreLimits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

/** Reads the heads and entries of a container's change logs, past the ranges' actors. Any thread. */
final class ChangeLogs {

    /** Walks over the ranges for one view. Another one is needed only if ranges change meanwhile. */
    private static final int MAX_WALKS = 8;

    /**
     * A range as of one moment.
     *
     * @param low its first name, empty for the container's start
     * @param high the first name behind it, empty for the container's end
     */
    record Range(PartitionId partition, String low, String high, RangeSize size, List<LogHead> heads) {}

    /** All ranges in key order. If a change is within these heads, all earlier changes of its name are, too. */
    record View(List<Range> ranges) {

        List<LogHead> heads() {
            return ranges.stream().flatMap(range -> range.heads.stream()).toList();
        }

        /** The ranges that must be told before the whole container has the switch on. */
        List<Range> lacking(ContainerSwitch wanted) {
            return ranges.stream().filter(range -> !wanted.isIn(range.size.switches())
                    || (wanted == ContainerSwitch.RECORDS_CHANGES && lacksFirstLog(range))).toList();
        }

        /** A recovery removes the logs and leaves the switches. */
        private static boolean lacksFirstLog(Range range) {
            return range.low.isEmpty() && range.heads.stream().noneMatch(head -> head.anchor().equals(ChangeRows.FIRST_ANCHOR));
        }

        private boolean hasNoOverlaps() {
            return IntStream.range(1, ranges.size()).allMatch(i -> ranges.get(i).low.equals(ranges.get(i - 1).high));
        }

        private List<PartitionId> partitions() {
            return ranges.stream().map(Range::partition).toList();
        }
    }

    private final RowStore store;
    private final BlobReads reads;

    /** Its reads do not count as load: a split would not spread them. */
    ChangeLogs(RowStore store, Executor working) {
        this.store = store;
        this.reads = new BlobReads(store, (range, rows) -> { }, working);
    }

    /**
     * Ranges are read one after the other, so a name could go from a range that was read to one that is read later. That cannot
     * happen if all of them served before the first was read, which the walk before proves.
     */
    CompletionStage<View> view(ContainerRanges container) {
        return view(container, List.of(), 1);
    }

    private CompletionStage<View> view(ContainerRanges container, List<PartitionId> before, int walks) {
        return walk(container, "", new ArrayList<>()).thenCompose(view -> {
            if (view.ranges.size() == 1 || (view.hasNoOverlaps() && view.partitions().equals(before))) {
                return CompletableFuture.completedStage(view);
            }
            return walks < MAX_WALKS
                    ? view(container, view.partitions(), walks + 1)
                    : CompletableFuture.failedStage(new StorageException(StorageErrorCode.SERVER_BUSY));
        });
    }

    private CompletionStage<View> walk(ContainerRanges container, String from, List<Range> found) {
        byte[] key = from.getBytes(StandardCharsets.UTF_8);
        return container.on(key, (place, timeout) -> range(place, key)).thenCompose(range -> {
            found.add(range);
            return range.high.isEmpty() ? CompletableFuture.completedStage(new View(found)) : walk(container, range.high, found);
        });
    }

    /** Empty if the range does not serve the key, or has grown beyond what the route says and what was read. */
    private CompletionStage<Optional<Range>> range(ContainerRanges.Place place, byte[] key) {
        String name = place.partition().name();
        byte[] readEnd = RangeRows.rowEnd(ChangeRows.HEADS, place.high());
        RowsWanted wanted = new RowsWanted(
                Optional.of(RowRange.ascending(RangeRows.rowKey(ChangeRows.HEADS, key), readEnd, StoreLimits.MAX_PAGE_ROWS)),
                List.of(RangeRows.headerKey(name), RangeRows.sizeKey(name)));
        return store.read(place.partition(), wanted, ReadPoint.latest()).thenApply(read -> read.values().getFirst()
                .map(RangeHeader::decode)
                .filter(header -> header.serves(key)
                        && Arrays.compareUnsigned(RangeRows.rowEnd(ChangeRows.HEADS, header.high()), readEnd) <= 0)
                .map(header -> range(place.partition(), header, read)));
    }

    private static Range range(PartitionId partition, RangeHeader header, RowsRead read) {
        if (read.page().more()) {
            throw new IllegalStateException("the range " + partition + " has more change logs than one read holds");
        }
        List<LogHead> heads = read.page().rows().stream().filter(row -> header.covers(RangeRows.keyOf(row.key())))
                .map(row -> LogHead.decode(row.key(), row.value())).toList();
        return new Range(partition, new String(header.low(), StandardCharsets.UTF_8),
                new String(header.high(), StandardCharsets.UTF_8), RangeSize.of(read.values().get(1)), heads);
    }

    /** Entries behind a position and up to the head's last; at least one must be there by that head. */
    CompletionStage<List<LogEntry>> entries(ContainerRanges container, LogHead head, LogPosition after, int maxEntries) {
        return reads.page(container, ChangeRows.entryKey(head.anchor(), after.sequence() + 1),
                        ChangeRows.entryKey(head.anchor(), head.last().sequence() + 1), maxEntries, List.of())
                .thenApply(page -> page.rows().stream().map(LogEntry::decode).toList());
    }
}
