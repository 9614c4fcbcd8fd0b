package io.lazuli.host.instance;

import io.lazuli.host.HostSettings;
import io.lazuli.host.PauseCredit;
import io.lazuli.host.PausedChecks;
import io.lazuli.host.RunListener;
import io.lazuli.host.StartFailure;
import io.lazuli.host.code.CodeEvent;
import io.lazuli.host.code.CodePlace;
import io.lazuli.host.code.CodeRunner;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.code.Errors;
import io.lazuli.host.code.Grant;
import io.lazuli.host.code.RoleActorSupervisor;
import io.lazuli.host.container.ContainerHealth;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.log.InstanceLogs;
import io.lazuli.host.log.Mask;
import io.lazuli.host.packages.PackageCache;
import io.lazuli.host.packages.RoleJars;
import io.lazuli.host.place.RunAllocator;
import io.lazuli.host.process.RoleHost;
import io.lazuli.host.program.ProgramFiles;
import io.lazuli.host.program.ProgramVolumes;
import io.lazuli.host.room.NodeResources;
import io.lazuli.host.session.SessionMode;
import io.lazuli.host.session.SessionRegistry;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Supervises one instance from outside of its code: does what {@link InstanceLife} decides, and tells the node agent of
 * every change. Nothing survives it; when it ends, for whatever reason, its code is ended. Holds no messages back: the
 * only things that wait are one back-off, one package, one place, one health check, or one stop timeout.
 */
public final class RoleInstance extends AbstractBehavior<RoleInstance.Command> {

    public sealed interface Command {}

    /** Ends the instance for good; {@link Finished} follows within its stop timeout. */
    public record Stop() implements Command {}

    /** The role's key {@code restart}, which may change while the instance runs. */
    public record SetMayFinish(boolean mayFinish) implements Command {}

    private record CodeHeard(CodeEvent event) implements Command {}

    private record Granted(long run, Grant grant) implements Command {}

    private record NotGranted(long run, StartFailure why) implements Command {}

    private record FetchIsSlow(long run) implements Command {}

    private record KeyDue(long run) implements Command {}

    private record KeyRead(long run, boolean rolled) implements Command {}

    private record PackageOpened(long run, RoleJars jars) implements Command {}

    private record PlaceTaken(long run, RoleJars jars, CodePlace place) implements Command {}

    private record CannotStart(long run, String why) implements Command {}

    private record StartTick(long run) implements Command {}

    private record CheckDue(long run) implements Command {}

    private record Checked(long run, HealthProbe.Result result, PauseCredit pauses) implements Command {}

    private record SpawnRoleActor(Behavior<RoleActorSupervisor.Command> supervisor) implements Command {}

    private record BackoffOver() implements Command {}

    private record StopTimeout() implements Command {}

    /** What an instance tells its node agent. */
    public sealed interface Event {
        ActorRef<Command> instance();
    }

    public record Changed(ActorRef<Command> instance, InstanceStatus status) implements Event {}

    /** The last event. The actor itself may take longer to end, where role code in this JVM does not. */
    public record Finished(ActorRef<Command> instance, InstanceStatus status) implements Event {}

    /** What the instances of a node have in common. */
    public record Surroundings(
            HostSettings settings, PackageCache packages, CodeRunner runner, InstanceLogs logs, Clock clock, RunAllocator places,
            StorageAccess storage, RunListener runs, Grants grants, RoleHostNames hostNames, ProgramFiles programFiles,
            NodeResources room, ProgramVolumes volumes, SessionRegistry sessions) {

        /** An image needs its package only for the files that it mounts. */
        public CompletionStage<RoleJars> packageOf(InstanceSpec spec) {
            return spec.options().hasImage() && spec.options().image().files().isEmpty()
                    ? CompletableFuture.completedStage(RoleJars.NONE) : packages.open(spec.packageDigest());
        }
    }

    private static final DispatcherSelector ROLE_DISPATCHER = DispatcherSelector.fromConfig("lazuli.host.role-dispatcher");
    private static final long NO_PID = 0;
    private static final long MAX_EXIT_MILLIS = 5_000;
    private static final Duration KEY_CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration SLOW_FETCH = Duration.ofSeconds(1);

