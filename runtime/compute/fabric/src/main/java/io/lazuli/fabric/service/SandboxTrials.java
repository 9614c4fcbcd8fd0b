package io.lazuli.fabric.service;

import io.lazuli.api.image.SandboxTrial;
import io.lazuli.api.image.SandboxTrial.Failure;
import io.lazuli.host.image.LayerTrial;
import io.lazuli.host.sandbox.AppArmor;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.ServiceContext;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeReport;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/** Tries a sandbox, a network and a layer in the node itself, which alone has the user, ids and profile of its service. */
final class SandboxTrials {

    /** The command line waits a little longer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(12);

    private SandboxTrials() {}

    /** It blocks. A failure raises no warning, because the cloud may need none of the three. */
    static SandboxTrial run(ServiceContext node, ActorRef<NodeAgentProtocol.Command> agent) {
        CompletionStage<NodeReport> sandbox = Asking.ask(agent, NodeAgentProtocol.TrySandbox::new, TIMEOUT, node.system());
        CompletionStage<NodeReport> network = Asking.ask(agent, NodeAgentProtocol.TryNetwork::new, TIMEOUT, node.system());
        String layer = LayerTrial.run(node.place().directory());
        return new SandboxTrial(Stream.of(
                        new Failure(SandboxTrial.SANDBOX, Blocking.await(sandbox).sandboxProblem()),
                        new Failure(SandboxTrial.NETWORK, Blocking.await(network).networkProblem()),
                        new Failure(SandboxTrial.LAYER, layer))
                .filter(failure -> !failure.reason().isEmpty())
                .map(failure -> new Failure(failure.part(), AppArmor.explain(failure.reason()))).toList());
    }
}
