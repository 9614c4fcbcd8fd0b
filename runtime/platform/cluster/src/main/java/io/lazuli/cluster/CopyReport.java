package io.lazuli.cluster;

import io.lazuli.api.monitor.Links;
import io.lazuli.cluster.CloudView.GroupStatus;
import io.lazuli.cluster.CloudView.NodeStatus;
import io.lazuli.cluster.CloudView.ReplicaStatus;
import io.lazuli.cluster.links.LinkSurvey;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.storage.store.StoreStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Says of the copies of the data what is wrong, what it means and what to do: one sentence for each node that is gone
 * with copies, and for each group with fewer copies than it should have. Pure.
 */
public final class CopyReport {

    private static final Set<String> GONE = Set.of("down", "unreachable");
    private static final String REPAIR_LINK = "Repair the broken link";
    private static final String WAIT_OR_CHECK = "Wait if the node has just started; otherwise check its network and read its log";

    private final List<GroupStatus> groups;
    private final Map<String, NodeStatus> nodes;
    private final Map<String, String> namesByRaftAddress;
    private final Set<String> leaving;
    private final Links links;

    /**
     * @param nodes all that are known, also those that are gone
     * @param leaving Raft addresses of nodes that are to hold nothing
     */
    public CopyReport(Collection<NodeStatus> nodes, List<GroupStatus> groups, Set<String> leaving) {
        this(nodes, groups, leaving, LinkSurvey.Result.NONE);
    }

    CopyReport(Collection<NodeStatus> nodes, List<GroupStatus> groups, Set<String> leaving, LinkSurvey.Result survey) {
        this.links = survey.links();
        this.groups = groups;
        this.nodes = nodes.stream().collect(Collectors.toMap(NodeStatus::id, node -> node, (a, b) -> b, TreeMap::new));
        this.namesByRaftAddress = nodes.stream().filter(node -> node.endpoints().containsKey("raft"))
                .collect(Collectors.toMap(node -> node.endpoints().get("raft"), NodeStatus::id, (a, b) -> b, TreeMap::new));
        survey.namesByRaftAddress().forEach(namesByRaftAddress::putIfAbsent);
        this.leaving = leaving.stream().map(this::nameAt).collect(Collectors.toSet());
    }

    /** Everything that is wrong; empty if nothing is. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>(links.broken().stream().map(Links.Broken::sentence).toList());
        groups.stream().flatMap(group -> group.replicas().stream()).map(this::name).distinct().sorted()
                .filter(name -> isAbsent(name) && links.hears(name) && !links.hasBrokenLink(name))
                .forEach(name -> problems.add(links.evidence(name) + ", but takes no part in the cluster. " + WAIT_OR_CHECK));
        Map<String, List<String>> lost = new TreeMap<>();
        groups.forEach(group -> group.replicas().stream().map(this::name).filter(this::isGone)
                .forEach(name -> lost.computeIfAbsent(name, key -> new ArrayList<>()).add(Integer.toString(group.group()))));
        lost.forEach((name, lostGroups) -> problems.add(
                name + " is gone, with its copies of group " + String.join(", ", lostGroups)
                        + "; the other nodes serve them. " + howToRepair(Set.of(name))));
        groups.forEach(group -> problem(group).ifPresent(problems::add));
        return problems;
    }

    /** What is wrong with the group, if anything is. */
    public Optional<String> problem(GroupStatus group) {
        return problem(group, this::howToRepair);
    }

    /** The same for a caller that has not asked who still hears the missing nodes. */
    Optional<String> problemWithoutSurvey(GroupStatus group) {
        return problem(group, gone -> "'lazuli status' tells what to do about " + String.join(" and ", gone));
    }

