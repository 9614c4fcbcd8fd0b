package io.lazuli.host.agent;

import io.lazuli.host.code.Errors;
import io.lazuli.host.container.Containers;
import io.lazuli.host.sandbox.Sandboxes;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeAgentProtocol.Command;
import io.lazuli.spec.agent.NodeAgentProtocol.LocalCommand;
import io.lazuli.spec.agent.NodeReport;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Warns while sandboxes do not work on this node, and probes them until they do. Part of a {@link NodeAgent}. */
final class SandboxMonitor {

    /** So a node notices that bubblewrap or runc was installed. */
    private static final Duration SANDBOX_RETRY = Duration.ofSeconds(30);
    private static final String SANDBOX_WARNING = "sandbox";

    record SandboxChanged() implements LocalCommand {}

    record SandboxTried(String problem, ActorRef<NodeReport> replyTo) implements LocalCommand {}

    record RetryDue() implements LocalCommand {}

    private final ActorContext<Command> agent;
    private final TimerScheduler<Command> timers;
    private final NodeId node;
    private final Sandboxes sandboxes;
    private final Containers containers;
    private final NodeWarnings warnings;

    SandboxMonitor(ActorContext<Command> agent, TimerScheduler<Command> timers, NodeId node, Sandboxes sandboxes,
            Containers containers, NodeWarnings warnings) {
        this.agent = agent;
        this.timers = timers;
        this.node = node;
        this.sandboxes = sandboxes;
        this.containers = containers;
        this.warnings = warnings;
        warnings.clear(SANDBOX_WARNING);
    }

    /** Empty if no problem is known. */
    String problem() {
        return sandboxes.problem();
    }

    void retry() {
        if (!sandboxes.problem().isEmpty()) {
            sandboxes.tryOne();
        }
        if (!containers.support().problem().isEmpty()) {
            containers.check();
        }
    }

    void onTrySandbox(NodeAgentProtocol.TrySandbox request) {
        agent.pipeToSelf(sandboxes.tryOne(), (problem, failure) ->
                new SandboxTried(failure == null ? problem : Errors.describe(Failures.cause(failure)), request.replyTo()));
    }

    void updateWarning() {
        if (sandboxes.problem().isEmpty() && containers.support().problem().isEmpty()) {
            timers.cancel(RetryDue.class);
        } else {
            timers.startTimerWithFixedDelay(RetryDue.class, new RetryDue(), SANDBOX_RETRY);
        }
        if (sandboxes.problem().isEmpty()) {
            warnings.clear(SANDBOX_WARNING);
        } else {
            warnings.raise(SANDBOX_WARNING, node + " cannot run the sandbox that a project needs: " + sandboxes.problem());
        }
    }
}
