package io.lazuli.database.engine;

import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Server.DamagedException;
import io.lazuli.kernel.HostPort;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs PostgreSQL's programs of one major version in a copy's directory. */
final class Programs {

    /** They report progress, except during a checkpoint, a crash recovery and their last sync. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(15);
    /** {@code pg_amcheck} says nothing while all is sound. */
    private static final Duration MAX_CHECK_SILENCE = Duration.ofHours(12);
    private static final int QUOTED_LINES = 4;
    private static final Pattern UNKNOWN_NAME = Pattern.compile("ERROR: .* does not exist");

    /** Finding it starts processes, so it waits until a server is needed. */
    interface SandboxSource {
        Optional<ServerSandbox> of(Path postgres) throws IOException, InterruptedException;
    }

    final int majorVersion;
    final ServerLog log;
    private final Installations installations;
    private final CopyFiles files;
    private final CopyProcesses processes;
    private final SandboxSource sandboxes;
    private volatile Optional<ExtensionFolder> extensions = Optional.empty();
    private volatile boolean sandboxed;

    Programs(Installations installations, int majorVersion, CopyFiles files, CopyProcesses processes, SandboxSource sandboxes) {
        this.installations = installations;
        this.majorVersion = majorVersion;
        this.files = files;
        this.processes = processes;
        this.sandboxes = sandboxes;
        log = new ServerLog(files.log);
    }

    CopyProcesses processes() {
        return processes;
    }

    /** Fails if this node cannot run the server. It comes before each change of the data. */
    void requireEngine() throws IOException, InterruptedException {
        find("postgres");
        files.user();
    }

    void requireVersionOfData() throws IOException {
        Path file = files.data.resolve("PG_VERSION");
        String version = Files.notExists(file) ? "" : Files.readString(file, StandardCharsets.ISO_8859_1).strip();
        if (!version.matches("\\d+")) {
            throw new DamagedException(file + " is missing or damaged");
        }
        if (!version.equals(Integer.toString(majorVersion))) {
            throw new IOException(files.data + " is of PostgreSQL " + version + ", not " + majorVersion);
        }
    }

    /** It comes before each start, and returns what the configuration needs. */
    Map<String, String> prepareExtensions(List<String> allowed) throws IOException, InterruptedException {
        Path postgres = find("postgres");
        Path installed = installations.extensionFolder(postgres);
        sandboxed = sandboxes.of(postgres).isPresent();
        ExtensionFolder folder =
                new ExtensionFolder(ExtensionFolder.lookupMethod(installed, majorVersion, sandboxed), installed, files.directory);
        extensions = Optional.of(folder);
        folder.allow(allowed);
        return folder.settings();
    }

    /** Any thread may call this while the server runs. */
    void allowExtensions(List<String> allowed) throws IOException {
        extensions.orElseThrow().allow(allowed);
    }

    boolean isSandboxed() {
        return sandboxed;
    }

