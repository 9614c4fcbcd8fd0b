package io.lazuli.node.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SpacePlanTest {

    private static final long GIB = 1L << 30;

    @Test
    void chunksGoByTheRoomThatRowsAndReservesLeave() {
        SpacePlan plan = new SpacePlan(5 * GIB, 2 * GIB, List.of(target("a", 4), target("b", 6)));
        assertEquals(Optional.empty(), plan.shortage());
        assertEquals(List.of(GIB, 5 * GIB), plan.weights());
    }

    @Test
    void theReservesAreUsedIfNothingElseFitsAndTheReportSaysSo() {
        SpacePlan plan = new SpacePlan(7 * GIB, 2 * GIB, List.of(target("a", 4), target("b", 6)));
        assertEquals(Optional.empty(), plan.shortage());
        assertTrue(plan.report().getLast().contains("takes no new blobs"));
    }

    @Test
    void aFileSystemCountsOnceAndRowsMustFitIntoTheDataDirectory() {
        assertTrue(new SpacePlan(5 * GIB, 0, List.of(target("a", 4), target("a", 4))).shortage().orElseThrow()
                .contains("the chunks lack 1.0 GiB"));
        assertTrue(new SpacePlan(0, 5 * GIB, List.of(target("a", 4), target("b", 9))).shortage().orElseThrow()
                .contains("rows and databases lack 1.0 GiB"));
    }

    private static SpacePlan.Target target(String fileSystem, long freeGib) {
        return new SpacePlan.Target(Path.of(fileSystem), fileSystem, freeGib * GIB, GIB);
    }
}
