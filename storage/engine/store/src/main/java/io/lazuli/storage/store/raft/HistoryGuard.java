package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.google.protobuf.Message;
import io.lazuli.storage.store.raft.RaftIntegrity.Contradiction;
import io.lazuli.storage.store.raft.StoredLog.Position;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Keeps a leader whose log contradicts this replica's committed entries from overwriting them. Raft rules that out, unless a
 * voter has forgotten something without knowing it. Any thread may use it.
 *
 * <pre>
 * unconfirmed --a leader's log matches the last applied entry--&gt; confirmed --no leader any more--&gt; unconfirmed
 * any --a leader contradicts that entry--&gt; refusing it --it goes on leading--&gt; outvoted
 * </pre>
 */
final class HistoryGuard {

    /** A leader without a majority steps down within two election timeouts. */
    private static final int OUTVOTED_AFTER_ELECTION_TIMEOUTS = 3;
    /** A leader that was only paused for so long sends fewer requests before it steps down. */
    private static final int OUTVOTED_AFTER_REFUSALS = 20;

    private record Leader(String id, long term) {}

    private final Supplier<LogMark> mark;
    private final Position committedAtOpening;
    private final long outvotedAfterNanos;
    private volatile boolean confirmed;
    /** The last one that was let through. */
    private Leader admitted;
    private Leader refused;
    private String evidence;
    private long refusedSinceNanos;
    private int refusals;
    private boolean outvoted;

    HistoryGuard(Supplier<LogMark> mark, long electionTimeoutNanos) {
        this.mark = mark;
        this.committedAtOpening = mark.get().committed();
        this.outvotedAfterNanos = OUTVOTED_AFTER_ELECTION_TIMEOUTS * electionTimeoutNanos;
    }

    /** Why the library must not see this request, if so. */
    synchronized Optional<String> refusal(Message request, long nowNanos) {
        return switch (request) {
            case AppendEntriesRequest append -> judge(new Leader(append.getServerId(), append.getTerm()), append, nowNanos);
            case InstallSnapshotRequest install -> judge(new Leader(install.getServerId(), install.getTerm()), install, nowNanos);
            case RequestVoteRequest vote when refused != null && refused.id().equals(vote.getServerId()) -> Optional.of(evidence);
            default -> Optional.empty();
        };
    }

    private Optional<String> judge(Leader leader, Message request, long nowNanos) {
        LogMark own = mark.get();
        if (leader.term() < own.term()) {
            // A deposed leader may lack committed entries. The library tells it the newer term.
            return Optional.empty();
        }
        if (!outvoted && !leader.equals(refused)) {
            Optional<String> found = request instanceof AppendEntriesRequest append
                    ? evidence(append, own.committed())
                    : evidence(StoredSnapshot.position(((InstallSnapshotRequest) request).getMeta()), own.committed());
            if (found.isEmpty()) {
                admitted = leader;
                return found;
            }
            refuse(leader, found.get(), nowNanos);
        }
        refusals++;
        outvoted |= refusals >= OUTVOTED_AFTER_REFUSALS && nowNanos - refusedSinceNanos >= outvotedAfterNanos;
        return Optional.of(evidence);
    }

    private Optional<String> evidence(AppendEntriesRequest append, Position committed) {
        // Requests can overtake each other, so this holds only for what was committed before all of them.
        if (append.getTerm() == committedAtOpening.term() && append.getCommittedIndex() < committedAtOpening.index()) {
            return Optional.of("this replica has committed " + text(committedAtOpening) + ", but the leader of that term has"
                    + " committed only up to entry " + append.getCommittedIndex());
        }
        Optional<String> found = evidence(new Position(append.getPrevLogTerm(), append.getPrevLogIndex()), committed);
        for (int i = 0; i < append.getEntriesCount() && found.isEmpty(); i++) {
            found = evidence(new Position(append.getEntries(i).getTerm(), append.getPrevLogIndex() + 1 + i), committed);
        }
        return found;
    }

    private static Optional<String> evidence(Position theirs, Position committed) {
        return TermHistory.contradict(theirs, committed)
                ? Optional.of("this replica has committed " + text(committed) + ", but the other has " + text(theirs))
                : Optional.empty();
    }

    private static String text(Position entry) {
        return "entry " + entry.index() + " of term " + entry.term();
    }

    /** How the terms in a snapshot contradict this replica, if they do. */
    Optional<String> evidence(List<Position> terms) {
        Position committed = mark.get().committed();
        return terms.stream().flatMap(theirs -> evidence(theirs, committed).stream()).findFirst();
    }

    /** The snapshot that the present leader has sent contradicts this replica. */
    synchronized void refuseSender(String found, long nowNanos) {
        refuse(admitted, found, nowNanos);
    }

    private void refuse(Leader leader, String found, long nowNanos) {
        confirmed = false;
        refused = leader;
        evidence = found;
        refusedSinceNanos = nowNanos;
        refusals = 0;
    }

    /** The library has found its log equal to that of the leader of this term, up to that index. */
    synchronized void matched(long term, long index) {
        if (!confirmed && index >= mark.get().committed().index() && (refused == null || term > refused.term())) {
            confirm();
        }
    }

    /** This replica has committed an entry as the leader, or a leader has matched its log. */
    synchronized void confirm() {
        if (!outvoted) {
            confirmed = true;
            refused = null;
        }
    }

    /** The next leader may have another history. */
    void lostLeader() {
        confirmed = false;
    }

    boolean isConfirmed() {
        return confirmed;
    }

    synchronized Optional<Contradiction> contradiction() {
        return Optional.ofNullable(refused).map(leader -> new Contradiction(leader.id(), evidence, outvoted));
    }
}
