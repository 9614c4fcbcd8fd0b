package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.Rebalancing;
import io.lazuli.fabric.api.Rebalancing.State;
import io.lazuli.fabric.api.Rebalancing.Staying;
import io.lazuli.fabric.controller.Balance.Move;
import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides when instances are evened out, and makes one move at a time. Knows no actors and does no I/O.
 *
 * <p>A <b>pass</b> begins when a node has joined, returned or was resumed and the delay is over, or when a person asks. It ends
 * when {@link Balance} finds no move that may be made. Between passes nothing moves, whatever scaling does to the counts. To a
 * new controller all nodes are new, so it makes up for a pass that the former one has not finished.
 */
final class Rebalancer {

    /** For so long a role is left alone after one of its moves has failed, unless a person asks. */
    static final long FAILURE_PAUSE_MILLIS = Duration.ofHours(1).toMillis();
    /** In one pass. This ends it even if counts change all the time. */
    static final int MAX_MOVES_PER_INSTANCE = 3;

    private record Failure(long atMillis, String error) {}

    /** Why a role is not moved now. */
    private record Hold(Span span, String reason) {}

    private enum Span {
        /** The pass waits. */
        BRIEF,
        /** The pass ends, and the deployment gets one of its own afterwards. */
        PASSING,
        LASTING
    }

    private final RebalanceSettings settings;
    /** The deployments that the pass has yet to even out. */
    private final Set<String> due = new HashSet<>();
    private final Map<InstanceKey, Integer> movesInPass = new HashMap<>();
    private final Map<String, Failure> failures = new HashMap<>();
    private final Deque<Rebalancing.Move> ended = new ArrayDeque<>();
    private Set<NodeId> available = Set.of();
    /** When the newest node became available; empty if a pass has begun since. */
    private Optional<Long> arrivalMillis = Optional.empty();
    private Optional<Relocation> relocation = Optional.empty();
    private List<Staying> staying = List.of();
    private String waitsFor = "";

    Rebalancer(RebalanceSettings settings) {
        this.settings = settings;
    }

    /** Begins a pass without a delay, which also tries again what has failed. */
    void request(Fleet fleet) {
        available = availableNodes(fleet);
        failures.clear();
        begin(fleet);
    }

    private void begin(Fleet fleet) {
        arrivalMillis = Optional.empty();
        movesInPass.clear();
        staying = List.of();
        fleet.deployments().forEach(state -> due.add(state.name()));
    }

    /**
     * To be called after each plan.
     *
     * @param nowMillis of a monotonic clock
     * @return whether it has steered the fleet elsewhere, which must then plan again
     */
    boolean step(Fleet fleet, long nowMillis, long epochMillis) {
        Set<NodeId> now = availableNodes(fleet);
        if (settings.automatic() && now.size() > 1 && !available.containsAll(now)) {
            arrivalMillis = Optional.of(nowMillis);
        }
        available = now;
        failures.values().removeIf(failure -> nowMillis - failure.atMillis() >= FAILURE_PAUSE_MILLIS);
        waitsFor = "";
        if (relocation.isPresent() && relocation.get().isOver(fleet, nowMillis)) {
            end(relocation.get(), nowMillis, epochMillis);
            // The next move is chosen from a plan that has none under way.
            fleet.steer(Optional.empty());
            fleet.replan();
            relocation = next(fleet, nowMillis);
            fleet.steer(relocation.map(Rebalancer::course));
            return true;
        }
        relocation = relocation.or(() -> next(fleet, nowMillis));
        return fleet.steer(relocation.map(Rebalancer::course));
    }

    private static Fleet.Course course(Relocation relocation) {
        return new Fleet.Course(relocation.move(), relocation.destination());
    }

    private void end(Relocation over, long nowMillis, long epochMillis) {
        Move move = over.move();
        if (over.hasFailed()) {
            failures.put(Balance.roleOf(move.spec().key()), new Failure(nowMillis, over.error()));
        }
        ended.addLast(new Rebalancing.Move(
                move.spec().key(), move.from().value(), move.to().value(), move.reason(), epochMillis, over.error()));
        if (ended.size() > Rebalancing.MAX_MOVES) {
            ended.removeFirst();
        }
    }

