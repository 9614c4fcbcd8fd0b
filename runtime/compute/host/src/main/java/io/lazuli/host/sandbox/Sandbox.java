package io.lazuli.host.sandbox;

import io.lazuli.host.RoleEnvironment;
import io.lazuli.host.SandboxLimits;
import io.lazuli.host.WorkDirectories;
import io.lazuli.host.network.NetworkNamespace;
import io.lazuli.spec.instance.InstanceKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The namespaces and files of one role host or program. For one thread; blocks.
 *
 * <pre>
 * node ─ bwrap ─ bwrap, as pid 1 of the sandbox ─ the code
 *        └────── one process group ───────────┘   a session and group of its own
 * </pre>
 *
 * The outer bwrap ends with the code, and has its exit code. Signals for the code go to the inner group, and so spare both.
 * When pid 1 ends, the kernel ends all that is left inside.
 */
public final class Sandbox implements AutoCloseable {

    /** As the code sees it. It is also its directory for temporary files. */
    public static final Path HOME = Path.of("/tmp");

    static final String PATH = "/usr/local/bin:/usr/bin:/bin";

    /** For the node's own scripts. */
    static final SandboxLimits TRIAL_LIMITS = new SandboxLimits(1 << 20, Optional.empty());

    private static final Logger LOG = LoggerFactory.getLogger(Sandbox.class);
    private static final Duration POLL = Duration.ofMillis(5);
    private static final int MAX_POLLS = 4_000;

    private final Bubblewrap bubblewrap;
    private final List<String> filterPrefix;
    private final FileView view;
    private final Path runs;
    private final WorkDirectories directories;
    /** Is named like the directory of a run, so that the disk watch counts it for the role. */
    private final Path own;
    private final List<Path> held = new ArrayList<>();
    private volatile Optional<ProcessHandle> init = Optional.empty();
    private volatile Optional<NetworkNamespace> network = Optional.empty();
    private volatile SandboxLimits limits = TRIAL_LIMITS;

