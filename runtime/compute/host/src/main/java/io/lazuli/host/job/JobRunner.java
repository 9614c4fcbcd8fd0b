package io.lazuli.host.job;

import io.lazuli.host.instance.RoleInstance;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.JobProtocol;
import io.lazuli.spec.agent.JobProtocol.Order;
import io.lazuli.spec.agent.JobProtocol.ReadRunLog;
import io.lazuli.spec.agent.JobProtocol.RunReport;
import io.lazuli.spec.agent.JobProtocol.RunStatus;
import io.lazuli.spec.agent.JobProtocol.Sync;
import io.lazuli.spec.agent.RunResult;
import io.lazuli.spec.agent.RunResult.State;
import io.lazuli.spec.instance.InstanceSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Carries out each start that names this runner once, and keeps its result until the fabric has stored it. One per agent. */
final class JobRunner extends AbstractBehavior<JobRunner.Command> {

    /** At a time. Each is a process. */
    static final int MAX_RUNS = 16;

    /** Beyond so many, the idle deployment that was heard of longest ago is forgotten. */
    private static final int MAX_DEPLOYMENTS = 10_000;
    /** How long a node that stops waits for the fabric to store the last results. */
    private static final Duration HAND_IN_TIMEOUT = Duration.ofSeconds(2);

    sealed interface Command {}

    record Asked(JobProtocol.Request request) implements Command {}

    /** Stops all runs and takes no others for the duration, or for good without one. Answered when they have ended. */
    record Close(Optional<Duration> duration, ActorRef<Done> replyTo) implements Command {}

    record Fail(Predicate<InstanceSpec> which, String error) implements Command {}

    private record Finished(Held run, RunResult result) implements Command {}

    private enum Timer implements Command { REOPEN, HAND_IN }

    /** What the runs of a node have in common. The runner tells {@code packagesUsed} before it opens a package. */
    record Surroundings(
            NodeId id, RoleInstance.Surroundings shared, RunLogs logs, Path workDirectory, Executor blocking,
            Consumer<Set<String>> packagesUsed) {}

    /** @param spec as it was first ordered. Later orders have the tenancy that the deployment has then */
    private record Held(long startId, InstanceSpec spec) {

        boolean isOf(Order order) {
            return startId == order.startId() && spec.copy().equals(order.spec().copy());
        }

        String deployment() {
            return spec.key().deployment();
        }
    }

    private final String runnerId = UUID.randomUUID().toString();
    private final TimerScheduler<Command> timers;
    private final Surroundings node;
    private final Map<String, Sync> newest = new LinkedHashMap<>();
    private final Map<Held, RunResult> results = new HashMap<>();
    private final Map<Held, ActorRef<RunSupervisor.Command>> running = new HashMap<>();
    private final List<ActorRef<Done>> closing = new ArrayList<>();
    private boolean leaving;
    private boolean suspended;

    private JobRunner(ActorContext<Command> context, TimerScheduler<Command> timers, Surroundings node) {
        super(context);
        this.timers = timers;
        this.node = node;
    }

