package io.lazuli.storage.store.local;

import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import java.util.List;

/**
 * What one replica knows of its group without any other node.
 *
 * @param voters their names; none while the replica waits to be added
 */
public record GroupVoters(int group, List<String> voters, boolean hasLeader) {

    /** Of the node's open replicas, the lowest group first; blocks. */
    public static List<GroupVoters> of(StoreNode node) {
        return node.kept().stream().sorted().flatMap(group -> node.replica(group).stream())
                .map(replica -> replica.raft().status())
                .map(status -> new GroupVoters(
                        status.group(), status.peers().stream().map(RaftPeer::address).sorted().toList(),
                                status.leader() != null))
                .toList();
    }
}