    Sandbox(Bubblewrap bubblewrap, List<String> filterPrefix, FileView view, Path runs, InstanceKey key) throws IOException {
        this.bubblewrap = bubblewrap;
        this.filterPrefix = filterPrefix;
        this.view = view;
        this.runs = runs;
        this.directories = new WorkDirectories(runs);
        this.own = directories.reserve(key);
        try {
            Files.createDirectories(own, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            view.write(HOME, Files.createDirectory(home()));
        } catch (IOException e) {
            directories.release(own);
            throw e;
        }
    }

    /** Gives it this network in the place of the node's. The network is closed with the sandbox. */
    public void join(NetworkNamespace namespace) throws IOException {
        network = Optional.of(namespace);
        view.replace(Path.of("/etc/resolv.conf"),
                Files.writeString(own.resolve("resolv.conf"), namespace.resolverConfiguration()));
    }

    /** To be called before a process is built that runs code of a project. */
    public void limit(SandboxLimits ofRun) {
        limits = ofRun;
    }

    /** If it has its own network, the connections to the instance with this port go there. Any thread; it does not block. */
    public void serve(int instancePort) {
        network.filter(any -> instancePort != 0).ifPresent(namespace -> namespace.serve(instancePort));
    }

    /** Shows a file or directory read-only, if it exists. */
    public void read(Path path) throws IOException {
        view.read(path);
    }

    /** Lets the code write to a directory. The node removes nothing there until the sandbox is closed. */
    public void write(Path directory) throws IOException {
        WorkDirectories.hold(directory);
        held.add(directory);
        view.write(directory, directory);
    }

    /** Where the node finds {@link #HOME}. */
    public Path home() {
        return own.resolve("tmp");
    }

    /** Why {@link #mount} cannot work at this absolute path, beside all that the sandbox shows so far. */
    public Optional<String> mountProblem(Path place) throws IOException {
        return view.mountProblem(place);
    }

    /** Shows a volume's directory at this place, and nothing that lies beside the directory. */
    public void mount(Path place, Path volume, boolean readOnly) throws IOException {
        view.mount(place, volume, readOnly);
    }

    /** Gives a role host an empty directory in the place of the one that has the working directories of all runs. */
    public void hostRuns() throws IOException {
        view.write(runs, Files.createDirectory(own.resolve("runs")));
    }

    public boolean shows(Path path) {
        return view.shows(path);
    }

    /** All variables that the code gets from its node. */
    public Map<String, String> environment(RoleEnvironment rules, Map<String, String> ofNode) {
        Map<String, String> variables = rules.ofProgram(ofNode);
        variables.put("HOME", HOME.toString());
        variables.put("TMPDIR", HOME.toString());
        variables.put("PATH", searchPath(variables, this::shows));
        variables.putIfAbsent("LANG", "C.UTF-8");
        return variables;
    }

    /** The directories of the node's {@code PATH} and of the usual one that a sandbox shows. */
    public static String searchPath(Map<String, String> inherited, Predicate<Path> shown) {
        return Arrays.stream((inherited.getOrDefault("PATH", "") + ":" + PATH).split(":"))
                .filter(directory -> directory.startsWith("/") && shown.test(Path.of(directory))).distinct()
                .collect(Collectors.joining(":"));
    }

    /**
     * What is left inside lives on after the command has ended, until the builder's process group is killed.
     *
     * @param mount runs outside of the sandbox, which so needs no capability and does not see the layers of an overlay
     */
    public ProcessBuilder builder(List<String> mount, Path directory, List<String> command) {
        return builder(mount, List.of("--chdir", directory.toString()), command);
    }

    /** All inside is killed when the command ends, or the platform thread that has started it. */
    public ProcessBuilder builderBoundToThread(Path directory, List<String> command) {
        return builder(List.of(), List.of("--die-with-parent", "--chdir", directory.toString()), command);
    }

    private ProcessBuilder builder(List<String> mount, List<String> options, List<String> command) {
        return builder(bubblewrap.commandLine(network.map(namespace -> namespace.prefix(mount)).orElse(mount), limits,
                Stream.concat(view.arguments().stream(), options.stream()).toList(), command));
    }

    /** The code can read the command line and the environment of pid 1. So both have nothing private. */
    static ProcessBuilder builder(List<String> commandLine) {
        ProcessBuilder builder = new ProcessBuilder(commandLine);
        builder.environment().clear();
        builder.environment().put("PATH", PATH);
        return builder;
    }

    /**
     * Finds the process of the command. That must have given a sign of life, and must not have run any code of the role yet.
     *
     * @param started from a builder of this sandbox
     */
    public ProcessHandle enter(Process started) throws IOException {
        init = started.children().findFirst();
        network.ifPresent(namespace -> namespace.lost().thenRun(this::kill));
        return init.flatMap(parent -> parent.children().findFirst())
                .orElseThrow(() -> new IOException("the sandbox has ended at once"));
    }

    /** Its pid 1, after {@link #enter}. Any thread. */
    public ProcessHandle init() {
        return init.orElseThrow();
    }

    /** The words that run the command after them in its network. Any thread. */
    public List<String> networkPrefix() {
        return network.map(namespace -> namespace.prefix(List.of())).orElse(List.of());
    }

    /** The words that run the command after them under its seccomp filter. They keep all capabilities. Any thread. */
    public List<String> filterPrefix() {
        return filterPrefix;
    }

    /** The words that give the command after them its limit of processes. They are for use inside. Any thread. */
    public List<String> limitPrefix() {
        return limits.processes().map(limit -> List.of(SandboxLimits.PRLIMIT, "--nproc=" + limit.own(), "--"))
                .orElse(List.of());
    }

    /** Kills all inside, without waiting. */
    public void kill() {
        init.ifPresent(ProcessHandle::destroyForcibly);
    }

    /** Kills all inside and waits. Returns whether they have ended in time. */
    public boolean end() throws InterruptedException {
        kill();
        for (int polls = 0; init.filter(Sandbox::runs).isPresent(); polls++) {
            if (polls == MAX_POLLS) {
                return false;
            }
            Thread.sleep(POLL);
        }
        return true;
    }

    /** Kills all inside. Pid 1 ends last, so afterwards nobody changes the files while the node removes them. */
    @Override
    public void close() {
        kill();
        network.ifPresent(NetworkNamespace::close);
        try {
            if (!end()) {
                LOG.warn("The processes of a sandbox do not end. {} stays until the node's next start", own);
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        held.forEach(WorkDirectories::letGo);
        held.clear();
        directories.release(own);
    }

    /** A zombie does not. In a container perhaps nobody reaps it. */
    private static boolean runs(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
            return process.isAlive() && !stat.startsWith(") Z", stat.lastIndexOf(')'));
        } catch (IOException gone) {
            return false;
        }
    }
}