    static Behavior<Command> create(Surroundings node) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new JobRunner(context, timers, node)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Asked(Sync sync) -> onSync(sync);
            case Asked(ReadRunLog read) -> node.blocking().execute(() -> read.replyTo().tell(
                    node.logs().of(read.key(), read.generation()).read(read.key(), read.offset(), read.maxBytes())));
            case Close close -> onClose(close);
            case Fail fail -> running.forEach((run, supervisor) -> {
                if (fail.which().test(run.spec())) {
                    supervisor.tell(new RunSupervisor.Stop(RunResult.of(State.FAILED, fail.error())));
                }
            });
            case Finished finished -> onFinished(finished.run(), finished.result());
            case Timer.REOPEN -> suspended = false;
            case Timer.HAND_IN -> answerClosing();
        }
        if (results.isEmpty()) {
            answerClosing();
        } else if (running.isEmpty() && !closing.isEmpty() && !timers.isTimerActive(Timer.HAND_IN)) {
            timers.startSingleTimer(Timer.HAND_IN, HAND_IN_TIMEOUT);
        }
        return this;
    }

    private void onSync(Sync sync) {
        if (sync.revision() < newest.getOrDefault(sync.deployment(), sync).revision()) {
            return;
        }
        remember(sync);
        for (Order order : sync.orders()) {
            if (results.keySet().stream().noneMatch(known -> known.isOf(order))) {
                Held run = new Held(order.startId(), order.spec());
                results.put(run, admit(run, order));
            }
        }
        for (Held run : runsOf(sync.deployment())) {
            Optional<Order> order = sync.orders().stream().filter(any -> any.startId() == run.startId()).findAny();
            if (running.containsKey(run) && order.map(Order::stop).orElse(true)) {
                running.get(run).tell(new RunSupervisor.Stop(RunResult.of(State.STOPPED, "")));
            } else if (order.isEmpty()) {
                results.remove(run);
            } else if (running.containsKey(run) && order.get().spec().tenancy().sandbox() && !run.spec().needsSandbox()) {
                running.get(run).tell(new RunSupervisor.Stop(lost("has stopped it, because it must run in a sandbox now")));
            } else if (running.containsKey(run) && order.get().spec().needsNetwork() != run.spec().needsNetwork()) {
                running.get(run).tell(new RunSupervisor.Stop(lost("has stopped it, because its project's network has changed")));
            }
        }
        report(sync);
    }

    private void remember(Sync sync) {
        newest.remove(sync.deployment());
        if (newest.size() >= MAX_DEPLOYMENTS) {
            newest.keySet().stream().filter(name -> runsOf(name).isEmpty()).findFirst().ifPresent(newest::remove);
        }
        newest.put(sync.deployment(), sync);
    }

    private RunResult admit(Held run, Order order) {
        if (!order.runnerId().equals(runnerId)) {
            return lost("was restarted");
        }
        if (order.stop() || !isAccepting()) {
            return RunResult.PENDING;
        }
        tellPackages(Stream.concat(Stream.of(run), running.keySet().stream()));
        ActorRef<Command> self = getContext().getSelf();
        ActorRef<RunSupervisor.Command> supervisor =
                getContext().spawnAnonymous(RunSupervisor.create(order, node, result -> self.tell(new Finished(run, result))));
        getContext().watchWith(supervisor, new Finished(run, lost("failed to supervise it")));
        running.put(run, supervisor);
        return RunResult.RUNNING;
    }

    private void onFinished(Held run, RunResult result) {
        if (running.remove(run) == null) {
            return;
        }
        results.put(run, result);
        report(newest.get(run.deployment()));
        tellPackages(running.keySet().stream());
        List<InstanceSpec> others = running.keySet().stream().map(Held::spec).toList();
        node.blocking().execute(() -> node.logs().prune(run.spec(), others, node.shared().clock().epochMillis()));
    }

    private void onClose(Close close) {
        suspended = true;
        leaving |= close.duration().isEmpty();
        close.duration().ifPresent(duration -> timers.startSingleTimer(Timer.REOPEN, duration));
        closing.add(close.replyTo());
        running.values().forEach(supervisor -> supervisor.tell(new RunSupervisor.Stop(lost("was stopped"))));
    }

    private void answerClosing() {
        closing.forEach(replyTo -> replyTo.tell(Done.getInstance()));
        closing.clear();
        timers.cancel(Timer.HAND_IN);
    }

    private void report(Sync sync) {
        Map<Held, RunResult> now = runsOf(sync.deployment()).stream().collect(Collectors.toMap(run -> run, results::get));
        boolean accepting = isAccepting();
        node.blocking().execute(() -> sync.replyTo().tell(new RunReport(node.id(), runnerId, accepting, now.keySet().stream()
                .map(run -> new RunStatus(run.startId(), now.get(run), node.logs().tail(run.spec()))).toList())));
    }

    private void tellPackages(Stream<Held> runs) {
        node.packagesUsed().accept(runs.map(run -> run.spec().packageDigest()).collect(Collectors.toUnmodifiableSet()));
    }

    private List<Held> runsOf(String deployment) {
        return results.keySet().stream().filter(run -> run.deployment().equals(deployment)).toList();
    }

    private boolean isAccepting() {
        return !leaving && !suspended && running.size() < MAX_RUNS;
    }

    private RunResult lost(String what) {
        return RunResult.of(State.LOST, node.id().value() + " " + what);
    }
}
