package io.lazuli.storage.store;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.store.raft.RaftGroup;
import io.lazuli.storage.store.raft.RaftGroup.PeerLag;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import io.lazuli.storage.store.raft.RaftStateMachine;
import io.lazuli.storage.store.raft.transport.Starts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas of one storage node, and the memory and threads that they share. It owns the store's directory:
 *
 * <pre>
 * group-K/initial-peers   the voters that the group was created with, one a line; empty where this replica was added later
 * group-K/incarnation     made with the replica, in decimal; without this file 0, see {@link #open(int, List, int)}
 * group-K/rows/           {@link RowDatabase}
 * group-K/raft/           log, votes and snapshots of the consensus library
 * dropped-K/              what is left of a replica that is being deleted
 * outdated-K/             {@link OutdatedReplicas}
 * starts                  {@link Starts}
 * recovered               until the first start of a {@link RecoveredStore}
 * </pre>
 *
 * <p>What was acknowledged survives in these directories; everything in memory is rebuilt from them. A replica whose
 * creation a crash interrupted is opened again with the same initial peers, which count only while its log is empty.
 */
public final class StoreNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StoreNode.class);
    static final String GROUP_DIRECTORY = "group-";
    private static final String DROPPED_DIRECTORY = "dropped-";
    static final String INITIAL_PEERS = "initial-peers";
    private static final String INCARNATION = "incarnation";
    private static final long TRANSFER_TIMEOUT_MILLIS = 3_000;

    /** Opens a Raft replica: {@code RaftHost::open}, or a double in tests. */
    @FunctionalInterface
    public interface ReplicaOpener {

        RaftGroup open(int group, int incarnation, List<RaftPeer> initialPeers, RaftStateMachine machine, Path directory) throws IOException;
    }

    private final StoreSettings settings;
    private final NodeId node;
    private final RaftPeer self;
    private final Path directory;
    private final ReplicaOpener opener;
    private final StoreRoom room;
    private final DiskHealth diskHealth;
    private final OutdatedReplicas outdated;
    private final RoomKeeper roomKeeper;
    private final RocksResources resources;
    private final ReadPool readPool;
    private final Map<Integer, Replica> replicas = new ConcurrentHashMap<>();
    private final Map<Integer, Long> ledTerms = new ConcurrentHashMap<>();
    private final CopyOnWriteArrayList<Runnable> leadershipListeners = new CopyOnWriteArrayList<>();
    private final LeadershipBan leadershipBan = new LeadershipBan();
    private final Set<Integer> halfReopened = ConcurrentHashMap.newKeySet();
    private final Map<Integer, Long> electionsWon = new ConcurrentHashMap<>();
    private volatile ReplicaFigures.CommitListener commitListener = (group, durationNanos) -> {};
    private volatile boolean leaving;
    private boolean closed;

    private StoreNode(StoreSettings settings, NodeId node, RaftPeer self, Path directory, ReplicaOpener opener, StoreRoom room) {
        this.settings = settings;
        this.node = node;
        this.self = self;
        this.directory = directory;
        this.opener = opener;
        this.room = room;
        this.outdated = new OutdatedReplicas(directory);
        this.diskHealth = new DiskHealth(DiskHealth.fileIn(directory), room, leadershipBan, Clock.system());
        this.roomKeeper = new RoomKeeper(this, room, ballast(directory, room));
        this.resources = new RocksResources(settings, room.reserveBytes());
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
        return start(settings, node, raftAddress, directory, founds, opener, StoreRoom.unlimited());
    }

    /** @param room of the disk that {@code directory} lies on; it is looked at from now on until this is closed */
    public static StoreNode start(
            StoreSettings settings, NodeId node, String raftAddress, Path directory, boolean founds, ReplicaOpener opener, StoreRoom room)
            throws IOException {
        DurableFiles.createDirectory(directory);
        StoreNode started = new StoreNode(settings, node, new RaftPeer(raftAddress), directory, opener, room);
        try {
            started.roomKeeper.look();
            started.outdated.find();
            RecoveredStore.adopt(directory, started.self);
            for (Path kept : DurableFiles.list(directory)) {
                String name = kept.getFileName().toString();
                if (name.startsWith(DROPPED_DIRECTORY)) {
                    DurableFiles.deleteTree(kept);
                }
                if (name.startsWith(GROUP_DIRECTORY) && Files.exists(kept.resolve(INITIAL_PEERS))) {
                    started.open(Integer.parseInt(name.substring(GROUP_DIRECTORY.length())), List.of());
                }
            }
            if (founds && started.replicas.isEmpty() && started.outdated.groups().isEmpty()) {
                started.open(0, List.of(started.self));
            }
            started.roomKeeper.start();
            started.diskHealth.start();
            return started;
        } catch (IOException | RuntimeException e) {
            started.close();
            throw e;
        }
    }

    private static Ballast ballast(Path directory, StoreRoom room) {
        return new Ballast(directory, RoomKeeper.ballastBytes(room.reserveBytes()));
    }

    /**
     * Counts this start of the store in {@code directory}, for which the ballast makes room on a full disk. If a former start heard that the store is an older copy, and ended before its replicas were
     * out of use, they are now. To be called before the Raft port and {@link #start} open anything; blocks.
     *
     * @param room of the disk that {@code directory} lies on
     */
    public static Starts countStart(Path directory, StoreRoom room) throws IOException {
        RoomKeeper.makeRoom(room, ballast(directory, room));
        Starts starts = Starts.raise(directory);
        if (starts.isOutdated()) {
            OutdatedReplicas outdated = new OutdatedReplicas(directory);
            for (Path kept : DurableFiles.list(directory)) {
                String name = kept.getFileName().toString();
                if (name.startsWith(GROUP_DIRECTORY)) {
                    outdated.setAside(Integer.parseInt(name.substring(GROUP_DIRECTORY.length())), kept);
                }
            }
            starts.renew();
        }
        return starts;
    }

    /** Hands this node's leaderships to other replicas where there are any; completes when done or after a few seconds. */
    public CompletionStage<Void> prepareLeave() {
        leaving = true;
        CompletableFuture<?>[] transfers = ledTerms.keySet().stream()
                .map(replicas::get)
                .map(replica -> transferAway(replica.raft()))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(transfers);
    }

    /** Closes all replicas. The {@link RaftGroup}s' host is closed afterwards by whoever started it. */
    @Override
    public void close() {
        diskHealth.close();
        roomKeeper.close();
        closeReplicas();
    }

    private synchronized void closeReplicas() {
        if (closed) {
            return;
        }
        closed = true;
        readPool.close();
        replicas.values().forEach(Replica::close);
        replicas.clear();
        resources.close();
    }

    /** Why this node should lead nothing; for any part of the node that has a reason. */
    public LeadershipBan leadershipBan() {
        return leadershipBan;
    }

    /** How much room the store's disk has. */
    public StoreRoom room() {
        return room;
    }

    /** Replicas here that are out of use until their groups replace them. */
    public OutdatedReplicas outdated() {
        return outdated;
    }

    /**
     * Takes all replicas out of use, because peers know a newer start of this store: its directory is an older copy. Their groups replace them as on
     * an empty disk. Blocks.
     *
     * @param starts of this store, which becomes another one to its peers
     */
    public synchronized void setAside(Starts starts) throws IOException {
        if (closed) {
            return;
        }
        LOG.warn("the store of {} is an older copy than the one that others know: its replicas of groups {} are out of use", node, kept());
        for (int group : kept()) {
            halfReopened.remove(group);
            Replica replica = replicas.remove(group);
            if (replica != null) {
                replica.close();
            }
            outdated.setAside(group, directory.resolve(GROUP_DIRECTORY + group));
        }
        starts.renew();
        leadershipListeners.forEach(Runnable::run);
    }

    /** Whether the store's disk takes writes. */
    public DiskHealth diskHealth() {
        return diskHealth;
    }

    /** Of the replicas that are open; blocks. */
    public List<ReplicaFigures> figures(Set<String> databaseProperties) {
        return replicas.entrySet().stream()
                .map(open -> open.getValue().figures(electionsWon.getOrDefault(open.getKey(), 0L), databaseProperties)).toList();
    }

    /** Replaces the listener before it. */
    public void onCommit(ReplicaFigures.CommitListener listener) {
        commitListener = listener;
    }

    NodeId node() {
        return node;
    }

    RaftPeer self() {
        return self;
    }

    /** True once {@link #prepareLeave} was called: this node wants no leadership. */
    boolean leaving() {
        return leaving;
    }

    Optional<Replica> replica(int group) {
        return Optional.ofNullable(replicas.get(group));
    }

    /** The groups of which this node keeps a replica, be it open or not. */
    Set<Integer> kept() {
        // In this order: a replica that is being opened again is in one of them at any time.
        Set<Integer> kept = new HashSet<>(halfReopened);
        kept.addAll(replicas.keySet());
        kept.addAll(halfReopened);
        return kept;
    }

    /** The groups that this node leads, with their terms. */
    SortedMap<Integer, Long> led() {
        return new TreeMap<>(ledTerms);
    }

    /** Whether this node leads the group, as far as it knows: a leader without a majority behind it notices after an election time-out or two. */
    public boolean leads(int group) {
        return ledTerms.containsKey(group);
    }

    /** Whether this node keeps a replica of the group that knows its leader. */
    public boolean hasLeader(int group) {
        return replica(group).filter(replica -> replica.raft().status().leader() != null).isPresent();
    }

    /** Calls {@code listener} after this node has begun or ceased to lead a group; on a Raft thread. */
    void onLeadershipChange(Runnable listener) {
        leadershipListeners.add(listener);
    }

    /** Opens this node's replica of the group if it is not open yet; blocks. */
    void open(int group, List<RaftPeer> initialPeers) throws IOException {
        open(group, initialPeers, 0);
    }

    /**
     * Opens this node's replica of the group if it is not open yet; blocks.
     *
     * @param initialPeers the voters of a new group, the same on each of them; empty for a replica that will be added
     * @param newIncarnation of the replica if there is none yet. It is part of the voter's name in the group. So a replica that was made anew, and has
     *     forgotten its votes and what it acknowledged, is not taken for the former one
     * @return the incarnation of the replica that is open now
     */
    synchronized int open(int group, List<RaftPeer> initialPeers, int newIncarnation) throws IOException {
        if (closed) {
            throw new IOException("the store of node " + node + " is closed");
        }
        Path home = directory.resolve(GROUP_DIRECTORY + group);
        if (replicas.containsKey(group)) {
            return incarnation(home);
        }
        outdated.drop(group);
        DurableFiles.createDirectory(home);
        if (newIncarnation != 0 && !Files.exists(home.resolve(INITIAL_PEERS))) {
            DurableFiles.replace(home.resolve(INCARNATION), Integer.toString(newIncarnation));
        }
        int incarnation = incarnation(home);
        List<RaftPeer> peers = rememberedPeers(home.resolve(INITIAL_PEERS), initialPeers);
        RowDatabase database = RowDatabase.open(home.resolve("rows"), resources);
        RowStateMachine machine = new RowStateMachine(database, (leading, term) -> onLeadership(group, leading, term));
        room.look();
        try {
            Path log = home.resolve("raft");
            DurableFiles.createDirectory(log);
            RaftGroup raft = opener.open(group, incarnation, peers, machine, log);
            replicas.put(group, new Replica(raft, machine, readPool, settings, nanos -> commitListener.committed(group, nanos)));
        } catch (IOException | RuntimeException e) {
            machine.close();
            throw e;
        }
        LOG.info("replica of group {} is open at applied index {}", group, machine.appliedIndex());
        leadershipListeners.forEach(Runnable::run);
        return incarnation;
    }

    private static int incarnation(Path home) throws IOException {
        Path file = home.resolve(INCARNATION);
        return Files.exists(file) ? Integer.parseInt(Files.readString(file).strip()) : 0;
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
    synchronized void reopen(int group) throws IOException {
        if (closed) {
            return;
        }
        halfReopened.add(group);
        Replica stopped = replicas.remove(group);
        if (stopped != null) {
            LOG.info("opening the replica of group {} again, which had stopped: {}", group, stopped.raft().status().failure());
            stopped.close();
        }
        open(group, List.of());
        halfReopened.remove(group);
    }

    /**
     * Closes and deletes this node's replica; blocks. Only for a group of which this node is no voter: with the replica go its votes.
     */
    synchronized void drop(int group) throws IOException {
        if (closed || !replicas.containsKey(group)) {
            return;
        }
        replicas.remove(group).close();
        Path dropped = directory.resolve(DROPPED_DIRECTORY + group);
        DurableFiles.deleteTree(dropped);
        // At once, so that no part of it is ever opened again.
        Files.move(directory.resolve(GROUP_DIRECTORY + group), dropped, StandardCopyOption.ATOMIC_MOVE);
        io.lazuli.kernel.files.DurableFiles.sync(directory);
        DurableFiles.deleteTree(dropped);
        LOG.info("the replica of group {} is deleted: other nodes keep the group now", group);
        leadershipListeners.forEach(Runnable::run);
    }

    /** Gives back the room of what was deleted, replica by replica; blocks. */
    void reclaim() {
        replicas.forEach((group, replica) -> {
            try {
                replica.reclaim(room.freeBytes() / 2);
            } catch (IOException | RuntimeException e) {
                LOG.warn("the room of deleted rows of group {} is not free yet: {}", group, Failures.cause(e).toString());
            }
        });
    }

    private static List<RaftPeer> rememberedPeers(Path file, List<RaftPeer> initialPeers) throws IOException {
        if (!Files.exists(file)) {
            DurableFiles.replace(file, String.join("\n", initialPeers.stream().map(RaftPeer::address).toList()));
            return initialPeers;
        }
        return Files.readAllLines(file).stream().filter(line -> !line.isBlank()).map(RaftPeer::new).toList();
    }

    private void onLeadership(int group, boolean leading, long term) {
        if (leading) {
            ledTerms.put(group, term);
            electionsWon.merge(group, 1L, Long::sum);
        } else {
            ledTerms.remove(group);
        }
        LOG.info("{} group {} in term {}", leading ? "leading" : "no longer leading", group, term);
        leadershipListeners.forEach(Runnable::run);
    }

    private CompletableFuture<Void> transferAway(RaftGroup raft) {
        Iterator<RaftPeer> candidates = raft.status().peerLags().stream()
                .filter(lag -> lag.alive() && !lag.peer().equals(self))
                .sorted(Comparator.comparingLong(PeerLag::lagEntries))
                .map(PeerLag::peer)
                .iterator();
        return transferToNext(raft, candidates)
                .orTimeout(TRANSFER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    LOG.warn("could not hand over the leadership of group {}: {}", raft.group(), failure.toString());
                    return null;
                });
    }

    private static CompletableFuture<Void> transferToNext(RaftGroup raft, Iterator<RaftPeer> candidates) {
        if (!candidates.hasNext()) {
            return CompletableFuture.completedFuture(null);
        }
        return raft.transferLeadership(candidates.next()).toCompletableFuture().exceptionallyCompose(failure ->
                candidates.hasNext() ? transferToNext(raft, candidates) : CompletableFuture.failedFuture(failure));
    }
}
