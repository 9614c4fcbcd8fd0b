package io.lazuli.storage.store.keeper;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.store.GroupRow;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.StoreStatus;
import io.lazuli.storage.store.keeper.KeeperPlan.AddReplica;
import io.lazuli.storage.store.keeper.KeeperPlan.MoveLeadership;
import io.lazuli.storage.store.keeper.KeeperPlan.RemoveReplica;
import io.lazuli.storage.store.keeper.KeeperPlan.StorageMember;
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
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Nodes that do what {@link KeeperPlan} says, in steps that take random time, and that hear of each other late. */
final class SimulatedCloud {

    private static final long TICK_NANOS = 300_000_000L;
    /** How many ticks old is what nodes know of each other. */
    private static final int NEWS_TICKS = 4;
    private static final int MAX_CHANGE_TICKS = 12;
    private static final int MAX_FETCH_TICKS = 20;

    private final Random random;
    private final SortedMap<NodeId, String> domains = new TreeMap<>();
    private final SortedMap<Integer, Group> groups = new TreeMap<>();
    private final MovePace pace = new MovePace();
    private final Map<NodeId, LeadershipPace> leadershipPaces = new HashMap<>();
    private final Set<NodeId> leaving = new HashSet<>();
    private Map<Integer, LeaderBoard.Replicas> heardReplicas = Map.of();
    private Set<Integer> heardChanging = Set.of();
    private CloudPlan plan = CloudPlan.NONE;
    private CloudPlan heardPlan = CloudPlan.NONE;
    private Map<Integer, NodeId> heardLeaders = Map.of();
    private OptionalInt maxGroups = OptionalInt.empty();
    private long tick;

    private static final class Group {
        private final SortedMap<NodeId, Long> completeAtTick = new TreeMap<>();
        private NodeId leader;
        private KeeperPlan.Step change;
        private long changedAtTick;
    }

    SimulatedCloud(Random random) {
        this.random = random;
    }

    void join(NodeId node, String domain) {
        domains.put(node, domain);
    }

    /** Without this call the cloud has only the groups that were placed. */
    void createGroupsUpTo(int limit) {
        maxGroups = OptionalInt.of(limit);
    }

    Map<Integer, NodeId> leaders() {
        return groups.keySet().stream().collect(Collectors.toMap(group -> group, group -> groups.get(group).leader));
    }

    /** Gives each group any of its voters as leader, as a restart of the cloud does. */
    void electAll() {
        groups.forEach((number, group) -> group.leader = List.copyOf(voters(number)).get(random.nextInt(voters(number).size())));
    }

    void leave(NodeId node) {
        leaving.add(node);
    }

    boolean isLeaving(NodeId node) {
        return leaving.contains(node);
    }

    void place(int group, Set<NodeId> voters) {
        Group placed = new Group();
        voters.forEach(voter -> placed.completeAtTick.put(voter, 0L));
        placed.leader = placed.completeAtTick.firstKey();
        groups.put(group, placed);
    }

    SortedMap<NodeId, String> domains() {
        return domains;
    }

    int wanted(int group) {
        return Math.min(StoreStatus.wantedReplicas(group, storageNodes()), storageNodes());
    }

    Set<NodeId> voters(int group) {
        return groups.get(group).completeAtTick.keySet();
    }

    /** Voters that have all rows and bytes. */
    long copies(int group) {
        return groups.get(group).completeAtTick.values().stream().filter(at -> at <= tick).count();
    }

    int load(NodeId node) {
        return (int) groups.values().stream().filter(group -> group.completeAtTick.containsKey(node)).count();
    }

    /** Groups that have a replica more than they want, or are getting one. */
    long moving() {
        return groups.entrySet().stream().filter(entry -> {
            Group group = entry.getValue();
            int voters = group.completeAtTick.size() + (group.change instanceof AddReplica ? 1 : 0);
            return voters > wanted(entry.getKey());
        }).count();
    }

    /** @return whether anything was begun or is under way */
    boolean tick() {
        tick++;
        groups.values().forEach(this::endChange);
        if (tick % NEWS_TICKS == 0) {
            heardReplicas = groups.keySet().stream().collect(Collectors.toMap(group -> group, this::replicas));
            heardChanging = changing();
            heardPlan = plan;
            heardLeaders = leaders();
        }
        boolean busy = !changing().isEmpty();
        List<NodeId> nodes = new ArrayList<>(domains.keySet());
        for (NodeId node : nodes) {
            busy |= act(node);
        }
        return busy;
    }

