package io.lazuli.builder.control;

import io.lazuli.fabric.service.ComputeNodes;
import io.lazuli.kernel.Asking;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;

/** Asks the runners of all compute nodes. Those that do not answer in time are left out. */
record BuildRunners(ActorSystem<?> system) {

    private static final Duration WAKE_TIMEOUT = Duration.ofSeconds(5);
    /** The first probe of a node starts its toolchains, and perhaps a sandbox. */
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(20);

    /** Completes with the nodes that have answered. The monitor repeats it, so nobody else has to wait for it. */
    CompletionStage<Set<String>> wake() {
        return Asking.askAll(BuildRunner.KEY, BuildRunner.Wake::new, WAKE_TIMEOUT, system).thenApply(
                all -> all.stream().flatMap(Optional::stream).map(BuildRunner.Awake::node).collect(Collectors.toSet()));
    }

    /** Sorted by node. */
    CompletionStage<List<BuildOffer>> offers(BuildNeeds needs) {
        return Asking.<BuildRunner.Command, BuildOffer>askAll(
                BuildRunner.KEY, replyTo -> new BuildRunner.Probe(needs, replyTo), PROBE_TIMEOUT, system).thenApply(
                        all -> all.stream().flatMap(Optional::stream).sorted(Comparator.comparing(BuildOffer::node)).toList());
    }

    int expectedCount() {
        return new ComputeNodes(system).members().size();
    }
}
