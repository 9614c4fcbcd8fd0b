package io.lazuli.storage.service.loss;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.RowKind;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.storage.chunk.node.ChunkNode;
import io.lazuli.storage.chunk.placement.ChunkPlacement;
import io.lazuli.storage.partition.PartitionSettings;
import io.lazuli.storage.partition.blob.service.LostBlobSearch;
import io.lazuli.storage.service.routes.LostBlobRoutes;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.pekko.cluster.typed.Cluster;

/** Finds the blobs whose bytes are gone: by itself for {@code lazuli status}, and on request for {@code lazuli blob lost}. */
public final class NodeLostBlobs implements Service {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    @Override
    public Descriptor describe() {
        RowKind.Fate fate = new RowKind.Transient("a restored cloud searches for itself");
        return Descriptor.named("lost-blobs")
                .storing(RowKind.documents(LostBlobMonitor.DOCUMENT, fate), RowKind.documents(LossSearchRequests.DOCUMENT, fate));
    }

    @Override
    public void start(ServiceContext node) {
        ChunkPlacement placement = node.require(ChunkPlacement.class);
        LostBlobSearch search = new LostBlobSearch(node.rows(), group -> node.stores().leaderBoard().leaderOf(group).isPresent(),
                placement, PartitionSettings.of(node.config()).blobUpkeep(), node.clock());

        node.provide(LostBlobSearch.class, search);
        // What a command has found, the status should show too.
        LongAdder listedBlobs = new LongAdder();
        node.routes(new LostBlobRoutes(marker -> {
            LostBlobSearch.Page page = search.page(marker);
            listedBlobs.add(page.blobs().size());
            return page;
        }, node.formatLevel())::addTo);

        LossSearchRequests requests =
                new LossSearchRequests(node.documents(), () -> placement.failedReads() + badChunks(node) + listedBlobs.sum());
        node.repeat(new Periodic.OnEveryNode("lost-blob-symptoms", POLL_INTERVAL, () -> {
            if (node.formatLevel().hasReached(FormatLevel.SLOTS)) {
                requests.reportNewSymptoms();
            }
        }));

        LostBlobMonitor monitor = new LostBlobMonitor(search::page, node.documents(), node.warnings(), node.clock());
        node.repeat(new Periodic.OnLeader("lost-blob-search", POLL_INTERVAL, FormatLevel.SLOTS,
                () -> Blocking.await(placement.report())
                        .flatMap(report -> LossConditions.of(report, storageIncarnations(node), requests.newest()))
                        .ifPresent(monitor::run),
                monitor::resign));
        node.metrics("lost-blobs", monitor::sample);
    }

    /** Counts the chunks that this node has found damaged or lost on its disks. */
    private static long badChunks(ServiceContext node) {
        return node.all(ChunkNode.class).stream().map(chunks -> Blocking.await(chunks.status()).local().scrub())
                .mapToLong(scrub -> scrub.damagedFound() + scrub.lostFound()).sum();
    }

    private static Set<Long> storageIncarnations(ServiceContext node) {
        return StreamSupport.stream(Cluster.get(node.system()).state().getMembers().spliterator(), false)
                .filter(member -> member.hasRole(MemberFacts.STORAGE)).map(member -> member.uniqueAddress().longUid())
                .collect(Collectors.toSet());
    }
}
