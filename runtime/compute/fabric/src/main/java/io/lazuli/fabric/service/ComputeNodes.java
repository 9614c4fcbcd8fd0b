package io.lazuli.fabric.service;

import io.lazuli.kernel.Asking;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.service.ClusterMembers;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.instance.InstanceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** Asks all compute nodes that can be reached. Any node may use it, from format level 11 on. */
public record ComputeNodes(ActorSystem<?> system) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLICY_TIMEOUT = Duration.ofSeconds(10);

    /** Tells the {@link InstanceSpec#tenure} of a name, also while it has no deployment. */
    public interface Tenures {
        CompletionStage<Long> of(String deployment);
    }

    /** Makes each node try a sandbox. Gives for each that answers in time why it has failed, or an empty text. */
    public CompletionStage<SortedMap<NodeId, String>> sandboxProblems() {
        return problems(NodeAgentProtocol.TrySandbox::new, TIMEOUT, NodeReport::sandboxProblem);
    }

    /** The same for the network of a sandbox, from format level 24 on. A node starts a small JVM for it. */
    public CompletionStage<SortedMap<NodeId, String>> networkProblems(Duration timeout) {
        return problems(NodeAgentProtocol.TryNetwork::new, timeout, NodeReport::networkProblem);
    }

    /** The same without a new trial. */
    public CompletionStage<SortedMap<NodeId, String>> knownNetworkProblems() {
        return problems(NodeAgentProtocol.Report::new, TIMEOUT, NodeReport::networkProblem);
    }

    /** Makes each node apply the stored rules of networks. The result is as that of {@link #networkProblems}. */
    public CompletionStage<SortedMap<NodeId, String>> applyNetworkPolicy() {
        return problems(NodeAgentProtocol.ApplyNetworkPolicy::new, POLICY_TIMEOUT, NodeReport::networkProblem);
    }

    /** The compute nodes that are members of the cluster, whether they answer or not. */
    public List<NodeId> members() {
        return new ClusterMembers(system).facts().stream().filter(facts -> facts.nodeRoles().contains(MemberFacts.COMPUTE))
                .map(MemberFacts::node).toList();
    }

    private CompletionStage<SortedMap<NodeId, String>> problems(
            Function<ActorRef<NodeReport>, NodeAgentProtocol.Command> request, Duration timeout,
            Function<NodeReport, String> problem) {
        return Asking.askAll(NodeAgentProtocol.SERVICE_KEY, request, timeout, system).thenApply(reports -> {
            SortedMap<NodeId, String> problems = new TreeMap<>();
            reports.stream().flatMap(Optional::stream).forEach(sent -> problems.put(sent.node(), problem.apply(sent)));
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
