package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.ThreadId;
import com.alipay.sofa.jraft.util.Utils;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.raft.transport.RaftNodeOptions;
import io.lazuli.storage.store.raft.transport.RaftSettings;
import io.lazuli.storage.store.raft.transport.RaftTransport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replica on SOFAJRaft. Its directory holds {@code log/} (a RocksDB, fsynced for each append), {@code meta/} (term and
 * vote, fsynced), {@code snapshot/} and a {@link MarkFile}; all survive a crash. Bounded: entries in flight and in memory by
 * {@link RaftSettings}, waiting reads by {@link ReadBarriers}.
 */
final class JRaftGroup implements RaftGroup {

    /** A node needs longer to start again. */
    private static final long ENDED_FOR_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final Logger log = LoggerFactory.getLogger(JRaftGroup.class);
    /** As an entry's bytes: about 32 MiB, the most that a log replays. With less room, some is made before a replica opens. */
    private static final int COMFORTABLE_OPENING_BYTES = 1 << 20;
    private static final byte[] NO_CONTEXT = new byte[0];
    /** The log is not kept for a follower that has not answered for so long. */
    private static final long SILENT_FOLLOWER_MILLIS = 30_000;

    private final int group;
    private final RaftSettings settings;
    private final RaftTransport transport;
    private final RaftNodeOptions options;
    private final NodeImpl node;
    private final GroupMachine machine;
    private final RaftStateMachine stateMachine;
    private final Voters voters;
    private final Candidacy candidacy;
    private final Snapshots snapshots;
    private final ReplicaStorage storage;
    private final ReplicaIntegrity integrity;
    private final ReadBarriers barriers = new ReadBarriers(this::readIndex);
    private final Set<Submission> outstanding = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean closed = new AtomicBoolean();
    /** When each peer's port has last refused a connection. The library takes a peer for alive until a timeout. */
    private final Map<Endpoint, Long> endedNanosByPeer = new ConcurrentHashMap<>();
    private final Consumer<JRaftGroup> onClosed;
    private volatile CompletableFuture<Void> transfer = CompletableFuture.completedFuture(null);
    private volatile String failure;

    private JRaftGroup(
            int group, int incarnation, RaftSettings settings, RaftTransport transport, List<RaftPeer> initialPeers,
            RaftStateMachine stateMachine, Path dir, MarkFile mark, Consumer<JRaftGroup> onClosed) {
        this.group = group;
        this.settings = settings;
        this.transport = transport;
        this.stateMachine = stateMachine;
        this.onClosed = onClosed;
        this.options = GroupOptions.of(settings, transport, initialPeers, dir);
        this.storage = new ReplicaStorage(dir, options, transport.self(), stateMachine, mark);
        this.machine = new GroupMachine(group, stateMachine, storage, transport.formatLevel(), new Events());
        options.setServiceFactory(storage);
        options.setFsm(machine);
        this.node = new NodeImpl(groupId(group), new PeerId(transport.self(), incarnation));
        this.voters = new Voters(group, node, machine, transport);
        this.candidacy = new Candidacy(group, node, machine, voters, transport, closed::get);
        this.snapshots = new Snapshots(
                group, node, machine, stateMachine, storage.snapshots(), this::leastNextIndex, settings, transport.room());
        this.integrity = new ReplicaIntegrity(node, transport, storage, stateMachine, voters, snapshots);
        options.setPeers(voters::newest);
    }

    static JRaftGroup open(
            int group, int incarnation, RaftSettings settings, RaftTransport transport, List<RaftPeer> initialPeers,
            RaftStateMachine stateMachine, Path dir, Consumer<JRaftGroup> onClosed) throws IOException {
        LogMark checked = StoredReplica.check(dir, incarnation, stateMachine.appliedIndex());
        for (String part : List.of("log", "meta", "snapshot")) {
            DurableFiles.createDirectories(dir.resolve(part));
            // A process that was killed may have renamed a file without syncing that. The mark must not rely on it before.
            DurableFiles.sync(dir.resolve(part));
        }
        boolean lacksSnapshot = false;
        if (!transport.room().hasRoomFor(COMFORTABLE_OPENING_BYTES)) {
            lacksSnapshot = SupersededSnapshots.drop(dir.resolve("snapshot"), stateMachine.appliedIndex());
            MarkedLog.replay(
                    groupId(group), dir.resolve("log"), GroupOptions.of(settings, transport, initialPeers, dir).getRaftOptions());
        }
        JRaftGroup opened = new JRaftGroup(
                group, incarnation, settings, transport, initialPeers, stateMachine, dir, MarkFile.create(dir, checked), onClosed);
        transport.openGroup(groupId(group), opened.integrity);
        boolean initialised = false;
        try {
            initialised = opened.node.init(opened.options);
        } finally {
            if (!initialised) {
                opened.abandon();
            }
        }
        if (!initialised) {
            throw new IOException("group " + group + " cannot be opened in " + dir
                    + (opened.failure == null ? "; the log says why" : ": " + opened.failure));
        }
        if (lacksSnapshot) {
            opened.storage.snapshots().lack(opened.storage.snapshots().getLastSnapshotIndex());
        }
        return opened;
    }

