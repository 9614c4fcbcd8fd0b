package io.lazuli.fabric.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiException;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.Hooks.Retire.Order;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VolumeRetirementTest {

    private static final Order REMOVE = new Order("node-1", false, false);
    private static final Volume VOLUME = Volume.create(new UUID(0, 0), new InstanceKey("wiki", "web", 0),
            new VolumeMount("data", "data", 1), new Volume.Owner("default", 0, 1, 1), 0)
            .withHome(VolumeHome.NONE.claimedBy("node-1", "token"));

    private final List<Volume> volumes = new ArrayList<>(List.of(VOLUME));
    private final List<String> drained = new ArrayList<>();

    @Test
    void aRemovalDrainsAlsoANodeThatHoldsNoVolumeYet() {
        VolumeRetirement hook = among("node-1", "node-2");
        assertEquals(Optional.empty(), Blocking.await(hook.refusal(REMOVE)));
        Blocking.await(hook.retired(new Order("node-2", false, false)));
        assertFalse(Blocking.await(hook.retireWithoutStorage(new Order("node-2", false, false))));
        Blocking.await(hook.retired(new Order("node-1:1", false, false)));
        assertTrue(Blocking.await(hook.retireWithoutStorage(REMOVE)));
        assertEquals(List.of("node-2", "node-1", "node-1"), drained);
    }

    @Test
    void aCloudWithoutVolumesDrainsNothing() {
        volumes.clear();
        Blocking.await(among("node-1", "node-2").retired(REMOVE));
        assertEquals(List.of(), drained);
    }

    @Test
    void theLastComputeNodeAndADeadOneKeepTheirVolumes() {
        assertTrue(Blocking.await(among("node-1").refusal(REMOVE)).isPresent());
        Blocking.await(among("node-2").retired(REMOVE));
        assertTrue(assertThrows(ApiException.class, () -> Blocking.await(among("node-2").retireWithoutStorage(REMOVE)))
                .getMessage().contains("lazuli volume failover wiki/web/0/data"));
        assertEquals(List.of(), drained);
    }

    private VolumeRetirement among(String... up) {
        List<StatusApi.Node> nodes = Stream.of(up).map(id ->
                new StatusApi.Node(id, 1, "up", List.of("compute"), "", 0, Map.of("raft", id + ":1"), List.of(), null)).toList();
        return new VolumeRetirement(() -> CompletableFuture.completedStage(volumes),
                () -> CompletableFuture.completedStage(nodes), (node, wanted) -> {
                    drained.add(node.value());
                    return CompletableFuture.completedStage(null);
                });
    }
}
