package io.lazuli.storage.store.integrity;

import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.disk.DiskCapacity;
import io.lazuli.storage.store.keeper.KeeperPlan;
import io.lazuli.storage.store.local.SetAsideReplicas;
import io.lazuli.storage.store.local.StoreDamage;
import io.lazuli.storage.store.local.StoreDamage.Finding;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.raft.RaftGroup;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import io.lazuli.storage.store.raft.RaftGroup.RaftStatus;
import io.lazuli.storage.store.replica.Replica;
import io.lazuli.storage.store.rows.RowDigests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Scrubs and compares replicas that seem sound, for {@link ScrubScheduler}. Each method blocks. */
final class ReplicaChecks {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaChecks.class);
    private static final long ASK_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /** A voter that computes says so, and is waited for. One that does not answer is asked so often. */
    private static final int MAX_FAILED_QUESTIONS = 20;
    private static final long MAX_WAIT_FOR_DIGESTS_NANOS = TimeUnit.HOURS.toNanos(6);
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final StoreNode node;
    private final RowStore store;
    private final long bytesPerSecond;

    ReplicaChecks(StoreNode node, RowStore store, long bytesPerSecond) {
        this.node = node;
        this.store = store;
        this.bytesPerSecond = bytesPerSecond;
    }

    void scrub(Replica replica) throws IOException {
        RaftGroup raft = replica.raft();
        LongConsumer pace = pace();
        replica.machine().database().verify(pace);
        raft.integrity().verifySnapshot(pace);
        String source = "log " + raft.group();
        try {
            raft.integrity().verifyLog(pace);
            Optional<String> damage = raft.integrity().logFileDamage();
            if (damage.isPresent() && soundOthersAreAMajority(raft)) {
                // No entry is lost, so an opening would accept this log. But it can never be compacted.
                node.setAside(raft, SetAsideReplicas.Cause.DAMAGED, damage.get());
                node.damage().set(source, Optional.empty());
            } else {
                node.damage().set(source, damage.map(what -> new Finding(raft.group(), StoreDamage.Kind.LOG, what)));
            }
        } catch (DamagedFileException damage) {
            if (soundOthersAreAMajority(raft)) {
                LOG.warn("{}; the replica is checked", damage.getMessage());
                node.reopen(raft, StoreNode.Opening.USUAL);
            } else {
                // The rows have all of it. To set this replica aside would end the service and gain nothing.
                node.damage().set(source, Optional.of(new Finding(raft.group(), StoreDamage.Kind.LOG, damage.getMessage())));
            }
        }
    }

    private boolean soundOthersAreAMajority(RaftGroup raft) {
        List<RaftPeer> voters = raft.status().peers();
        return voters.stream().filter(voter -> !voter.equals(node.self())).filter(voter -> raft.integrity().isSound(voter)
                .handle((told, failure) -> failure == null && told).toCompletableFuture().join()).count() > voters.size() / 2;
    }

    /** @return the index as of which all replicas of the group compute a digest */
    long requestDigest(int group) {
        return store.claim(RowDigests.partition(group)).toCompletableFuture().join().at().index();
    }

    /** Computes this replica's digest, and sets the replica aside if the others outvote it. */
    void compare(Replica replica, long index) throws IOException {
        RaftGroup raft = replica.raft();
        Optional<String> own = replica.machine().digests().compute(index, pace());
        List<RaftPeer> voters = raft.status().peers();
        if (own.isEmpty() || !voters.contains(node.self())) {
            return;
        }
        Set<DigestVerdict> decided = Set.of(DigestVerdict.AGREED, DigestVerdict.OUTVOTED);
        List<String> others = digests(raft, voters, index, known -> replica.machine().digests().newestIndex() != index
                || decided.contains(DigestVerdict.of(own.get(), known, voters.size())));
        String source = "digest " + raft.group();
        String differ = "its rows as of entry " + index + " differ from those of ";
        switch (DigestVerdict.of(own.get(), others, voters.size())) {
            case AGREED -> node.damage().set(source, Optional.empty());
            case OUTVOTED -> {
                node.setAside(raft, SetAsideReplicas.Cause.DIVERGED, differ + "a majority of the replicas");
                node.damage().set(source, Optional.empty());
            }
            case DISPUTED -> node.damage().set(source,
                    Optional.of(new Finding(raft.group(), StoreDamage.Kind.DISPUTED, differ + "another replica")));
            case UNKNOWN -> LOG.info("too few replicas of group {} have a digest of entry {}", raft.group(), index);
        }
    }

    /** Deletes what was set aside once its successor has caught up, or its room is needed and two other copies are verified. */
    void releaseSetAside() throws IOException {
        node.setAside().forgetDeleted();
        for (int group : node.setAside().awaitingSuccessor()) {
            Optional<Replica> successor = node.replica(group).filter(replica -> !replica.machine().isDamaged());
            if (successor.isPresent() && (hasCaughtUp(successor.get().raft())
                    || node.room().level() != DiskCapacity.Level.AMPLE && areTwoCopiesVerified(successor.get().raft()))) {
                node.setAside().drop(group);
            }
        }
    }

    /** A joiner is in a configuration only after it has caught up. Older ones in its log name the voter before it. */
    private boolean hasCaughtUp(RaftGroup raft) {
        RaftStatus status = raft.status();
        return raft.isConfirmed() && raft.integrity().isVoter()
                && status.lastLogIndex() - status.appliedIndex() <= KeeperPlan.MAX_TARGET_LAG_ENTRIES;
    }

    /** A digest reads all rows with their checksums. A joiner without room knows its leader, but perhaps no other voter. */
    private boolean areTwoCopiesVerified(RaftGroup raft) {
        RaftPeer leader = raft.status().leader();
        if (leader == null || !store.formatLevel().hasReached(FormatLevel.INTEGRITY)) {
            return false;
        }
        List<RaftPeer> voters = raft.integrity().votersOf(leader).toCompletableFuture().join();
        Predicate<List<String>> twoAgree = known -> known.stream().anyMatch(one -> Collections.frequency(known, one) > 1);
        return voters.stream().filter(voter -> !voter.equals(node.self())).count() > 1
                && twoAgree.test(digests(raft, voters, requestDigest(raft.group()), twoAgree));
    }

    /** Asks the other voters until all have answered for good, or their digests are enough. */
    private List<String> digests(RaftGroup raft, List<RaftPeer> voters, long index, Predicate<List<String>> enough) {
        List<RaftPeer> open = new ArrayList<>(voters);
        open.remove(node.self());
        Map<RaftPeer, Integer> failures = new HashMap<>();
        List<String> digests = new ArrayList<>();
        for (long beginNanos = System.nanoTime(); System.nanoTime() - beginNanos < MAX_WAIT_FOR_DIGESTS_NANOS; ) {
            for (RaftPeer voter : List.copyOf(open)) {
                String answer = raft.integrity().ask(voter, RowDigests.question(index)).exceptionally(failure -> {
                    LOG.debug("{} tells no digest: {}", voter.address(), Failures.cause(failure).toString());
                    return failures.merge(voter, 1, Integer::sum) < MAX_FAILED_QUESTIONS ? RowDigests.PENDING : RowDigests.NONE;
                }).toCompletableFuture().join();
                if (!answer.equals(RowDigests.PENDING)) {
                    open.remove(voter);
                }
                if (RowDigests.isDigest(answer)) {
                    digests.add(answer);
                }
            }
            if (open.isEmpty() || enough.test(digests)) {
                break;
            }
            pause(ASK_AGAIN_NANOS);
        }
        return digests;
    }

    private LongConsumer pace() {
        long[] owedNanos = {0};
        return bytes -> {
            node.damage().scrubbed(bytes);
            owedNanos[0] += (long) (bytes * 1e9 / bytesPerSecond);
            if (owedNanos[0] >= MIN_PAUSE_NANOS) {
                pause(owedNanos[0]);
                owedNanos[0] = 0;
            }
        };
    }

    private void pause(long nanos) {
        LockSupport.parkNanos(nanos);
        if (node.isClosed()) {
            throw new CancellationException("the store is closed");
        }
    }
}
