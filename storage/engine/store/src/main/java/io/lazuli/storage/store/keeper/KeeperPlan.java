package io.lazuli.storage.store.keeper;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.store.GroupRow;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.StoreStatus;
import io.lazuli.storage.store.raft.RaftGroup.PeerLag;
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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what a storage node has to do for the groups that it leads. Pure: from what is seen to the next steps, so that
 * deciding again after a crash, a lost message or a change of leader yields what is still to be done.
 */
public final class KeeperPlan {

    /** A voter that lags by more is no target for a leadership. */
    public static final long MAX_TARGET_LAG_ENTRIES = 64;

    /** A storage member of the cluster that is up, reachable and has been heard of. */
    record StorageMember(NodeId node, RaftPeer peer, String faultDomain) {}

    /**
     * The cloud around the groups that this node leads, as heard.
     *
     * @param replicas of all groups
     * @param storageNodes how many there are; one that is away counts until it is replaced, one that is to leave does not
     * @param full nodes whose disk is
     * @param changing groups whose voters are being changed
     * @param leaders by group
     */
    record Cloud(Map<Integer, LeaderBoard.Replicas> replicas, int storageNodes, Set<NodeId> full, Set<Integer> changing,
            CloudPlan plan, Map<Integer, NodeId> leaders) {}

    /**
     * @param members by node id
     * @param led the groups that this node leads
     * @param leaderships how many groups each node leads, as heard
     * @param groups the group table, if this node leads group 0 and has read it; without group 0
     * @param lost peers whose nodes have been gone for so long that they are replaced
     * @param emptied by group, voters whose nodes are here and have had no replica of it for a while: their disks were replaced
     * @param banned nodes that should lead nothing, this one included if it is one
     * @param whole what nodes say of the bytes beside the rows: by node and group, the nodes of whose bytes it has all
     */
    record View(
            RaftPeer self, List<StorageMember> members, List<RaftStatus> led, SortedMap<NodeId, Integer> leaderships,
            Optional<Map<Integer, GroupRow>> groups, Set<RaftPeer> lost, Map<Integer, Set<RaftPeer>> emptied, Set<NodeId> banned,
            Map<NodeId, Map<Integer, Set<NodeId>>> whole, int maxGroups, Cloud cloud) {

        private boolean isBanned(RaftPeer peer) {
            return members.stream().anyMatch(member -> member.peer().equals(peer) && banned.contains(member.node()));
        }

        Optional<StorageMember> memberAt(RaftPeer peer) {
            return members.stream().filter(member -> member.peer().address().equals(peer.address())).findFirst();
        }

        private Set<NodeId> nodesAt(List<RaftPeer> peers) {
            return peers.stream().flatMap(peer -> memberAt(peer).stream()).map(StorageMember::node).collect(Collectors.toSet());
        }

        private Set<NodeId> leaving() {
            return members.stream().filter(member -> cloud.plan().leaving().contains(member.peer().address()))
                    .map(StorageMember::node).collect(Collectors.toSet());
        }

        private int wanted(int group) {
            return StoreStatus.wantedReplicas(group, cloud.storageNodes());
        }
    }

    /** @param lacking voters of the group of which one has to get all bytes before {@code lost} is replaced */
    record Waiting(int group, RaftPeer lost, List<RaftPeer> lacking) {}

    sealed interface Step {
        int group();
    }

    /** Have {@code target} open an empty replica, then make it a voter. */
    record AddReplica(int group, StorageMember target) implements Step {}

    record RemoveReplica(int group, RaftPeer peer) implements Step {}

    /** Write the new group down. */
    record CreateGroup(int group, List<RaftPeer> initialPeers) implements Step {}

    /** Have every initial peer open its replica, then write down that they have. */
    record OpenGroup(GroupRow row) implements Step {

        @Override
        public int group() {
            return row.group();
        }
    }

    /** Write down that a group is open because it has a leader, which replaces an initial peer that has not opened. */
    record MarkOpen(GroupRow opened) implements Step {
        @Override
        public int group() {
            return opened.group();
        }
    }

    record MoveLeadership(int group, RaftPeer target) implements Step {}

    private KeeperPlan() {}

