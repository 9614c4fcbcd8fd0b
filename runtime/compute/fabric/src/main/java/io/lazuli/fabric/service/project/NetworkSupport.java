package io.lazuli.fabric.service.project;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.fabric.service.ComputeNodes;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.NodeId;
import io.lazuli.net.tls.TlsSettings;
import io.lazuli.service.ClusterMembers;
import io.lazuli.service.IsolationGaps;
import io.lazuli.service.ServiceContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds out whether the cloud can give a project its own network, and has the nodes apply changed rules. */
record NetworkSupport(ServiceContext node, ComputeNodes nodes, NetworkMarker marker) {

    static final String NO_TLS = "the cloud has several nodes and no TLS between them";

    private static final long LEVEL_POLL_MILLIS = 100;
    private static final int MAX_LEVEL_POLLS = 100;
    /** Counted from the start of the request. With the announcement it stays below the 30 s of the management API. */
    private static final long TRIAL_DEADLINE_MILLIS = 23_000;
    private static final long MIN_TRIAL_MILLIS = 1_000;
    private static final long ANNOUNCEMENT_MILLIS = 3_000;

    /**
     * @param obstacle what the cloud lacks, with the remedy
     * @param warnings name the nodes that cannot do what others can
     * @param temporary whether the obstacle is only that nodes are late
     */
    record Verdict(Optional<String> obstacle, List<String> warnings, boolean temporary) {

        static final Verdict NO_OBJECTION = new Verdict(Optional.empty(), List.of(), false);

        static Verdict lacking(String what) {
            return new Verdict(Optional.of(what), List.of(), false);
        }

        static Verdict of(List<NodeId> members, SortedMap<NodeId, String> answers) {
            List<String> problems = problems(answers).toList();
            if (problems.size() < answers.size()) {
                return new Verdict(Optional.empty(),
                        problems.stream().map(problem -> problem + "; it gets no instances of this project").toList(), false);
            }
            Optional<String> silence = silent(members, answers).findFirst().map(silent ->
                    silent + " has not told in time whether it can give a sandbox its own network; wait until it answers");
            if (silence.isPresent()) {
                return new Verdict(silence, List.of(), true);
            }
            return lacking(problems.isEmpty() ? "the cloud has no compute node; start one" : problems.getFirst());
        }

        /**
         * For a project that gets a network where the cloud can give one.
         *
         * @throws FabricException if that is not known yet
         */
        Verdict settled(String project) {
            if (temporary) {
                throw new FabricException(FabricErrorCode.UNAVAILABLE, "project '" + project + "' was not created: "
                        + obstacle.orElseThrow() + ", and try again; with --no-network it shares the network of the nodes");
            }
            return this;
        }

        /** @throws FabricException if there is an obstacle */
        Verdict required(String project) {
            obstacle.ifPresent(cause -> {
                throw new FabricException(temporary ? FabricErrorCode.UNAVAILABLE : FabricErrorCode.NETWORK_REFUSED,
                        "project '" + project + "' cannot have its own network: " + cause);
            });
            return this;
        }
    }

    /** @param elapsed tells how long the request has taken */
    CompletionStage<Verdict> examine(Supplier<Duration> elapsed) {
        return examineCluster().thenCompose(verdict -> verdict.obstacle().isPresent() ? CompletableFuture.completedStage(verdict)
                : nodes.networkProblems(trialTimeout(elapsed.get())).thenApply(answers -> Verdict.of(nodes.members(), answers)));
    }

    /** The same without a look at the machines. */
    CompletionStage<Verdict> examineCluster() {
        if (lacksTls()) {
            return CompletableFuture.completedStage(Verdict.lacking(NO_TLS + "; " + IsolationGaps.tlsRemedy(node.config())));
        }
        return reachesLevel(FormatLevel.NETWORKS, MAX_LEVEL_POLLS)
                .thenApply(reached -> reached ? Verdict.NO_OBJECTION : Verdict.lacking(StoredProjects.NODES_LACK_NETWORKS));
    }

    static Duration trialTimeout(Duration elapsed) {
        return Duration.ofMillis(Math.max(MIN_TRIAL_MILLIS, TRIAL_DEADLINE_MILLIS - elapsed.toMillis()));
    }

    boolean lacksTls() {
        return !TlsSettings.isBetweenNodes(node.config()) && new ClusterMembers(node.system()).facts().size() > 1;
    }

    CompletionStage<Void> requireLevel() {
        return requireLevel(FormatLevel.NETWORKS, StoredProjects.NODES_LACK_NETWORKS);
    }

    /** An older node would ignore the grants of public ports, and drop them when it stores the projects. */
    CompletionStage<Void> requireGrantLevel() {
        return requireLevel(FormatLevel.SHARES,
                "not every node of the cloud is known to support grants of public ports; upgrade and start all nodes first");
    }

    private CompletionStage<Void> requireLevel(int level, String refusal) {
        return reachesLevel(level, MAX_LEVEL_POLLS).thenAccept(reached -> {
            if (!reached) {
                throw new FabricException(FabricErrorCode.NETWORK_REFUSED, refusal);
            }
        });
    }

    /** A new or upgraded cloud reaches the level some seconds after all its nodes understand it. This waits for that. */
    private CompletionStage<Boolean> reachesLevel(int level, int pollsLeft) {
        boolean reached = node.formatLevel().hasReached(level);
        if (reached || pollsLeft == 0 || !new ClusterMembers(node.system()).allUnderstand(level)) {
            return CompletableFuture.completedStage(reached);
        }
        return CompletableFuture.completedStage(pollsLeft - 1).thenComposeAsync(left -> reachesLevel(level, left),
                CompletableFuture.delayedExecutor(LEVEL_POLL_MILLIS, TimeUnit.MILLISECONDS, node.blocking()));
    }

    /** To be called when a project has got or lost its network. */
    CompletionStage<Void> noteUse() {
        return CompletableFuture.runAsync(marker::refresh, Thread::startVirtualThread);
    }

    /** Lets the nodes know a new network before code starts in it. One that misses this reads the rules by itself. */
    CompletionStage<?> announce() {
        return apply().toCompletableFuture().completeOnTimeout(List.of(), ANNOUNCEMENT_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Completes when the stored rules hold for running code, with a warning for each node on which they may not. */
    CompletionStage<List<String>> apply() {
        return nodes.applyNetworkPolicy().thenApply(answers -> Stream.concat(
                        problems(answers), silent(nodes.members(), answers).map(silent -> silent + " has not answered"))
                .map(cause -> cause + "; the change is stored, but its code may still have the former rules").toList());
    }

    static Stream<String> problems(SortedMap<NodeId, String> answers) {
        return answers.entrySet().stream().filter(answer -> !answer.getValue().isEmpty())
                .map(answer -> answer.getKey().value() + " cannot give a sandbox its own network: " + answer.getValue());
    }

    private static Stream<String> silent(List<NodeId> members, SortedMap<NodeId, String> answers) {
        return members.stream().filter(member -> !answers.containsKey(member)).map(NodeId::value);
    }
}
