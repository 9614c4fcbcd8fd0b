package io.lazuli.fabric.service;

import io.lazuli.host.InstanceSpec;
import io.lazuli.host.NodeAgentProtocol;
import io.lazuli.host.NodeReport;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/** Asks all compute nodes that can be reached. Any node may use it, from format level 11 on. */
public record ComputeNodes(ActorSystem<?> system) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Tells the {@link InstanceSpec#tenure} of a name, also while it has no deployment. */
    public interface Tenures {
        CompletionStage<Long> of(String deployment);
    }

    /** Makes each node try a sandbox. Gives for each that answers in time why it has failed, or an empty text. */
    public CompletionStage<SortedMap<NodeId, String>> sandboxProblems() {
        return Asking.<NodeAgentProtocol.Command, NodeReport>askAll(
                NodeAgentProtocol.SERVICE_KEY, NodeAgentProtocol.TrySandbox::new, TIMEOUT, system).thenApply(reports -> {
                    SortedMap<NodeId, String> problems = new TreeMap<>();
                    reports.stream().flatMap(Optional::stream).forEach(sent -> problems.put(sent.node(), sent.sandboxProblem()));
                    return problems;
                });
    }

    /**
     * Deletes the logs and files that a name has from before this tenure. It may be repeated, also late. A node that misses it
     * asks {@link Tenures} later, and never shows what it still has to the next owner.
     */
    public CompletionStage<?> purge(String deployment, long tenure) {
        return Asking.<NodeAgentProtocol.Command, Done>askAll(
                NodeAgentProtocol.SERVICE_KEY, replyTo -> new NodeAgentProtocol.Purge(deployment, tenure, replyTo), TIMEOUT,
                system);
    }
}
