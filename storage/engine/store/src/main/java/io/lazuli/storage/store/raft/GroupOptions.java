package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.storage.snapshot.ThroughputSnapshotThrottle;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import io.lazuli.storage.store.raft.transport.RaftNodeOptions;
import io.lazuli.storage.store.raft.transport.RaftSettings;
import io.lazuli.storage.store.raft.transport.RaftTransport;
import io.lazuli.storage.store.raft.transport.SnapshotSpaceThrottle;
import java.nio.file.Path;
import java.util.List;

/** How the library is to run a replica. */
final class GroupOptions {

    /** A joiner that is fewer entries than this behind has caught up; entries may be large. */
    private static final int CATCH_UP_MARGIN_ENTRIES = 64;
    /** One piece of a snapshot's file on its way to a follower. */
    private static final int FILE_PIECE_BYTES = 512 << 10;
    /** Entries and reads that the library takes over from its rings in one go. */
    private static final int MAX_ENTRIES_PER_STEP = 128;
    private static final int LIBRARY_THREADS_PER_GROUP = 3;

    private GroupOptions() {}

    /** @param dir holds {@code log/}, {@code meta/} and {@code snapshot/} */
    static RaftNodeOptions of(RaftSettings settings, RaftTransport transport, List<RaftPeer> initialPeers, Path dir) {
        RaftNodeOptions options = new RaftNodeOptions(transport);
        options.setLogUri(dir.resolve("log").toString());
        options.setRaftMetaUri(dir.resolve("meta").toString());
        options.setSnapshotUri(dir.resolve("snapshot").toString());
        Configuration initial = new Configuration();
        initialPeers.forEach(peer -> initial.addPeer(Voters.peerId(peer)));
        options.setInitialConf(initial);
        options.setElectionTimeoutMs(settings.electionTimeoutMillis());
        options.setCatchupMargin(CATCH_UP_MARGIN_ENTRIES);
        options.setSnapshotIntervalSecs(0);
        options.setDisableCli(true);
        options.setSharedTimerPool(true);
        options.setSharedElectionTimer(true);
        options.setSharedVoteTimer(true);
        options.setSharedStepDownTimer(true);
        options.setSharedSnapshotTimer(true);
        options.setRpcConnectTimeoutMs(settings.connectTimeoutMillis());
        options.setRpcDefaultTimeout(settings.callTimeoutMillis());
        options.setRpcInstallSnapshotTimeout(settings.installSnapshotTimeoutMillis());
        options.setRpcProcessorThreadPoolSize(LIBRARY_THREADS_PER_GROUP);
        options.setSnapshotThrottle(new SnapshotSpaceThrottle(
                new ThroughputSnapshotThrottle(settings.maxSnapshotBytesPerSecond(), 1), transport.room()));
        options.setAppendEntriesExecutors(transport.replicateExecutors());

        var raft = options.getRaftOptions();
        raft.setSync(true);
        raft.setSyncMeta(true);
        raft.setOpenStatistics(false);
        raft.setDisruptorBufferSize(settings.ringBufferEntries());
        raft.setApplyBatch(MAX_ENTRIES_PER_STEP);
        raft.setElectionHeartbeatFactor(settings.heartbeatsPerElectionTimeout());
        raft.setMaxElectionDelayMs(Math.max(settings.electionTimeoutMillis() / 2, 50));
        raft.setMaxBodySize(settings.maxAppendBytes());
        raft.setMaxReplicatorInflightMsgs(settings.maxAppendsInFlight());
        raft.setMaxLogsInMemoryBytes(settings.maxLogCacheBytes());
        raft.setMaxByteCountPerRpc(FILE_PIECE_BYTES);
        return options;
    }
}
