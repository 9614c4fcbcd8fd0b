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
    private final Map<String, UpdateEvaluator> evaluators = new HashMap<>();
    private final Set<String> asked = new HashSet<>();

    UpdateDriver(Fleet fleet, DeploymentReader reader, Clock clock, Config config, FormatLevel level) {
        this.fleet = fleet;
        this.reader = reader;
        this.clock = clock;
        this.level = level;
        this.startTimeoutMillis = config.getDuration("lazuli.host.health.start-timeout").toMillis();
    }

    /** @return whether it wants to be called again after {@link #TICK} */
    boolean drive() {
        List<DeploymentState> updating = fleet.deploymentsBeingUpdated();
        evaluators.keySet().retainAll(updating.stream().map(DeploymentState::name).collect(Collectors.toSet()));
        for (DeploymentState state : updating) {
            Optional<DeploymentRequest> request = evaluators
                    .computeIfAbsent(state.name(), name -> new UpdateEvaluator(startTimeoutMillis))
                    .judge(state, fleet::sighting, TimeUnit.NANOSECONDS.toMillis(clock.nanos()));
            request.ifPresent(decided -> ask(state.name(), decided));
        }
        return !updating.isEmpty();
    }

    /** To be called when nodes have reported, and now and then. */
    void noteFirstStarts() {
        if (level.hasReached(FormatLevel.APPLICATIONS)) {
            FirstStartEvaluator evaluator = new FirstStartEvaluator(startTimeoutMillis);
            fleet.deployments().forEach(state ->
                    evaluator.judge(state, fleet::sighting, clock.epochMillis()).ifPresent(note -> ask(state.name(), note)));
        }
    }

    /** Drops the request while another one is under way. */
    void ask(String name, DeploymentRequest request) {
        if (asked.add(name)) {
            reader.ask(name, request, Controller.UpdateAnswered::new);
        }
    }

    void onAnswered(String name) {
        asked.remove(name);
    }
}
