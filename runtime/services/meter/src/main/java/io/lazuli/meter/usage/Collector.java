package io.lazuli.meter.usage;

import io.lazuli.kernel.Clock;
import io.lazuli.service.usage.StoredSizes;
import io.lazuli.storage.partition.StoredBytes;
import io.lazuli.storage.store.RowStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Meters stored bytes and deletes old hourly rows, while this node leads group 0. {@link #measure} and {@link #accrue} block.
 * They run side by side, because a measurement may take long.
 */
final class Collector {

    private static final Logger LOG = LoggerFactory.getLogger(Collector.class);
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** For accounts with a quota in bytes. */
    private static final long SHORT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long MAX_INTERVAL_NANOS = TimeUnit.HOURS.toNanos(1);
    /** Large accounts are measured less often: the interval is so long for each read that they took. */
    private static final long REST_PER_READ_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long PAUSE_PER_READ_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private record Measurement(long endedNanos, long reads) {
        boolean isOld(long nowNanos, long minNanos) {
            return nowNanos - endedNanos >= Math.clamp(reads * REST_PER_READ_NANOS, minNanos, MAX_INTERVAL_NANOS);
        }
    }

    private final RowStore store;
    private final Clock clock;
    private final BooleanSupplier inCharge;
    private final StoredBytes sizes;
    private final List<StoredSizes> others;
    /** From {@link #measure} to {@link #accrue}. */
    private final Map<String, List<StoredLevel.Part>> measured = new ConcurrentHashMap<>();
    private final Map<String, Measurement> last = new HashMap<>();
    private long reads;
    private long expiryDueNanos;
    /** Null unless this node holds the claim. */
    private StorageLedger ledger;

    /** @param others of services beside blobs, queues and tables */
    Collector(RowStore store, List<StoredSizes> others, Clock clock, BooleanSupplier inCharge) {
        this.others = others;
        this.store = store;
        this.clock = clock;
        this.inCharge = inCharge;
        this.sizes = new StoredBytes(store, this::pause);
        this.expiryDueNanos = clock.nanos() + INTERVAL_NANOS;
    }

    /** Measures the accounts that are due. One that cannot be read keeps its size. */
    void measure() {
        Map<String, Limits> limits = Limits.readAll(store);
        for (String account : accounts()) {
            long minNanos = limits.getOrDefault(account, Limits.NONE).bytes() > 0 ? SHORT_INTERVAL_NANOS : INTERVAL_NANOS;
            if (!last.containsKey(account) || last.get(account).isOld(clock.nanos(), minNanos)) {
                reads = 0;
                try {
                    measured.put(account, partsOf(account));
                } catch (CompletionException e) {
                    LOG.info("the size of account {} cannot be measured now: {}", account, e.getMessage());
                }
                last.put(account, new Measurement(clock.nanos(), reads));
            }
        }
        if (clock.nanos() - expiryDueNanos >= 0) {
            new HourlyRows(store).expire(Math.min(clock.settledMillis(), clock.epochMillis()));
            expiryDueNanos = clock.nanos() + MAX_INTERVAL_NANOS;
        }
    }

    /** Between runs of {@link #measure}, when this node no longer leads. */
    void stopMeasuring() {
        last.clear();
        measured.clear();
    }

    void accrue(boolean hasRoom) {
        StorageLedger held = ledger;
        ledger = null;
        if (inCharge.getAsBoolean()) {
            StorageLedger open = held == null ? new StorageLedger(store) : held;
            Map<String, List<StoredLevel.Part>> news = Map.copyOf(measured);
            open.update(news, TimeUnit.MILLISECONDS.toSeconds(clock.epochMillis()), hasRoom);
            news.forEach(measured::remove);
            ledger = open;
        }
    }

    /** Between runs of {@link #accrue}, when this node no longer leads. */
    void stopAccruing() {
        ledger = null;
        measured.clear();
    }

    /** With those that had a size, because a service need not list an account that it stores nothing for any more. */
    private Set<String> accounts() {
        Set<String> accounts = sizes.accounts();
        others.forEach(service -> accounts.addAll(service.accounts()));
        accounts.addAll(StoreCalls.byAccount(store, StoredLevel.PARTITION, "", StoredLevel::decode).keySet());
        return accounts;
    }

    private List<StoredLevel.Part> partsOf(String account) {
        List<StoredLevel.Part> parts = new ArrayList<>();
        sizes.ofBlobs(account).forEach(
                (tier, bytes) -> parts.add(new StoredLevel.Part("blob", tier.name().toLowerCase(Locale.ROOT), bytes)));
        parts.add(new StoredLevel.Part("queue", "", sizes.ofQueues(account)));
        parts.add(new StoredLevel.Part("table", "", sizes.ofTables(account)));
        others.forEach(service -> parts.add(new StoredLevel.Part(service.resource(), "", service.bytesOf(account, this::pause))));
        parts.removeIf(part -> part.bytes() == 0);
        return parts;
    }

    private void pause() {
        if (!inCharge.getAsBoolean()) {
            throw new CancellationException("this node no longer leads group 0");
        }
        reads++;
        LockSupport.parkNanos(PAUSE_PER_READ_NANOS);
    }
}
