package io.lazuli.storage.store.integrity;

import io.lazuli.storage.store.local.SetAsideReplicas;
import io.lazuli.storage.store.local.StoreDamage.Finding;
import io.lazuli.storage.store.local.StoreDamage.Kind;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.raft.RaftGroup;
import io.lazuli.storage.store.raft.RaftIntegrity.Contradiction;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repairs replicas that are known to be damaged, for {@link ScrubScheduler}. All but {@link #publish} block. */
final class ReplicaRepairs {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRepairs.class);
    private static final String BAN_CAUSE = "rows";
    /** A replica that stops again so soon after it was opened cannot apply an entry to its damaged rows. */
    private static final long STOPS_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final StoreNode node;
    /** By group, why the last search for a sound copy has failed. */
    private final Map<Integer, String> failedSearches = new ConcurrentHashMap<>();
    private final Map<Integer, Long> reopenedNanos = new ConcurrentHashMap<>();
    private final Set<Integer> published = new HashSet<>();

    ReplicaRepairs(StoreNode node) {
        this.node = node;
    }

    /** Tells what is wrong with these groups' replicas, and bans this node from leading meanwhile. For the keeper's thread. */
    void publish(Set<Integer> groups) {
        published.addAll(groups);
        boolean damaged = false;
        for (int group : published) {
            Optional<String> rows = node.rowDamage(group);
            if (rows.isEmpty() && node.raft(group).isEmpty() && groups.contains(group)) {
                // It is being opened again.
                continue;
            }
            if (rows.isEmpty()) {
                failedSearches.remove(group);
            }
            damaged |= rows.isPresent();
            Kind kind = failedSearches.containsKey(group) ? Kind.ROWS_WITHOUT_COPY : Kind.ROWS;
            node.damage().set("rows " + group, rows.map(what -> new Finding(group, kind, what)));
            node.damage().set("history " + group, node.raft(group).flatMap(raft -> raft.integrity().contradiction())
                    .map(found -> new Finding(group, Kind.DISPUTED, text(found))));
        }
        published.retainAll(groups);
        if (damaged) {
            node.leadershipBan().impose(BAN_CAUSE, "it has damaged rows");
        } else {
            node.leadershipBan().lift(BAN_CAUSE);
        }
    }

    /** Rebuilds the rows from the replica's own snapshot, or else from that of another voter. */
    void rebuildRows(RaftGroup raft) throws IOException {
        boolean ownIsSound = raft.integrity().verifySnapshot(bytes -> { });
        if (!ownIsSound) {
            try {
                raft.integrity().fetchSnapshot();
            } catch (IOException e) {
                String why = String.valueOf(e.getMessage());
                if (!why.equals(failedSearches.put(raft.group(), why))) {
                    LOG.warn("no sound copy of the rows of group {} is at hand: {}", raft.group(), why);
                }
                node.replica(raft.group()).ifPresent(replica -> replica.machine().database().noteWithoutCopy());
                return;
            }
        }
        node.transferAway(raft).join();
        node.reopen(raft, ownIsSound ? StoreNode.Opening.SNAPSHOT_IS_SOUND : StoreNode.Opening.USUAL);
    }

    /** Opens a replica that has stopped. The checks of an opening find out whether damage has stopped it. */
    void reopen(int group) throws IOException {
        Optional<RaftGroup> raft = node.raft(group);
        if (raft.isPresent() && raft.get().status().failure() == null) {
            return;
        }
        if (raft.isEmpty() || node.rowDamage(group).isEmpty()) {
            node.reopen(group);
            return;
        }
        long nowNanos = System.nanoTime();
        Long before = reopenedNanos.put(group, nowNanos);
        boolean again = before != null && nowNanos - before < STOPS_AGAIN_NANOS;
        node.reopen(raft.get(), again ? StoreNode.Opening.AS_WITNESS : StoreNode.Opening.USUAL);
    }

    void keepOutvoted(RaftGroup raft) throws IOException {
        node.setAside(raft, SetAsideReplicas.Cause.DIVERGED, text(raft.integrity().contradiction().orElseThrow()));
    }

    private static String text(Contradiction found) {
        return "its history is not that of the leader " + found.peer() + ": " + found.evidence();
    }
}
