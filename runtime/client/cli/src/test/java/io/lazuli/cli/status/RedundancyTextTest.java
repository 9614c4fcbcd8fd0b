package io.lazuli.cli.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.storage.PlacementApi.Placement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RedundancyTextTest {

    @Test
    void survivalIsPromisedOnlyWhileRowsAndBlobsHaveThreeCopies() {
        assertTrue(text(blobs(3, true), true, true, true).orElseThrow().contains("survive the loss of one node"));
        assertEquals(Optional.empty(), text(blobs(3, false), true, true, true));
        assertEquals(Optional.empty(), text(blobs(2, true), true, true, true));
        assertEquals(Optional.empty(), text(null, true, true, true));
        assertEquals(Optional.empty(), text(blobs(3, true), true, true, false));
        assertTrue(text(blobs(2, true), true, true).orElseThrow().contains("stops when one of them fails"));
    }

    private static Placement blobs(int copies, boolean complete) {
        return new Placement(1, copies, complete, 0, 0, null, List.of(), List.of(), List.of());
    }

    private static Optional<String> text(Placement blobs, Boolean... alive) {
        StatusApi.Group group = new StatusApi.Group(0, "node-1", 1, 1,
                Stream.of(alive).map(one -> new StatusApi.Replica("node", "address", one, 0)).toList());
        return RedundancyText.of(new StatusApi.Status("cloud", "production", true, List.of(), List.of(group), List.of(), blobs));
    }
}