    /** At most one step for each group. */
    static List<Step> replicaSteps(View view) {
        List<Step> steps = new ArrayList<>();
        view.led().forEach(status -> replicaStep(view, status).ifPresent(steps::add));
        view.groups().ifPresent(groups -> steps.addAll(groupSteps(view, groups)));
        return steps;
    }

    /** Replacements that are due and wait for bytes. */
    static List<Waiting> waiting(View view) {
        List<Waiting> waiting = new ArrayList<>();
        for (RaftStatus status : view.led()) {
            List<RaftPeer> lacking = lacking(view, status);
            if (status.peers().size() == view.wanted(status.group()) && !lacking.isEmpty()) {
                lost(view, status).ifPresent(lost -> waiting.add(new Waiting(status.group(), lost, lacking)));
            }
        }
        return waiting;
    }

    /**
     * All leaderships of a node that should lead nothing, each to a node that may lead and has caught up. Where there is none
     * the group stays: a leader that should not lead is better than no leader.
     */
    static List<Step> handOverSteps(View view) {
        if (!view.isBanned(view.self())) {
            return List.of();
        }
        return view.led().stream().flatMap(status -> handOver(view, status).stream()).toList();
    }

    private static Optional<Step> handOver(View view, RaftStatus status) {
        return successors(view, status)
                .min(Comparator.comparingInt(member -> view.leaderships().getOrDefault(member.node(), 0)))
                .map(member -> new MoveLeadership(status.group(), member.peer()));
    }

    /** A leadership that some other node should have, if leaderships are uneven. Group 0 is the last choice. */
    static Optional<MoveLeadership> leadershipStep(View view) {
        Map<NodeId, Integer> candidates = new HashMap<>();
        candidates(view).forEach(member -> candidates.put(member.node(), view.leaderships().getOrDefault(member.node(), 0)));
        Set<NodeId> targets = new LeadershipSpread(candidates, view.cloud().leaders(), voters(view))
                .targets(view.led().stream().map(RaftStatus::group).toList());
        return view.led().stream()
                .sorted(Comparator.comparingInt(RaftStatus::group).reversed())
                .flatMap(status -> successors(view, status)
                        .filter(member -> targets.contains(member.node()))
                        .min(Comparator.comparingInt(member -> view.leaderships().getOrDefault(member.node(), 0)))
                        .map(member -> new MoveLeadership(status.group(), member.peer()))
                        .stream())
                .findFirst();
    }

    private static Stream<StorageMember> successors(View view, RaftStatus status) {
        return candidates(view).filter(member -> caughtUp(status, member.peer()));
    }

    /** The other nodes that may lead. */
    private static Stream<StorageMember> candidates(View view) {
        return view.members().stream()
                .filter(member -> !member.peer().equals(view.self()))
                .filter(member -> !view.banned().contains(member.node()));
    }

    private static boolean caughtUp(RaftStatus status, RaftPeer peer) {
        return status.peerLags().stream().anyMatch(
                (PeerLag lag) -> lag.peer().equals(peer) && lag.alive() && lag.lagEntries() <= MAX_TARGET_LAG_ENTRIES);
    }

    private static Optional<Step> replicaStep(View view, RaftStatus status) {
        List<RaftPeer> voters = status.peers();
        // Without its replica it has forgotten what it acknowledged and whom it voted for: it may only come back as a new voter.
        Optional<RaftPeer> emptied = voters.stream().filter(view.emptied().getOrDefault(status.group(), Set.of())::contains)
                .findFirst();
        if (emptied.isPresent()) {
            return Optional.of(new RemoveReplica(status.group(), emptied.get()));
        }
        int wanted = view.wanted(status.group());
        Optional<RaftPeer> lost = lost(view, status);
        if (lost.isPresent() && voters.size() > wanted) {
            return Optional.of(new RemoveReplica(status.group(), lost.get()));
        }
        if (voters.size() < wanted || lost.isPresent() && lacking(view, status).isEmpty()) {
            return choose(view, spread(view), status.group())
                    .<Step>map(target -> new AddReplica(status.group(), target))
                    .or(() -> dispensableStep(view, status));
        }
        if (lost.isPresent()) {
            return Optional.empty();
        }
        if (voters.size() > wanted) {
            return awayStep(view, status).or(() -> surplusStep(view, status));
        }
        return moveStep(view, status).or(() -> dispensableStep(view, status));
    }

