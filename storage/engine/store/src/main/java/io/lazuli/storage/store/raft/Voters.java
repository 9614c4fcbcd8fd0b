package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import io.lazuli.kernel.Failures;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import io.lazuli.storage.store.raft.transport.RaftTransport;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The group's voters as this replica knows them, and the changes of them that it begins as the leader. Any thread. */
final class Voters {

    private final int group;
    private final NodeImpl node;
    private final GroupMachine machine;
    private final RaftTransport transport;
    /** The last change that was begun here, null before the first. */
    private volatile Change change;
    /** The last one that this replica has begun to add. It is in no configuration while it catches up. */
    private volatile PeerId joiner;

    /** @param term in which this replica led when it began the change; only in it can the change be done by this replica */
    private record Change(long term, Configuration former, CompletableFuture<Void> changed) {

        boolean isDone() {
            return changed.isDone() && !changed.isCompletedExceptionally();
        }
    }

    Voters(int group, NodeImpl node, GroupMachine machine, RaftTransport transport) {
        this.group = group;
        this.node = node;
        this.machine = machine;
        this.transport = transport;
    }

    /** Of the newest configuration. */
    List<PeerId> newest() {
        Configuration newest = node.getCurrentConf();
        return newest == null ? List.of() : newest.listPeers();
    }

    /**
     * What others are told, see {@link RaftGroup.RaftStatus}.
     *
     * @param leadingTerm as of {@link GroupMachine#leadingTerm}
     */
    List<PeerId> told(long leadingTerm) {
        // In this order: what is read before a change has begun are its former voters.
        Configuration newest = node.getCurrentConf();
        Change last = change;
        Configuration told = last != null && last.term() == leadingTerm && !last.isDone() ? last.former() : newest;
        return told == null ? List.of() : told.listPeers();
    }

    /** Those to whom this replica may be sending entries. */
    List<PeerId> withJoiner() {
        return Stream.concat(newest().stream(), Stream.ofNullable(joiner)).toList();
    }

    /** The voter at this address with its incarnation, if there is one. */
    PeerId at(RaftPeer peer) {
        PeerId anywhere = peerId(peer);
        return newest().stream().filter(voter -> voter.getEndpoint().equals(anywhere.getEndpoint())).findFirst().orElse(anywhere);
    }

    static PeerId peerId(RaftPeer peer) {
        PeerId id = new PeerId();
        if (!id.parse(peer.address())) {
            throw new IllegalArgumentException("not host:port: " + peer.address());
        }
        return id;
    }

    static RaftPeer peer(PeerId id) {
        return new RaftPeer(id.getEndpoint().toString());
    }

    /** See {@link RaftGroup#addPeer(RaftPeer, int)}. */
    CompletionStage<Void> add(RaftPeer peer, int incarnation) {
        return change("add " + peer.address(), done -> {
            if (newest().contains(at(peer))) {
                throw new IllegalArgumentException("it is one already");
            }
            PeerId joiner = new PeerId(peerId(peer).getEndpoint(), incarnation);
            this.joiner = joiner;
            // The library gives a joiner up at once to which there is no connection.
            transport.reach(joiner.getEndpoint())
                    .thenRunAsync(() -> node.addPeer(joiner, done), transport.workers())
                    .exceptionally(problem -> {
                        done.run(new Status(RaftError.EINTERNAL, "%s", Failures.cause(problem).getMessage()));
                        return null;
                    });
        });
    }

    CompletionStage<Void> remove(RaftPeer peer) {
        return change("remove " + peer.address(), done -> node.removePeer(at(peer), done));
    }

    private CompletionStage<Void> change(String what, Consumer<Closure> request) {
        long term = machine.leadingTerm();
        if (term == GroupMachine.NOT_LEADING) {
            return CompletableFuture.failedFuture(new NotLeaderException(group));
        }
        CompletableFuture<Void> changed = new CompletableFuture<>();
        synchronized (this) {
            if (change != null && change.term() == term && !change.changed().isDone()) {
                return CompletableFuture.failedFuture(
                        new RaftException("group " + group + ": its voters are being changed already"));
            }
            change = new Change(term, node.getCurrentConf(), changed);
        }
        try {
            request.accept(status -> {
                if (status.isOk()) {
                    changed.complete(null);
                } else {
                    changed.completeExceptionally(new RaftException("group " + group + ": cannot " + what + ": " + status));
                }
            });
        } catch (IllegalArgumentException | IllegalStateException e) {
            changed.completeExceptionally(new RaftException("group " + group + ": cannot " + what + ": " + e.getMessage()));
        }
        return changed;
    }
}
