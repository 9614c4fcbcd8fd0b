package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.Work;
import io.lazuli.fabric.deployment.AutoCounts;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.scaler.Scaler;
import io.lazuli.fabric.scaler.Watched;
import io.lazuli.kernel.Clock;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.role.RoleSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Tells the {@link Scaler} which roles follow a rule, and how their instances are. A part of the controller's actor. */
final class ScaledRoles {
    private final Fleet fleet;
    private final Clock clock;
    private final AtomicReference<Map<String, List<Work.Scaling>>> statuses = new AtomicReference<>(Map.of());
    private final ActorRef<Scaler.Command> scaler;

    ScaledRoles(ActorContext<?> context, Fleet fleet, Scaler.Surroundings surroundings, Clock clock) {
        this.fleet = fleet;
        this.clock = clock;
        this.scaler = context.spawn(Scaler.create(surroundings, clock, statuses::set), "scaler");
    }

    /** To be called after each plan. A controller that has a successor scales nothing. */
    void update(boolean superseded) {
        scaler.tell(new Scaler.Watch(superseded ? List.of() : fleet.deployments().stream()
                .flatMap(state -> AutoCounts.following(state).stream().map(role -> watched(state, role))).toList()));
    }

    /** The same work with what the rules need, also of deployments that had none. */
    List<Work> added(List<Work> work) {
        Map<String, Work> byName = new TreeMap<>();
        work.forEach(one -> byName.put(one.deployment(), one));
        statuses.get().forEach((name, scalings) -> {
            Work known = byName.getOrDefault(
                    name, new Work(name, fleet.deployment(name).tenancy().account(), List.of(), List.of()));
            byName.put(name, new Work(name, known.account(), known.setbacks(), known.receivers(), scalings));
        });
        return List.copyOf(byName.values());
    }

    private Watched watched(DeploymentState state, RoleSpec role) {
        List<CopyId> ready = new ArrayList<>();
        int failing = 0;
        long newestReadyMillis = 0;
        for (InstanceSpec spec : state.desiredInstances().stream().filter(one -> one.key().role().equals(role.name())).toList()) {
            CopyObservation observation = fleet.sighting(spec);
            Optional<InstanceStatus> status = observation.status().filter(known -> observation.reachable());
            if (status.filter(known -> known.state() == InstanceState.READY && !fails(known)).isPresent()) {
                ready.add(spec.copy());
                newestReadyMillis = Math.max(newestReadyMillis, status.get().sinceMillis());
            } else if (observation.node().isEmpty() || status.filter(this::fails).isPresent()) {
                failing++;
            }
        }
        return new Watched(state.name(), state.createdAtMillis(), state.tenancy(), role, state.update().isPresent(), ready,
                failing, newestReadyMillis);
    }

    private boolean fails(InstanceStatus status) {
        return switch (status.state()) {
            case CYCLING, FAILED, UNHEALTHY -> true;
            case STARTING -> status.failures() > 0;
            case READY -> status.failures() > 0
                    && clock.epochMillis() - status.sinceMillis() < FirstStartEvaluator.MIN_READY_MILLIS;
            case STOPPING, STOPPED, DONE -> false;
        };
    }
}
