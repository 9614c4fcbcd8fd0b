package io.lazuli.storage.service.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.storage.PlacementApi.Placement;
import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.placement.ChunkPlacement;
import io.lazuli.storage.chunk.placement.ChunkPlacement.Report;
import io.lazuli.storage.chunk.placement.SlotTable;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** The test plays the chunk store. */
class PlacementReaderTest implements ChunkPlacement {

    private final Report healthy = new ReportedCloud(3, 1).report();
    private final ManualClock clock = new ManualClock(0);
    private boolean usesSlots = true;
    private final PlacementReader reader = new PlacementReader(this, () -> usesSlots, MovedAddresses.NONE, Runnable::run, clock);
    private CompletableFuture<Optional<Report>> answer = CompletableFuture.completedFuture(Optional.of(healthy));
    private int questions;

    @Test
    void aNodeThatHangsDoesNotHoldUpTheStatusAndOldFiguresExpire() {
        assertTrue(recent().orElseThrow().complete());
        answer = new CompletableFuture<>();
        clock.advanceMillis(PlacementReader.REFRESH_AFTER.toMillis());
        assertTrue(recent().orElseThrow().complete());
        clock.advanceMillis(PlacementReader.MAX_AGE.toMillis());
        assertEquals(Optional.of(Placement.UNKNOWN), recent());
        assertEquals(2, questions);
    }

    @Test
    void nothingIsAskedBeforeSlotsAreUsed() {
        usesSlots = false;
        assertEquals(Optional.empty(), recent());
        assertEquals(0, questions);
    }

    @Test
    void aNodeThatOnlyTheTableKnowsIsFoundByNameAndAddress() {
        RemovalCheck check =
                new RemovalCheck(this, () -> true, null, MovedAddresses.parse(List.of("host:2=new:2")), Runnable::run);
        assertEquals(Optional.of("new:2"), check.addressOf("n2"));
        assertEquals(Optional.of("new:2"), check.addressOf("new:2"));
        assertEquals(Optional.empty(), check.addressOf("n9"));
    }

    private Optional<Placement> recent() {
        return reader.recent().toCompletableFuture().join();
    }

    @Override
    public Optional<SlotTable> table() {
        return Optional.of(healthy.table());
    }

    @Override
    public CompletionStage<Optional<Report>> report() {
        questions++;
        return answer;
    }

    @Override
    public CompletionStage<Locations> locate(List<ChunkId> ids) {
        throw new AssertionError("the status locates no chunks");
    }

    @Override
    public long failedReads() {
        return 0;
    }
}
