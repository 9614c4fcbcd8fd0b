package io.lazuli.meter;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.ManualClock;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.usage.UsageKey;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Documents and hourly rows in memory. */
public final class MemoryCloud implements Documents, HourlyUsage {
    public final Map<String, String> documents = new ConcurrentHashMap<>();
    public final List<UsageRow> rows = new ArrayList<>();
    public final ManualClock clock = new ManualClock(0);
    public boolean usageIsAway;

    /** Takes a time such as {@code 2026-11-01T00}. */
    public void setTime(String hour) {
        clock.jumpTo(Instant.parse(hour + ":00:00Z").toEpochMilli());
    }

    /** The same quantity in each hour of some days. */
    public void use(UsageKey key, long perHour, String firstDay, int days) {
        Stream.iterate(Utc.start(LocalDate.parse(firstDay)), hour -> hour.plusSeconds(3600)).limit(24L * days)
                .forEach(hour -> rows.add(new UsageRow(hour, key, BigInteger.valueOf(perHour))));
    }

    @Override
    public CompletionStage<Void> read(Instant from, Instant until, Consumer<List<UsageRow>> pages) {
        if (usageIsAway) {
            return CompletableFuture.failedFuture(new IllegalStateException("no leader"));
        }
        pages.accept(rows.stream().filter(row -> !row.hour().isBefore(from) && row.hour().isBefore(until))
                .filter(row -> row.hour().toEpochMilli() < clock.epochMillis()).toList());
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Optional<String>> read(String name) {
        return CompletableFuture.completedFuture(Optional.ofNullable(documents.get(name)));
    }

    @Override
    public CompletionStage<String> update(String name, Function<Optional<String>, String> change) {
        String text = documents.compute(name, (same, present) -> change.apply(Optional.ofNullable(present)));
        assertTrue(text.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES);
        return CompletableFuture.completedFuture(text);
    }
}
