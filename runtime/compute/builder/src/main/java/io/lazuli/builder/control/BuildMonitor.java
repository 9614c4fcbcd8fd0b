package io.lazuli.builder.control;

import io.lazuli.fabric.api.FabricService;
import io.lazuli.kernel.Blocking;
import io.lazuli.spec.instance.Tenancy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the builds that nobody else will end. It runs on the store's leader, and measures by the monotonic clock from its own
 * first sight. So a wrong date ends nothing, and a new leader only waits longer. Its methods are never called at the same time.
 */
final class BuildMonitor {

    static final Duration INTERVAL = Duration.ofSeconds(10);
    /** Rounds, so that a pause of the leader itself counts once. */
    static final int MAX_SILENT_ROUNDS = 4;

    private static final Logger LOG = LoggerFactory.getLogger(BuildMonitor.class);

    private record Observation(long sinceNanos, int silentRounds) {}

    private final BuildCatalog catalog;
    private final Supplier<CompletionStage<Set<String>>> wake;
    private final Function<String, CompletionStage<FabricService.NameState>> names;
    private final Function<String, CompletionStage<Optional<Tenancy>>> tenancies;
    private final long maxWaitMillis;
    /** A build in another state is another key. */
    private final Map<BuildRecord, Observation> observations = new HashMap<>();

    /**
     * @param wake as {@link BuildRunners#wake}
     * @param tenancies by the names of projects
     */
    BuildMonitor(BuildCatalog catalog, Supplier<CompletionStage<Set<String>>> wake,
            Function<String, CompletionStage<FabricService.NameState>> names,
            Function<String, CompletionStage<Optional<Tenancy>>> tenancies, long maxWaitMillis) {
        this.catalog = catalog;
        this.wake = wake;
        this.names = names;
        this.tenancies = tenancies;
        this.maxWaitMillis = maxWaitMillis;
    }

    /** It blocks. Without unfinished builds it is one read. */
    void run(long nowNanos) {
        List<BuildRecord> unfinished = catalog.unfinished();
        observations.keySet().retainAll(unfinished);
        if (unfinished.isEmpty()) {
            return;
        }
        Set<String> awake = Blocking.await(wake.get());
        unfinished.forEach(build -> check(build, awake, nowNanos));
        unfinished.stream().collect(Collectors.groupingBy(BuildRecord::project)).forEach(this::checkIsolation);
        unfinished.forEach(build -> obsolescence(build, Blocking.await(names.apply(build.deployment())))
                .ifPresent(reason -> end(build, BuildState.STOPPED, reason)));
    }

    void resign() {
        observations.clear();
    }

    private void check(BuildRecord build, Set<String> awake, long nowNanos) {
        List<String> nodes = build.state() == BuildState.RUNNING ? List.of(build.node()) : build.candidates();
        Observation last = observations.getOrDefault(build, new Observation(nowNanos, 0));
        int silentRounds = nodes.isEmpty() || nodes.stream().anyMatch(awake::contains) ? 0 : last.silentRounds() + 1;
        observations.put(build, new Observation(last.sinceNanos(), silentRounds));
        if (silentRounds >= MAX_SILENT_ROUNDS) {
            end(build, BuildState.LOST, "no answer comes from " + String.join(", ", nodes) + "; deploy again");
        } else if (build.state() != BuildState.RUNNING
                && nowNanos - last.sinceNanos() >= TimeUnit.MILLISECONDS.toNanos(maxWaitMillis)) {
            end(build, BuildState.FAILED, (nodes.isEmpty() ? "its source has not come" : "no node has taken it")
                    + " within lazuli.builds.max-wait; deploy again");
        }
    }

    /** A build must not go on outside of a sandbox or a network that its project has got meanwhile. */
    private void checkIsolation(String project, List<BuildRecord> builds) {
        Optional<Tenancy> tenancy = Blocking.await(tenancies.apply(project));
        for (BuildRecord build : builds) {
            BuildRecord.Baseline before = build.origin().baseline();
            if (tenancy.filter(now -> now.sandbox() != before.sandbox() || now.network() != before.network()).isPresent()) {
                end(build, BuildState.STOPPED, "the sandbox or the network of its project was turned on or off; deploy again");
            }
        }
    }

    /** Why the result could not be deployed any more. */
    static Optional<String> obsolescence(BuildRecord build, FabricService.NameState name) {
        if (name.project().filter(owner -> !owner.equals(build.project())).isPresent()) {
            return Optional.of("another project has the name now");
        }
        long deployedAtMillis = build.origin().baseline().deployedAtMillis();
        return deployedAtMillis == 0 || name.createdAtMillis().equals(Optional.of(deployedAtMillis)) ? Optional.empty()
                : Optional.of("the deployment was removed");
    }

    private void end(BuildRecord build, BuildState end, String reason) {
        LOG.info("{} is ended: {}", build, reason);
        catalog.end(build, end, reason);
    }
}
