package io.lazuli.storage.store.keeper;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.keeper.KeeperPlan.StorageMember;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import io.lazuli.storage.store.raft.RaftGroup.RaftStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * What a storage node sees of the cloud, for {@link KeeperPlan}: the cluster's members, what the board has heard, and for
 * how long voters of the groups that it leads have been away or without their replica. For the keeper's thread.
 */
final class Surroundings {

    /** A voter that was just asked to open its replica may not have told of it yet. */
    private static final long EMPTIED_NANOS = TimeUnit.SECONDS.toNanos(3);

    private record EmptyVoter(int group, RaftPeer peer) {}

    private final StoreNode node;
    private final LiveLeaderBoard board;
    private final StoreSettings settings;
    private final Clock clock;
    private final Cluster cluster;
    private final NodeCount storageNodes;
    private final Map<RaftPeer, Long> goneSinceNanos = new HashMap<>();
    private final Map<EmptyVoter, Long> emptySinceNanos = new HashMap<>();

    Surroundings(StoreNode node, LiveLeaderBoard board, StoreSettings settings, Clock clock, Cluster cluster) {
        this.node = node;
        this.board = board;
        this.settings = settings;
        this.clock = clock;
        this.cluster = cluster;
        this.storageNodes = new NodeCount(settings.repairAfterMillis() * 1_000_000);
    }

    /** Raft addresses of the storage nodes that can be reached. */
    Set<String> present() {
        Set<String> present = raftAddresses(cluster.state().getMembers());
        present.removeAll(raftAddresses(cluster.state().getUnreachable()));
        return present;
    }

    private static Set<String> raftAddresses(Iterable<Member> members) {
        Set<String> addresses = new HashSet<>();
        members.forEach(member -> MemberFacts.ofClusterRoles(member.getRoles()).raftAddress().ifPresent(addresses::add));
        return addresses;
    }

    /** The nodes at these addresses, without those that are no members. */
    List<NodeId> nodesOf(List<RaftPeer> peers) {
        List<NodeId> nodes = new ArrayList<>();
        for (Member member : cluster.state().getMembers()) {
            MemberFacts facts = MemberFacts.ofClusterRoles(member.getRoles());
            if (facts.raftAddress().map(RaftPeer::new).filter(peers::contains).isPresent()) {
                nodes.add(facts.node());
            }
        }
        return nodes;
    }

    /** @param led the groups that this node leads */
    KeeperPlan.View view(List<RaftStatus> led, Optional<GroupTable.Known> table) {
        CurrentClusterState state = cluster.state();
        Set<Member> unreachable = Set.copyOf(state.getUnreachable());
        List<StorageMember> members = new ArrayList<>();
        Set<RaftPeer> known = new HashSet<>();
        for (Member member : state.getMembers()) {
            MemberFacts facts = MemberFacts.ofClusterRoles(member.getRoles());
            facts.raftAddress().ifPresent(address -> {
                known.add(new RaftPeer(address));
                boolean reachable = member.status() == MemberStatus.up() && !unreachable.contains(member);
                if (reachable && board.keeperOf(facts.node()).isPresent()) {
                    members.add(new StorageMember(facts.node(), new RaftPeer(address), facts.faultDomain()));
                }
            });
        }
        members.sort(Comparator.comparing(StorageMember::node));
        return new KeeperPlan.View(
                node.self(), members, led, board.leaderships(), table.map(GroupTable.Known::groups), lost(led, known),
                emptied(led, members), banned(members), board.whole(), maxGroups(table), cloud(led, known));
    }

    /** This node's setting, or else the cloud's default. */
    int maxGroups(Optional<GroupTable.Known> table) {
        return settings.maxGroups().orElse(table.map(GroupTable.Known::defaultMaxGroups).orElse(StoreSettings.LEGACY_MAX_GROUPS));
    }

    private KeeperPlan.Cloud cloud(List<RaftStatus> led, Set<RaftPeer> known) {
        Set<String> present = known.stream().map(RaftPeer::address).collect(Collectors.toSet());
        Set<String> voters = voters(led).stream().map(RaftPeer::address).collect(Collectors.toSet());
        return new KeeperPlan.Cloud(
                board.replicas(), storageNodes.count(present, voters, board.plan().leaving(), clock.nanos()), board.full(),
                board.changing(), board.plan(), board.leaders());
    }

    private static Set<RaftPeer> voters(List<RaftStatus> led) {
        return led.stream().flatMap(status -> status.peers().stream()).collect(Collectors.toCollection(HashSet::new));
    }

    /** As heard, but of this node as it is. What is to hold nothing should lead nothing, either. */
    private Set<NodeId> banned(List<StorageMember> members) {
        Set<NodeId> banned = new HashSet<>(board.banned());
        if (node.leadershipBan().isImposed()) {
            banned.add(node.node());
        } else {
            banned.remove(node.node());
        }
        members.stream()
                .filter(member -> board.plan().leaving().contains(member.peer().address()))
                .forEach(member -> banned.add(member.node()));
        return banned;
    }

    /** Voters that are replaced, having been gone for so long or been given up. */
    private Set<RaftPeer> lost(List<RaftStatus> led, Set<RaftPeer> present) {
        long now = clock.nanos();
        Set<RaftPeer> gone = voters(led);
        gone.removeAll(present);
        goneSinceNanos.keySet().retainAll(gone);
        gone.forEach(peer -> goneSinceNanos.putIfAbsent(peer, now));
        Set<String> givenUp = board.plan().leaving();
        long repairAfterNanos = settings.repairAfterMillis() * 1_000_000;
        gone.removeIf(peer -> !givenUp.contains(peer.address()) && now - goneSinceNanos.get(peer) < repairAfterNanos);
        return gone;
    }

    private Map<Integer, Set<RaftPeer>> emptied(List<RaftStatus> led, List<StorageMember> members) {
        long now = clock.nanos();
        Set<EmptyVoter> empty = new HashSet<>();
        for (RaftStatus status : led) {
            for (StorageMember member : members) {
                boolean silent = status.peerLags().stream().anyMatch(lag -> lag.peer().equals(member.peer()) && !lag.alive());
                if (silent && !board.keeps(member.node(), status.group()).orElse(true)) {
                    empty.add(new EmptyVoter(status.group(), member.peer()));
                }
            }
        }
        emptySinceNanos.keySet().retainAll(empty);
        empty.forEach(voter -> emptySinceNanos.putIfAbsent(voter, now));
        return empty.stream()
                .filter(voter -> now - emptySinceNanos.get(voter) >= EMPTIED_NANOS)
                .collect(Collectors.groupingBy(EmptyVoter::group, Collectors.mapping(EmptyVoter::peer, Collectors.toSet())));
    }
}