    /** Removes a voter that leaves, where no node could take its place and fewer copies were accepted. */
    private static Optional<Step> dispensableStep(View view, RaftStatus status) {
        return status.peers().stream()
                .filter(voter -> view.cloud().plan().dispensable().contains(voter.address()))
                .filter(voter -> choose(view, spread(view), status.group()).isEmpty() && othersHaveAll(view, status, voter))
                .findFirst()
                .flatMap(voter -> remove(view, status, voter));
    }

    /** What the cloud's plan wants of this group, unless one of its replicas is away or behind. */
    private static Optional<Step> moveStep(View view, RaftStatus status) {
        return view.cloud().plan().move()
                .filter(move ->
                        move.group() == status.group() && status.peers().stream().allMatch(voter -> caughtUp(status, voter)))
                .flatMap(move -> view.members().stream().filter(member -> member.node().equals(move.node())).findFirst())
                .filter(target -> status.peers().stream().noneMatch(voter -> voter.address().equals(target.peer().address())))
                .map(target -> new AddReplica(status.group(), target));
    }

    /**
     * Removes a voter that is away, be it for a moment, from a group that has more than it should: with four voters of which
     * one is away, one more failure would stop the group. Not before all others have all rows and one of them all their
     * bytes.
     */
    private static Optional<Step> awayStep(View view, RaftStatus status) {
        return status.peers().stream()
                .filter(voter -> view.memberAt(voter).isEmpty() && !caughtUp(status, voter))
                .filter(voter -> status.peers().stream().allMatch(other -> other.equals(voter) || caughtUp(status, other)))
                .filter(voter -> lacking(view, status).isEmpty())
                .findFirst()
                .map(voter -> new RemoveReplica(status.group(), voter));
    }

    /**
     * Removes the voter that the group can do without best, once all others have all rows and bytes. The leader hands over
     * first.
     */
    private static Optional<Step> surplusStep(View view, RaftStatus status) {
        List<NodeId> surplus = spread(view).surplus(status.group());
        Optional<RaftPeer> removed = status.peers().stream()
                .filter(voter -> view.memberAt(voter).map(StorageMember::node).filter(surplus::contains).isPresent())
                .filter(voter -> othersHaveAll(view, status, voter))
                .min(Comparator.<RaftPeer, Boolean>comparing(view.self()::equals).thenComparing(RaftPeer::address));
        return removed.flatMap(voter -> remove(view, status, voter));
    }

    private static Optional<Step> remove(View view, RaftStatus status, RaftPeer voter) {
        return voter.equals(view.self()) ? handOver(view, status) : Optional.of(new RemoveReplica(status.group(), voter));
    }

    private static boolean othersHaveAll(View view, RaftStatus status, RaftPeer removed) {
        Set<NodeId> present = view.nodesAt(status.peers());
        return status.peers().stream().filter(voter -> !voter.equals(removed)).allMatch(voter -> {
            Optional<NodeId> node = view.memberAt(voter).map(StorageMember::node);
            Set<NodeId> has = node.map(known -> view.whole().getOrDefault(known, Map.of()).get(status.group())).orElse(null);
            return has != null && caughtUp(status, voter)
                    && present.stream().allMatch(other -> other.equals(node.get()) || has.contains(other));
        });
    }

    /**
     * Whether every group has as many replicas as it should have, all on nodes that are there. Only the leader of group 0 can
     * tell.
     */
    static boolean isComplete(View view) {
        Set<NodeId> present = view.members().stream().map(StorageMember::node).collect(Collectors.toSet());
        Map<Integer, Set<NodeId>> voters = voters(view);
        return view.groups().isPresent() && view.lost().isEmpty() && view.emptied().isEmpty() && view.cloud().changing().isEmpty()
                && view.groups().get().values().stream().allMatch(GroupRow::open)
                && Stream.concat(Stream.of(0), view.groups().get().keySet().stream()).allMatch(group -> {
                    Set<NodeId> nodes = voters.getOrDefault(group, Set.of());
                    return nodes.size() == view.wanted(group) && present.containsAll(nodes);
                });
    }

