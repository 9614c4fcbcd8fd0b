package io.lazuli.service;

import io.lazuli.kernel.FormatRange;
import io.lazuli.kernel.MachineAddresses;
import io.lazuli.kernel.MemberFacts;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;

/** What this node knows of the cluster's members now, itself included. Any thread. */
public record ClusterMembers(ActorSystem<?> system) {

    /** The compute nodes that run as root, by name. Nodes of earlier versions do not tell. */
    public List<String> computeNodesOfRoot() {
        return ofRoot(all().filter(member -> member.hasRole(MemberFacts.COMPUTE)));
    }

    /** The same for all duties. */
    public List<String> nodesOfRoot() {
        return ofRoot(all());
    }

    private static List<String> ofRoot(Stream<Member> members) {
        return members.filter(member -> member.hasRole(MemberFacts.AS_ROOT))
                .map(member -> MemberFacts.ofClusterRoles(member.getRoles()).node().value()).distinct().sorted().toList();
    }

    /** Their values of {@code os.arch}. Nodes of earlier versions do not tell. */
    public Stream<String> processorsOfComputeNodes() {
        return all().filter(member -> member.hasRole(MemberFacts.COMPUTE)).flatMap(member -> member.getRoles().stream())
                .filter(role -> role.startsWith(MemberFacts.PROCESSOR))
                .map(role -> role.substring(MemberFacts.PROCESSOR.length()));
    }

    /** Sorted by name. A node that has restarted counts once. */
    public List<MemberFacts> facts() {
        return all().map(member -> MemberFacts.ofClusterRoles(member.getRoles())).distinct()
                .sorted(Comparator.comparing(MemberFacts::node)).toList();
    }

    /** The names of those that are up or leave in order, and can be reached. It is empty while this node is not up. */
    public Set<String> reachable() {
        Cluster cluster = Cluster.get(system);
        Set<Member> unreachable = cluster.state().getUnreachable();
        return cluster.selfMember().status() != MemberStatus.up() ? Set.of() : all()
                .filter(member -> member.status() == MemberStatus.up() || member.status() == MemberStatus.leaving())
                .filter(member -> !unreachable.contains(member))
                .map(member -> MemberFacts.ofClusterRoles(member.getRoles()).node().value()).collect(Collectors.toSet());
    }

    /** Their values of {@code lazuli.node.host}. */
    public Stream<String> hosts() {
        return all().flatMap(member -> member.address().getHost().stream());
    }

    /** The same of the edge nodes. */
    public Stream<String> edgeHosts() {
        return all().filter(member -> member.hasRole(MemberFacts.EDGE)).flatMap(member -> member.address().getHost().stream());
    }

    /** The host of each, and the addresses that its machine had when it started, by the nodes' names. */
    public Map<String, List<String>> addresses() {
        return all().collect(Collectors.toMap(member -> MemberFacts.ofClusterRoles(member.getRoles()).node().value(),
                member -> Stream.concat(member.address().getHost().stream(), MachineAddresses.ofClusterRoles(member.getRoles()))
                        .toList(), (one, other) -> Stream.concat(one.stream(), other.stream()).toList()));
    }

    /** This holds some seconds before the cloud reaches that format level. */
    public boolean allUnderstand(int formatLevel) {
        return all().allMatch(member -> FormatRange.ofClusterRoles(member.getRoles()).highest() >= formatLevel);
    }

    private Stream<Member> all() {
        Cluster cluster = Cluster.get(system);
        return Stream.concat(
                Stream.of(cluster.selfMember()), StreamSupport.stream(cluster.state().getMembers().spliterator(), false));
    }
}
