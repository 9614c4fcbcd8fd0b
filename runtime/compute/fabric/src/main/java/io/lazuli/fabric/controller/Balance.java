package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.NodeNeeds;
import io.lazuli.fabric.controller.CapacityLedger.Need;
import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.fabric.controller.Spread.Colocation;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.WebOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the moves that make the spread of instances more even. A pure function. An instance moves only to a node that
 * {@link Placement} would strictly prefer to its own. Each such move lowers the sum of the squared counts, by role and fault
 * domain, else by role and node, else by node. So moves come to an end, and none is ever undone by another.
 */
final class Balance {

    /** @param gain by how much less crowded the instance is afterwards */
    record Move(InstanceSpec spec, NodeId from, NodeId to, Colocation gain, String reason) {}

    /** What serves a role's own spread comes first. Among the rest, kinds that notice a move less go before the others. */
    private static final Comparator<Move> BEST_FIRST = Comparator.<Move>comparingInt(move -> -move.gain().inFaultDomain())
            .thenComparingInt(move -> -move.gain().onNode()).thenComparingInt(move -> disturbance(move.spec()))
            .thenComparingInt(move -> -move.gain().ofAllRoles()).thenComparing(move -> move.spec().key())
            .thenComparing(Move::to);

    private final Spread spread = new Spread();
    private final Map<NodeId, ComputeNode> nodes = new TreeMap<>();
    private final CapacityLedger ledger;

    private Balance(Map<InstanceKey, NodeId> placement, Collection<ComputeNode> all, CapacityLedger ledger) {
        this.ledger = ledger;
        all.stream().filter(node -> node.presence() == Presence.AVAILABLE).forEach(node -> nodes.put(node.node(), node));
        placement.forEach((key, node) -> {
            if (nodes.containsKey(node)) {
                spread.add(key, nodes.get(node));
            }
        });
    }

    /**
     * The best next move of each role that has one, the best first.
     *
     * @param instances one copy of each instance that is to be looked at
     */
    static List<Move> moves(
            Collection<InstanceSpec> instances, Map<InstanceKey, NodeId> placement, Collection<ComputeNode> nodes,
            CapacityLedger ledger) {
        Balance balance = new Balance(placement, nodes, ledger);
        Map<String, Map<NodeId, List<InstanceSpec>>> byRole = new HashMap<>();
        instances.stream().filter(spec -> placement.containsKey(spec.key())).sorted(Comparator.comparing(InstanceSpec::key))
                .forEach(spec -> byRole.computeIfAbsent(roleOf(spec.key()), role -> new HashMap<>())
                        .computeIfAbsent(placement.get(spec.key()), node -> new ArrayList<>()).add(spec));
        return byRole.values().stream().flatMap(role -> balance.best(role).stream()).sorted(BEST_FIRST).toList();
    }

    static String roleOf(InstanceKey key) {
        return key.deployment() + "/" + key.role();
    }

    /** Empty if instances of its role may be moved. */
    static Optional<String> whyItStays(InstanceSpec spec) {
        WebOptions web = spec.options().web();
        if (spec.hasVolumes()) {
            return Optional.of("it has a volume");
        }
        if (spec.options().sizing().pinned()) {
            return Optional.of("it has 'rebalance = false'");
        }
        if (spec.options().hasTcpPorts(spec.kind())) {
            return Optional.of("a move would end the connections to its ports");
        }
        if (web.storedSessions()) {
            return Optional.empty();
        }
        return web.runsWar() ? Optional.of("its sessions are in memory")
                : web.cookieAffinity() ? Optional.of("its affinity keeps browsers with their instances") : Optional.empty();
    }

    private Optional<Move> best(Map<NodeId, List<InstanceSpec>> role) {
        List<Move> moves = new ArrayList<>();
        role.forEach((from, there) -> {
            if (nodes.containsKey(from)) {
                nodes.values().stream().filter(to -> !to.node().equals(from)).forEach(to ->
                        move(choose(there, role.getOrDefault(to.node(), List.of())), nodes.get(from), to).ifPresent(moves::add));
            }
        });
        return moves.stream().min(BEST_FIRST);
    }

    /**
     * Scaling down ends the highest indexes. So the one moves with which the source is first two ahead, counted from index 0,
     * and the role stays about even at smaller counts too.
     */
    private static InstanceSpec choose(List<InstanceSpec> source, List<InstanceSpec> target) {
        for (int rank = 1; rank < source.size(); rank++) {
            if (target.size() < rank || target.get(rank - 1).key().index() > source.get(rank).key().index()) {
                return source.get(rank);
            }
        }
        return source.getLast();
    }

    private Optional<Move> move(InstanceSpec spec, ComputeNode from, ComputeNode to) {
        Colocation here = spread.colocation(spec.key(), from);
        Colocation there = spread.colocation(spec.key(), to);
        Colocation itself = new Colocation(from.faultDomain().equals(to.faultDomain()) ? 0 : 1, 1, 1);
        Colocation gain = here.minus(there).minus(itself);
        if (gain.compareTo(Colocation.NONE) <= 0 || !spread.hasFreePlace(to)
                || !to.suits(NodeNeeds.of(spec).leaving(from.images()))
                || !ledger.fits(to.node(), List.of(Need.of(spec)))) {
            return Optional.empty();
        }
        String source = from.node().value();
        String target = to.node().value();
        String reason;
        if (gain.onNode() > 0) {
            reason = source + " ran " + here.onNode() + " instances of the role, " + target + " ran " + there.onNode();
        } else if (gain.inFaultDomain() > 0) {
            reason = "the fault domain " + from.faultDomain() + " ran " + here.inFaultDomain() + " instances of the role, "
                    + to.faultDomain() + " ran " + there.inFaultDomain();
        } else {
            reason = source + " ran " + here.ofAllRoles() + " instances, " + target + " ran " + there.ofAllRoles();
        }
        return Optional.of(new Move(spec, from.node(), to.node(), gain, reason));
    }

    private static int disturbance(InstanceSpec spec) {
        return switch (spec.kind()) {
            case WEB -> 0;
            case QUEUE, WORKFLOW -> 1;
            case ENTITY -> 2;
            case WORKER, JOB -> 3;
            case ACTOR -> 4;
        };
    }
}
