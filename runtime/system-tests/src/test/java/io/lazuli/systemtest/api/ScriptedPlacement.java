package io.lazuli.systemtest.api;

import io.lazuli.api.storage.PlacementApi;
import io.lazuli.api.storage.PlacementApi.Concern;
import io.lazuli.api.storage.PlacementApi.Move;
import io.lazuli.api.storage.PlacementApi.Placement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/** A cloud that begins to place chunks by slots with the second request for {@code /chunks}. */
final class ScriptedPlacement {

    private static final Placement PLACED = new Placement(7, 3, false, 1_000, 2_000, 500L,
            List.of(new PlacementApi.Member("node-1", "host:1", "rack-1", "active", 1_024, true, false, 4, 1,
                            List.of(new PlacementApi.Disk("/disk", "emptying", "slow", 1, 2, 4, 3))),
                    new PlacementApi.Member("node-9", "host:9", "rack-2", "lost", 1_024, false, false, 0, 0, List.of())),
            List.of(new Move("repair", null, null, 10, 30, 5, 6L, null),
                    new Move("emptying", "node-1", "/disk", 0, 1, 0, null, "no room")),
            List.of(new Concern("absent_node", "node-9", null, "node-9 is gone", "copies are missing", "start it"),
                    new Concern("disk", "node-1", "/disk", "/disk is slow", "writes wait", "replace it")));

    private final AtomicInteger requests = new AtomicInteger();

    CompletionStage<Optional<Placement>> next() {
        requests.incrementAndGet();
        return last();
    }

    CompletionStage<Optional<Placement>> last() {
        return CompletableFuture.completedStage(requests.get() > 1 ? Optional.of(PLACED) : Optional.empty());
    }
}
