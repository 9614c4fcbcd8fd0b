package io.lazuli.storage.store.keeper;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.access.GroupAccess;
import io.lazuli.storage.store.disk.LeadershipBan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;

/** The {@link LeaderBoard} that {@link LeaderBoardActor} fills: an immutable picture, exchanged whole with each change. */
public final class LiveLeaderBoard implements LeaderBoard {

    private static final Picture EMPTY = new Picture(
            Map.of(), Map.of(), Map.of(), Map.of(), Set.of(), Set.of(), Map.of(), Collections.emptySortedSet(), Map.of(),
            CloudPlan.NONE);

    private final CopyOnWriteArrayList<Consumer<Leader>> listeners = new CopyOnWriteArrayList<>();
    private volatile Picture picture = EMPTY;
    private volatile Set<Integer> changingHere = Set.of();
    private volatile Supplier<Optional<Set<String>>> chunkHolders = () -> Optional.of(Set.of());

    /** @param access how to call the leader, of no use on the leader itself */
    public record Entry(Leader leader, GroupAccess access) {}

    private record Picture(
            Map<Integer, Entry> leaders, Map<Integer, Replicas> replicas, Map<NodeId, ActorRef<StoreKeeper.Command>> keepers,
            Map<NodeId, Map<Integer, Set<NodeId>>> whole, Set<NodeId> banned, Set<NodeId> full, Map<NodeId, Set<Integer>> kept,
            SortedSet<Integer> groups, Map<NodeId, Set<Integer>> changing, CloudPlan plan) {}

    @Override
    public Optional<Leader> leaderOf(int group) {
        return entryOf(group).map(Entry::leader);
    }

    @Override
    public Optional<Replicas> replicasOf(int group) {
        return Optional.ofNullable(picture.replicas().get(group));
    }

    @Override
    public SortedSet<Integer> groups() {
        return picture.groups();
    }

