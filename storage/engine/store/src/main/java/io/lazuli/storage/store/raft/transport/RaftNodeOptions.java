package io.lazuli.storage.store.raft.transport;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.util.Endpoint;
import java.util.List;
import java.util.function.Supplier;

/**
 * Options of one group's node that carry the transport of their host, so that the library's process-wide factory of RPC
 * clients needs no registry, and several hosts can live in one process.
 */
public final class RaftNodeOptions extends NodeOptions {

    private final RaftTransport transport;
    private volatile ReplicatorGroup replicators;
    private volatile Supplier<List<PeerId>> peers = List::of;

    public RaftNodeOptions(RaftTransport transport) {
        this.transport = transport;
    }

    /** @param peers the group's voters as this node knows them now; may take the node's lock */
    public void setPeers(Supplier<List<PeerId>> peers) {
        this.peers = peers;
    }

    /** The group has a connection again: replication that found none starts now. */
    void connected(Endpoint endpoint) {
        for (PeerId peer : peers.get()) {
            if (peer.getEndpoint().equals(endpoint)) {
                replicators.checkReplicator(peer, true);
            }
        }
    }

    RaftTransport transport() {
        return transport;
    }

    void attach(ReplicatorGroup group) {
        this.replicators = group;
    }

    /** What the leader replicates with; null until the node is initialised. */
    public ReplicatorGroup replicators() {
        return replicators;
    }
}
