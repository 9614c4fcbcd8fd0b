package io.lazuli.monitor.metrics;

import io.lazuli.service.Samples;
import io.lazuli.storage.chunk.ChunkNodeStatus;
import io.lazuli.storage.chunk.LocalStatus;
import io.lazuli.storage.store.local.StoreDamage;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.raft.RaftGroup.PeerLag;
import io.lazuli.storage.store.raft.RaftGroup.RaftStatus;
import io.lazuli.storage.store.replica.ReplicaFigures;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The replicas, disk and chunks of a storage node. */
final class StorageSamples {

    /** The metrics by RocksDB's properties. */
    private static final Map<String, String> OF_DATABASE = Map.of(
            "rocksdb.total-sst-files-size", "lazuli.rocksdb.sst.bytes",
            "rocksdb.size-all-mem-tables", "lazuli.rocksdb.memtable.bytes",
            "rocksdb.block-cache-usage", "lazuli.rocksdb.block.cache.bytes",
            "rocksdb.estimate-num-keys", "lazuli.rocksdb.keys",
            "rocksdb.estimate-pending-compaction-bytes", "lazuli.rocksdb.pending.compaction.bytes",
            "rocksdb.num-running-compactions", "lazuli.rocksdb.running.compactions",
            "rocksdb.is-write-stopped", "lazuli.rocksdb.write.stopped",
            "rocksdb.background-errors", "lazuli.rocksdb.background.errors");

    private StorageSamples() {}

    /** Blocks. */
    static void store(Samples samples, StoreNode node) {
        samples.gauge("lazuli.disk.free.bytes", "Free on the store's disk", node.room().freeBytes());
        samples.gauge("lazuli.disk.reserve.bytes", "With less free, data may not grow", node.room().reserveBytes());
        damage(samples, node.damage());
        for (ReplicaFigures replica : node.figures(OF_DATABASE.keySet())) {
            RaftStatus raft = replica.raft();
            String number = Integer.toString(raft.group());
            String[] group = {"group", number};
            samples.flag("lazuli.raft.leader", "Whether this node leads the group", raft.leading(), group);
            samples.flag("lazuli.raft.stopped", "Whether this replica has failed", raft.failure() != null, group);
            samples.gauge("lazuli.raft.term", "The newest term with a leader", raft.term(), group);
            samples.gauge("lazuli.raft.applied.index", "The last entry applied here", raft.appliedIndex(), group);
            samples.counter("lazuli.raft.elections", "Times that this node became leader", replica.electionsWon(), group);
            samples.counter("lazuli.raft.committed.changes", "Changes of partitions that this node committed as leader",
                    replica.committedChanges(), group);
            for (PeerLag lag : raft.peerLags()) {
                String[] peer = {"group", number, "peer", lag.peer().address()};
                samples.gauge("lazuli.raft.lag.entries", "How far a voter is behind this leader", lag.lagEntries(), peer);
                samples.flag("lazuli.raft.peer.up", "Whether a voter answers this leader", lag.alive(), peer);
            }
            replica.database().forEach((property, value) -> samples.gauge(OF_DATABASE.get(property), property, value, group));
        }
    }

    private static void damage(Samples samples, StoreDamage damage) {
        List<StoreDamage.Finding> findings = damage.findings();
        for (StoreDamage.Kind kind : StoreDamage.Kind.values()) {
            samples.gauge("lazuli.store.damaged", "Replicas on this node that are damaged or have diverged",
                    findings.stream().filter(finding -> finding.kind() == kind).count(),
                    "kind", kind.name().toLowerCase(Locale.ROOT));
        }
        samples.counter("lazuli.store.repairs", "Rows that were rebuilt and replicas that were replaced", damage.repairs());
        samples.counter("lazuli.store.scrubbed.bytes", "Read by scrubbing and for digests", damage.scrubbedBytes());
    }

    static void chunks(Samples samples, ChunkNodeStatus status) {
        LocalStatus local = status.local();
        ChunkNodeStatus.RepairTally repairs = status.repairs();
        samples.flag("lazuli.chunks.writable", "Whether this node takes chunks", local.writable());
        samples.gauge("lazuli.chunks.held", "Chunks on this node",
                local.chunksByGroup().values().stream().mapToLong(Long::longValue).sum());
        samples.gauge("lazuli.chunks.held.bytes", "Content of the chunks on this node", local.chunkBytes());
        samples.gauge("lazuli.chunks.disk.bytes", "Files of chunks, with garbage", local.extentBytes());
        samples.gauge("lazuli.chunks.missing", "Chunks that this node lacked at its last comparison",
                status.groups().stream().mapToLong(group -> group.voter() ? group.missingChunks() : 0).sum());
        samples.gauge("lazuli.chunks.damaged", "Damaged or lost chunks that wait for a repair", local.scrub().damagedNow());
        samples.counter("lazuli.chunks.repaired", "Missing or damaged chunks fetched from others", repairs.fetchedChunks());
        samples.counter("lazuli.chunks.repaired.bytes", "Content of the repaired chunks", repairs.fetchedBytes());
        samples.counter("lazuli.chunks.failed.repairs", "Fetches that failed and are repeated", repairs.failedFetches());
        samples.counter("lazuli.chunks.scrubbed.bytes", "Read and found good", local.scrub().verifiedBytes());
    }
}
