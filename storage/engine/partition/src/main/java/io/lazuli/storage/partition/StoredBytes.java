package io.lazuli.storage.partition;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.blob.service.BlobSizes;
import io.lazuli.storage.partition.blob.service.ContainerWays;
import io.lazuli.storage.partition.directory.DirectoryKind;
import io.lazuli.storage.partition.directory.TableDirectoryReader;
import io.lazuli.storage.partition.directory.queues.AccountRows;
import io.lazuli.storage.partition.properties.AccessTier;
import io.lazuli.storage.partition.queue.QueueLength;
import io.lazuli.storage.partition.range.RangeHeader;
import io.lazuli.storage.partition.range.RangeRows;
import io.lazuli.storage.partition.range.RangeSize;
import io.lazuli.storage.partition.writer.UsageCounter;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.RowsRead;
import io.lazuli.storage.store.RowsWanted;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Measures what accounts store, from their rows and without waking a partition. Its methods block, and throw if something
 * cannot be read now.
 */
public final class StoredBytes {

    private static final int PAGE_ROWS = 1_000;
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(10);

    private final RowStore store;
    private final Runnable pause;

    /** {@code pause} runs between reads. It may wait, or throw to end the measurement. */
    public StoredBytes(RowStore store, Runnable pause) {
        this.store = store;
        this.pause = pause;
    }

    /** All metered accounts that ever had a queue, table or container. */
    public SortedSet<String> accounts() {
        SortedSet<String> accounts = new TreeSet<>();
        List.of(PartitionKind.ACCOUNT, PartitionKind.TABLE_DIRECTORY, PartitionKind.CONTAINER_DIRECTORY).forEach(kind -> {
            List<PartitionId> page = List.of();
            do {
                page = await(store.partitions(0, kind, page.isEmpty() ? "" : page.getLast().name(), PAGE_ROWS));
                page.stream().map(PartitionId::name).filter(UsageCounter::isMetered).forEach(accounts::add);
            } while (page.size() == PAGE_ROWS);
        });
        return accounts;
    }

    public long ofQueues(String account) {
        PartitionId directory = new PartitionId(0, PartitionKind.ACCOUNT, account);
        long bytes = 0;
        byte[] from = AccountRows.queueKey("");
        while (from != null) {
            RowPage page = scan(directory, from, AccountRows.queuesEnd());
            for (Row row : page.rows()) {
                bytes += await(QueueLength.bytes(store, AccountRows.entryOf(row.value()).partition()));
            }
            from = page.next();
        }
        return bytes;
    }

    public long ofTables(String account) {
        TableDirectoryReader reader = new TableDirectoryReader(DirectoryKind.TABLES, store, unfinished -> { });
        return numbers(reader, account).mapToLong(table -> await(reader.ranges(reader.kind().directoryOf(account), table))
                .stream().mapToLong(range -> ofRange(range.partition())).sum()).sum();
    }

    /** A split divides the size row by estimate. So a small range is read, and one that was emptied costs nothing. */
    private long ofRange(PartitionId range) {
        List<byte[]> keys = List.of(RangeRows.headerKey(range.name()), RangeRows.sizeKey(range.name()));
        RowsRead read = await(store.read(range, new RowsWanted(Optional.empty(), keys), ReadPoint.latest()));
        RangeHeader header = read.values().getFirst().map(RangeHeader::decode).orElse(null);
        if (header == null || header.state() == RangeHeader.State.GONE) {
            return 0;
        }
        RowPage first = scan(range, RangeRows.entityKey(header.low()), RangeRows.entityEnd(header.high()));
        return first.more() ? Math.max(first.bytes(), RangeSize.of(read.values().getLast()).bytes()) : first.bytes();
    }

    public Map<AccessTier, Long> ofBlobs(String account) {
        TableDirectoryReader reader = new TableDirectoryReader(DirectoryKind.CONTAINERS, store, unfinished -> { });
        Map<AccessTier, Long> bytes = new EnumMap<>(AccessTier.class);
        numbers(reader, account).forEach(number -> {
            try {
                BlobSizes.of(store, ContainerWays.rangesByNumber(store, ATTEMPT_TIMEOUT).apply(account, number), pause)
                        .forEach((tier, more) -> bytes.merge(tier, more, Long::sum));
            } catch (CompletionException e) {
                boolean deleted = await(reader.ranges(reader.kind().directoryOf(account), number)).isEmpty();
                if (!deleted) {
                    throw e;
                }
            }
        });
        return bytes;
    }

    private Stream<Long> numbers(TableDirectoryReader reader, String account) {
        PartitionId directory = reader.kind().directoryOf(account);
        return Stream.iterate(0L, Objects::nonNull, last -> await(reader.numberAbove(directory, last)).orElse(null)).skip(1);
    }

    private RowPage scan(PartitionId partition, byte[] from, byte[] to) {
        return await(store.scan(partition, RowRange.ascending(from, to, PAGE_ROWS), ReadPoint.latest()));
    }

    private <T> T await(CompletionStage<T> read) {
        T value = read.toCompletableFuture().join();
        pause.run();
        return value;
    }
}