    private Optional<Relocation> next(Fleet fleet, long nowMillis) {
        if (arrivalMillis.isPresent()) {
            long leftMillis = arrivalMillis.get() + settings.delayMillis() - nowMillis;
            if (leftMillis > 0) {
                waitsFor = "the newest node has to be up for " + Math.ceilDiv(leftMillis, 1_000) + " s more";
                return Optional.empty();
            }
            begin(fleet);
        }
        waitsFor = due.isEmpty() ? "" : obstacle(fleet).orElse("");
        if (due.isEmpty() || !waitsFor.isEmpty()) {
            return Optional.empty();
        }
        List<InstanceSpec> instances = due.stream().flatMap(name -> fleet.deployment(name).desiredInstances().stream()).toList();
        Map<String, List<InstanceSpec>> byRole =
                instances.stream().collect(Collectors.groupingBy(one -> Balance.roleOf(one.key())));
        List<Staying> held = new ArrayList<>();
        Set<String> later = new HashSet<>();
        for (Move move : Balance.moves(instances, fleet.plan().placement(), fleet.computeNodes(), fleet.room())) {
            String role = Balance.roleOf(move.spec().key());
            Optional<Hold> hold = hold(fleet, move.spec(), byRole.get(role));
            if (hold.isEmpty()) {
                waitsFor = "";
                movesInPass.merge(move.spec().key(), 1, Integer::sum);
                return Optional.of(new Relocation(move, settings.startTimeoutMillis(), nowMillis));
            }
            held.add(new Staying(role, hold.get().reason()));
            switch (hold.get().span()) {
                case BRIEF -> waitsFor = role + ": " + hold.get().reason();
                case PASSING -> later.add(move.spec().key().deployment());
                case LASTING -> { }
            }
        }
        if (waitsFor.isEmpty()) {
            // What an earlier look has said of other deployments still holds.
            staying = Stream.concat(held.stream(), staying.stream()
                    .filter(one -> !due.contains(one.role().substring(0, one.role().indexOf('/')))))
                    .limit(Rebalancing.MAX_STAYING).toList();
            due.retainAll(settings.automatic() ? later : Set.<String>of());
            movesInPass.keySet().removeIf(key -> !due.contains(key.deployment()));
        }
        return Optional.empty();
    }

    private static Set<NodeId> availableNodes(Fleet fleet) {
        Set<NodeId> unheard = fleet.nodesWithoutReport();
        return fleet.computeNodes().stream().filter(node -> node.presence() == Presence.AVAILABLE).map(ComputeNode::node)
                .filter(node -> !unheard.contains(node)).collect(Collectors.toSet());
    }

    /** A node that is drained and empty is in nobody's way. */
    private static Optional<String> obstacle(Fleet fleet) {
        Set<NodeId> unheard = fleet.nodesWithoutReport();
        return fleet.computeNodes().stream().map(node -> {
            String name = node.node().value();
            return switch (unheard.contains(node.node()) ? Presence.UNREACHABLE : node.presence()) {
                case AVAILABLE -> "";
                case UNREACHABLE -> name + " does not answer";
                case LEAVING -> name + " is leaving";
                case DRAINING -> fleet.isAtRest(node.node()) ? "" : name + " is being drained";
            };
        }).filter(text -> !text.isEmpty()).findFirst();
    }

    private Optional<Hold> hold(Fleet fleet, InstanceSpec spec, List<InstanceSpec> role) {
        DeploymentState state = fleet.deployment(spec.key().deployment());
        Optional<String> lasting = Balance.whyItStays(spec)
                .or(() -> Optional.ofNullable(failures.get(Balance.roleOf(spec.key())))
                        .map(failure -> "a move was given up, because " + failure.error()))
                .or(() -> Optional.of("its instances were moved often enough")
                        .filter(text -> movesInPass.getOrDefault(spec.key(), 0) >= MAX_MOVES_PER_INSTANCE));
        if (lasting.isPresent()) {
            return Optional.of(new Hold(Span.LASTING, lasting.get()));
        }
        if (state.allVersions().count() > 1) {
            return Optional.of(new Hold(Span.PASSING,
                    state.update().isPresent() ? "its deployment is being updated" : "its deployment has a staged version"));
        }
        List<Optional<InstanceStatus>> unready = role.stream().map(fleet::sighting).filter(seen -> seen.node().isPresent())
                .map(CopyObservation::status)
                .filter(status -> status.filter(one -> one.state() == InstanceState.READY).isEmpty()).toList();
        boolean ailing = unready.stream().flatMap(Optional::stream)
                .anyMatch(status -> status.state() != InstanceState.STARTING || status.restartCount() > 0);
        return unready.isEmpty() ? Optional.empty() : Optional.of(ailing
                ? new Hold(Span.PASSING, "not all its instances are Ready") : new Hold(Span.BRIEF, "its instances are starting"));
    }

    Rebalancing status(long controllerEpoch) {
        State state = relocation.isPresent() ? State.MOVING : waitsFor.isEmpty() ? State.IDLE : State.WAITING;
        String detail = relocation.map(one -> one.move().spec().key() + (one.error().isEmpty()
                ? " moves from " + one.move().from().value() + " to " : " returns to ") + one.destination().value())
                .orElse(waitsFor);
        return new Rebalancing(controllerEpoch, state, detail, List.copyOf(ended), staying);
    }
}
