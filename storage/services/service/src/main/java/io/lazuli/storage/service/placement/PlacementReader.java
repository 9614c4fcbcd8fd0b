package io.lazuli.storage.service.placement;

import io.lazuli.api.storage.PlacementApi.Placement;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.service.Hooks;
import io.lazuli.storage.chunk.placement.ChunkPlacement;
import io.lazuli.storage.chunk.placement.SlotTable;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the storage nodes how chunks are placed. Nothing is asked unless somebody reads. Any thread may use it. */
public final class PlacementReader {

    private static final Logger LOG = LoggerFactory.getLogger(PlacementReader.class);
    /** A node that hangs delays the status by this much at most. */
    private static final Duration STATUS_TIMEOUT = Duration.ofMillis(500);
    /** However many ask for the status, the nodes are asked once in this time. */
    static final Duration REFRESH_AFTER = Duration.ofSeconds(1);
    /** While a reading is late, the one before stands in up to this age. */
    static final Duration MAX_AGE = Duration.ofSeconds(15);

    private record Reading(long askedNanos, CompletableFuture<Placement> placement) {}

    private final ChunkPlacement chunks;
    private final BooleanSupplier usesSlots;
    private final MovedAddresses moved;
    private final Executor executor;
    private final Clock clock;
    private final EmptyingRates emptyings = new EmptyingRates();
    /** Both are null at first, and guarded by this object. */
    private Reading latest;
    private Reading previous;

    public PlacementReader(
            ChunkPlacement chunks, BooleanSupplier usesSlots, MovedAddresses moved, Executor executor, Clock clock) {
        this.chunks = chunks;
        this.usesSlots = usesSlots;
        this.moved = moved;
        this.executor = executor;
        this.clock = clock;
    }

    /** Waits for all nodes, as {@link ChunkPlacement#report} does. It never fails, and is empty before slots are used. */
    public CompletionStage<Optional<Placement>> fresh() {
        return usesSlots.getAsBoolean() ? ask().thenApply(Optional::of) : CompletableFuture.completedStage(Optional.empty());
    }

    /** Returns a shared reading for the status. If none comes in time, the placement is unknown. */
    public synchronized CompletionStage<Optional<Placement>> recent() {
        if (!usesSlots.getAsBoolean()) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        if (latest == null || (latest.placement().isDone() && !isCurrent(latest, REFRESH_AFTER))) {
            previous = latest;
            latest = new Reading(clock.nanos(), ask());
        }
        Placement standIn = previous != null && isCurrent(previous, MAX_AGE) ? previous.placement().join() : Placement.UNKNOWN;
        return latest.placement().copy().completeOnTimeout(standIn, STATUS_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(Optional::of);
    }

    /** Corrects what a reading says of absent nodes that somebody still hears. */
    public static CompletionStage<Optional<Placement>> checked(
            CompletionStage<Optional<Placement>> reading, Hooks.HeardNodes heard) {
        return reading.thenCompose(read -> read.map(PlacementConcerns::absentNodes).filter(absent -> !absent.isEmpty())
                .map(absent -> heard.among(absent)
                        .thenApply(running -> read.map(placement -> PlacementConcerns.withHeard(placement, running))))
                .orElse(reading));
    }

    /** The reading must be done. One of an older table could show a cloud as complete that has just lost a node. */
    private boolean isCurrent(Reading reading, Duration maxAge) {
        return clock.nanos() - reading.askedNanos() < maxAge.toNanos()
                && reading.placement().join().tableVersion() == chunks.table().map(SlotTable::version).orElse(0L);
    }

    private CompletableFuture<Placement> ask() {
        return chunks.report().thenApplyAsync(answer -> answer.filter(report -> !report.table().members().isEmpty())
                        .map(report -> PlacementSummary.of(report, emptyings.observe(report, clock.nanos()), moved))
                        .orElse(Placement.UNKNOWN), executor)
                .exceptionally(failure -> {
                    LOG.warn("the placement of chunks cannot be shown", failure);
                    return Placement.UNKNOWN;
                }).toCompletableFuture();
    }
}
