package io.lazuli.storage.service;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.PeerRoutes;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.service.Hooks;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.storage.chunk.node.ChunkNode;
import io.lazuli.storage.chunk.node.ChunkSettings;
import io.lazuli.storage.chunk.node.Chunks;
import io.lazuli.storage.chunk.node.SlotController;
import io.lazuli.storage.chunk.placement.ChunkPlacement;
import io.lazuli.storage.store.StoreSettings;
import java.time.Duration;
import java.util.Optional;

/** Starts the chunk store of a node, with the periodic work that places chunks. */
final class ChunkService {

    private static final Duration TABLE_INTERVAL = Duration.ofSeconds(1);

    private ChunkService() {}

    static Chunks start(ServiceContext node) {
        ChunkSettings settings = ChunkSettings.of(node.config(), node.require(CloudTls.class).nodes());
        Optional<ChunkNode> own = node.all(ChunkNode.class).stream().findAny();
        Chunks chunks = Chunks.start(node.system(), settings, node.place().cloudName(), node.place().id(),
                node.stores().leaderBoard(), own, node.require(PeerRoutes.class), node.clock());
        node.closeBeforeActors(chunks);
        node.provide(ChunkPlacement.class, chunks.placement());
        node.repeat(new Periodic.OnEveryNode("slot-table", TABLE_INTERVAL, () -> chunks.refreshTable(node.rows())));
        if (own.isPresent()) {
            node.stores().trackChunkHolders(chunks::holderAddresses);
            own.get().respectReserve(
                    () -> node.all(Hooks.DiskReserve.class).stream().mapToLong(Hooks.DiskReserve::reserveBytes).max().orElse(0));
            long repairAfterMillis = StoreSettings.of(node.config()).repairAfterMillis();
            SlotController controller =
                    new SlotController(node.system(), node.rows(), chunks, settings, repairAfterMillis, node.clock());
            node.repeat(new Periodic.OnLeader(
                    "slot-controller", TABLE_INTERVAL, FormatLevel.SLOTS, controller::plan, controller::resign));
            node.repeat(new Periodic.OnEveryNode(
                    "slot-reconciler", Duration.ofMillis(settings.replication().lookIntervalMillis()), chunks::reconcileIfDue));
        }
        return chunks;
    }
}
