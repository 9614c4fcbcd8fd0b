package io.lazuli.storage.store.local;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.disk.DiskCapacity;
import io.lazuli.storage.store.disk.DiskHealth;
import io.lazuli.storage.store.disk.LeadershipBan;
import io.lazuli.storage.store.local.SetAsideReplicas.Cause;
import io.lazuli.storage.store.raft.RaftGroup;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import io.lazuli.storage.store.raft.RaftStateMachine;
import io.lazuli.storage.store.raft.transport.Starts;
import io.lazuli.storage.store.replica.ReadPool;
import io.lazuli.storage.store.replica.Replica;
import io.lazuli.storage.store.replica.ReplicaFigures;
import io.lazuli.storage.store.replica.ReplicaHome;
import io.lazuli.storage.store.rows.RocksResources;
import io.lazuli.storage.store.rows.RowDatabase;
import io.lazuli.storage.store.rows.RowStateMachine;
import io.lazuli.storage.store.rows.WitnessMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas of one storage node, and the memory and threads that they share. It owns the {@link StoreDirectory}.
 *
 * <p>What was acknowledged survives in that directory; everything in memory is rebuilt from it. A replica whose
 * creation a crash interrupted is opened again with the same initial peers, which count only while its log is empty.
 */
public final class StoreNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StoreNode.class);

    /** Opens a Raft replica: {@code RaftHost::open}, or a double in tests. */
    @FunctionalInterface
    public interface ReplicaOpener {

        RaftGroup open(int group, int incarnation, List<RaftPeer> initialPeers, RaftStateMachine machine, Path directory)
                throws IOException;
    }

    /** How a replica is opened again. */
    public enum Opening {
        USUAL,
        /** Its snapshot has just been verified, so damaged rows are rebuilt from it. */
        SNAPSHOT_IS_SOUND,
        /** Its damaged rows stop it, so it does without them. */
        AS_WITNESS
    }

    /** A replica that runs without rows, and why. */
    private record Witness(RaftGroup raft, String damage) {}

    private final StoreSettings settings;
    private final NodeId node;
    private final RaftPeer self;
    private final StoreDirectory directory;
    private final ReplicaOpener opener;
    private final DiskCapacity capacity;
    private final DiskHealth diskHealth;
    private final StoreDamage damage = new StoreDamage();
    private final SetAsideReplicas setAside;
    private final Map<Integer, Witness> witnesses = new ConcurrentHashMap<>();
    private final DiskSpaceMonitor spaceMonitor;
    private final RocksResources resources;
    private final ReadPool readPool;
    private final Map<Integer, Replica> replicas = new ConcurrentHashMap<>();
    private final Leaderships leaderships;
    private final LeadershipBan leadershipBan = new LeadershipBan();
    /** Groups whose only voter was the replica here when it was last closed to be opened again. It is never set aside. */
    private final Set<Integer> soleVoters = ConcurrentHashMap.newKeySet();
    private final Set<Integer> halfReopened = ConcurrentHashMap.newKeySet();
    private volatile ReplicaFigures.CommitListener commitListener = (group, durationNanos) -> {};
    private volatile boolean leaving;
    private volatile boolean isFounder;
    /** While a node starts that knows no others: it sets nothing aside. */
    private boolean refusesDamage;
    private volatile boolean closed;

    private StoreNode(
            StoreSettings settings, NodeId node, RaftPeer self, Path directory, ReplicaOpener opener, DiskCapacity capacity) {
        this.settings = settings;
        this.node = node;
        this.self = self;
        this.directory = new StoreDirectory(directory);
        this.leaderships = new Leaderships(self);
        this.opener = opener;
        this.capacity = capacity;
        this.setAside = new SetAsideReplicas(directory, damage);
        this.diskHealth = new DiskHealth(DiskHealth.fileIn(directory), capacity, leadershipBan, Clock.system());
        this.spaceMonitor = new DiskSpaceMonitor(this, capacity, this.directory.ballast(capacity));
        this.resources = new RocksResources(settings, capacity.reserveBytes());
        this.readPool = new ReadPool(settings.readThreads(), settings.maxPendingReads());
        leadershipBan.onChange(() -> LOG.info("this node {}", leadershipBan.isImposed()
                ? "should lead nothing: " + String.join("; ", leadershipBan.reasons())
                : "may lead again"));
    }

    /**
     * Opens the replicas that the directory holds; blocks until they have replayed their rows. Needs no cluster: call it
     * before the actor system starts.
     *
     * @param raftAddress this node's {@code host:port} on the Raft port
     * @param founds true if this node founds a new cloud: group 0 then starts with this node alone, unless a replica is kept
     *     here. The directory cannot tell a new node from one that lost its replicas: the caller must pass false for a node
     *     that knows of others, else there will be two groups 0
     */
    public static StoreNode start(
            StoreSettings settings, NodeId node, String raftAddress, Path directory, boolean founds, ReplicaOpener opener)
            throws IOException {
        return start(settings, node, raftAddress, directory, founds, opener, DiskCapacity.unlimited(), false);
    }

    /**
     * @param capacity of the disk that {@code directory} lies on; it is looked at from now on until this is closed
     * @param alone whether this node knows no other that could have a copy
     * @throws DamagedFileException if it is alone and a replica cannot be used. Else such a replica is set aside or repaired
     */
    public static StoreNode start(
            StoreSettings settings, NodeId node, String raftAddress, Path directory, boolean founds, ReplicaOpener opener,
            DiskCapacity capacity, boolean alone) throws IOException {
        DurableFiles.ensureDirectory(directory);
        StoreNode started = new StoreNode(settings, node, new RaftPeer(raftAddress), directory, opener, capacity);
        try {
            started.spaceMonitor.poll();
            started.setAside.find();
            started.refusesDamage = alone;
            started.directory.adoptRecovered(started.self);
            started.directory.finishDrops();
            for (int group : started.directory.groups()) {
                if (started.directory.home(group).exists()) {
                    started.openUncompacted(group, Opening.USUAL);
                }
            }
            started.spaceMonitor.opened();
            started.refusesDamage = false;
            if (alone && !started.setAside.groups(Cause.DAMAGED).isEmpty()) {
                throw new DamagedFileException(directory, started.damage.findings().getFirst().what());
            }
            if (founds && started.kept().isEmpty() && started.setAside.isEmpty()) {
                started.directory.home(0).noteFounder();
                started.open(0, List.of(started.self));
            }
            started.isFounder = started.directory.home(0).isFounder();
            started.spaceMonitor.start();
            started.diskHealth.start();
            return started;
        } catch (IOException | RuntimeException e) {
            started.close();
            throw e;
        }
    }

    /** Hands this node's leaderships to other replicas where there are any; completes when done or after a few seconds. */
    public CompletionStage<Void> prepareLeave() {
        leaving = true;
        return transferAllAway();
    }

    /** As {@link #prepareLeave}, for a node that stays. Never fails. */
    public CompletionStage<Void> transferAllAway() {
        CompletableFuture<?>[] transfers = led().keySet().stream()
                .flatMap(group -> replica(group).stream())
                .map(replica -> transferAway(replica.raft()))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(transfers);
    }

    /**
     * Closes all replicas. Call it after the actor system has ended. Actors that still run would announce an empty disk, and
     * the leaders would remove this node from their voters.
     * The {@link RaftGroup}s' host is closed afterwards by whoever started it.
     */
    @Override
    public void close() {
        diskHealth.close();
        spaceMonitor.close();
        closeReplicas();
    }

    private synchronized void closeReplicas() {
        if (closed) {
            return;
        }
        closed = true;
        readPool.close();
        kept().forEach(this::closeReplica);
        resources.close();
    }

    /** Why this node should lead nothing; for any part of the node that has a reason. */
    public LeadershipBan leadershipBan() {
        return leadershipBan;
    }

    /** How much room the store's disk has. */
    public DiskCapacity room() {
        return capacity;
    }

    /** Replicas here that are out of use. */
    public SetAsideReplicas setAside() {
        return setAside;
    }

    public StoreDamage damage() {
        return damage;
    }

    /**
     * Takes all replicas out of use, because peers know a newer start of this store: its directory is an older copy. Their
     * groups replace them as on an empty disk. Blocks.
     *
     * @param starts of this store, which becomes another one to its peers
     */
    public synchronized void setAside(Starts starts) throws IOException {
        if (closed) {
            return;
        }
        LOG.warn("the store of {} is an older copy than the one that others know: its replicas of groups {} are out of use",
                node, kept());
        for (int group : kept()) {
            closeReplica(group);
            halfReopened.remove(group);
        }
        directory.setOutdatedAside(setAside, starts);
        leaderships.tellListeners();
    }

    /** Takes that replica out of use, unless it has been closed meanwhile. Blocks. */
    public synchronized void setAside(RaftGroup raft, Cause cause, String reason) throws IOException {
        if (isOpen(raft)) {
            closeReplica(raft.group());
            setAside.setAside(raft.group(), directory.home(raft.group()).directory(), cause, reason);
            leaderships.tellListeners();
        }
    }

    /** Whether the store's disk takes writes. */
    public DiskHealth diskHealth() {
        return diskHealth;
    }

    /** Of the replicas that are open; blocks. */
    public List<ReplicaFigures> figures(Set<String> databaseProperties) {
        return replicas.entrySet().stream()
                .map(open -> open.getValue().figures(leaderships.electionsWon(open.getKey()), databaseProperties)).toList();
    }

    /** Replaces the listener before it. */
    public void onCommit(ReplicaFigures.CommitListener listener) {
        commitListener = listener;
    }

    public NodeId node() {
        return node;
    }

    public RaftPeer self() {
        return self;
    }

    /** Whether this node has founded the cloud, and has noted that. Versions without {@code max-groups = auto} did not. */
    public boolean isFounder() {
        return isFounder;
    }

    /** True once {@link #prepareLeave} was called: this node wants no leadership. */
    public boolean leaving() {
        return leaving;
    }

    public Optional<Replica> replica(int group) {
        return Optional.ofNullable(replicas.get(group));
    }

    /** Of a replica that is open, with rows or as a witness. */
    public Optional<RaftGroup> raft(int group) {
        return replica(group).map(Replica::raft).or(() -> Optional.ofNullable(witnesses.get(group)).map(Witness::raft));
    }

    /** What is wrong with the rows of a replica that is open. */
    public Optional<String> rowDamage(int group) {
        return replica(group).flatMap(replica -> replica.machine().database().damage())
                .or(() -> Optional.ofNullable(witnesses.get(group)).map(Witness::damage));
    }

    public boolean isClosed() {
        return closed;
    }

    /** The groups of which this node keeps a replica, be it open or not. */
    public Set<Integer> kept() {
        // In this order: a replica that is being opened again is in one of them at any time.
        Set<Integer> kept = new HashSet<>(halfReopened);
        kept.addAll(replicas.keySet());
        kept.addAll(witnesses.keySet());
        kept.addAll(halfReopened);
        return kept;
    }

    /** The groups that this node leads, with their terms. */
    public SortedMap<Integer, Long> led() {
        return leaderships.terms();
    }

    /**
     * Whether this node leads the group, as far as it knows: a leader without a majority behind it notices after an election
     * time-out or two.
     */
    public boolean leads(int group) {
        return leaderships.leads(group);
    }

    /** Whether this node keeps a replica of the group that knows its leader. */
    public boolean hasLeader(int group) {
        return raft(group).filter(raft -> raft.status().leader() != null).isPresent();
    }

    /** Calls {@code listener} after this node has begun or ceased to lead a group; on a Raft thread. */
    public void onLeadershipChange(Runnable listener) {
        leaderships.onChange(listener);
    }

    /** Opens this node's replica of the group if it is not open yet; blocks. */
    void open(int group, List<RaftPeer> initialPeers) throws IOException {
        open(group, initialPeers, 0);
    }

    /**
     * Opens this node's replica of the group if it is not open yet; blocks.
     *
     * @param initialPeers the voters of a new group, the same on each of them; empty for a replica that will be added
     * @param newIncarnation of the replica if there is none yet. It is part of the voter's name in the group. So a replica
     *     that was made anew, and has forgotten its votes and what it acknowledged, is not taken for the former one
     * @return the incarnation of the replica that is open now
     */
    public synchronized int open(int group, List<RaftPeer> initialPeers, int newIncarnation) throws IOException {
        if (closed) {
            throw new IOException("the store of node " + node + " is closed");
        }
        ReplicaHome home = directory.home(group);
        if (raft(group).isEmpty()) {
            if (!home.exists()) {
                home.create(initialPeers, newIncarnation);
            }
            openKept(group, Opening.USUAL);
        }
        if (raft(group).isEmpty()) {
            throw new IOException("the former replica of group " + group + " was damaged, and is set aside now");
        }
        return home.incarnation();
    }

    private synchronized void openKept(int group, Opening opening) throws IOException {
        openUncompacted(group, opening);
        spaceMonitor.opened();
    }

    /** Sets the replica aside if it may have forgotten something. */
    private synchronized void openUncompacted(int group, Opening opening) throws IOException {
        try {
            openChecked(group, directory.home(group), opening);
        } catch (DamagedFileException forgotten) {
            if (refusesDamage || soleVoters.contains(group)) {
                damage.set("log " + group,
                        Optional.of(new StoreDamage.Finding(group, StoreDamage.Kind.LOG, forgotten.getMessage())));
                throw forgotten;
            }
            setAside.setAside(group, directory.home(group).directory(), Cause.DAMAGED, forgotten.getMessage());
        }
        damage.set("log " + group, Optional.empty());
        sizeFlushPool();
        soleVoters.remove(group);
        halfReopened.remove(group);
        leaderships.tellListeners();
    }

    private void openChecked(int group, ReplicaHome home, Opening opening) throws IOException {
        int incarnation = home.incarnation();
        List<RaftPeer> peers = home.initialPeers();
        ReplicaHome.Rows rows = home.openRows(resources, opening == Opening.SNAPSHOT_IS_SOUND);
        Optional<String> unusable = opening == Opening.AS_WITNESS
                ? rows.damage().or(() -> rows.database().flatMap(RowDatabase::damage)) : rows.damage();
        capacity.poll();
        DurableFiles.ensureDirectory(home.raft());
        if (unusable.isPresent()) {
            rows.database().ifPresent(RowDatabase::close);
            if (refusesDamage) {
                throw new DamagedFileException(home.directory(), unusable.get());
            }
            LOG.error("{}; the replica of group {} votes without rows until it has sound ones", unusable.get(), group);
            RaftGroup raft = opener.open(group, incarnation, peers, new WitnessMachine(), home.raft());
            witnesses.put(group, new Witness(raft, unusable.get()));
        } else {
            RowStateMachine machine = new RowStateMachine(
                    rows.database().orElseThrow(), (leading, term) -> leaderships.changed(group, leading, term));
            try {
                RaftGroup raft = opener.open(group, incarnation, peers, machine, home.raft());
                replicas.put(
                        group, new Replica(raft, machine, readPool, settings, nanos -> commitListener.committed(group, nanos)));
            } catch (IOException | RuntimeException e) {
                machine.close();
                throw e;
            }
            LOG.info("replica of group {} is open at applied index {}", group, machine.appliedIndex());
        }
        if (rows.rebuilt()) {
            damage.repaired();
        }
        home.noteMarked();
    }

    private boolean isOpen(RaftGroup raft) {
        return !closed && raft(raft.group()).filter(open -> open == raft).isPresent();
    }

    private void closeReplica(int group) {
        Optional.ofNullable(replicas.remove(group)).ifPresent(Replica::close);
        Optional.ofNullable(witnesses.remove(group)).ifPresent(witness -> witness.raft().close());
        sizeFlushPool();
    }

    private void sizeFlushPool() {
        if (!closed) {
            resources.setOpenReplicas(replicas.size() + witnesses.size());
        }
    }

    /** Groups whose replica here has stopped, or could not be opened again after that. */
    synchronized List<Integer> stoppedGroups() {
        List<Integer> stopped = new ArrayList<>(halfReopened);
        replicas.forEach((group, replica) -> {
            if (replica.raft().status().failure() != null) {
                stopped.add(group);
            }
        });
        return stopped;
    }

    /** Closes a replica that has stopped and opens it from what is on disk, as a start would; blocks. */
    public synchronized void reopen(int group) throws IOException {
        Optional<RaftGroup> raft = raft(group);
        if (raft.isPresent() && raft.get().status().failure() != null) {
            LOG.info("opening the replica of group {} again, which had stopped: {}", group, raft.get().status().failure());
            reopen(raft.get(), Opening.USUAL);
        } else if (!closed && raft.isEmpty() && halfReopened.contains(group)) {
            openKept(group, Opening.USUAL);
        }
    }

    /** Closes that replica and opens it from what is on disk, unless it has been closed meanwhile; blocks. */
    public synchronized void reopen(RaftGroup raft, Opening opening) throws IOException {
        if (isOpen(raft)) {
            if (raft.status().peers().equals(List.of(self))) {
                soleVoters.add(raft.group());
            }
            halfReopened.add(raft.group());
            closeReplica(raft.group());
            openKept(raft.group(), opening);
        }
    }

    /**
     * Closes and deletes this node's replica; blocks. Only for a group of which this node is no voter: with the replica go
     * its votes.
     */
    public synchronized void drop(int group) throws IOException {
        if (closed || raft(group).isEmpty()) {
            return;
        }
        closeReplica(group);
        directory.drop(group);
        LOG.info("the replica of group {} is deleted: other nodes keep the group now", group);
        leaderships.tellListeners();
    }

    /** Starts it for all rows and logs, those of witnesses too. Returns false if a log needs another try. */
    boolean startCompaction() {
        replicas.values().forEach(Replica::startCompaction);
        boolean started = true;
        for (int group : kept()) {
            started &= raft(group).map(RaftGroup::startCompaction).orElse(true);
        }
        return started;
    }

    /** Gives back the room of what was deleted, replica by replica; blocks. */
    void reclaim() {
        replicas.forEach((group, replica) -> {
            try {
                replica.reclaim(capacity.freeBytes() / 2);
            } catch (IOException | RuntimeException e) {
                LOG.warn("the room of deleted rows of group {} is not free yet: {}", group, Failures.cause(e).toString());
            }
        });
    }

    /** Does nothing where the replica does not lead. Never fails. */
    public CompletableFuture<Void> transferAway(RaftGroup raft) {
        return leaderships.transferAway(raft);
    }
}
