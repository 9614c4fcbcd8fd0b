package io.lazuli.host.program;

import io.lazuli.host.RoleEnvironment;
import io.lazuli.host.StartFailure;
import io.lazuli.host.code.CodeEvent;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.code.Errors;
import io.lazuli.host.container.ContainerHealth;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.log.InstanceLogs;
import io.lazuli.host.program.ProgramPort.Owner;
import io.lazuli.host.room.NodeResources;
import io.lazuli.host.room.ResourceConsumer;
import io.lazuli.host.session.OpenSession;
import io.lazuli.host.session.Session;
import io.lazuli.host.session.SessionMode;
import io.lazuli.host.session.SessionRegistry;
import io.lazuli.spec.agent.Exits;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.role.RoleKind;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One run of a program, from unpacking to the end of its last process. A thread of its own does all of it and gives the
 * events; the last is always {@code Ended}. The instance's supervisor keeps the start and stop timeouts.
 */
public final class ProgramRun {

    private static final long POLL_MILLIS = 100;
    private static final long WATCHER_CHECK_MILLIS = 1_000;
    /** How often a program that does not listen yet is searched for other ports. */
    private static final int POLLS_PER_HINT = 20;
    /** For killed processes to go, and again for the rest of their output. */
    private static final long MAX_CLEAN_UP_MILLIS = 2_000;
    private static final long MAX_ATTACH_MILLIS = 60_000;

    private final CodeSpec code;
    private final RunVolumes volumes;
    private final InstanceLog log;
    private final Consumer<CodeEvent> events;
    private final SessionMode mode;
    private final Machine machine;
    private final Program program;
    private final Semaphore news = new Semaphore(0);
    private volatile boolean stopping;
    private volatile boolean killing;
    private int exitCode = Exits.NO_CODE;

    private ProgramRun(
            CodeSpec code, InstanceLog log, RunVolumes volumes, Consumer<CodeEvent> events, SessionMode mode, Machine machine,
            Function<BooleanSupplier, Program> program) {
        this.code = code;
        this.volumes = volumes;
        this.log = log;
        this.events = events;
        this.mode = mode;
        this.machine = machine;
        this.program = program.apply(() -> stopping);
    }

    /** Returns at once, as all methods do. */
    public static ProgramRun start(
            CodeSpec code, InstanceLogs logs, StorageAccess storage, RoleEnvironment environment, ProgramFiles files,
            NodeResources nodeResources, RunVolumes volumes, SessionMode mode, Consumer<CodeEvent> events) {
        return start(code, logs, storage, environment, files, nodeResources, volumes, mode, events, Machine.THIS);
    }

    static ProgramRun start(
            CodeSpec code, InstanceLogs logs, StorageAccess storage, RoleEnvironment environment, ProgramFiles files,
            NodeResources nodeResources, RunVolumes volumes, SessionMode mode, Consumer<CodeEvent> events, Machine machine) {
        InstanceLog log = logs.of(code.key()).masking(code.mask());
        ProgramRun run = new ProgramRun(code, log, volumes, events, mode, machine, stopping -> {
            Program.Context context = new Program.Context(
                    code, code.grant().storage().orElse(storage), environment, files, nodeResources, volumes, log, stopping,
                    mode instanceof SessionMode.Interactive);
            return code.options().hasImage() ? new ImageProgram(context) : new PackageProgram(context, machine);
        });
        // Not virtual: a thread that waits for a pipe keeps its carrier.
        Thread.ofPlatform().daemon().name("program " + code.key()).start(run::live);
        return run;
    }

    /** SIGTERM for all its processes, or the stop signal for an image. A frozen program would not react, and is killed. */
    public void stop() {
        if (volumes.isFrozen()) {
            killing = true;
        }
        stopping = true;
        volumes.cancel();
        program.cancel();
        news.release();
    }

    /** SIGKILL for all its processes. */
    public void kill() {
        killing = true;
        stop();
    }

    /** The health check of an image that has one and has started. */
    public Optional<ContainerHealth> health() {
        return program.health();
    }

    private void live() {
        String reason = "the node failed while it ran the program";
        try (log) {
            new LiveVolumeGuard(code, log).warnOfWorkerCode();
            reason = program.run(this::supervise);
        } catch (FileNotFoundException | InvalidPackageException | StartFailure e) {
            reason = "the program cannot start: " + e.getMessage();
        } catch (FileSystemException e) {
            // The reason stands before the long path.
            String why = Objects.requireNonNullElse(e.getReason(), e.getClass().getSimpleName());
            reason = "the node cannot run the program: " + why + ": " + e.getFile();
        } catch (IOException | InterruptedException | RuntimeException e) {
            reason = "the node cannot run the program: " + Errors.describe(e);
        } finally {
            volumes.close();
            events.accept(new CodeEvent.Ended(code.run(), stopping ? "" : reason, exitCode));
        }
        if (killing) {
            volumes.sweep();
        }
    }

    private String supervise(Program.Processes group, ResourceConsumer consumer, RunSessions.Site site)
            throws IOException, InterruptedException {
        RunSessions sessions = new RunSessions(machine, site, group.leader(), consumer, volumes);
        try {
            return switch (mode) {
                case SessionMode.None none -> watch(group, consumer, sessions);
                case SessionMode.Interactive interactive -> serveCaller(group, sessions, interactive);
                case SessionMode.Beside(SessionRegistry registry) -> {
                    registry.add(sessions, volumes.spec());
                    try {
                        yield watch(group, consumer, sessions);
                    } finally {
                        registry.remove(sessions);
                    }
                }
            };
        } finally {
            sessions.end();
        }
    }