    private Optional<String> problem(GroupStatus group, Function<Set<String>, String> remedyForGone) {
        if (group.leader().isEmpty() && links.ledGroups().contains(group.group())) {
            return Optional.of("group " + group.group() + " has a leader that this node does not reach: "
                    + "requests for its data may fail here. " + REPAIR_LINK);
        }
        if (group.leader().isEmpty() && !links.broken().isEmpty()) {
            return Optional.of("group " + group.group() + " has no leader that the nodes know of: requests for its data wait "
                    + "until one is elected. " + REPAIR_LINK + ", and start any node that is down");
        }
        if (group.leader().isEmpty() && allNodesRun()) {
            return Optional.of("group " + group.group() + " has no leader yet, as is usual for some seconds after a node has "
                    + "joined or started. All nodes run; if it stays so, run 'lazuli doctor'");
        }
        if (group.leader().isEmpty()) {
            return Optional.of("group " + group.group() + " has no leader, so its data can be neither read nor written. "
                    + "Start the nodes that are down; most of its copies have to be there");
        }
        int alive = (int) group.replicas().stream().filter(ReplicaStatus::alive).count();
        int wanted = wanted(group);
        if (alive >= wanted) {
            return Optional.empty();
        }
        int spare = alive - (group.replicas().size() / 2 + 1);
        String meaning = spare < 1
                ? "one more failure stops writes of group " + group.group()
                : "writes of group " + group.group() + " go on after " + spare + " more " + (spare == 1 ? "failure" : "failures");
        Set<String> gone = group.replicas().stream().filter(replica -> !replica.alive()).map(this::name).filter(this::isGone)
                .collect(Collectors.toCollection(TreeSet::new));
        return Optional.of("group " + group.group() + " has " + alive + " of " + wanted + " copies: " + meaning + ". "
                + (gone.isEmpty() ? remedyWhileAllRun(group) : remedyForGone.apply(gone)));
    }

    /** Without a leader of any group, a node may not know of all others. */
    private boolean allNodesRun() {
        return groups.stream().anyMatch(group -> group.leader().isPresent())
                && nodes.values().stream().allMatch(node -> node.state().equals("up"))
                && groups.stream().flatMap(group -> group.replicas().stream()).map(this::name).noneMatch(this::isAbsent);
    }

    private String remedyWhileAllRun(GroupStatus group) {
        List<String> missed = group.replicas().stream().filter(replica -> !replica.alive()).map(this::name).toList();
        if (missed.stream().anyMatch(links::hasBrokenLink)) {
            return REPAIR_LINK;
        }
        return missed.stream().anyMatch(this::isAbsent) ? WAIT_OR_CHECK
                : "The missing copy is being made; wait until it is there";
    }

    /** As many as the nodes that are there and those with copies allow. */
    private int wanted(GroupStatus group) {
        Set<String> storage = groups.stream().flatMap(each -> each.replicas().stream()).map(this::name)
                .collect(Collectors.toCollection(TreeSet::new));
        nodes.values().stream().filter(node -> node.state().equals("up") && node.roles().contains(MemberFacts.STORAGE))
                .forEach(node -> storage.add(node.id()));
        storage.removeAll(leaving);
        int most = StoreStatus.wantedReplicas(group.group(), storage.size());
        return Math.min(most, Math.max(storage.size(), group.replicas().size()));
    }

    private String name(ReplicaStatus replica) {
        return replica.node().isEmpty() ? nameAt(replica.address()) : replica.node();
    }

    /** The address itself if nobody knows the name, as after a restart of all others. The commands take it, too. */
    private String nameAt(String raftAddress) {
        return namesByRaftAddress.getOrDefault(raftAddress, raftAddress);
    }

    private boolean isGone(String name) {
        return isAbsent(name) && !links.hears(name);
    }

    private boolean isAbsent(String name) {
        return !nodes.containsKey(name) || GONE.contains(nodes.get(name).state());
    }

    private String howToRepair(Set<String> gone) {
        if (leaving.containsAll(gone)) {
            return "Its copies are made anew as soon as a node can take them: start another storage node, "
                    + "or the same one with an empty disk";
        }
        return "Start " + String.join(" and ", gone) + " again, or, if its data are lost: lazuli node replace "
                + gone.iterator().next();
    }
}
