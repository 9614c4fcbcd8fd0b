package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.NodeCapacity;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Resources;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The memory and CPU that nodes offer, and how much of it is reserved for copies and runs. Overlapping copies of an instance
 * add up. Of copies that follow each other the largest counts. A request for nothing more always fits, even on an overcommitted
 * node. A node of unknown capacity counts as unlimited.
 */
final class CapacityLedger {

    private static final int MILLICORE_DIGITS = 3;

    /** A sum of {@link Resources}. */
    record Amount(long memoryMib, long cpuMillicores) {

        static final Amount ZERO = new Amount(0, 0);

        static Amount of(Resources resources) {
            return new Amount(resources.memoryMib(), resources.cpuMillicores());
        }

        Amount plus(Amount other) {
            return new Amount(memoryMib + other.memoryMib, cpuMillicores + other.cpuMillicores);
        }

        Amount minus(Amount other) {
            return new Amount(memoryMib - other.memoryMib, cpuMillicores - other.cpuMillicores);
        }

        Amount max(Amount other) {
            return new Amount(Math.max(memoryMib, other.memoryMib), Math.max(cpuMillicores, other.cpuMillicores));
        }
    }

    /** What one copy needs. @param exclusive whether no other copy runs beside it, not even one that overlaps */
    record Need(CopyId copy, boolean overlaps, Amount amount, boolean exclusive) {

        Need(CopyId copy, boolean overlaps, Amount amount) {
            this(copy, overlaps, amount, false);
        }

        static Need of(InstanceSpec spec) {
            return new Need(spec.copy(), spec.overlaps(), Amount.of(spec.options().sizing().resources()),
                    spec.options().volumes().forbidsOverlap());
        }

        static List<Need> of(List<InstanceSpec> specs) {
            return specs.stream().map(Need::of).toList();
        }

        /** It takes turns with the instance whose volumes it migrates, so it counts as one more copy of that. */
        static Need ofMigration(InstanceKey run, InstanceKey owner, Resources resources) {
            return new Need(new CopyId(owner, -1L - run.index()), false, Amount.of(resources), true);
        }

        /** No copy of an instance has this generation, so a run never shares an entry with one. */
        static Need ofRun(InstanceKey run, Resources resources) {
            return new Need(new CopyId(run, -1), true, Amount.of(resources));
        }
    }

    private record At(NodeId node, InstanceKey key) {}

    private final Map<NodeId, NodeCapacity> capacities;
    private final boolean counted;
    private final Set<At> found;
    /** Has entries only for copies that need resources. The lists are never modified. */
    private final Map<At, List<Need>> needs = new HashMap<>();
    private final Map<NodeId, Amount> promised = new HashMap<>();

    /** @param counted false while it is not known what the runs of jobs have; then nothing more fits anywhere */
    CapacityLedger(Map<NodeId, NodeCapacity> capacities, boolean counted) {
        this(capacities, counted, new HashSet<>());
    }

    private CapacityLedger(Map<NodeId, NodeCapacity> capacities, boolean counted, Set<At> found) {
        this.capacities = capacities;
        this.counted = counted;
        this.found = found;
    }

    static CapacityLedger unlimited() {
        return new CapacityLedger(Map.of(), true);
    }

    /** Returns a copy on which to try a plan. Both ledgers share the set of {@link #found} instances. */
    CapacityLedger copy() {
        CapacityLedger copy = new CapacityLedger(capacities, counted, found);
        copy.needs.putAll(needs);
        copy.promised.putAll(promised);
        return copy;
    }

    /** The node runs this copy, still stops it, or may have been told to start it. */
    void found(NodeId node, Need need) {
        found.add(new At(node, need.copy().key()));
        take(node, List.of(need));
    }

    /** Whether a copy of the instance was {@link #found} on the node. */
    boolean mayRun(NodeId node, InstanceKey key) {
        return found.contains(new At(node, key));
    }

