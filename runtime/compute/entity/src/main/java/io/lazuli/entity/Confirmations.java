package io.lazuli.entity;

import io.lazuli.role.EntityException.Reason;
import io.lazuli.storage.journal.ClaimedRows;
import io.lazuli.support.entity.Call;
import io.lazuli.support.link.Reply;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * Holds each answer until it is proved that the shard was not replaced when its command came. The proof is a commit or
 * confirmation that began after the command. So a command that has written needs no more. For the others one confirmation is
 * under way at a time. Used by the shard's thread alone.
 */
final class Confirmations {

    /** Where a command stands among the commands and proofs of its shard. */
    record Arrival(long number, long begunProofs) {}

    private record Held(Arrival arrival, Call call, Reply.Result result) {}

    private final ClaimedRows claim;
    private final Executor actor;
    private final Queue<Held> held = new PriorityQueue<>(Comparator.comparingLong(one -> one.arrival().number()));
    private long arrivals;
    private boolean confirming;

    /** @param claim whose loss has to close the shard */
    Confirmations(ClaimedRows claim, Executor actor) {
        this.claim = claim;
        this.actor = actor;
    }

    /** To be called before the command goes to its copy. */
    Arrival arrive() {
        return new Arrival(++arrivals, claim.begunProofs());
    }

    void answer(Arrival arrival, Call call, Reply.Result result) {
        held.add(new Held(arrival, call, result));
        release();
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    void close(String why) {
        held.forEach(one -> one.call().fail(Reason.OUTCOME_UNKNOWN, why));
    }

    private void release() {
        long newestProof = claim.newestProof();
        while (!held.isEmpty() && held.peek().arrival().begunProofs() < newestProof) {
            Held proved = held.remove();
            proved.call().result().complete(proved.result());
        }
        if (!held.isEmpty() && !confirming) {
            confirming = true;
            claim.confirm().thenRunAsync(() -> {
                confirming = false;
                release();
            }, actor);
        }
    }
}
