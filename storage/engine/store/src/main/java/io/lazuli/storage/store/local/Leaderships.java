package io.lazuli.storage.store.local;

import io.lazuli.storage.store.raft.RaftGroup;
import io.lazuli.storage.store.raft.RaftGroup.PeerLag;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The groups that one node leads, as its replicas tell, and the way to give a leadership up. Any thread. */
final class Leaderships {

    private static final Logger LOG = LoggerFactory.getLogger(Leaderships.class);
    private static final long TRANSFER_TIMEOUT_MILLIS = 3_000;

    private final RaftPeer self;
    private final Map<Integer, Long> terms = new ConcurrentHashMap<>();
    private final Map<Integer, Long> electionsWon = new ConcurrentHashMap<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    Leaderships(RaftPeer self) {
        this.self = self;
    }

    /** By group. */
    SortedMap<Integer, Long> terms() {
        return new TreeMap<>(terms);
    }

    boolean leads(int group) {
        return terms.containsKey(group);
    }

    long electionsWon(int group) {
        return electionsWon.getOrDefault(group, 0L);
    }

    void onChange(Runnable listener) {
        listeners.add(listener);
    }

    void tellListeners() {
        listeners.forEach(Runnable::run);
    }

    void changed(int group, boolean leading, long term) {
        if (leading) {
            terms.put(group, term);
            electionsWon.merge(group, 1L, Long::sum);
        } else {
            terms.remove(group);
        }
        LOG.info("{} group {} in term {}", leading ? "leading" : "no longer leading", group, term);
        tellListeners();
    }

    /** Does nothing where the replica does not lead. Never fails. */
    CompletableFuture<Void> transferAway(RaftGroup raft) {
        Iterator<RaftPeer> candidates = raft.status().peerLags().stream()
                .filter(lag -> lag.alive() && !lag.peer().equals(self) && !raft.hasJustEnded(lag.peer()))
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
