package io.lazuli.storage.service.routes;

import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.storage.PartitionApi;
import io.lazuli.storage.service.manage.ChunkView;
import io.lazuli.storage.service.manage.PartitionView;
import io.lazuli.storage.service.manage.PartitionView.RangeStatus;

/** Shows the range partitions, and the bytes of blobs by node. */
public record PartitionRoutes(PartitionView partitions, ChunkView chunks) {

    public void addTo(Routes routes) {
        routes.serve(PartitionApi.RANGES, (request, call) -> routes.view(call)
                .thenApply(view -> view.seesAll() ? partitions : partitions.only(name -> view.sees(Resource.account(name))))
                .thenCompose(seen -> seen.ranges(request.kind(), request.marker(), request.maxTables()))
                .thenApply(page -> new PartitionApi.Ranges(
                        page.ranges().stream().map(PartitionRoutes::range).toList(), page.nextMarker().orElse(null))));
        routes.serve(PartitionApi.CHUNKS, request -> chunks.chunks()
                .thenApply(nodes -> new PartitionApi.Chunks(nodes.stream().map(PartitionRoutes::ofNode).toList())));
    }

    private static PartitionApi.KeyRange range(RangeStatus range) {
        return new PartitionApi.KeyRange(
                range.account(), range.table(), range.partition(), range.low(), range.high(), range.group(),
                range.node().orElse(null), range.state(), range.entities(), range.bytes(), range.writesPerSecond(),
                range.readsPerSecond());
    }

    private static PartitionApi.NodeChunks ofNode(ChunkView.NodeChunks node) {
        return node.held().map(held -> new PartitionApi.NodeChunks(
                node.node(), true, held.notWritable(), held.chunks(), held.contentBytes(), held.files(), held.fileBytes(),
                held.freeBytes(), held.missingChunks(), held.comparedAtMillis(), held.damagedChunks(), held.damagedFound(),
                held.lostFound(), held.repairedChunks(), held.fetchedChunks(), held.verifiedBytes(), held.scrubbedAtMillis(),
                held.refusedForClock())).orElseGet(() -> PartitionApi.NodeChunks.silent(node.node()));
    }
}