    private static String groupId(int group) {
        return "g" + group;
    }

    void meetVoters() {
        voters.newest().stream().map(PeerId::getEndpoint).filter(peer -> !peer.equals(transport.self())).forEach(transport::meet);
    }

    @Override
    public int group() {
        return group;
    }

    @Override
    public CompletionStage<Applied> submit(byte[] entry) {
        if (entry.length > settings.maxEntryBytes()) {
            throw new IllegalArgumentException("an entry of " + entry.length + " bytes; at most " + settings.maxEntryBytes() + " fit");
        }
        long term = machine.leadingTerm();
        if (term == GroupMachine.NOT_LEADING) {
            return CompletableFuture.failedFuture(new NotLeaderException(group));
        }
        if (!transport.room().hasRoomFor(entry.length)) {
            return CompletableFuture.failedFuture(new RaftException("group " + group + ": the disk has no room for entries", true));
        }
        Submission submission = new Submission(group, outstanding);
        try {
            // The term pins the entry to this leadership: if it is lost and won again meanwhile, the entry is refused.
            node.apply(new Task(ByteBuffer.wrap(entry), submission, term));
        } catch (IllegalStateException closing) {
            submission.fail(new NotLeaderException(group));
        }
        return submission.result();
    }

    @Override
    public CompletionStage<Long> readBarrier() {
        return barriers.barrier();
    }

    /** The -1 leaves out the library's own time-out, whose timer thread wakes a thousand times a second. */
    private void readIndex(BiConsumer<Long, Throwable> done) {
        CompletableFuture<Long> round = new CompletableFuture<>();
        round.orTimeout(settings.readBarrierTimeoutMillis(), TimeUnit.MILLISECONDS).whenComplete((index, problem) ->
                done.accept(index, problem == null || problem instanceof RaftException
                        ? problem : new RaftException("group " + group + ": no read barrier in time")));
        try {
            node.readIndex(NO_CONTEXT, new ReadIndexClosure(-1) {
                @Override
                public void run(Status status, long index, byte[] context) {
                    if (status.isOk()) {
                        round.complete(index);
                    } else {
                        round.completeExceptionally(new RaftException("group " + group + ": no read barrier: " + status));
                    }
                }
            });
        } catch (IllegalStateException closing) {
            round.completeExceptionally(new RaftException("group " + group + " is closed"));
        }
    }

    @Override
    public RaftStatus status() {
        long leadingTerm = machine.leadingTerm();
        boolean leading = leadingTerm != GroupMachine.NOT_LEADING;
        PeerId leader = node.getLeaderId();
        List<PeerId> peers = voters.told(leadingTerm);
        long appliedIndex = stateMachine.appliedIndex();
        long lastLogIndex = appliedIndex;
        if (node.getNodeState().isActive()) {
            try {
                appliedIndex = Math.max(appliedIndex, node.getLastAppliedLogIndex());
                lastLogIndex = node.getLastLogIndex();
            } catch (IllegalStateException stoppedMeanwhile) {
                log.debug("group {} stopped while its status was read", group);
            }
        }
        return new RaftStatus(
                group, leading, machine.term(), leader == null ? null : Voters.peer(leader),
                peers.stream().map(Voters::peer).toList(), appliedIndex, lastLogIndex,
                leading ? lags(peers, lastLogIndex, appliedIndex) : List.of(), failure);
    }

    private List<PeerLag> lags(List<PeerId> peers, long lastLogIndex, long appliedIndex) {
        Set<PeerId> alive = alivePeers();
        ReplicatorGroup replicators = options.replicators();
        List<PeerLag> lags = new ArrayList<>();
        for (PeerId peer : peers) {
            if (peer.equals(node.getServerId())) {
                lags.add(new PeerLag(Voters.peer(peer), lastLogIndex - appliedIndex, true));
                continue;
            }
            ThreadId replicator = replicators.getReplicator(peer);
            long next = replicator == null ? 0 : Replicator.getNextIndexUnsafe(replicator);
            lags.add(new PeerLag(Voters.peer(peer), Math.max(lastLogIndex - Math.max(next - 1, 0), 0), alive.contains(peer)));
        }
        return lags;
    }

