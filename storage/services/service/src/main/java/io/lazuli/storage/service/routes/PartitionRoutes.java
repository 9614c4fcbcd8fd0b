package io.lazuli.storage.service.routes;

import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.storage.PartitionApi;
import io.lazuli.api.storage.PlacementApi;
import io.lazuli.api.storage.PlacementApi.Placement;
import io.lazuli.storage.service.manage.ChunkView;
import io.lazuli.storage.service.manage.PartitionView;
import io.lazuli.storage.service.manage.PartitionView.RangeStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Shows the range partitions, and the bytes of blobs by node. */
public record PartitionRoutes(
        PartitionView partitions, ChunkView chunks, Supplier<CompletionStage<Optional<Placement>>> placement) {

    public void addTo(Routes routes) {
        routes.serve(PartitionApi.RANGES, (request, call) -> routes.view(call)
                .thenApply(view -> view.seesAll() ? partitions : partitions.only(name -> view.sees(Resource.account(name))))
                .thenCompose(seen -> seen.ranges(request.kind(), request.marker(), request.maxTables()))
                .thenApply(page -> new PartitionApi.Ranges(
                        page.ranges().stream().map(PartitionRoutes::range).toList(), page.nextMarker().orElse(null))));
        routes.serve(PartitionApi.CHUNKS, request -> chunks.chunks().thenCombine(placement.get(), PartitionRoutes::ofCloud));
    }

    /** A member of the slot table is listed even if the cluster has forgotten it, or its copies would seem to be there. */
    private static PartitionApi.Chunks ofCloud(List<ChunkView.NodeChunks> nodes, Optional<Placement> placement) {
        Map<String, PartitionApi.NodeChunks> byId = new TreeMap<>();
        placement.ifPresent(placed -> placed.members()
                .forEach(member -> byId.put(member.node(), PartitionApi.NodeChunks.silent(member.node()))));
        nodes.forEach(node -> byId.put(node.node(), ofNode(node, placement)));
        return new PartitionApi.Chunks(List.copyOf(byId.values()), placement.orElse(null));
    }

    private static PartitionApi.KeyRange range(RangeStatus range) {
        return new PartitionApi.KeyRange(
                range.account(), range.table(), range.partition(), range.low(), range.high(), range.group(),
                range.node().orElse(null), range.state(), range.entities(), range.bytes(), range.writesPerSecond(),
                range.readsPerSecond());
    }

    /** The node may not know the newest table yet, and its two answers are of different moments. The worse one counts. */
    private static PartitionApi.NodeChunks ofNode(ChunkView.NodeChunks node, Optional<Placement> placement) {
        Optional<PlacementApi.Member> member = placement.flatMap(placed -> placed.member(node.node()));
        boolean compared = placement.isEmpty() || member.filter(PlacementApi.Member::surveyed).isPresent();
        long missingChunks = member.map(PlacementApi.Member::missingChunks).orElse(0L);
        return node.held().map(held -> new PartitionApi.NodeChunks(
                node.node(), true, held.notWritable(), held.chunks(), held.contentBytes(), held.files(), held.fileBytes(),
                held.freeBytes(), Math.max(missingChunks, held.missingChunks()), compared ? held.comparedAtMillis() : 0,
                held.damagedChunks(), held.damagedFound(), held.lostFound(), held.repairedChunks(), held.fetchedChunks(),
                held.verifiedBytes(), held.scrubbedAtMillis(), held.refusedForClock()))
                .orElseGet(() -> PartitionApi.NodeChunks.silent(node.node()));
    }
}
