package io.lazuli.fabric.controller;

import com.typesafe.config.Config;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Tells deployments what their {@link UpdateEvaluator}s decide, one request at a time for each. A part of the controller's
 * actor.
 */
final class UpdateDriver {

    static final Duration TICK = Duration.ofMillis(100);

    private final Fleet fleet;
    private final DeploymentReader reader;
    private final Clock clock;
    private final FormatLevel level;
    private final long startTimeoutMillis;
    private final long startedAtMillis;
    private final Map<String, UpdateEvaluator> evaluators = new HashMap<>();
    private final Map<String, ReadyRoleTracker> trackers = new HashMap<>();
    private final Set<String> asked = new HashSet<>();

    UpdateDriver(Fleet fleet, DeploymentReader reader, Clock clock, Config config, FormatLevel level) {
        this.fleet = fleet;
        this.reader = reader;
        this.clock = clock;
        this.level = level;
        this.startedAtMillis = clock.epochMillis();
        this.startTimeoutMillis = config.getDuration("lazuli.host.health.start-timeout").toMillis();
    }

    /** @return whether it wants to be called again after {@link #TICK} */
    boolean drive() {
        List<DeploymentState> updating = fleet.deploymentsBeingUpdated();
        evaluators.keySet().retainAll(updating.stream().map(DeploymentState::name).collect(Collectors.toSet()));
        for (DeploymentState state : updating) {
            Optional<DeploymentRequest> request = evaluators
                    .computeIfAbsent(state.name(), name -> new UpdateEvaluator(startTimeoutMillis))
                    .judge(state, fleet::sighting, tolerance(state), TimeUnit.NANOSECONDS.toMillis(clock.nanos()));
            request.ifPresent(decided -> submitVerdict(state.name(), decided));
        }
        return !updating.isEmpty();
    }

    /** To be called when nodes have reported, and now and then. A note that is lost is made again then. */
    void noteDoneCopies() {
        fleet.deployments().forEach(state -> fleet.doneNote(state).ifPresent(note -> ask(state.name(), note)));
    }

    /** To be called when nodes have reported, and now and then. */
    void noteFirstStarts() {
        trackers.entrySet().removeIf(known -> !isActive(known.getKey()));
        fleet.deployments().stream().filter(state -> isActive(state.name())).forEach(state -> observe(state).note(state)
                .filter(note -> level.hasReached(FormatLevel.ATTRIBUTES)).ifPresent(note -> ask(state.name(), note)));
        if (level.hasReached(FormatLevel.APPLICATIONS)) {
            FirstStartEvaluator evaluator = new FirstStartEvaluator(startTimeoutMillis);
            fleet.deployments().forEach(state ->
                    evaluator.judge(state, fleet::sighting, clock.epochMillis()).ifPresent(note -> ask(state.name(), note)));
        }
    }

    private boolean isActive(String name) {
        return fleet.deployment(name).phase() == DeploymentState.Phase.ACTIVE;
    }

    private ReadyRoleTracker observe(DeploymentState state) {
        ReadyRoleTracker tracker = trackers.compute(state.name(),
                (name, known) -> known != null && known.tracks(state) ? known : new ReadyRoleTracker(state, startedAtMillis));
        tracker.observe(state, fleet::sighting, clock.epochMillis());
        return tracker;
    }

    private Optional<FailureTolerance> tolerance(DeploymentState state) {
        return level.hasReached(FormatLevel.ATTRIBUTES) ? observe(state).tolerance(state) : Optional.empty();
    }

    /** Passes on what an evaluator or the coordinator of jobs has decided about an update. */
    void submitVerdict(String name, DeploymentRequest verdict) {
        DeploymentState state = fleet.deployment(name);
        ask(name, isActive(name) ? tolerance(state).map(found -> found.applyTo(verdict, state)).orElse(verdict) : verdict);
    }

    /** Drops the request while another one is under way. */
    private void ask(String name, DeploymentRequest request) {
        if (asked.add(name)) {
            reader.ask(name, request, Controller.UpdateAnswered::new);
        }
    }

    void onAnswered(String name) {
        asked.remove(name);
    }
}