    private boolean act(NodeId node) {
        List<RaftStatus> led = groups.entrySet().stream().filter(group -> group.getValue().leader.equals(node))
                .map(group -> status(group.getKey(), group.getValue())).toList();
        if (led.isEmpty()) {
            return false;
        }
        boolean leadsFirst = groups.get(0).leader.equals(node);
        KeeperPlan.View view = view(node, led, leadsFirst);
        List<KeeperPlan.Step> steps = new ArrayList<>(KeeperPlan.replicaSteps(view));
        Optional<KeeperPlan.MoveLeadership> handOver = KeeperPlan.leadershipStep(view);
        LeadershipPace leadershipPace = leadershipPaces.computeIfAbsent(node, first -> new LeadershipPace(0));
        if (leadershipPace.isDue(handOver.isPresent(), tick * TICK_NANOS)) {
            leadershipPace.moved(tick * TICK_NANOS);
            steps.add(handOver.orElseThrow());
        }
        boolean busy = handOver.isPresent();
        for (KeeperPlan.Step step : steps) {
            Group group = groups.get(step.group());
            if (step instanceof KeeperPlan.CreateGroup create) {
                place(step.group(),
                        create.initialPeers().stream().map(peer -> new NodeId(peer.address())).collect(Collectors.toSet()));
                busy = true;
            } else if (group.change == null) {
                group.change = step;
                group.changedAtTick = tick + random.nextInt(MAX_CHANGE_TICKS);
                busy = true;
            }
        }
        if (leadsFirst) {
            boolean complete = KeeperPlan.isComplete(view);
            Optional<CloudPlan.NewReplica> next = complete ? KeeperPlan.nextMove(view) : Optional.empty();
            plan = new CloudPlan(1, addresses(leaving), Set.of(), pace.order(complete, next, tick * TICK_NANOS));
            busy |= next.isPresent();
        }
        return busy;
    }

    private void endChange(Group group) {
        if (group.change == null || group.changedAtTick > tick) {
            return;
        }
        switch (group.change) {
            case AddReplica add -> group.completeAtTick.put(add.target().node(), tick + random.nextInt(MAX_FETCH_TICKS));
            case RemoveReplica remove -> group.completeAtTick.remove(new NodeId(remove.peer().address()));
            case MoveLeadership move -> group.leader = new NodeId(move.target().address());
            default -> throw new AssertionError("unexpected: " + group.change);
        }
        group.change = null;
    }

    private int storageNodes() {
        return (int) domains.keySet().stream().filter(node -> !leaving.contains(node)).count();
    }

    private Set<Integer> changing() {
        return groups.entrySet().stream().filter(group -> group.getValue().change != null).map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private LeaderBoard.Replicas replicas(int group) {
        Set<NodeId> voters = voters(group);
        return new LeaderBoard.Replicas(group, 1, voters.size(), List.copyOf(voters));
    }

    private KeeperPlan.View view(NodeId node, List<RaftStatus> led, boolean leadsFirst) {
        List<StorageMember> members = domains.entrySet().stream()
                .map(member -> new StorageMember(member.getKey(), peer(member.getKey()), member.getValue()))
                .sorted(Comparator.comparing(StorageMember::node)).toList();
        Map<Integer, GroupRow> rows = groups.keySet().stream().filter(group -> group > 0)
                .collect(Collectors.toMap(group -> group, group -> new GroupRow(group, true, List.of())));
        SortedMap<NodeId, Integer> leaderships = new TreeMap<>();
        heardLeaders.values().forEach(leader -> leaderships.merge(leader, 1, Integer::sum));
        Map<NodeId, Map<Integer, Set<NodeId>>> whole = new HashMap<>();
        groups.forEach((number, group) -> group.completeAtTick.forEach((voter, at) -> {
            if (at <= tick) {
                whole.computeIfAbsent(voter, key -> new HashMap<>()).put(number, domains.keySet());
            }
        }));
        Set<Integer> changing = new HashSet<>(heardChanging);
        led.stream().map(RaftStatus::group).filter(changing()::contains).forEach(changing::add);
        CloudPlan known = leadsFirst ? new CloudPlan(1, addresses(leaving), Set.of(), plan.move()) : heardPlan;
        return new KeeperPlan.View(
                peer(node), members, led, leaderships, leadsFirst ? Optional.of(rows) : Optional.empty(), Set.of(), Map.of(),
                leaving, whole, maxGroups.orElse(groups.size()),
                new KeeperPlan.Cloud(heardReplicas, storageNodes(), Set.of(), changing, known, heardLeaders));
    }

    private RaftStatus status(int number, Group group) {
        List<PeerLag> lags = group.completeAtTick.keySet().stream().map(voter -> new PeerLag(peer(voter), 0, true)).toList();
        return new RaftStatus(number, true, 1, peer(group.leader), lags.stream().map(PeerLag::peer).toList(), 10, 10, lags, null);
    }

    private static Set<String> addresses(Set<NodeId> nodes) {
        return nodes.stream().map(node -> peer(node).address()).collect(Collectors.toSet());
    }

    private static RaftPeer peer(NodeId node) {
        return new RaftPeer(node.value());
    }
}
