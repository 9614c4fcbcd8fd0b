package io.lazuli.builder.control;

import io.lazuli.api.ApiJson;
import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.service.Samples;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The metrics of builds, and the troubles that the status and the doctor show. Methods block. */
record BuildHealth(BuildCatalog catalog, Function<String, CompletionStage<FabricService.NameState>> names,
        Supplier<Set<String>> sharing, Clock clock) {

    static final Duration LONG_WAIT = Duration.ofMinutes(10);

    /** @param ofCloud whether this node is the one that reports the queue */
    void sample(Samples samples, boolean ofCloud) {
        Stream.of(BuildState.values()).filter(BuildState::isEnd).forEach(end -> samples.counter(
                "lazuli.builds.ended", "Builds that this node has ended", catalog.endCount(end), "state", ApiJson.word(end)));
        if (ofCloud) {
            List<BuildRecord> unfinished = catalog.unfinished();
            Stream.of(BuildState.values()).filter(state -> !state.isEnd()).forEach(state ->
                    samples.gauge("lazuli.builds.unfinished", "Builds that wait or run",
                            unfinished.stream().filter(build -> build.state() == state).count(), "state", ApiJson.word(state)));
            samples.gauge("lazuli.builds.longest.wait.seconds", "The age of the oldest queued build",
                    unfinished.stream().mapToLong(build -> waitOf(build).toSeconds()).max().orElse(0));
        }
    }

    /** Whoever has a name sees its troubles, so the builds of other projects under that name are left out. */
    List<TroubleApi.Trouble> troubles() {
        List<BuildRecord> unfinished = catalog.unfinished();
        List<BuildRecord> late = unfinished.stream().filter(build -> waitOf(build).compareTo(LONG_WAIT) >= 0).toList();
        Set<String> projects = late.isEmpty() ? Set.of() : sharing.get();
        return late.stream()
                .filter(build -> BuildMonitor.obsolescence(build, Blocking.await(names.apply(build.deployment()))).isEmpty())
                .map(build -> trouble(build, BuildQueue.obstacle(build, unfinished, () -> projects))).toList();
    }

    private static TroubleApi.Trouble trouble(BuildRecord build, String obstacle) {
        return new TroubleApi.Trouble(ApiJson.word(TroubleApi.Kind.BUILD), build.deployment(), null, null, null, 1,
                build.origin().createdAtMillis(), build + " waits for a node",
                obstacle.isEmpty() ? "the nodes that can build it are drained, full or away" : obstacle,
                "its version is not deployed, and it fails after lazuli.builds.max-wait",
                "stop builds that hang, add a compute node, or raise lazuli.builds.max-per-node and max-per-project");
    }

    private Duration waitOf(BuildRecord build) {
        return Duration.ofMillis(
                build.state() == BuildState.QUEUED ? Math.max(0, clock.epochMillis() - build.origin().createdAtMillis()) : 0);
    }
}
