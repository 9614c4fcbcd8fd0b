package io.lazuli.meter.usage;

import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.model.RowScanner;
import io.lazuli.storage.model.RowWriter;
import io.lazuli.storage.store.Increment;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * What an account stores, as last measured. One row of {@link #PARTITION}, by the account's name. Durable format:
 * version(1)=1 accruedUntilSecond(8) count(4) {service tier bytes(8)}*.
 *
 * @param accruedUntilSecond up to this date the hourly rows have its byte-seconds
 */
record StoredLevel(long accruedUntilSecond, List<Part> parts) {

    static final PartitionId PARTITION = new PartitionId(0, PartitionKind.MAP, "stored-bytes");

    /** A longer gap means that the cloud was stopped or its clock was set. Only so much of it is metered. */
    static final long MAX_GAP_SECONDS = 900;

    private static final long HOUR_SECONDS = 3_600;
    private static final byte VERSION = 1;

    record Part(String service, String tier, long bytes) {}

    static StoredLevel decode(byte[] value) {
        RowScanner in = new RowScanner(value, VERSION);
        return new StoredLevel(in.longs(), in.list(part -> new Part(part.text(), part.text(), part.longs())));
    }

    static CompletionStage<Long> readBytes(RowStore store, String account) {
        return store.get(PARTITION, StoreCalls.key(account), ReadPoint.latest())
                .thenApply(row -> row.map(value -> decode(value).bytes()).orElse(0L));
    }

    byte[] encode() {
        RowWriter out = new RowWriter(VERSION).longs(accruedUntilSecond).number(parts.size());
        parts.forEach(part -> out.text(part.service).text(part.tier).longs(part.bytes));
        return out.bytes();
    }

    long bytes() {
        return parts.stream().mapToLong(Part::bytes).sum();
    }

    /** The byte-seconds up to now, cut at full hours. */
    List<Increment> accrued(String account, long nowSecond) {
        List<Increment> increments = new ArrayList<>();
        long from = Math.max(accruedUntilSecond, nowSecond - MAX_GAP_SECONDS);
        while (from < nowSecond) {
            long to = Math.min(nowSecond, (from / HOUR_SECONDS + 1) * HOUR_SECONDS);
            for (Part part : parts) {
                UsageKey key = new UsageKey(Owner.account(account), Meter.STORAGE, part.service, part.tier);
                increments.add(HourlyRows.increment(TimeUnit.SECONDS.toMillis(from), key, part.bytes * (to - from)));
            }
            from = to;
        }
        return increments;
    }

    /** The row to commit with what has {@link #accrued}. A clock that is a little behind counts no second again. */
    StoredLevel next(List<Part> measured, long nowSecond) {
        boolean slightlyAhead = accruedUntilSecond > nowSecond && accruedUntilSecond - nowSecond <= MAX_GAP_SECONDS;
        return new StoredLevel(slightlyAhead ? accruedUntilSecond : nowSecond, measured);
    }
}
