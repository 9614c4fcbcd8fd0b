package io.lazuli.fleet.upgrade;

import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.storage.PlacementApi.Placement;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.service.ClusterMembers;
import io.lazuli.service.Hooks;
import io.lazuli.service.ServiceContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reads the {@link CloudHealth} from the members, the Raft groups, the placement of chunks and the other services. */
record ClusterHealth(ServiceContext node, Hooks.CloudState view, Duration balancerDelay) implements CloudHealth {

    /** Under steady writes no replica is ever quite level. The store hands a leadership to one that is this close. */
    private static final long MAX_LAG_ENTRIES = 64;
    private static final String DOWN = "down";

    @Override
    public int formatLevel() {
        return node.formatLevel().current();
    }

    @Override
    public List<String> nodes() {
        return Blocking.await(node.require(Hooks.CloudNodes.class).list()).stream()
                .filter(one -> !one.state().equals(DOWN)).map(StatusApi.Node::id).toList();
    }

    @Override
    public List<String> nodesOfRoot() {
        return new ClusterMembers(node.system()).nodesOfRoot();
    }

    @Override
    public boolean serves() {
        return Blocking.await(view.serves().get())
                && !hasSilentReplica(Blocking.await(view.status().get()), node.place().id().value());
    }

    @Override
    public void withdraw() {
        boolean hasOtherEdge = Blocking.await(node.require(Hooks.CloudNodes.class).list()).stream().anyMatch(one ->
                !one.id().equals(node.place().id().value()) && one.state().equals("up")
                        && one.roles().contains(MemberFacts.EDGE));
        if (hasOtherEdge && node.place().hasRole(MemberFacts.EDGE)) {
            node.require(Hooks.Withdraw.class).fromLoadBalancers();
            try {
                Thread.sleep(balancerDelay);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public List<String> obstacles(List<String> expected, String except) {
        StatusApi.Status status = Blocking.await(view.status().get());
        List<String> obstacles = new ArrayList<>(ofStatus(status, expected, except));
        if (obstacles.isEmpty()) {
            Optional.ofNullable(status.placement()).filter(Placement::known).ifPresentOrElse(
                    placement -> placement.members().stream().filter(member -> !member.node().equals(except))
                            .forEach(member -> member.whyIncomplete().ifPresent(obstacles::add)),
                    () -> obstacles.add("the copies of blobs are not known yet"));
            node.all(Hooks.MissingCopies.class).forEach(service -> obstacles.addAll(service.beside(except)));
        }
        return obstacles;
    }

    static List<String> ofStatus(StatusApi.Status status, List<String> expected, String except) {
        Set<String> absent = new TreeSet<>(expected);
        status.nodes().stream().filter(one -> !one.state().equals(DOWN)).forEach(one -> absent.add(one.id()));
        status.nodes().stream().filter(one -> one.state().equals("up")).forEach(one -> absent.remove(one.id()));
        List<String> obstacles = new ArrayList<>(absent.stream().map(name -> name + " is not up").toList());
        if (status.groups().isEmpty()) {
            obstacles.add("the store has not started");
        }
        for (StatusApi.Group group : status.groups()) {
            if (group.leader() == null) {
                obstacles.add("group " + group.group() + " has no leader");
            }
            group.replicas().stream().filter(replica -> !isOf(replica, except) && !hasCaughtUp(replica))
                    .forEach(replica -> obstacles.add("the replicas of "
                            + (replica.node().isEmpty() ? replica.address() : replica.node()) + " have not caught up"));
        }
        if (obstacles.isEmpty() && !hasSilentReplica(status, except)) {
            obstacles.addAll(status.problems());
        }
        if (obstacles.isEmpty() && except.isEmpty() && !status.ready()) {
            obstacles.add("the cloud is not ready");
        }
        return obstacles.stream().distinct().toList();
    }

    private static boolean hasSilentReplica(StatusApi.Status status, String name) {
        return status.groups().stream().flatMap(group -> group.replicas().stream())
                .anyMatch(replica -> isOf(replica, name) && !replica.alive());
    }

    /** The replica of a node that is no member has no name. */
    private static boolean isOf(StatusApi.Replica replica, String name) {
        return !name.isEmpty() && replica.node().equals(name);
    }

    private static boolean hasCaughtUp(StatusApi.Replica replica) {
        return replica.alive() && replica.lagEntries() >= 0 && replica.lagEntries() <= MAX_LAG_ENTRIES;
    }
}