    private String serveCaller(Program.Processes group, RunSessions sessions, SessionMode.Interactive interactive)
            throws IOException, InterruptedException {
        events.accept(new CodeEvent.Ready(code.run()));
        Optional<OpenSession> caller = awaitCaller(group, interactive.registry());
        if (caller.isEmpty()) {
            return "no caller has attached within " + MAX_ATTACH_MILLIS / 1_000 + " s";
        }
        OpenSession session = caller.get();
        var unused = session.ended().whenComplete((exit, failure) -> news.release());
        sessions.exec(List.of(), session);
        while (!stopping && !session.ended().isDone() && volumes.problem().isEmpty()) {
            pause(group, WATCHER_CHECK_MILLIS);
        }
        if (!session.ended().isDone()) {
            return volumes.problem().orElse("");
        }
        if (session.abandoned().get()) {
            interactive.onHangUp().run();
            return "";
        }
        if (session.ended().isCompletedExceptionally()) {
            return session.ended().exceptionNow().getMessage();
        }
        Session.Exit exit = session.ended().resultNow();
        exitCode = exit.exitCode();
        return exit.reason().isEmpty() ? "the program " + Exits.describe(exitCode) : exit.reason();
    }

    private Optional<OpenSession> awaitCaller(Program.Processes group, SessionRegistry registry)
            throws IOException, InterruptedException {
        for (long waited = 0; !stopping && waited < MAX_ATTACH_MILLIS; waited += POLL_MILLIS) {
            Optional<OpenSession> caller = registry.callerOf(volumes.spec().copy());
            if (caller.isPresent()) {
                return caller;
            }
            pause(group, POLL_MILLIS);
        }
        return Optional.empty();
    }

    private String watch(Program.Processes group, ResourceConsumer consumer, RunSessions sessions)
            throws IOException, InterruptedException {
        Process leader = group.leader();
        var unused = leader.onExit().thenRun(news::release);
        ProgramOutput output = new ProgramOutput();
        Thread copier = Thread.ofPlatform().daemon().name("output " + code.key())
                .start(() -> output.copy(group.output(), log));
        events.accept(new CodeEvent.Placed(code.run(), group.pid()));
        boolean stranger = code.kind() == RoleKind.WEB && awaitListener(group) == Owner.STRANGER;
        if (!stranger) {
            serve(group);
        }
        boolean asked = stopping;
        sessions.hangUp();
        group.kill();
        for (long waited = 0; waited < MAX_CLEAN_UP_MILLIS && group.isAlive(); waited += POLL_MILLIS) {
            pause(group, POLL_MILLIS);
        }
        copier.join(MAX_CLEAN_UP_MILLIS);
        if (stranger) {
            return ProgramPort.takenByStranger(code.place());
        }
        if (asked) {
            return "";
        }
        if (volumes.problem().isPresent()) {
            return volumes.problem().get();
        }
        Optional<String> overrun = consumer.overrun();
        exitCode = overrun.isPresent() ? ResourceConsumer.KILLED_CODE : leader.exitValue();
        String tail = code.errorMask().apply(output.tail());
        return overrun.or(() -> program.explain(tail).map(cause -> "the program " + Exits.describe(exitCode) + "; " + cause))
                .orElseGet(() -> ProgramExit.describe(exitCode, tail, code.memoryMib()));
    }

    /** @return {@code NOBODY} only if the program has ended or shall stop */
    private Owner awaitListener(Program.Processes group) throws IOException, InterruptedException {
        Owner before = Owner.NOBODY;
        boolean hinted = false;
        for (long polls = 1; !stopping; polls++) {
            boolean ended = !group.leader().isAlive();
            Owner owner = program.portOwner(group);
            // A process that forks or ends while /proc is read looks like a stranger or hides its files, but not twice.
            boolean settled = owner == Owner.NOBODY ? ended : owner == Owner.PROGRAM || owner == before;
            if (settled) {
                return owner;
            }
            before = owner;
            hinted = hinted || (polls % POLLS_PER_HINT == 0 && hintAtOtherPorts(group));
            pause(group, POLL_MILLIS);
        }
        return Owner.NOBODY;
    }

    private boolean hintAtOtherPorts(Program.Processes group) throws IOException {
        Optional<String> hint = program.portHint(group);
        hint.ifPresent(line -> log.write("WARNING", line));
        return hint.isPresent();
    }

    /** Returns when what is left of the group is to be killed. */
    private void serve(Program.Processes group) throws IOException, InterruptedException {
        if (!stopping && group.leader().isAlive()) {
            events.accept(new CodeEvent.Ready(code.run()));
        }
        while (!stopping && group.leader().isAlive() && volumes.problem().isEmpty()) {
            pause(group, WATCHER_CHECK_MILLIS);
        }
        if (stopping && !killing) {
            group.terminate();
            // A start script ends at once, but the server below it has the whole stop timeout.
            while (!killing && group.isAlive()) {
                pause(group, POLL_MILLIS);
            }
        }
    }

    private void pause(Program.Processes group, long maxMillis) throws IOException, InterruptedException {
        if (!news.tryAcquire(maxMillis, TimeUnit.MILLISECONDS)) {
            group.keepWatched();
            volumes.keepWatched();
        }
    }
}