    /** See {@link Snapshots}. Only a leader has replicators. */
    private long leastNextIndex() {
        ReplicatorGroup replicators = options.replicators();
        return voters.withJoiner().stream()
                .filter(peer -> Utils.monotonicMs() - replicators.getLastRpcSendTimestamp(peer) < SILENT_FOLLOWER_MILLIS)
                .mapToLong(peer -> Replicator.getNextIndexUnsafe(replicators.getReplicator(peer)))
                .filter(next -> next > 0)
                .min().orElse(Long.MAX_VALUE);
    }

    @Override
    public boolean isConfirmed() {
        return storage.guard().isConfirmed();
    }

    @Override
    public RaftIntegrity integrity() {
        return integrity;
    }

    private Set<PeerId> alivePeers() {
        try {
            return new HashSet<>(node.listAlivePeers());
        } catch (IllegalStateException leadsNoMore) {
            return Set.of();
        }
    }

    @Override
    public CompletionStage<Void> addPeer(RaftPeer peer, int incarnation) {
        return voters.add(peer, incarnation);
    }

    @Override
    public CompletionStage<Void> removePeer(RaftPeer peer) {
        return voters.remove(peer);
    }

    @Override
    public boolean hasJustEnded(RaftPeer peer) {
        Long endedNanos = endedNanosByPeer.get(voters.at(peer).getEndpoint());
        return endedNanos != null && System.nanoTime() - endedNanos < ENDED_FOR_NANOS;
    }

    @Override
    public CompletionStage<Void> transferLeadership(RaftPeer peer) {
        if (machine.leadingTerm() == GroupMachine.NOT_LEADING) {
            return CompletableFuture.failedFuture(new NotLeaderException(group));
        }
        PeerId next = voters.at(peer);
        CompletableFuture<Void> handedOver;
        synchronized (this) {
            if (!transfer.isDone()) {
                return CompletableFuture.failedFuture(new RaftException("group " + group + ": leadership is being transferred already"));
            }
            handedOver = new CompletableFuture<>();
            transfer = handedOver;
        }
        Status status = node.transferLeadershipTo(next);
        if (!status.isOk()) {
            handedOver.completeExceptionally(status.getRaftError() == RaftError.EPERM
                    ? new NotLeaderException(group)
                    : new RaftException("group " + group + ": cannot transfer leadership to " + peer.address() + ": " + status));
        } else if (next.equals(node.getServerId())) {
            handedOver.complete(null);
        }
        return handedOver;
    }

    @Override
    public CompletionStage<Void> snapshot() {
        return snapshots.take();
    }

    @Override
    public boolean startCompaction() {
        return storage.log().startCompaction();
    }

    /** The process at this address has ended. */
    void ended(Endpoint peer) {
        endedNanosByPeer.put(peer, System.nanoTime());
        candidacy.ended(peer);
    }

    /** Syncs the mark, and takes a snapshot if one is due; called every second. */
    void tick() {
        if (closed.get()) {
            return;
        }
        storage.mark().syncIfChanged();
        integrity.endIdleLoans();
        if (failure == null) {
            snapshots.takeIfDue();
        }
    }

    /** Closes what an opening that failed has opened. */
    private void abandon() {
        try {
            close();
        } catch (RuntimeException e) {
            log.warn("group {} could not be closed cleanly after it failed to open", group, e);
        }
    }

    /** Leaves service, handing leadership over if there is somebody to take it. Returns when nothing is applied any more. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        transport.closeGroup(groupId(group));
        integrity.close();
        node.shutdown();
        try {
            // The library would wait for the thread that writes the log, which it has not started then.
            if (!storage.log().hasFailedToOpen()) {
                node.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        storage.mark().close();
        RaftException reason = new RaftException("group " + group + " is closed");
        barriers.close(reason);
        transfer.completeExceptionally(reason);
        outstanding.forEach(submission -> submission.fail(reason));
        onClosed.accept(this);
    }

    private final class Events implements GroupMachine.Events {

        @Override
        public void leaderKnown(RaftPeer leader, long term) {
            transfer.complete(null);
        }

        @Override
        public void leadershipKept(long term) {
            transfer.completeExceptionally(new RaftException("group " + group + ": nobody took the leadership over"));
        }

        @Override
        public void failed(String reason) {
            failure = reason;
        }
    }
}
