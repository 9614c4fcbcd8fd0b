package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowResponse;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import io.lazuli.storage.store.raft.transport.RaftTransport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets a replica stand for election as soon as its leader's process has ended, without waiting for the election time-out. */
final class Candidacy {

    private static final Logger log = LoggerFactory.getLogger(Candidacy.class);
    /** So much later than the one before it a voter stands for election after the leader's end, unless it hears of another. */
    private static final long ELECTION_TURN_MILLIS = 150;
    /** What an election may take on a busy machine. */
    private static final long ELECTION_MILLIS = 600;
    /** A leader's end is heard of again and again; it is acted upon so often. */
    private static final long STAND_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final int group;
    private final NodeImpl node;
    private final GroupMachine machine;
    private final Voters voters;
    private final RaftTransport transport;
    private final BooleanSupplier closed;
    private long stoodNanos = System.nanoTime() - STAND_AGAIN_NANOS;

    /** @param closed whether the replica is */
    Candidacy(int group, NodeImpl node, GroupMachine machine, Voters voters, RaftTransport transport, BooleanSupplier closed) {
        this.group = group;
        this.node = node;
        this.machine = machine;
        this.voters = voters;
        this.transport = transport;
        this.closed = closed;
    }

    /**
     * The process at this address has ended. If it led this group, the voters stand for election one after the other. The
     * last of them has its turn soon enough, so it does not matter whose log is too short to win.
     */
    void ended(Endpoint peer) {
        PeerId leader = node.getLeaderId();
        if (leader == null || !leader.getEndpoint().equals(peer) || machine.leadingTerm() != GroupMachine.NOT_LEADING) {
            return;
        }
        synchronized (this) {
            if (System.nanoTime() - stoodNanos < STAND_AGAIN_NANOS) {
                return;
            }
            stoodNanos = System.nanoTime();
        }
        List<PeerId> successors = new ArrayList<>(voters.newest());
        successors.remove(leader);
        successors.sort(Comparator.comparing(PeerId::toString));
        int own = successors.indexOf(node.getServerId());
        if (own >= 0) {
            int turn = Math.floorMod(own - group, successors.size());
            transport.afterMillis(turn * ELECTION_TURN_MILLIS, () -> standAfter(leader, true));
        }
    }

    /**
     * Somebody else may stand already, which this replica knows by having no leader any more: then it waits once for the
     * outcome.
     */
    private void standAfter(PeerId ended, boolean mayWait) {
        PeerId leader = node.getLeaderId();
        boolean unled = leader == null || leader.isEmpty();
        if (!unled && !leader.equals(ended) || machine.leadingTerm() != GroupMachine.NOT_LEADING || closed.getAsBoolean()) {
            return;
        }
        if (unled && mayWait) {
            transport.afterMillis(ELECTION_MILLIS, () -> standAfter(ended, false));
            return;
        }
        log.info("group {}: its leader {} has ended; this replica stands for election", group, ended);
        long term = stand(machine.term());
        if (term > 0) {
            stand(term);
        }
    }

    /**
     * As if the former leader had asked this replica to take over, which skips the vote whether there is a need.
     *
     * @return the newer term if there is one, else 0
     */
    private long stand(long term) {
        TimeoutNowRequest request = TimeoutNowRequest.newBuilder()
                .setGroupId(node.getGroupId())
                .setServerId(node.getServerId().toString())
                .setPeerId(node.getServerId().toString())
                .setTerm(term)
                .build();
        Message refusal = node.handleTimeoutNowRequest(request, new RpcRequestClosure(new Unanswered()));
        return refusal instanceof TimeoutNowResponse response && response.getTerm() > term ? response.getTerm() : 0;
    }

    /** Nobody waits for the answer to a request of one's own. */
    private static final class Unanswered implements RpcContext {

        @Override
        public void sendResponse(Object response) {}

        @Override
        public Connection getConnection() {
            return null;
        }

        @Override
        public String getRemoteAddress() {
            return "";
        }
    }
}
