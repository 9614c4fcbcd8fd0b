package io.lazuli.host.job;

import io.lazuli.host.Countdown;
import io.lazuli.host.PauseCredit;
import io.lazuli.host.StartFailure;
import io.lazuli.host.code.CodeEvent;
import io.lazuli.host.code.CodePlace;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.code.Errors;
import io.lazuli.host.code.Grant;
import io.lazuli.host.instance.CodeHost;
import io.lazuli.host.log.InstanceLogs;
import io.lazuli.host.log.Mask;
import io.lazuli.host.packages.RoleJars;
import io.lazuli.host.process.RoleHost;
import io.lazuli.host.program.ProgramExit;
import io.lazuli.host.session.SessionMode;
import io.lazuli.kernel.Failures;
import io.lazuli.spec.agent.Exits;
import io.lazuli.spec.agent.JobProtocol;
import io.lazuli.spec.agent.RunResult;
import io.lazuli.spec.agent.RunResult.State;
import io.lazuli.spec.conf.RoleKeyTable;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Starts the code of one run once, in a process of its own, and tells how it has ended. The process ends with this actor. */
final class RunSupervisor extends AbstractBehavior<RunSupervisor.Command> {

    /** With the restart back-off between them, they bridge the fail-over of a storage node. */
    private static final int MAX_FETCHES = 30;
    /** For a killed process to end, before the next run may start. */
    private static final Duration KILL_TIME = Duration.ofSeconds(1);

    sealed interface Command {}

    /** Asks the code to stop. The run then has this result, however the code ends. */
    record Stop(RunResult result) implements Command {}

    private record Granted(Grant grant) implements Command {}

    private record Prepared(Grant grant, RoleJars jars, CodePlace place) implements Command {}

    private record NotPrepared(StartFailure why) implements Command {}

    private record Heard(CodeEvent event) implements Command {}

    private record Finish(RunResult result) implements Command {}

    private enum Timer implements Command { FETCH, DECLINE, START, RUN, STOP, KILLED }

    private final TimerScheduler<Command> timers;
    private final JobProtocol.Order order;
    private final InstanceSpec spec;
    private final JobRunner.Surroundings node;
    private final Consumer<RunResult> finished;
    /** If the fabric has sent the run nevertheless, it knows no better node. */
    private final boolean knownToLackSandbox;
    private final Countdown startTimeout;
    private Optional<CompletionStage<CodePlace>> place = Optional.empty();
    private int fetches;
    /** Null until the code is started, as the next. */
    private CodeSpec code;
    private CodeHost host;
    /** Of the timeout of the start or stop that is under way. */
    private PauseCredit pauses;
    private Runnable reportEnd = () -> { };
    private Optional<RunResult> stoppedAs = Optional.empty();

    private RunSupervisor(
            ActorContext<Command> context, TimerScheduler<Command> timers, JobProtocol.Order order, JobRunner.Surroundings node,
            Consumer<RunResult> finished) {
        super(context);
        this.timers = timers;
        this.order = order;
        this.spec = order.spec();
        this.node = node;
        this.finished = finished;
        this.knownToLackSandbox = node.shared().grants().isKnownToLackIsolation(spec);
        long ownMillis = spec.options().startTimeoutMillis();
        this.startTimeout = new Countdown(ownMillis > 0 ? ownMillis : node.shared().settings().health().startTimeoutMillis());
        prepare();
    }

