package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.NodeManager;
import io.lazuli.kernel.PeerRoutes;
import io.lazuli.net.tls.NodeTls;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import io.lazuli.storage.store.raft.transport.LogSpaceGuard;
import io.lazuli.storage.store.raft.transport.RaftSettings;
import io.lazuli.storage.store.raft.transport.RaftTransport;
import io.lazuli.storage.store.raft.transport.Starts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * This node's part in Raft: one port, one set of connections and threads, and a replica of each group opened here.
 * Several hosts may live in one process, and one may be closed and started again.
 */
public final class RaftHost implements AutoCloseable {

    private static final long TICK_MILLIS = 1_000;
    private static final long MEET_MILLIS = 1_000;

    private final RaftSettings settings;
    private final RaftTransport transport;
    private final Map<Integer, JRaftGroup> groups = new ConcurrentHashMap<>();
    private final AtomicBoolean meeting = new AtomicBoolean();
    private boolean closed;

    private RaftHost(RaftSettings settings, RaftTransport transport) {
        this.settings = settings;
        this.transport = transport;
    }

    /** Opens the Raft port. */
    public static RaftHost start(RaftSettings settings) throws IOException {
        return start(settings, LogSpaceGuard.UNLIMITED);
    }

    /** Opens the Raft port. @param room of the disk that all groups' directories lie on */
    public static RaftHost start(RaftSettings settings, LogSpaceGuard room) throws IOException {
        return start(settings, room, Starts.untold());
    }

    /** Opens the Raft port. @param starts of the store whose replicas are opened here */
    public static RaftHost start(RaftSettings settings, LogSpaceGuard room, Starts starts) throws IOException {
        return start(settings, room, starts, Optional.empty());
    }

    /** Opens the Raft port. @param tls empty for plain TCP */
    public static RaftHost start(RaftSettings settings, LogSpaceGuard room, Starts starts, Optional<NodeTls> tls) throws IOException {
        JRaftProcess.prepare(settings, room);
        RaftTransport transport = RaftTransport.start(settings, room, starts, tls);
        NodeManager.getInstance().addAddress(transport.self());
        RaftHost host = new RaftHost(settings, transport);
        transport.onEnded(peer -> host.groups.values().forEach(group -> group.ended(peer)));
        transport.everyMillis(TICK_MILLIS, () -> host.groups.values().forEach(JRaftGroup::tick));
        transport.everyMillis(MEET_MILLIS, host::meetVoters);
        return host;
    }

    /**
     * Connects to all other voters, so that each knows the newest start of each ({@link Starts}): followers else meet only in an election. One thread at
     * a time, since a group whose disk hangs may keep it.
     */
    private void meetVoters() {
        if (meeting.compareAndSet(false, true)) {
            try {
                groups.values().forEach(JRaftGroup::meetVoters);
            } finally {
                meeting.set(false);
            }
        }
    }

    /** This node as its peers know it. */
    public RaftPeer self() {
        return new RaftPeer(transport.self().toString());
    }

    /** Calls {@code listener}, on a thread of this host, whenever a peer's port refuses connections: its process has ended. Its end is heard of again and again. */
    public void onEnded(Consumer<RaftPeer> listener) {
        transport.onEnded(peer -> listener.accept(new RaftPeer(peer.toString())));
    }

    /** Holds for the connections that are made from now on, so call it before a group is opened. */
    public void routeBy(PeerRoutes routes) {
        transport.routeBy(routes);
    }

    /** See {@link RaftTransport#onOutdated}. */
    public void onOutdated(Runnable listener) {
        transport.onOutdated(listener);
    }

    /** Whether there is a connection to the peer. Voters of open groups are tried every second. */
    public boolean reaches(RaftPeer peer) {
        return transport.reaches(Voters.peerId(peer).getEndpoint());
    }

    /** See {@link RaftTransport#ping}. */
    public CompletableFuture<Boolean> ping(RaftPeer peer, long timeoutMillis) {
        return transport.ping(Voters.peerId(peer).getEndpoint(), timeoutMillis);
    }

    /** See {@link RaftTransport#hasHeard}. */
    public boolean hasHeard(RaftPeer peer, long withinMillis) {
        return transport.hasHeard(Voters.peerId(peer).getEndpoint(), withinMillis);
    }

    RaftTransport transport() {
        return transport;
    }

    /**
     * Opens this node's replica of a group and brings its state machine up to its log's last known commit. A group whose
     * only voter is this node leads at once.
     *
     * @param incarnation made with the directory: a replica that is new at an old address is another voter to the group. 0 for the first voters of a
     *     group, and for replicas from before there were incarnations
     * @param initialPeers the voters of a new group, the same list at each of them; empty for a joiner that waits until
     *     the leader adds it; ignored if the log in {@code dir} already has a configuration
     * @param stateMachine closed by its owner after the group
     * @throws IOException if the log or snapshot cannot be read. It is a {@link io.lazuli.kernel.files.DamagedFileException}, and no
     *     file was changed, if the replica may have forgotten something
     */
    public synchronized RaftGroup open(
            int group, int incarnation, List<RaftPeer> initialPeers, RaftStateMachine stateMachine, Path dir) throws IOException {
        if (closed) {
            throw new IllegalStateException("the Raft host is closed");
        }
        if (groups.containsKey(group)) {
            throw new IllegalStateException("group " + group + " is open already");
        }
        JRaftGroup opened = JRaftGroup.open(
                group, incarnation, settings, transport, initialPeers, stateMachine, dir, gone -> groups.remove(group, gone));
        groups.put(group, opened);
        return opened;
    }

    /** Closes the groups, then the port. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        List.copyOf(groups.values()).forEach(JRaftGroup::close);
        NodeManager.getInstance().removeAddress(transport.self());
        transport.close();
    }
}
