package io.lazuli.meter.usage;

import io.lazuli.kernel.Clock;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.protocol.http.FinishedRequest;
import io.lazuli.storage.protocol.http.RequestListener;
import io.lazuli.storage.protocol.http.ServiceRequest;
import io.lazuli.storage.store.Counters;
import io.lazuli.storage.store.Increment;
import io.lazuli.storage.store.RowStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Refuses storage requests beyond an account's quotas, by what this node last read of them. */
final class QuotaGate implements RequestListener {

    /** Before an account's name, the key of the counter in group 0 of all requests that it has made under a quota. */
    private static final String DEMAND = "r";
    private static final Set<String> GROWING = Set.of(
            "CREATE_CONTAINER", "PUT_BLOB", "PUT_BLOB_FROM_URL", "COPY_BLOB", "COPY_BLOB_FROM_URL", "MOVE_BLOB", "SNAPSHOT_BLOB",
            "PUT_BLOCK", "PUT_BLOCK_FROM_URL", "PUT_BLOCK_LIST", "APPEND_BLOCK", "APPEND_BLOCK_FROM_URL", "PUT_PAGE",
            "PUT_PAGE_FROM_URL", "SET_BLOB_METADATA", "SET_BLOB_TAGS", "CREATE_QUEUE", "PUT_MESSAGE", "CREATE_TABLE",
            "INSERT_ENTITY", "UPDATE_ENTITY", "MERGE_ENTITY", "UPSERT_REPLACE", "UPSERT_MERGE");
    /** Refusing these would have finished work done again. */
    private static final Set<String> NEVER_THROTTLED = Set.of("DELETE_MESSAGE", "UPDATE_MESSAGE");

    private record Known(Limits limits, boolean full, Optional<RateLimit> rate) {}

    private final RowStore store;
    private final Clock clock;
    private volatile Map<String, Known> accounts = Map.of();

    QuotaGate(RowStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    @Override
    public void admit(ServiceRequest request) {
        Known known = accounts.get(request.account());
        if (known == null) {
            return;
        }
        if (known.full) {
            request.refuseGrowth(busy("The account has reached its quota of " + known.limits.bytes() + " bytes."));
            boolean clears =
                    request.operation().equals("PUT_PAGE") && "clear".equalsIgnoreCase(request.header("x-ms-page-write"));
            if (GROWING.contains(request.operation()) && !clears) {
                request.requireRoom();
            }
        }
        if (known.rate.isPresent() && !passes(request, known.rate.get())) {
            throw busy("The account is over its quota of " + known.limits.transactionsPerSecond() + " transactions per second.");
        }
    }

    private boolean passes(ServiceRequest request, RateLimit rate) {
        if (!request.credentials().areOfAccount()) {
            return rate.hasToken(clock.nanos());
        }
        if (NEVER_THROTTLED.contains(request.operation())) {
            rate.take(clock.nanos());
            return true;
        }
        return rate.tryTake(clock.nanos());
    }

    /** An anonymous request takes its token only if it was let in, so that strangers cannot use up a private account's quota. */
    @Override
    public void finished(FinishedRequest request) {
        Known known = accounts.get(request.account());
        if (known != null && !request.credentials().areOfAccount() && RequestCounts.isMetered(request)) {
            known.rate.ifPresent(rate -> rate.take(clock.nanos()));
        }
    }

    /** What was asked of this node since the last call. */
    List<Increment> demand() {
        List<Increment> increments = new ArrayList<>();
        accounts.forEach((account, known) -> known.rate.map(RateLimit::report).filter(asked -> asked > 0)
                .ifPresent(asked -> increments.add(new Increment(StoreCalls.key(DEMAND + account), asked))));
        return increments;
    }

    /** Reads quotas, sizes and the other nodes' demand: three scans, and one if there is no quota. One thread; blocks. */
    void refresh() {
        Map<String, Limits> all = Limits.readAll(store);
        Map<String, Known> next = new HashMap<>();
        if (!all.isEmpty()) {
            Map<String, Long> stored =
                    StoreCalls.byAccount(store, StoredLevel.PARTITION, "", row -> StoredLevel.decode(row).bytes());
            Map<String, Long> demand = StoreCalls.byAccount(store, Counters.partition(0), DEMAND, Counters::sum);
            all.forEach((account, limits) -> {
                Optional<RateLimit> rate = rateOf(account, limits);
                rate.ifPresent(bucket -> bucket.learn(demand.getOrDefault(account, 0L), clock.nanos()));
                boolean full = limits.bytes() > 0 && stored.getOrDefault(account, 0L) >= limits.bytes();
                next.put(account, new Known(limits, full, rate));
            });
        }
        accounts = next;
    }

    private Optional<RateLimit> rateOf(String account, Limits limits) {
        Known before = accounts.get(account);
        long perSecond = limits.transactionsPerSecond();
        if (before != null && before.limits.transactionsPerSecond() == perSecond) {
            return before.rate;
        }
        return perSecond == 0 ? Optional.empty() : Optional.of(new RateLimit(perSecond, clock.nanos()));
    }

    private static StorageException busy(String reason) {
        return new StorageException(StorageErrorCode.SERVER_BUSY, Map.of("Reason", reason));
    }
}
