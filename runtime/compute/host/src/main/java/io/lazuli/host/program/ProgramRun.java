package io.lazuli.host.program;

import io.lazuli.host.Exits;
import io.lazuli.host.RoleEnvironment;
import io.lazuli.host.RoleKind;
import io.lazuli.host.StartFailure;
import io.lazuli.host.StorageAccess;
import io.lazuli.host.code.CodeEvent;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.code.Errors;
import io.lazuli.host.identity.RunIdentity;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.log.InstanceLogs;
import io.lazuli.host.packages.InvalidPackageException;
import io.lazuli.host.packages.JavaOptions;
import io.lazuli.host.packages.ProgramCommand;
import io.lazuli.host.packages.ServletContainer;
import io.lazuli.host.program.ProgramPort.Owner;
import io.lazuli.host.room.NodeResources;
import io.lazuli.host.room.ResourceConsumer;
import io.lazuli.host.sandbox.Sandbox;
import io.lazuli.host.unsaved.WriteWatch;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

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

    private final CodeSpec code;
    private final ProgramFiles programFiles;
    private final NodeResources nodeResources;
    private final RunVolumes volumes;
    private final Machine machine;
    private final InstanceLog log;
    private final Consumer<CodeEvent> events;
    private final ProgramPort port;
    private final Semaphore news = new Semaphore(0);
    private volatile boolean stopping;
    private volatile boolean killing;
    private int exitCode = Exits.NO_CODE;

    private ProgramRun(
            CodeSpec code, ProgramFiles files, NodeResources nodeResources, RunVolumes volumes, Machine machine, InstanceLog log,
            Consumer<CodeEvent> events) {
        this.code = code;
        this.programFiles = files;
        this.nodeResources = nodeResources;
        this.volumes = volumes;
        this.machine = machine;
        this.log = log;
        this.events = events;
        this.port = new ProgramPort(machine, code.place().host(), code.place().port(), code.grant().network().isPresent());
    }

    /** Returns at once, as all methods do. */
    public static ProgramRun start(
            CodeSpec code, InstanceLogs logs, StorageAccess storage, RoleEnvironment environment, ProgramFiles files,
            NodeResources nodeResources, RunVolumes volumes, Consumer<CodeEvent> events) {
        return start(code, logs, storage, environment, files, nodeResources, volumes, events, Machine.THIS);
    }

    static ProgramRun start(
            CodeSpec code, InstanceLogs logs, StorageAccess storage, RoleEnvironment environment, ProgramFiles files,
            NodeResources nodeResources, RunVolumes volumes, Consumer<CodeEvent> events, Machine machine) {
        ProgramRun run =
                new ProgramRun(code, files, nodeResources, volumes, machine, logs.of(code.key()).masking(code.mask()), events);
        // Not virtual: a thread that waits for a pipe keeps its carrier.
        Thread.ofPlatform().daemon().name("program " + code.key())
                .start(() -> run.live(code.grant().storage().orElse(storage), environment));
        return run;
    }

    /** SIGTERM for all its processes. */
    public void stop() {
        stopping = true;
        volumes.cancel();
        news.release();
    }

    /** SIGKILL for all its processes. */
    public void kill() {
        killing = true;
        stop();
    }

    private void live(StorageAccess storage, RoleEnvironment environment) {
        String reason = "the node failed while it ran the program";
        try (log; RunFiles files = provideFiles(); RunIdentity.Admission admission = code.grant().identity().admit();
                Sandbox sandbox = code.openSandbox(admission)) {
            reason = runIn(storage, admission, environment, files, Optional.ofNullable(sandbox));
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

    /** @return why it has ended, unless it was asked to */
    private String runIn(StorageAccess storage, RunIdentity.Admission admission, RoleEnvironment environment, RunFiles unpacked,
            Optional<Sandbox> sandbox) throws IOException, InterruptedException {
        Optional<ServletContainer> container = !code.options().web().runsWar() ? Optional.empty()
                : Optional.of(ServletContainer.of(code.key(), code.options().web(), code.jars().jar(),
                        code.place().workDirectory(), code.stopTimeoutMillis()));
        if (sandbox.isPresent()) {
            furnish(sandbox.get(), unpacked, container);
        }
        try {
            RunFiles files = volumes.attach(unpacked, sandbox, log);
            Map<String, String> variables = new HashMap<>(admission.variables());
            variables.putAll(volumes.variables());
            Launch launch = Launch.of(code, storage.connectionString(), variables, sandbox.isPresent()
                    ? sandbox.get().environment(environment, System.getenv()) : environment.ofProgram(System.getenv()),
                    container.map(ServletContainer::arguments).orElse(List.of()));
            String script = prepare(launch, files, sandbox);
            if (code.kind() == RoleKind.WEB && port.isTaken()) {
                return takenByStranger();
            }
            return stopping ? "" : execute(script, files, sandbox);
        } finally {
            volumes.detach(unpacked, sandbox, log);
        }
    }

    private void furnish(Sandbox sandbox, RunFiles files, Optional<ServletContainer> container) throws IOException {
        sandbox.serve(code.place().port());
        sandbox.write(files.directory());
        sandbox.read(code.jars().jar());
        if (container.isPresent()) {
            sandbox.read(container.get().libraries());
        }
    }

    private RunFiles provideFiles() throws IOException, InvalidPackageException, InterruptedException {
        Path directory = code.place().makeWorkDirectory().toAbsolutePath();
        return ProgramCommand.needsFiles(code.options())
                ? programFiles.provide(code, directory, machine, () -> stopping) : RunFiles.none(directory);
    }

    /** @return the script that starts the program in its working directory */
    private String prepare(Launch launch, RunFiles files, Optional<Sandbox> sandbox) throws IOException {
        if (ProgramCommand.isJava(code.options().command())) {
            Files.createDirectories(files.directory().resolve(Launch.JAVA_TEMPORARY_DIRECTORY));
        }
        if (Files.isDirectory(files.find(ProgramCommand.TOOLS))) {
            // PATH cannot hold a colon. For packages other than folders the machine's program of the same name goes first.
            Path top = files.directory().toString().contains(":") ? Path.of(".") : files.directory();
            launch = launch.withOnPath(top.resolve(ProgramCommand.TOOLS), files.folder());
        }
        // A deploy cannot read secrets, and so has not warned of these.
        JavaOptions.warnings(code.key().role(), code.options(), code.memoryMib(), code.grant().secrets())
                .forEach(warning -> log.write("WARNING", warning));
        String executable = Executables.locate(launch.program(), files, launch.environment().get("PATH"),
                file -> sandbox.isEmpty() || files.has(file) || sandbox.get().shows(file));
        return launch.script(executable, !code.grant().secretValues().isEmpty());
    }

    /** @return why it has ended, unless it was asked to */
    private String execute(String script, RunFiles files, Optional<Sandbox> sandbox) throws IOException, InterruptedException {
        WriteWatch.Run watched = programFiles.writes().watch(code, sandbox.map(Sandbox::home));
        try (watched; ResourceConsumer consumer = nodeResources.admit(code.key(), code.options().sizing().resources());
                ProcessGroup group = new ProcessGroup(machine, files.directory(), sandbox, files.overlay())) {
            try {
                group.run((root, shell) -> {
                    consumer.enter(root, shell);
                    return volumes.enter(root.pid(), consumer) + script;
                });
            } catch (IOException e) {
                files.overlay().ifPresent(any -> programFiles.doubtOverlays());
                throw e;
            }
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
            group.kill();
            for (long waited = 0; waited < MAX_CLEAN_UP_MILLIS && group.isAlive(); waited += POLL_MILLIS) {
                pause(group, POLL_MILLIS);
            }
            copier.join(MAX_CLEAN_UP_MILLIS);
            if (stranger) {
                return takenByStranger();
            }
            if (asked) {
                return "";
            }
            if (volumes.problem().isPresent()) {
                return volumes.problem().get();
            }
            Optional<String> overrun = consumer.overrun();
            exitCode = overrun.isPresent() ? ResourceConsumer.KILLED_CODE : leader.exitValue();
            return overrun.orElseGet(
                    () -> ProgramExit.describe(exitCode, code.errorMask().apply(output.tail()), code.memoryMib()));
        }
    }

    /** @return {@code NOBODY} only if the program has ended or shall stop */
    private Owner awaitListener(ProcessGroup group) throws IOException, InterruptedException {
        Owner before = Owner.NOBODY;
        boolean hinted = false;
        for (long polls = 1; !stopping; polls++) {
            boolean ended = !group.leader().isAlive();
            Owner owner = port.owner(group);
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

    private boolean hintAtOtherPorts(ProcessGroup group) throws IOException {
        List<String> others = port.elsewhere(group);
        if (!others.isEmpty()) {
            log.write("WARNING", "the program listens on " + String.join(", ", others) + "; it is Ready only when it listens on "
                    + port + ", see the variables HOST and PORT");
        }
        return !others.isEmpty();
    }

    /** Returns when what is left of the group is to be killed. */
    private void serve(ProcessGroup group) throws IOException, InterruptedException {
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

    private void pause(ProcessGroup group, long maxMillis) throws IOException, InterruptedException {
        if (!news.tryAcquire(maxMillis, TimeUnit.MILLISECONDS)) {
            group.keepWatched();
            volumes.keepWatched();
        }
    }

    private String takenByStranger() {
        return "another process listens on " + port + "; the next run gets another port";
    }
}
