package io.lazuli.storage.service.loss;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.SlotStatus;
import io.lazuli.storage.chunk.placement.ChunkPlacement;
import io.lazuli.storage.partition.blob.service.LostBlobSearch;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The facts whose change is a reason to search for lost blobs.
 *
 * @param incarnations of the storage nodes; a node that has restarted may have an empty disk
 * @param disks those that serve, each with its node
 * @param away the nodes and disks that do not serve, as the operator reads them
 * @param request the newest of the {@link LossSearchRequests}
 */
record LossConditions(Set<Long> incarnations, Set<String> disks, List<String> away, String request) {

    /** The result is empty while a disk opens, because its chunks will be back in a moment. */
    static Optional<LossConditions> of(ChunkPlacement.Report report, Set<Long> incarnations, String request) {
        Set<String> disks = new HashSet<>();
        for (Map.Entry<NodeId, SlotStatus> node : report.nodes().entrySet()) {
            for (DiskStatus disk : node.getValue().disks()) {
                if (disk.state() == DiskStatus.State.OPENING) {
                    return Optional.empty();
                }
                if (disk.state().serves()) {
                    disks.add(node.getKey().value() + ":" + disk.path());
                }
            }
        }
        Stream<String> silent =
                report.table().members().keySet().stream().filter(node -> !report.nodes().containsKey(node)).map(NodeId::value);
        List<String> away = Stream.concat(silent, LostBlobSearch.disksAway(report).stream()).toList();
        return Optional.of(new LossConditions(incarnations, disks, away, request));
    }
}