    /** @param copies of one instance; at least one, here and below */
    void take(NodeId node, List<Need> copies) {
        if (needsAnything(copies)) {
            promised.merge(node, growth(node, copies), Amount::plus);
            needs.put(new At(node, copies.getFirst().copy().key()), together(node, copies));
        }
    }

    boolean fits(NodeId node, List<Need> copies) {
        return !needsAnything(copies) || missing(node, copies).equals(Amount.ZERO);
    }

    long freeMemoryMib(NodeId node) {
        return free(node).memoryMib();
    }

    /** Describes the shortage. It names only the node that lacks the least, to keep the lines of {@code ps} short. */
    String lack(Collection<NodeId> nodes, List<Need> copies) {
        if (!counted) {
            return "waiting until the runs of jobs are counted";
        }
        NodeId best = nodes.stream().min(Comparator.<NodeId>comparingLong(node -> missing(node, copies).memoryMib())
                .thenComparingLong(node -> missing(node, copies).cpuMillicores()).thenComparing(node -> node)).orElseThrow();
        Amount missing = missing(best, copies);
        Amount growth = growth(best, copies);
        Amount free = free(best);
        NodeCapacity capacity = capacities.get(best);
        List<String> wanted = new ArrayList<>();
        List<String> left = new ArrayList<>();
        if (missing.memoryMib() > 0) {
            wanted.add(growth.memoryMib() + " MiB of memory");
            left.add(free.memoryMib() + " of " + capacity.memoryMib() + " MiB");
        }
        if (missing.cpuMillicores() > 0) {
            wanted.add(cores(growth.cpuMillicores()) + " CPU");
            left.add(cores(free.cpuMillicores()) + " of " + cores(capacity.cpuMillicores()) + " CPU");
        }
        return InstanceInfo.NO_ROOM + String.join(" and ", wanted)
                + (mayRun(best, copies.getFirst().copy().key()) ? " beside its other copy: " : ": ") + best.value() + " has "
                + String.join(" and ", left) + " free" + (nodes.size() > 1 ? ", and no other node has enough" : "");
    }

    private static String cores(long millicores) {
        return BigDecimal.valueOf(millicores, MILLICORE_DIGITS).stripTrailingZeros().toPlainString();
    }

    private static boolean needsAnything(List<Need> copies) {
        return copies.stream().anyMatch(copy -> !copy.amount().equals(Amount.ZERO));
    }

    private Amount missing(NodeId node, List<Need> copies) {
        return growth(node, copies).minus(free(node)).max(Amount.ZERO);
    }

    private Amount free(NodeId node) {
        NodeCapacity capacity = capacities.getOrDefault(node, NodeCapacity.UNKNOWN);
        if (!counted) {
            return Amount.ZERO;
        }
        return !capacity.isKnown() ? new Amount(Long.MAX_VALUE, Long.MAX_VALUE)
                : new Amount(capacity.memoryMib(), capacity.cpuMillicores()).minus(promised.getOrDefault(node, Amount.ZERO))
                        .max(Amount.ZERO);
    }

    private Amount growth(NodeId node, List<Need> copies) {
        return total(together(node, copies)).minus(total(held(node, copies)));
    }

    private List<Need> held(NodeId node, List<Need> copies) {
        return needs.getOrDefault(new At(node, copies.getFirst().copy().key()), List.of());
    }

    private List<Need> together(NodeId node, List<Need> copies) {
        List<Need> all = new ArrayList<>(held(node, copies));
        for (Need need : copies) {
            if (all.stream().noneMatch(other -> other.copy().equals(need.copy()))) {
                all.add(need);
            }
        }
        return all;
    }

    private static Amount total(List<Need> copies) {
        if (copies.stream().anyMatch(Need::exclusive)) {
            return copies.stream().map(Need::amount).reduce(Amount.ZERO, Amount::max);
        }
        return copies.stream().filter(Need::overlaps).map(Need::amount).reduce(Amount.ZERO, Amount::plus)
                .plus(copies.stream().filter(need -> !need.overlaps()).map(Need::amount).reduce(Amount.ZERO, Amount::max));
    }
}