    @Override
    public Subscription onChange(Consumer<Leader> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public boolean takesGrowth(int group) {
        Picture now = picture;
        Replicas known = now.replicas().get(group);
        return known == null || known.voters() - known.nodes().stream().filter(now.full()::contains).count() >= known.majority();
    }

    public Optional<Entry> entryOf(int group) {
        return Optional.ofNullable(picture.leaders().get(group));
    }

    /** Of the storage node as last heard, this node's own included. */
    public Optional<ActorRef<StoreKeeper.Command>> keeperOf(NodeId node) {
        return Optional.ofNullable(picture.keepers().get(node));
    }

    /** By storage node and group that it has all bytes of, the nodes that it has compared with; as last heard. */
    Map<NodeId, Map<Integer, Set<NodeId>>> whole() {
        return picture.whole();
    }

    /** The storage nodes that should lead nothing, as last heard, this node included; see {@link LeadershipBan}. */
    Set<NodeId> banned() {
        return picture.banned();
    }

    /** Whether a storage node keeps a replica of the group, as last heard; empty if it has not been heard of. */
    Optional<Boolean> keeps(NodeId node, int group) {
        return Optional.ofNullable(picture.kept().get(node)).map(kept -> kept.contains(group));
    }

    /** The storage nodes whose disk is full, as last heard. */
    Set<NodeId> full() {
        return picture.full();
    }

    /** The voters of all groups that are heard of. */
    Map<Integer, Replicas> replicas() {
        return picture.replicas();
    }

    /** Groups whose leader is changing their voters, as last heard, and here as it is. */
    Set<Integer> changing() {
        Set<Integer> changing = new TreeSet<>(changingHere);
        picture.changing().values().forEach(changing::addAll);
        return changing;
    }

    Set<Integer> changingHere() {
        return changingHere;
    }

    /** Tells which groups' voters this node is changing now. */
    void changeHere(Set<Integer> groups) {
        changingHere = Set.copyOf(groups);
    }

    /** The Raft addresses of the nodes that may hold chunks, whether they are voters or not; empty while that is unknown. */
    public Optional<Set<String>> chunkHolders() {
        return chunkHolders.get();
    }

    public void trackChunkHolders(Supplier<Optional<Set<String>>> source) {
        chunkHolders = source;
    }

    /** The newest that was heard of. */
    public CloudPlan plan() {
        return picture.plan();
    }

    synchronized void learnPlan(CloudPlan plan) {
        Picture old = picture;
        if (plan.term() >= old.plan().term()) {
            picture = new Picture(
                    old.leaders(), old.replicas(), old.keepers(), old.whole(), old.banned(), old.full(), old.kept(), old.groups(),
                    old.changing(), plan);
        }
    }

    /** The leaders by group, as last heard. */
    Map<Integer, NodeId> leaders() {
        return picture.leaders().values().stream().map(Entry::leader).collect(Collectors.toMap(Leader::group, Leader::node));
    }

    /** How many groups each node leads; nodes that lead none are absent. */
    SortedMap<NodeId, Integer> leaderships() {
        SortedMap<NodeId, Integer> counts = new TreeMap<>();
        picture.leaders().values().forEach(entry -> counts.merge(entry.leader().node(), 1, Integer::sum));
        return counts;
    }

    /** A group that is complete, whether or not its leader has been heard of yet. */
    synchronized void learnGroup(int group) {
        SortedSet<Integer> known = new TreeSet<>(picture.groups());
        known.add(group);
        picture = new Picture(
                picture.leaders(), picture.replicas(), picture.keepers(), picture.whole(), picture.banned(), picture.full(),
                picture.kept(),
                Collections.unmodifiableSortedSet(known), picture.changing(), picture.plan());
    }

    /** @param voted the voters of the groups that the node leads
     * @param wholeNow see {@link #whole}
     * @param leadsNothing see {@link #banned}
     * @param keptNow see {@link #keeps}
     * @param isFull whether the node's disk is
     * @param changingNow groups whose voters it is changing */
    public synchronized void heard(
            NodeId node, ActorRef<StoreKeeper.Command> keeper, List<Entry> led, List<Replicas> voted,
            Map<Integer, Set<NodeId>> wholeNow,
            Collection<Integer> groups, boolean leadsNothing, Set<Integer> keptNow, boolean isFull,
            Set<Integer> changingNow) {
        Picture old = picture;
        Map<Integer, Entry> leaders = new TreeMap<>(old.leaders());
        Map<Integer, Replicas> replicas = new TreeMap<>(old.replicas());
        Map<NodeId, ActorRef<StoreKeeper.Command>> keepers = new TreeMap<>(old.keepers());
        SortedSet<Integer> known = new TreeSet<>(old.groups());
        Map<NodeId, Map<Integer, Set<NodeId>>> whole = new TreeMap<>(old.whole());
        keepers.put(node, keeper);
        whole.put(node, Map.copyOf(wholeNow));
        Map<NodeId, Set<Integer>> kept = new TreeMap<>(old.kept());
        kept.put(node, keptNow);
        Set<NodeId> banned = with(old.banned(), node, leadsNothing);
        Set<NodeId> full = with(old.full(), node, isFull);
        known.addAll(groups);
        Map<NodeId, Set<Integer>> changing = new TreeMap<>(old.changing());
        changing.put(node, changingNow);
        List<Leader> changes = new ArrayList<>();
        List<GroupAccess> superseded = new ArrayList<>();
        for (Entry entry : led) {
            Leader leader = entry.leader();
            known.add(leader.group());
            Entry before = leaders.get(leader.group());
            if (before == null || before.leader().term() < leader.term()) {
                leaders.put(leader.group(), entry);
                changes.add(leader);
                if (before != null && !before.leader().member().equals(leader.member())) {
                    superseded.add(before.access());
                }
            }
        }
        for (Replicas heard : voted) {
            replicas.merge(heard.group(), heard, (before, now) -> before.term() <= now.term() ? now : before);
        }
        picture = new Picture(
                Map.copyOf(leaders), Map.copyOf(replicas), Map.copyOf(keepers), Map.copyOf(whole), banned, full, Map.copyOf(kept),
                Collections.unmodifiableSortedSet(known), Map.copyOf(changing), old.plan());
        changes.forEach(leader -> listeners.forEach(listener -> listener.accept(leader)));
        superseded.forEach(GroupAccess::superseded);
    }

    private static Set<NodeId> with(Set<NodeId> nodes, NodeId node, boolean isOne) {
        Set<NodeId> changed = new TreeSet<>(nodes);
        if (isOne) {
            changed.add(node);
        } else {
            changed.remove(node);
        }
        return Set.copyOf(changed);
    }
}
