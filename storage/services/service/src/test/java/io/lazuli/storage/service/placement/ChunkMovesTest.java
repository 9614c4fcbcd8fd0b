package io.lazuli.storage.service.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.placement.ChunkPlacement.Report;
import io.lazuli.storage.chunk.placement.SlotMember;
import io.lazuli.storage.chunk.placement.SlotTable;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChunkMovesTest {

    @Test
    void aRemovalThatALaterOneHasLeftWithTwoHoldersAsksForFewerCopies() {
        Report before = new ReportedCloud(4, 10).state(3, SlotMember.State.DISPENSABLE).state(4, SlotMember.State.LEAVING)
                .report();
        SlotTable table = new SlotTable(before.table().cloudId(), ReportedCloud.VERSION, before.table().members(),
                Collections.nCopies(Slots.COUNT, List.of(ReportedCloud.node(1), ReportedCloud.node(2))));

        assertEquals(List.of("n4"), ChunkMoves.of(new Report(table, before.nodes())).stream()
                .filter(move -> move.toString().contains("--fewer-copies")).map(move -> move.node()).toList());
    }
}
