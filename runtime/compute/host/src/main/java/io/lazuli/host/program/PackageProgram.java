package io.lazuli.host.program;

import static io.lazuli.kernel.config.ShellQuoting.quote;

import ch.qos.logback.core.Context;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.identity.RunIdentity;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.packages.JavaOptions;
import io.lazuli.host.packages.RolePackage;
import io.lazuli.host.packages.ServletContainer;
import io.lazuli.host.room.ResourceConsumer;
import io.lazuli.host.room.SandboxKind;
import io.lazuli.host.sandbox.Sandbox;
import io.lazuli.host.unsaved.WriteWatch;
import io.lazuli.packing.ProcfileRules;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.ProgramCommand;
import io.lazuli.spec.role.RoleKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Starts a role's command among the files of its package, in a {@link ProcessGroup}. */
final class PackageProgram implements Program {

    /** No name of a program is in it, so no {@code killall} of a session hits it. */
    private static final String IDLE = "while :; do kill -STOP $$; done\n";

    private final Context run;
    private final CodeSpec code;
    private final RunVolumes volumes;
    private final InstanceLog log;
    private final Machine machine;
    private final ProgramPort port;

    PackageProgram(Context run, Machine machine) {
        this.run = run;
        this.code = run.code();
        this.volumes = run.volumes();
        this.log = run.log();
        this.machine = machine;
        this.port = new ProgramPort(machine, code.place(), code.grant().network().isPresent());
    }

    @Override
    public String run(Supervisor supervisor) throws IOException, InvalidPackageException, InterruptedException {
        try (RunFiles files = provideFiles(); RunIdentity.Admission admission = code.grant().identity().admit();
                Sandbox sandbox = code.openSandbox(admission)) {
            return runIn(admission, files, Optional.ofNullable(sandbox), supervisor);
        }
    }

    private String runIn(RunIdentity.Admission admission, RunFiles unpacked, Optional<Sandbox> sandbox, Supervisor supervisor)
            throws IOException, InterruptedException {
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
            Launch launch = Launch.of(code, run.storage().connectionString(), variables, sandbox.isPresent()
                    ? sandbox.get().environment(run.environment(), System.getenv())
                    : run.environment().ofProgram(System.getenv()),
                    container);
            Launch prepared = prepare(launch, files, sandbox);
            if (code.kind() == RoleKind.WEB && port.isTaken()) {
                return ProgramPort.takenByStranger(code.place());
            }
            return run.stopping().getAsBoolean() ? "" : execute(prepared, files, sandbox, supervisor);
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
            if (container.get().archive().isPresent()) {
                sandbox.read(container.get().archive().get());
            }
        }
    }

    private RunFiles provideFiles() throws IOException, InvalidPackageException, InterruptedException {
        Path directory = code.place().makeWorkDirectory().toAbsolutePath();
        return ProgramCommand.needsFiles(code.options())
                ? run.files().provide(code, directory, machine, run.stopping()) : RunFiles.none(directory);
    }

    /** Returns what starts the program in its working directory. */
    private Launch prepare(Launch launch, RunFiles files, Optional<Sandbox> sandbox) throws IOException {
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
        Predicate<Path> visible = visible(files, sandbox);
        if (hasProfile(files)) {
            launch = launch.afterProfile(Executables.forShell(launch.program(), files), visible);
        }
        return launch.withProgram(Executables.locate(launch.program(), files, launch.environment().get("PATH"), visible));
    }

    private static Predicate<Path> visible(RunFiles files, Optional<Sandbox> sandbox) {
        return file -> sandbox.isEmpty() || files.has(file) || sandbox.get().shows(file);
    }

    private boolean hasProfile(RunFiles files) throws IOException {
        return files.folder() && RolePackage.rulesOf(code.jars().jar()) == ProcfileRules.HEROKU;
    }

    private boolean hasSecrets() {
        return !code.grant().secretValues().isEmpty();
    }

    /** The node does not look for a session's program, because the run may have changed its files. */
    private RunSessions.Site siteOf(Launch own, RunFiles files, Optional<Sandbox> sandbox, ProcessHandle leader) {
        return (command, session) -> {
            Launch launch = own;
            if (!command.isEmpty()) {
                launch = new Launch(command.getFirst(), command.subList(1, command.size()), own.environment());
                launch = hasProfile(files) ? launch.afterProfile(launch.program(), visible(files, sandbox)) : launch;
            }
            String script = "cd " + quote(files.directory().toString()) + " &&\n"
                    + launch.withVariables(session.variables()).sessionScript(hasSecrets());
            if (sandbox.isPresent()) {
                return PackageEntry.intoSandbox(sandbox.get(), session.calls(), script);
            }
            return files.overlay().isPresent()
                    ? PackageEntry.intoOverlay(leader, session.calls(), script) : PackageEntry.plain(leader, script);
        };
    }

    private String execute(Launch launch, RunFiles files, Optional<Sandbox> sandbox, Supervisor supervisor)
            throws IOException, InterruptedException {
        String script = run.interactive() ? IDLE : launch.script(launch.program(), hasSecrets());
        WriteWatch.Run watched = run.files().writes().watch(code, sandbox.map(Sandbox::home));
        try (watched; ResourceConsumer consumer = admit(sandbox);
                ProcessGroup group = new ProcessGroup(machine, files.directory(), sandbox, files.overlay())) {
            try {
                group.run((root, shell) -> {
                    consumer.enter(root, shell);
                    return volumes.enter(root.pid(), consumer) + script;
                });
            } catch (IOException e) {
                files.overlay().ifPresent(any -> run.files().doubtOverlays());
                throw e;
            }
            return supervisor.supervise(group, consumer, siteOf(launch, files, sandbox, group.leader().toHandle()));
        }
    }

    private ResourceConsumer admit(Optional<Sandbox> sandbox) {
        ResourceConsumer consumer = run.resources().admit(code.key(), code.options().sizing().resources());
        sandbox.ifPresent(present -> present.limit(consumer.sandboxed(SandboxKind.PROGRAM, code.grant().project())));
        return consumer;
    }

    @Override
    public ProgramPort.Owner portOwner(Processes processes) throws IOException {
        return port.owner(processes);
    }

    @Override
    public Optional<String> portHint(Processes processes) throws IOException {
        List<String> others = port.elsewhere(processes);
        return others.isEmpty() ? Optional.empty() : Optional.of("the program listens on " + String.join(", ", others)
                + "; it is Ready only when it listens on " + port + ", see the variables HOST and PORT");
    }
}
