package io.lazuli.host.job;

import io.lazuli.host.instance.RoleInstance;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.JobProtocol;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.instance.InstanceSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A node agent's handle on its {@link JobRunner}. */
public final class NodeJobs {

    private final ActorContext<NodeAgentProtocol.Command> agent;
    private final ActorRef<JobRunner.Command> runner;
    /** Of the runs that go on. After the last has ended its package stays, because the next run is likely to need it. */
    private final AtomicReference<Set<String>> packages = new AtomicReference<>(Set.of());

    /** Starts the runner as a child of the agent, which fails with it. */
    public NodeJobs(
            ActorContext<NodeAgentProtocol.Command> agent, NodeId node, RoleInstance.Surroundings shared, Path dataDirectory,
            Executor blocking) {
        this.agent = agent;
        RunLogs logs = new RunLogs(dataDirectory.resolve("log/runs"), shared.settings().logMaxBytes());
        Consumer<Set<String>> packagesUsed = used -> {
            if (!used.isEmpty()) {
                packages.set(used);
            }
        };
        this.runner = agent.spawn(JobRunner.create(
                new JobRunner.Surroundings(node, shared, logs, dataDirectory.resolve("host/work"), blocking, packagesUsed)),
                "jobs");
        agent.watch(runner);
    }

    /** Passes the request on, and leaves the agent's behavior as it is. */
    public Behavior<NodeAgentProtocol.Command> forward(JobProtocol.Request request) {
        runner.tell(new JobRunner.Asked(request));
        return Behaviors.same();
    }

    /** Stops the runs that go on and match. They end as failed. */
    public void fail(Predicate<InstanceSpec> which, String error) {
        runner.tell(new JobRunner.Fail(which, error));
    }

    /** These digests and those that runs need. For any thread. */
    public Set<String> withPackagesOfRuns(Set<String> digests) {
        return Stream.concat(digests.stream(), packages.get().stream()).collect(Collectors.toSet());
    }

    /**
     * Stops all runs, and takes no others for the duration, or for good without one.
     *
     * @return what the agent tells instead of {@code replyTo}, which is answered when the runs have ended too
     */
    public ActorRef<Done> close(Optional<Duration> duration, ActorRef<Done> replyTo) {
        Behavior<Done> awaitingSecond = Behaviors.receiveMessage(second -> {
            replyTo.tell(second);
            return Behaviors.stopped();
        });
        ActorRef<Done> both = agent.spawnAnonymous(Behaviors.<Done>receiveMessage(first -> awaitingSecond));
        runner.tell(new JobRunner.Close(duration, both));
        return both;
    }
}