    Child startPostmaster(Child.Output lines, Runnable onExit) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(serverArguments());
        arguments.add("--recovery_init_sync_method=" + (files.hasSyncfs() ? "syncfs" : "fsync"));
        Child child = Child.start(builder("postgres", arguments, "QUIT"), lines, onExit);
        return sandboxed ? child.inSandbox() : child;
    }

    /** Recovers the data, runs one statement per line in {@code template1}, and ends with a checkpoint. It syncs nothing. */
    List<String> runSingleUser(String statements, Meanwhile meanwhile, String... settings)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("--single"));
        arguments.addAll(serverArguments());
        arguments.addAll(List.of(settings));
        arguments.addAll(List.of("--exit_on_error=on", "--synchronous_commit=local", "--fsync=off", "template1"));
        return run("postgres", builder("postgres", arguments, "KILL"), statements, meanwhile, log::append, MAX_SILENCE);
    }

    void run(String name, String... arguments) throws IOException, InterruptedException {
        run(name, List.of(arguments), log::append);
    }

    /**
     * Fails unless {@code pg_amcheck} finds the database sound. A function of the owner's may need a {@code search_path}
     * which the program does not allow. Of an index on such a function it checks only the structure.
     */
    void check(HostPort server, String database) throws IOException, InterruptedException {
        List<String> onFunctions;
        try (AdminSession session = AdminSession.open(server, database, files.password(), majorVersion)) {
            onFunctions = session.list("""
                    select distinct nspname, relname from pg_class i join pg_namespace n on n.oid = relnamespace
                    join pg_am a on a.oid = relam and amname = 'btree' and relkind = 'i' and relpersistence <> 't'
                    join pg_index on indexrelid = i.oid and indisvalid and indisready and indislive
                    join pg_depend on classid = i.tableoid and objid = i.oid
                    left join pg_operator o on refclassid = o.tableoid and refobjid = o.oid
                    join pg_proc p on (refclassid = p.tableoid and refobjid = p.oid or p.oid = oprcode) and probin is null""",
                    row -> AdminSession.identifier(row.getString(1)) + "." + AdminSession.identifier(row.getString(2)));
        }
        check(server, database,
                Stream.concat(Stream.of("--heapallindexed"), onFunctions.stream().map("--exclude-index="::concat)), log::append);
        for (String index : onFunctions) {
            AtomicBoolean lacksName = new AtomicBoolean();
            try {
                check(server, database, Stream.of("--heapallindexed", "--index=" + index), line -> {
                    lacksName.compareAndSet(false, UNKNOWN_NAME.matcher(line).find());
                    log.append(line);
                });
            } catch (IOException e) {
                if (!lacksName.get()) {
                    throw e;
                }
                check(server, database, Stream.of("--index=" + index), log::append);
            }
        }
    }

    private void check(HostPort server, String database, Stream<String> choice, Child.Output lines)
            throws IOException, InterruptedException {
        ProcessBuilder builder = builder("pg_amcheck", Stream.concat(choice, Stream.of("--host=" + server.host(),
                "--port=" + server.port(), "--username=" + Definition.ADMIN, "--no-password", "--install-missing", database))
                .toList(), "KILL");
        builder.environment().put("PGOPTIONS", AdminSession.overrides(majorVersion) + " -c lock_timeout=0");
        run("pg_amcheck", builder, "", Meanwhile.NOTHING, lines, MAX_CHECK_SILENCE);
    }

    void syncData() throws IOException, InterruptedException {
        if (files.hasSyncfs()) {
            run("sync", Child.builder(List.of("sync", "-f", files.data.toString()), files.directory), "", Meanwhile.NOTHING,
                    log::append, MAX_SILENCE);
        } else {
            run("initdb", "--sync-only", "--pgdata=" + files.data);
        }
    }

    ControlData controlData() throws IOException, InterruptedException {
        Path file = files.data.resolve("global/pg_control");
        if (Files.notExists(file) || Files.size(file) < ControlData.FILE_BYTES) {
            throw new DamagedException(file + " is missing or too short");
        }
        return ControlData.parse(run("pg_controldata", List.of("-D", files.data.toString()), line -> {}));
    }

    private List<String> run(String name, List<String> arguments, Child.Output lines) throws IOException, InterruptedException {
        return run(name, builder(name, arguments, "KILL"), "", Meanwhile.NOTHING, lines, MAX_SILENCE);
    }

    private static List<String> run(String name, ProcessBuilder builder, String input, Meanwhile meanwhile, Child.Output lines,
                                    Duration maxSilence) throws IOException, InterruptedException {
        Child child = Child.start(builder, lines, () -> {});
        child.finish(name, input, meanwhile, maxSilence);
        List<String> output = child.tail();
        if (child.exitCode() != 0) {
            throw new IOException(name + " has ended with status " + child.exitCode() + ": " + quote(output));
        }
        return output;
    }

    static String quote(List<String> output) {
        return String.join("; ", output.subList(Math.max(0, output.size() - QUOTED_LINES), output.size()));
    }

    private List<String> serverArguments() {
        return List.of("-D", files.data.toString(), "--cluster_name=" + processes.tag(), "--config_file=" + files.config,
                "--hba_file=" + files.hba, "--ident_file=" + files.ident);
    }

    private ProcessBuilder builder(String name, List<String> arguments, String deathSignal)
            throws IOException, InterruptedException {
        List<String> command = Stream.concat(Stream.of(find(name).toString()), arguments.stream()).toList();
        Optional<ServerSandbox> sandbox = name.equals("postgres") ? sandboxes.of(find(name)) : Optional.empty();
        ProcessBuilder builder = Child.builder(sandbox.isEmpty() ? files.user().wrap(command, deathSignal)
                : sandbox.get().wrap(files.user(), Stream.concat(sandbox.get().mountsOf(files).stream(),
                        extensions.orElseThrow().mounts().stream()).toList(), command, deathSignal), files.directory);
        builder.environment().put("PGPASSFILE", files.passfile.toString());
        return builder;
    }

    private Path find(String name) throws IOException {
        return installations.program(majorVersion, name).orElseThrow(() -> new IOException(installations.missing(majorVersion)));
    }
}
