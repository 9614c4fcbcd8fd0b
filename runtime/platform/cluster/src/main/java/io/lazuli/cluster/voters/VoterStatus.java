package io.lazuli.cluster.voters;

import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.kernel.config.StoreWaits;
import io.lazuli.kernel.files.VoterName;
import io.lazuli.storage.store.local.GroupVoters;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Whether a storage node is a voter of its Raft groups, and whether it reaches a quorum. Pure.
 *
 * @param own the name and address that the node has now
 * @param kept the name and address that it has stored before
 * @param reaches whether it has a connection to the voter of this name
 * @param hasMet whether it ever had one; a node does not meet itself
 */
public record VoterStatus(
        String node, VoterName own, Optional<VoterName> kept, MovedAddresses moved, List<GroupVoters> groups,
        Predicate<String> reaches, Predicate<String> hasMet) {

    /**
     * Whether the replicas here have the node's present name. A node at another voter's former address must find a leader
     * first.
     */
    boolean isConfirmed() {
        boolean renamed = kept.filter(former -> !former.name().equals(own.name())).isPresent();
        return groups.stream().anyMatch(group -> group.voters().contains(own.name()) && (group.hasLeader() || !renamed));
    }

    /** Why the replicas here find no leader; empty if they have one, or can elect one. */
    Optional<String> warning() {
        List<String> former = isConfirmed() ? List.of() : formerNames();
        if (!former.isEmpty()) {
            return Optional.of(StoreWaits.moved(node, former, own.address()));
        }
        for (GroupVoters group : groups) {
            List<String> missing = group.voters().stream()
                    .filter(voter -> !voter.equals(own.name()) && !reaches.test(voter)).map(moved::addressOf).toList();
            if (!group.hasLeader() && group.voters().contains(own.name()) && 2 * missing.size() >= group.voters().size()) {
                return Optional.of(StoreWaits.majority(node, group.group(), group.voters().size(), missing));
            }
        }
        return Optional.empty();
    }

    private List<String> formerNames() {
        Predicate<String> wasOwn = kept.<Predicate<String>>map(former -> former.name()::equals).orElse(hasMet.negate());
        return groups.stream().filter(group -> !group.hasLeader()).flatMap(group -> group.voters().stream())
                .distinct().filter(wasOwn).toList();
    }

    /**
     * Where the other voters probably have their cluster ports: as far from their Raft ports as on this node. That holds for
     * nodes with equal ports, and for those of {@code lazuli up}.
     */
    public List<HostPort> likelyMembers(int clusterPort) {
        int distance = clusterPort - HostPort.parse(own.address()).port();
        return groups.stream().filter(group -> group.voters().contains(own.name())).flatMap(group -> group.voters().stream())
                .distinct().filter(voter -> !voter.equals(own.name())).map(moved::addressOf).map(HostPort::parse)
                .map(raft -> new HostPort(raft.host(), raft.port() + distance))
                .filter(member -> member.port() > 0 && member.port() <= HostPort.MAX_PORT).toList();
    }
}
