package io.lazuli.systemtest.api;

import io.lazuli.kernel.Clock;
import io.lazuli.meter.HourlyUsage;
import io.lazuli.meter.UsageRow;
import io.lazuli.meter.bill.Billing;
import io.lazuli.meter.budget.Budgets;
import io.lazuli.meter.routes.BillingOperations;
import io.lazuli.meter.routes.QuotaOperations;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Real bills and budgets in memory. The deployment {@code shop} has run for an hour on each of three days. */
final class ScriptedMeter implements BillingOperations, Documents, HourlyUsage {

    private final Map<String, String> documents = new ConcurrentHashMap<>(
            Map.of("prices", "{\"sheets\":{\"1970-01-01\":\"currency USD\\ninstances 1.50 per hour\"}}"));
    private final Billing billing;
    private final Budgets budgets;

    ScriptedMeter(Clock clock) {
        billing = new Billing(this, this, clock);
        budgets = new Budgets(billing, this);
    }

    static QuotaOperations quotas(Script script) {
        return script.fake(QuotaOperations.class,
                Map.of("quota", new QuotaOperations.Quota(0, 0, 17), "setQuota", new QuotaOperations.Quota(1_000, 50, 17)));
    }

    @Override
    public Billing billing() {
        return billing;
    }

    @Override
    public Budgets budgets() {
        return budgets;
    }

    @Override
    public <T> CompletionStage<T> call(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    }

    @Override
    public CompletionStage<Void> read(Instant from, Instant until, Consumer<List<UsageRow>> pages) {
        UsageKey key = new UsageKey(Owner.deployment("shop"), Meter.INSTANCES, "web", "128");
        pages.accept(Stream.of("2026-10-31T05:00:00Z", "2026-11-01T05:00:00Z", "2026-11-09T06:00:00Z").map(Instant::parse)
                .filter(hour -> !hour.isBefore(from) && hour.isBefore(until))
                .map(hour -> new UsageRow(hour, key, BigInteger.valueOf(3_600))).toList());
        return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<Optional<String>> read(String name) {
        return CompletableFuture.completedStage(Optional.ofNullable(documents.get(name)));
    }

    @Override
    public CompletionStage<String> update(String name, Function<Optional<String>, String> change) {
        return CompletableFuture.completedStage(documents.compute(name, (same, now) -> change.apply(Optional.ofNullable(now))));
    }
}
