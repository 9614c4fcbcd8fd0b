package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import com.alipay.sofa.jraft.util.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Gives the library a replica's log, vote and snapshots in the forms that keep its mark and guard its history. */
final class ReplicaStorage extends DefaultJRaftServiceFactory {

    private final Path directory;
    private final NodeOptions options;
    private final Endpoint self;
    private final RaftStateMachine machine;
    private final MarkFile mark;
    private final HistoryGuard guard;
    private final MarkedLog log;
    private final VerifiedSnapshots snapshots;

    ReplicaStorage(Path directory, NodeOptions options, Endpoint self, RaftStateMachine machine, MarkFile mark) {
        this.directory = directory;
        this.options = options;
        this.self = self;
        this.machine = machine;
        this.mark = mark;
        this.guard = new HistoryGuard(mark::current, TimeUnit.MILLISECONDS.toNanos(options.getElectionTimeoutMs()));
        this.log = new MarkedLog(directory.resolve("log"), options.getRaftOptions(), mark);
        this.snapshots = snapshotsIn(directory.resolve("snapshot"), this::admitFromLeader);
    }

    VerifiedSnapshots snapshotsIn(Path target, VerifiedSnapshots.Admission admission) {
        return new VerifiedSnapshots(target, options.getRaftOptions(), options.getSnapshotThrottle(), self, machine, admission);
    }

    private void admitFromLeader(StoredSnapshot arrived) throws IOException {
        Optional<String> evidence = guard.evidence(arrived.terms());
        if (evidence.isPresent()) {
            guard.refuseSender(evidence.get(), System.nanoTime());
            throw new IOException(evidence.get());
        }
    }

    Path directory() {
        return directory;
    }

    MarkFile mark() {
        return mark;
    }

    HistoryGuard guard() {
        return guard;
    }

    MarkedLog log() {
        return log;
    }

    VerifiedSnapshots snapshots() {
        return snapshots;
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions raftOptions) {
        return log;
    }

    @Override
    public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions raftOptions) {
        return new MarkedVotes(Path.of(uri), raftOptions, mark);
    }

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions nodeOptions) {
        return snapshots;
    }
}