    /**
     * The replica that should be added next so that they are spread better, for the leader of group 0 while all groups are
     * complete.
     */
    static Optional<CloudPlan.NewReplica> nextMove(View view) {
        return spread(view).next(view.cloud().full()).map(move -> new CloudPlan.NewReplica(move.group(), move.to()));
    }

    private static ReplicaSpread spread(View view) {
        return spread(view, voters(view));
    }

    private static ReplicaSpread spread(View view, Map<Integer, Set<NodeId>> voters) {
        return new ReplicaSpread(
                view.members().stream()
                        .collect(Collectors.toMap(StorageMember::node, StorageMember::faultDomain, (a, b) -> b, TreeMap::new)),
                voters, view.leaving());
    }

    /** As heard, but of the groups that this node leads as they are. A voter whose node is unknown is left out. */
    private static Map<Integer, Set<NodeId>> voters(View view) {
        Map<Integer, Set<NodeId>> voters = new TreeMap<>();
        view.cloud().replicas().forEach((group, replicas) -> voters.put(group, Set.copyOf(replicas.nodes())));
        view.led().forEach(status -> voters.put(status.group(), view.nodesAt(status.peers())));
        return voters;
    }

    private static Optional<RaftPeer> lost(View view, RaftStatus status) {
        return status.peers().stream().filter(view.lost()::contains).findFirst();
    }

    /**
     * The voters that are left, if none of them has said that it has all bytes of the others; empty if one has. Until then
     * nobody is replaced, or one replacement after the other would leave voters none of which ever had all. One is enough:
     * from it the newcomer gets everything that is left, and to wait for a voter that cannot become whole, because its disk
     * is full, would only keep the copies few.
     */
    private static List<RaftPeer> lacking(View view, RaftStatus status) {
        Map<RaftPeer, NodeId> nodes = view.members().stream().collect(Collectors.toMap(StorageMember::peer, StorageMember::node));
        List<RaftPeer> left = status.peers().stream().filter(voter -> !view.lost().contains(voter)).toList();
        boolean oneHasAll = left.stream().filter(nodes::containsKey).anyMatch(voter -> {
            Set<NodeId> has = view.whole().getOrDefault(nodes.get(voter), Map.of()).get(status.group());
            return has != null && left.stream()
                    .filter(other -> !other.equals(voter) && nodes.containsKey(other))
                    .allMatch(other -> has.contains(nodes.get(other)));
        });
        return oneHasAll ? List.of() : left;
    }

    private static List<Step> groupSteps(View view, Map<Integer, GroupRow> groups) {
        List<Step> steps = new ArrayList<>();
        Map<Integer, Set<NodeId>> spread = voters(view);
        for (GroupRow row : groups.values()) {
            if (!row.open()) {
                steps.add(view.cloud().leaders().containsKey(row.group()) ? new MarkOpen(row.opened()) : new OpenGroup(row));
            }
            spread.computeIfAbsent(row.group(), unheard -> view.nodesAt(row.initialPeers()));
        }
        int wanted = StoreStatus.wantedGroups(view.maxGroups(), view.members().size() - view.leaving().size());
        for (int group = 1; group < wanted; group++) {
            if (groups.containsKey(group)) {
                continue;
            }
            List<RaftPeer> peers = new ArrayList<>();
            Set<NodeId> voters = new HashSet<>();
            spread.put(group, voters);
            for (int i = 0; i < view.wanted(group); i++) {
                choose(view, spread(view, spread), group).ifPresent(member -> {
                    peers.add(member.peer());
                    voters.add(member.node());
                });
            }
            steps.add(new CreateGroup(group, peers));
        }
        return steps;
    }

    /**
     * A member without a replica of the group, by how well it fits; where they are alike, groups begin their search at
     * different members. One with a full disk is the last choice.
     */
    private static Optional<StorageMember> choose(View view, ReplicaSpread spread, int group) {
        List<StorageMember> members = view.members();
        int first = members.isEmpty() ? 0 : group % members.size();
        List<NodeId> order = Stream.concat(members.stream().skip(first), members.stream().limit(first)).map(StorageMember::node)
                .toList();
        return spread.newVoters(group, order).stream().min(Comparator.comparing(view.cloud().full()::contains))
                .flatMap(node -> members.stream().filter(member -> member.node().equals(node)).findFirst());
    }
}