    private final TimerScheduler<Command> timers;
    private final InstanceSpec spec;
    private final Surroundings surroundings;
    private final ActorRef<Event> agent;
    private final CodeHost host;
    private final InstanceLife life;
    /** What runs now, empty while there is nothing but a package or a place to wait for. */
    private Optional<CodeSpec> code = Optional.empty();
    /** Of the current run, from when it is asked for. */
    private Optional<CompletionStage<CodePlace>> place = Optional.empty();
    /** Of the newest run that had code; null before the first. */
    private RunHealth health;
    private HealthCheck healthCheck;
    private PausedChecks pausedChecks = new PausedChecks();
    /** Of the timeout of the start or stop that is under way. */
    private PauseCredit pauses;
    /** What the log has last said of the health checks of that run. */
    private String loggedHealth = "";
    /** Of the newest run that has got one. */
    private Optional<Grant> grant = Optional.empty();
    private Mask errorMask = Mask.NONE;
    private boolean mayFinish;
    private long pid = NO_PID;
    private Runnable reportEnd = () -> { };

    private RoleInstance(
            ActorContext<Command> context, TimerScheduler<Command> timers, InstanceSpec spec, Surroundings surroundings,
            ActorRef<Event> agent, Function<ActorContext<Command>, CodeHost> host) {
        super(context);
        this.timers = timers;
        this.spec = spec;
        this.mayFinish = spec.mayFinish();
        this.surroundings = surroundings;
        this.agent = agent;
        this.host = host.apply(context);
        this.life = new InstanceLife(surroundings.settings().restart(), surroundings.clock().epochMillis());
        perform(life.begin());
        report();
    }

    /** Runs the code in this JVM. */
    public static Behavior<Command> inNode(InstanceSpec spec, Surroundings surroundings, ActorRef<Event> agent) {
        return create(spec, surroundings, agent, context -> {
            ActorRef<Command> self = context.getSelf();
            return new NodeCodeHost(
                    surroundings.runner(), event -> self.tell(new CodeHeard(event)), supervisor -> self.tell(new SpawnRoleActor(supervisor)));
        });
    }

    /** Runs the code in a role host. */
    public static Behavior<Command> inRoleHost(
            InstanceSpec spec, Surroundings surroundings, ActorRef<Event> agent, ActorRef<RoleHost.Command> roleHost) {
        return create(spec, surroundings, agent, context ->
                new ServiceCodeHost(roleHost, context.messageAdapter(CodeEvent.class, CodeHeard::new)));
    }

    /** Runs the role's command as a process of its own. */
    public static Behavior<Command> asProgram(InstanceSpec spec, Surroundings surroundings, ActorRef<Event> agent) {
        return create(spec, surroundings, agent, context -> {
            ActorRef<Command> self = context.getSelf();
            return new ProgramCodeHost(surroundings.logs(), surroundings.storage(), surroundings.settings().environment(),
                    surroundings.programFiles(), surroundings.room(),
                    code -> surroundings.volumes().open(spec, code, reason -> { }),
                    new SessionMode.Beside(surroundings.sessions()), event -> self.tell(new CodeHeard(event)));
        });
    }