    static Behavior<Command> create(JobProtocol.Order order, JobRunner.Surroundings node, Consumer<RunResult> finished) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new RunSupervisor(context, timers, order, node, finished)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).onSignal(PostStop.class, signal -> {
            reportEnd.run();
            if (code != null && spec.isolation() == Isolation.PROCESS) {
                host.end(code);
            }
            place.ifPresent(node.shared().places()::release);
            return this;
        }).build();
    }

    private Behavior<Command> onCommand(Command command) {
        return switch (command) {
            case Granted granted -> fetch(granted.grant());
            case Prepared prepared -> start(prepared);
            case NotPrepared failed -> prepareAgain(failed.why());
            case Stop stop -> stop(stop.result());
            case Finish finish -> finish(finish.result());
            case Heard(CodeEvent.Ended ended) -> onEnded(ended);
            case Heard(CodeEvent.Hung hung) -> fail("exceeded 'heartbeat': it has not called heartbeat()");
            case Heard(CodeEvent.Ready ready) -> {
                timers.cancel(Timer.START);
                yield this;
            }
            case Heard other -> this;
            case Timer timer -> switch (timer) {
                case FETCH -> prepare();
                case DECLINE -> finish(RunResult.PENDING);
                case START -> !pauses.spendTick(startTimeout.tickMillis()) && startTimeout.tick()
                        ? fail("exceeded 'start-timeout': its work has not begun") : this;
                case RUN -> fail("exceeded 'timeout' (" + spec.options().job().timeoutMillis() / 1_000 + " s)");
                case STOP -> onStopTimeout();
                case KILLED -> finish(stoppedAs.orElseThrow());
            };
        };
    }

    private Behavior<Command> prepare() {
        fetches++;
        getContext().pipeToSelf(node.shared().grants().prepare(spec, Optional.empty()), (grant, failure) -> failure == null
                ? new Granted(grant) : new NotPrepared(StartFailure.of("the node cannot start it", failure)));
        return this;
    }

    private Behavior<Command> fetch(Grant grant) {
        place = place.or(() -> Optional.of(node.shared().places().take(spec.asJob(), grant)));
        getContext().pipeToSelf(
                node.shared().packageOf(spec)
                        .thenCombine(place.get(), (jars, taken) -> new Prepared(grant, jars, taken)),
                (prepared, failure) -> failure == null ? prepared : new NotPrepared(new StartFailure(StartFailure.Kind.TEMPORARY,
                        "the node cannot get the package: " + Errors.describe(Failures.cause(failure)))));
        return this;
    }

    /** A run is declined after a wait, in which the fabric hears that this node has no sandbox. */
    private Behavior<Command> prepareAgain(StartFailure why) {
        boolean decline = why.kind() == StartFailure.Kind.NO_SANDBOX && !knownToLackSandbox;
        if (!decline && (fetches >= MAX_FETCHES || why.kind() != StartFailure.Kind.TEMPORARY)) {
            return fail(why.getMessage());
        }
        timers.startSingleTimer(
                decline ? Timer.DECLINE : Timer.FETCH, Duration.ofMillis(node.shared().settings().restart().minBackoffMillis()));
        return this;
    }

    private Behavior<Command> start(Prepared prepared) {
        if (order.interactive() && spec.isolation() != Isolation.PROCESS) {
            return fail("an interactive run needs a command");
        }
        host = codeHost();
        code = new CodeSpec(
                spec.key(), spec.generation(), 1, RoleKind.JOB, spec.roleClass(), spec.settings(), spec.stopTimeoutMillis(),
                node.shared().settings().interruptAfterMillis(), prepared.jars(), spec.options(), spec.memoryMib(),
                prepared.place(), order.arguments(), prepared.grant(), order.besideInstance(),
                RoleKeyTable.forRoleHost(spec.options()));
        reportEnd = node.shared().runs().started(spec);
        host.start(code);
        pauses = new PauseCredit(host::pausedNanos);
        timers.startTimerWithFixedDelay(Timer.START, Duration.ofMillis(startTimeout.tickMillis()));
        if (spec.options().job().timeoutMillis() > 0) {
            timers.startSingleTimer(Timer.RUN, Duration.ofMillis(spec.options().job().timeoutMillis()));
        }
        return this;
    }

    private CodeHost codeHost() {
        InstanceKey key = spec.key();
        InstanceLogs logs = node.logs().of(key, spec.generation());
        ActorRef<CodeEvent> events = getContext().messageAdapter(CodeEvent.class, Heard::new);
        if (spec.isolation() == Isolation.PROCESS) {
            ActorRef<Command> self = getContext().getSelf();
            Consumer<String> evict = reason -> self.tell(new Stop(RunResult.of(State.FAILED, reason)));
            SessionMode mode = !order.interactive() ? new SessionMode.None() : new SessionMode.Interactive(
                    node.shared().sessions(), () -> self.tell(new Stop(RunResult.of(State.STOPPED, ""))));
            return CodeHost.ofProgram(logs, node.shared().storage(), node.shared().settings().environment(),
                    node.shared().programFiles(), node.shared().room(), run -> node.shared().volumes().open(spec, run, evict),
                    mode, events::tell);
        }
        RoleHost.Surroundings surroundings = new RoleHost.Surroundings(
                node.shared().settings(), node.shared().storage(), logs, node.logs().directory(key, spec.generation()),
                node.workDirectory(), node.shared().room());
        ActorRef<RoleHost.Command> roleHost =
                getContext().spawn(RoleHost.create(key.deployment(), key.role(), spec.memoryMib(), surroundings), "host");
        getContext().watch(roleHost);
        return CodeHost.ofRoleHost(roleHost, events);
    }

    private Behavior<Command> fail(String error) {
        return stop(RunResult.of(State.FAILED, error));
    }

    private Behavior<Command> stop(RunResult result) {
        if (code == null) {
            // Nothing is lost yet: another node can take the run.
            return finish(result.state() == State.LOST ? RunResult.PENDING : result);
        }
        if (stoppedAs.isEmpty()) {
            stoppedAs = Optional.of(result);
            host.stop(code);
            pauses = new PauseCredit(host::pausedNanos);
            timers.startSingleTimer(Timer.STOP, Duration.ofMillis(spec.stopTimeoutMillis()));
        }
        return this;
    }

    private Behavior<Command> onStopTimeout() {
        if (pauses.isLeft()) {
            timers.startSingleTimer(Timer.STOP, pauses.spendAll());
            return this;
        }
        host.end(code);
        timers.startSingleTimer(Timer.KILLED, KILL_TIME);
        return this;
    }

    private Behavior<Command> onEnded(CodeEvent.Ended ended) {
        int exitCode = ended.exitCode();
        // A program has an exit code only if it ended before it was asked to.
        if (exitCode == 0 && (stoppedAs.isEmpty() || spec.isolation() == Isolation.PROCESS)) {
            return finish(new RunResult(State.SUCCEEDED, 0, ""));
        }
        if (stoppedAs.isPresent()) {
            return finish(stoppedAs.get());
        }
        if (!ended.error().isEmpty() && !ended.error().endsWith(Exits.describe(exitCode))) {
            return finish(new RunResult(State.FAILED, exitCode, code.errorMask().apply(ended.error())));
        }
        Mask errorMask = code.errorMask();
        // Only the exit code is known, so the reason is what the job said last.
        getContext().pipeToSelf(
                CompletableFuture.supplyAsync(() -> errorMask.apply(node.logs().lastOutput(spec)), node.blocking()),
                (output, failure) -> new Finish(new RunResult(
                        State.FAILED, exitCode, ProgramExit.describe(exitCode, output == null ? "" : output, spec.memoryMib()))));
        return this;
    }

    private Behavior<Command> finish(RunResult result) {
        if (result.hasEnded()) {
            node.shared().sessions().callerOf(spec.copy())
                    .ifPresent(caller -> caller.refuse(result.error().isEmpty() ? "the run was stopped" : result.error()));
        }
        finished.accept(result);
        return Behaviors.stopped();
    }
}
