package io.lazuli.meter.usage;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import io.lazuli.meter.HourlyUsage;
import io.lazuli.meter.MeterException;
import io.lazuli.meter.UsageRow;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.writer.UsageCounter;
import io.lazuli.storage.store.Counters;
import io.lazuli.storage.store.Increment;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreUnavailableException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The hourly rows, which are counters in all groups of the store. A read fails if a group is away. */
public final class HourlyRows implements HourlyUsage {

    /** Whole months before the present one. */
    private static final int KEPT_MONTHS = 13;

    private final RowStore store;

    public HourlyRows(RowStore store) {
        this.store = store;
    }

    static Increment increment(long epochMillis, UsageKey key, long amount) {
        UsageCounter counter = new UsageCounter(
                UsageCounter.hourOf(epochMillis), key.owner().toString(), key.meter().id(), key.resource(), key.variant());
        return new Increment(counter.key(), amount);
    }

    @Override
    public CompletionStage<Void> read(Instant from, Instant until, Consumer<List<UsageRow>> pages) {
        return Counters.partitions(store).thenCompose(partitions -> {
            CompletionStage<Void> read = CompletableFuture.completedStage(null);
            for (PartitionId partition : partitions) {
                read = read.thenCompose(done -> StoreCalls.pages(store, partition, firstKey(from), firstKey(until),
                        rows -> pages.accept(rows.stream().flatMap(row -> decode(row).stream()).toList())));
            }
            return read;
        }).exceptionally(failure -> {
            throw Failures.cause(failure) instanceof StoreUnavailableException away
                    ? new MeterException(MeterException.Reason.UNAVAILABLE, "usage cannot be read now: " + away.getMessage())
                    : Failures.unchecked(failure);
        });
    }

    /** Deletes the months that are no longer kept. Blocks. */
    void expire(long settledMillis) {
        byte[] first = firstKey(Instant.EPOCH);
        byte[] kept = firstKey(LocalDate.ofInstant(Instant.ofEpochMilli(settledMillis), ZoneOffset.UTC)
                .withDayOfMonth(1).minusMonths(KEPT_MONTHS).atStartOfDay().toInstant(ZoneOffset.UTC));
        for (PartitionId partition : Blocking.await(Counters.partitions(store))) {
            RowPage old = Blocking.await(store.scan(partition, RowRange.ascending(first, kept, 1), ReadPoint.latest()));
            if (!old.rows().isEmpty()) {
                long epoch = Blocking.await(store.claim(partition)).epoch();
                Blocking.await(store.commit(new RowBatch(partition, epoch, List.of(new RowOp.DeleteRange(first, kept)))));
            }
        }
    }

    /** Empty for a meter of a later version. */
    private static Optional<UsageRow> decode(Row row) {
        UsageCounter counter = UsageCounter.ofKey(row.key());
        return Meter.ofId(counter.meter()).map(meter -> new UsageRow(
                Instant.EPOCH.plus(Duration.ofHours(counter.hour())),
                new UsageKey(Owner.parse(counter.owner()), meter, counter.resource(), counter.variant()),
                BigInteger.valueOf(Counters.sum(row.value()))));
    }

    private static byte[] firstKey(Instant hour) {
        return UsageCounter.firstKey(UsageCounter.hourOf(hour.toEpochMilli()));
    }
}
