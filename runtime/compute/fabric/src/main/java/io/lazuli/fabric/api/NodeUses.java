package io.lazuli.fabric.api;

import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeUse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the compute nodes offer and use, for display. However many ask, it asks the nodes once a second at most. Any thread. */
public final class NodeUses {

    private static final Logger LOG = LoggerFactory.getLogger(NodeUses.class);
    /** A node that has just died holds up a list of instances for so long. */
    private static final Duration TIMEOUT = Duration.ofMillis(500);
    private static final Duration REFRESH_AFTER = Duration.ofSeconds(1);
    /** A younger reading is given at once, while the next is under way. */
    private static final Duration MAX_AGE = Duration.ofSeconds(3);

    private record Reading(long askedNanos, CompletableFuture<List<NodeUse>> uses) {}

    private final Supplier<CompletionStage<List<NodeUse>>> nodes;
    private final Clock clock;
    /** Null until there is one, as the next. Guarded by this object. */
    private Reading latest;
    private Reading before;

    public NodeUses(Supplier<CompletionStage<List<NodeUse>>> nodes, Clock clock) {
        this.nodes = nodes;
        this.clock = clock;
    }

    /** Knows nothing until the cloud has reached {@link FormatLevel#SCALING}. */
    public static NodeUses of(ActorSystem<?> system) {
        return new NodeUses(() -> !FormatLevels.of(system).hasReached(FormatLevel.SCALING)
                ? CompletableFuture.completedStage(List.of())
                : Asking.<NodeAgentProtocol.Command, NodeUse>askAll(
                        NodeAgentProtocol.SERVICE_KEY, NodeAgentProtocol.ReadUse::new, TIMEOUT, system)
                        .thenApply(answers -> answers.stream().flatMap(Optional::stream).toList()), Clock.system());
    }

    /** For a cloud without compute nodes. */
    public static NodeUses none() {
        return new NodeUses(() -> CompletableFuture.completedStage(List.of()), Clock.system());
    }

    /** Never fails. Nodes that do not answer in time are missing. */
    public synchronized CompletionStage<List<NodeUse>> read() {
        long nowNanos = clock.nanos();
        if (latest == null || nowNanos - latest.askedNanos() >= REFRESH_AFTER.toNanos()) {
            before = latest;
            latest = new Reading(nowNanos, nodes.get().exceptionally(failure -> {
                LOG.debug("The use of the nodes is not known: {}", failure.toString());
                return List.of();
            }).toCompletableFuture());
        }
        boolean recent = before != null && nowNanos - before.askedNanos() < MAX_AGE.toNanos();
        return (recent && !latest.uses().isDone() ? before : latest).uses().minimalCompletionStage();
    }
}