    private static Behavior<Command> create(
            InstanceSpec spec, Surroundings surroundings, ActorRef<Event> agent, Function<ActorContext<Command>, CodeHost> host) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new RoleInstance(context, timers, spec, surroundings, agent, host)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Command.class, this::onCommand)
                .onSignal(PostStop.class, signal -> {
                    code.ifPresent(host::end);
                    forgetRun();
                    return this;
                })
                .build();
    }

    private Behavior<Command> onCommand(Command command) {
        InstanceStatus before = status();
        boolean finished = perform(decide(command, surroundings.clock().epochMillis()));
        if (finished) {
            return command instanceof StopTimeout && spec.isolation() != Isolation.NODE ? finishAfterExit(before.pid()) : finish();
        }
        if (!status().equals(before)) {
            report();
        }
        return this;
    }

    private Behavior<Command> finish() {
        agent.tell(new Finished(getContext().getSelf(), status()));
        return Behaviors.stopped();
    }

    /** The successor may run in another process. It must not start while the killed one still works under the same id. */
    private Behavior<Command> finishAfterExit(long killedPid) {
        Optional<ProcessHandle> process = killedPid == NO_PID ? Optional.empty() : ProcessHandle.of(killedPid);
        if (process.isEmpty()) {
            return finish();
        }
        getContext().pipeToSelf(
                process.get().onExit().orTimeout(MAX_EXIT_MILLIS, TimeUnit.MILLISECONDS), (exited, failure) -> new StopTimeout());
        return Behaviors.receiveMessage(command -> command instanceof StopTimeout ? finish() : Behaviors.same());
    }

    private List<InstanceLife.Step> decide(Command command, long nowMillis) {
        return switch (command) {
            case Stop stop -> {
                List<InstanceLife.Step> steps = life.stop(nowMillis);
                boolean nothingRuns = code.isEmpty() && life.state() == InstanceState.STOPPING;
                yield nothingRuns ? life.ended(life.run(), "", nowMillis) : steps;
            }
            case SetMayFinish set -> {
                mayFinish = set.mayFinish();
                yield mayFinish ? List.of() : life.mustRun(nowMillis);
            }
            case CodeHeard heard -> onCode(heard.event(), nowMillis);
            case Granted granted -> {
                if (life.isCurrent(granted.run())) {
                    timers.cancel(FetchIsSlow.class);
                    life.failing(granted.run(), "", nowMillis);
                    grant = Optional.of(granted.grant());
                    openPackage(granted.run());
                }
                yield List.of();
            }
            case NotGranted refused -> ended(
                    refused.run(), refused.why().getMessage(), refused.why().kind() == StartFailure.Kind.LASTING, nowMillis);
            case FetchIsSlow slow -> {
                life.failing(slow.run(), "waiting for the layers of its image", nowMillis);
                yield List.of();
            }
            case KeyDue due -> {
                Optional<StorageAccess> given = grant.orElseThrow().storage();
                getContext().pipeToSelf(surroundings.grants().storageOf(spec, given),
                        (now, failure) -> new KeyRead(due.run(), failure == null && !now.equals(given)));
                yield List.of();
            }
            case KeyRead read -> {
                if (life.isWanted(read.run()) && !read.rolled()) {
                    timers.startSingleTimer(KeyDue.class, new KeyDue(read.run()), KEY_CHECK_INTERVAL);
                }
                yield read.rolled() ? life.recycle(read.run(), "restarted for the new key of its account", nowMillis) : List.of();
            }
            case PackageOpened opened -> {
                if (life.isCurrent(opened.run())) {
                    takePlace(opened.run(), opened.jars());
                }
                yield List.of();
            }
            case PlaceTaken taken -> {
                if (life.isCurrent(taken.run())) {
                    startCode(taken.run(), taken.jars(), taken.place());
                }
                yield List.of();
            }
            case CannotStart failed -> ended(failed.run(), failed.why(), false, nowMillis);
            case StartTick tick when isInStartPeriod() -> List.of();
            case StartTick tick ->
                    judge(tick.run(), run -> pauses.spendTick(run.startTickMillis()) ? List.of() : run.startTick(), nowMillis);
            case CheckDue due -> {
                if (life.isWanted(due.run())) {
                    check(code.orElseThrow());
                }
                yield List.of();
            }
            case Checked checked when pausedChecks.excuses(!checked.result().problem().isEmpty(), checked.pauses()) ->
                    judge(checked.run(), RunHealth::checkPaused, nowMillis);
            case Checked checked ->
                    judge(checked.run(), run -> logged(checked.result(), run.checked(checked.result())), nowMillis);
            case SpawnRoleActor spawn -> {
                getContext().spawnAnonymous(spawn.supervisor(), ROLE_DISPATCHER);
                yield List.of();
            }
            // The signal that ends the node may have ended the program, which must then come back.
            case BackoffOver _ when life.hasCompleted()
                    && CoordinatedShutdown.get(getContext().getSystem()).getShutdownReason().isPresent() -> List.of();
            case BackoffOver over -> life.backoffOver(nowMillis);
            case StopTimeout timeout when pauses.isLeft() -> {
                timers.startSingleTimer(StopTimeout.class, timeout, pauses.spendAll());
                yield List.of();
            }
            case StopTimeout timeout -> life.stopTimeout(nowMillis);
        };
    }

    private List<InstanceLife.Step> onCode(CodeEvent event, long nowMillis) {
        boolean current = life.isCurrent(event.run());
        return switch (event) {
            case CodeEvent.Placed placed -> {
                pid = current ? placed.pid() : pid;
                yield List.of();
            }
            case CodeEvent.Ready ready -> judge(ready.run(), RunHealth::codeReady, nowMillis);
            case CodeEvent.Hung hung -> judge(hung.run(), run -> run.hung(life.blockage()), nowMillis);
            case CodeEvent.Blocked blocked -> {
                life.blocked(blocked.run(), errorMask.apply(blocked.keys()));
                yield List.of();
            }
            case CodeEvent.Problem problem -> {
                life.note(problem.run(), errorMask.apply(problem.error()));
                yield List.of();
            }
            case CodeEvent.HostSilent heard -> {
                if (current) {
                    health.hostSilent(heard.silent());
                }
                yield List.of();
            }
            case CodeEvent.Ended ended
                    when mayFinish && ended.exitCode() == 0 && life.canFinish(ended.run(), spec.kind() == RoleKind.WEB) -> {
                forgetRun();
                log("ended: the program exited with code 0, and has restart = on-failure");
                yield life.completed(nowMillis);
            }
            case CodeEvent.Ended ended -> {
                if (ended.crashed() && spec.kind() == RoleKind.WORKFLOW && life.isWanted(ended.run())) {
                    code.map(CodeSpec::place).ifPresent(surroundings.places()::reportCrash);
                    life.crashedAtWork();
                } else if (spec.feedsActorFromQueue() && current) {
                    life.crashedAtWork();
                }
                yield ended(ended.run(), errorMask.apply(ended.error()), false, nowMillis);
            }
        };
    }

    private List<InstanceLife.Step> judge(long run, Function<RunHealth, List<RunHealth.Verdict>> news, long nowMillis) {
        if (!life.isWanted(run)) {
            return List.of();
        }
        List<InstanceLife.Step> steps = new ArrayList<>();
        for (RunHealth.Verdict verdict : news.apply(health)) {
            switch (verdict) {
                case RunHealth.Verdict.Healthy healthy -> {
                    timers.cancel(StartTick.class);
                    steps.addAll(life.ready(run, nowMillis));
                }
                case RunHealth.Verdict.Failing failing -> life.failing(run, failing.why(), nowMillis);
                case RunHealth.Verdict.Recycle recycle -> steps.addAll(life.recycle(run, recycle.why(), nowMillis));
                case RunHealth.Verdict.Check check ->
                        timers.startSingleTimer(CheckDue.class, new CheckDue(run), Duration.ofMillis(check.afterMillis()));
            }
        }
        return steps;
    }

    /** Logs a check whose outcome counts and differs from the one before. */
    private List<RunHealth.Verdict> logged(HealthProbe.Result result, List<RunHealth.Verdict> verdicts) {
        String line = loggedHealth;
        if (verdicts.getFirst() instanceof RunHealth.Verdict.Failing && !result.problem().isEmpty()) {
            line = "health check: " + result.problem();
        } else if (verdicts.getFirst() instanceof RunHealth.Verdict.Healthy
                && !(loggedHealth.isEmpty() && healthCheck.kept().equals(HealthCheck.Request.BY_ADDRESS))) {
            line = "health check passes" + healthCheck.kept().text();
        }
        if (!line.equals(loggedHealth)) {
            loggedHealth = line;
            log(line);
        }
        return verdicts;
    }

    /** The default start timeout begins after the start period of an image's health check. */
    private boolean isInStartPeriod() {
        return spec.options().startTimeoutMillis() == 0
                && host.imageHealth().filter(ContainerHealth::isInStartPeriod).isPresent();
    }

    private void check(CodeSpec running) {
        String ofImage = host.imageHealth().map(ContainerHealth::problem).orElse("");
        PauseCredit duringCheck = new PauseCredit(host::pausedNanos);
        getContext().pipeToSelf(
                ofImage.isEmpty() ? HealthProbe.check(pid, running, healthCheck)
                        : CompletableFuture.completedStage(HealthProbe.Result.failed(ofImage)),
                (result, failure) -> new Checked(
                        running.run(), failure == null ? result : HealthProbe.Result.failed(Errors.describe(failure)),
                        duringCheck));
    }

    /** @param lasting whether it counts as a failure of the code even if none has run */
    private List<InstanceLife.Step> ended(long run, String error, boolean lasting, long nowMillis) {
        boolean current = life.isCurrent(run);
        List<InstanceLife.Step> steps =
                code.isPresent() || lasting ? life.ended(run, error, nowMillis) : life.notStarted(run, error, nowMillis);
        if (current) {
            forgetRun();
            log(life.state() == InstanceState.STOPPED ? "stopped" : "ended: " + life.lastError());
        }
        return steps;
    }

    /** @return whether the instance has finished */
    private boolean perform(List<InstanceLife.Step> steps) {
        boolean finished = false;
        for (InstanceLife.Step step : steps) {
            switch (step) {
                case InstanceLife.Step.StartCode start -> prepare(start.run());
                case InstanceLife.Step.StopCode stop -> {
                    code.ifPresent(host::stop);
                    pauses = new PauseCredit(host::pausedNanos);
                    timers.startSingleTimer(StopTimeout.class, new StopTimeout(), Duration.ofMillis(spec.stopTimeoutMillis()));
                }
                case InstanceLife.Step.EndCode end -> {
                    code.ifPresent(host::end);
                    forgetRun();
                    log("ended: " + life.lastError());
                }
                case InstanceLife.Step.WaitBackoff wait ->
                        timers.startSingleTimer(BackoffOver.class, new BackoffOver(), Duration.ofMillis(wait.millis()));
                case InstanceLife.Step.Finish finish -> finished = true;
            }
        }
        return finished;
    }

    private void prepare(long run) {
        if (spec.options().hasImage()) {
            timers.startSingleTimer(FetchIsSlow.class, new FetchIsSlow(run), SLOW_FETCH);
        }
        getContext().pipeToSelf(surroundings.grants().prepare(spec, grant), (granted, failure) -> failure == null
                ? new Granted(run, granted) : new NotGranted(run, StartFailure.of("the node cannot start it", failure)));
    }

    private void openPackage(long run) {
        getContext().pipeToSelf(surroundings.packageOf(spec), (jars, failure) -> failure == null
                ? new PackageOpened(run, jars)
                : new CannotStart(run, "the node cannot get the package: " + Errors.describe(Failures.cause(failure))));
    }

    private void takePlace(long run, RoleJars jars) {
        place = Optional.of(surroundings.places().take(spec, grant.orElseThrow()));
        getContext().pipeToSelf(place.get(), (taken, failure) -> failure == null
                ? new PlaceTaken(run, jars, taken)
                : new CannotStart(run, String.valueOf(Failures.cause(failure).getMessage())));
    }

    private void startCode(long run, RoleJars jars, CodePlace taken) {
        CodeSpec starting = new CodeSpec(
                spec.key(), spec.generation(), run, spec.kind(), spec.roleClass(), spec.settings(), spec.stopTimeoutMillis(),
                surroundings.settings().interruptAfterMillis(), jars, spec.options(), spec.memoryMib(), taken, List.of(),
                grant.orElseThrow());
        code = Optional.of(starting);
        errorMask = starting.errorMask();
        if (starting.grant().storage().filter(StorageAccess::hasKey).isPresent()) {
            timers.startSingleTimer(KeyDue.class, new KeyDue(run), KEY_CHECK_INTERVAL);
        }
        health = new RunHealth(surroundings.settings().health(), spec.kind(), spec.options(), taken.port());
        healthCheck = new HealthCheck(spec.options(), health.checkTimeoutMillis(), () -> surroundings.hostNames().of(spec));
        pausedChecks = new PausedChecks();
        loggedHealth = "";
        timers.startTimerWithFixedDelay(StartTick.class, new StartTick(run), Duration.ofMillis(health.startTickMillis()));
        reportEnd = surroundings.runs().started(spec);
        host.start(starting);
        pauses = new PauseCredit(host::pausedNanos);
    }

    private void forgetRun() {
        reportEnd.run();
        timers.cancelAll();
        place.ifPresent(surroundings.places()::release);
        place = Optional.empty();
        code = Optional.empty();
        pid = NO_PID;
    }

    private void report() {
        agent.tell(new Changed(getContext().getSelf(), status()));
    }

    private InstanceStatus status() {
        return new InstanceStatus(
                spec.key(), spec.generation(), life.state(), life.restartCount(), life.sinceMillis(), life.lastError(), pid,
                code.map(running -> running.place().port()).orElse(0), life.failures());
    }

    /** A line of the supervisor's in the instance's log. */
    private void log(String line) {
        Thread.ofVirtual().start(() -> {
            try (InstanceLog log = surroundings.logs().of(spec.key())) {
                log.write("INFO", line);
            }
        });
    }
}
