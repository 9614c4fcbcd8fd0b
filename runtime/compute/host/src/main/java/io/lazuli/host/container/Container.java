package io.lazuli.host.container;

import static io.lazuli.host.container.ContainerShell.quote;

import io.lazuli.host.OomScore;
import io.lazuli.host.SandboxLimits;
import io.lazuli.host.StartFailure;
import io.lazuli.host.WorkDirectories;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.host.image.UnpackedImage;
import io.lazuli.host.network.NetworkNamespace;
import io.lazuli.host.session.OpenSession;
import io.lazuli.host.session.SessionEntry;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.ImageOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * The processes of one run of an image. They end with the platform thread that has made it. It is for that thread and blocks,
 * unless a method says otherwise.
 */
public final class Container implements AutoCloseable {

    /** With {@code --rootless} it goes on when it cannot make a cgroup. */
    static final String RUNC = "runc --root " + ContainerFiles.STAGE + "/state --rootless true ";
    private static final long POLL_MILLIS = 4;
    private static final int MAX_OUTPUT_BYTES = 64 << 10;

    private final ContainerShell shell;
    private final Path directory;
    private final InetAddress address;
    private final String id = "lazuli-" + UUID.randomUUID();
    private ContainerFiles files;
    private RuntimeConfig config;
    private boolean buildsImages;
    private boolean idle;
    /** Empty before the start, and if it has ended at once. */
    private Optional<ProcessHandle> program = Optional.empty();
    private Optional<StopSignal> stop = Optional.empty();

    /** @param directory the run's; it is empty */
    public Container(NetworkNamespace network, Path directory) throws IOException {
        this.shell = new ContainerShell(network.imagePrefix());
        this.directory = directory;
        this.address = network.address();
        network.lost().thenRun(this::kill);
    }

    /**
     * The first step.
     *
     * @param ownNames lead to the container itself, as its host name does
     */
    public ContainerFiles mount(UnpackedImage image, InstanceKey key, ImageOptions options, List<String> ownNames,
            String resolverConfiguration) throws IOException {
        files = new ContainerFiles(shell, directory, image, key, options, ownNames, address, resolverConfiguration);
        return files;
    }

    /** Gives it the further rights that buildah needs. To be called before the start. */
    public void allowImageBuilds() {
        if (!IdSpace.get().hasSubordinateIds()) {
            throw new IllegalStateException("a container whose root is the node's user gets no further rights");
        }
        buildsImages = true;
    }

    /** Whether it runs as root although it shall not, because the node has no subordinate ids. */
    public boolean lacksItsUser() {
        return !IdSpace.get().hasSubordinateIds() && files.user().uid() != 0;
    }

    /**
     * Returns when the program runs. Its configuration has secrets, so runc reads it from a pipe.
     *
     * @param firstLine a command whose effect all processes inherit, or none
     * @param cgroups which the leader and its descendants have joined, by the names of their controllers
     */
    public void start(ImageLaunch launch, String firstLine, Map<String, Path> cgroups, SandboxLimits limits)
            throws IOException, InterruptedException {
        config = new RuntimeConfig(launch, files.user(), IdSpace.get().hasSubordinateIds(), buildsImages, limits);
        files.mountSharedMemory(limits.tmpfsBytes());
        files.makeMountPoints();
        files.mountCgroups(cgroups);
        OomScore.raise(shell.handle());
        shell.run("runc cannot be started", firstLine + "ln -s /proc/self/fd/0 config.json");
        Path started = directory.resolve("pid");
        shell.runLast("printf %s " + quote(config.container(ContainerFiles.ROOT, files.hostname(), files.binds())) + " | "
                + limits.processes().map(limit -> SandboxLimits.PRLIMIT + " --nproc=" + limit.shared() + " -- ").orElse("")
                + RUNC + (idle ? "create" : "run") + " --no-new-keyring --pid-file " + quote(started) + " " + id + " 2>&1"
                + (idle ? " && wait" : ""));
        while (!Files.exists(started)) {
            if (leader().waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS) && !Files.exists(started)) {
                throw new StartFailure(StartFailure.Kind.LASTING, ContainerErrors.ofStart(
                        new String(leader().getInputStream().readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8)));
            }
        }
        // The pid in the file is that of the shell's namespace.
        program = shell.handle().descendants().filter(process -> ProcessStatus.of(process).isInit()).findAny();
    }

    /** Before {@link #start}, which then runs no program. Pid 1 stays a waiting process of runc, and sessions can enter. */
    public void stayIdle() {
        idle = true;
    }

    /** After the start. Any thread. */
    public SessionEntry enter(List<String> command, OpenSession session) throws IOException {
        return new ContainerEntry(shell.handle(), id, config.session(command, session));
    }

    /** It ends with the program, and has its output and its exit code. */
    public Process leader() {
        return shell.leader();
    }

    /** That of the program while there is one, else of the leader. */
    public long pid() {
        return program.map(ProcessHandle::pid).orElse(leader().pid());
    }

    /** Runs the health check once, and returns the end of its output with a last line of its exit code. For one other thread. */
    String runCheck() throws IOException {
        return shell.run("it was ended", "{ printf %s " + quote(config.healthCheck()) + " | " + RUNC
                + "exec --process /proc/self/fd/0 " + id + "; printf '\\n%s' $?; } 2>&1 | tail -c " + MAX_OUTPUT_BYTES);
    }

    /** Makes {@link #runCheck} fail. Any thread. */
    void killCheck() {
        program.flatMap(ProcessHandle::parent).ifPresent(runc -> {
            // These are the shell of the checks, and orphans of earlier checks.
            List<ProcessHandle> others = shell.handle().children().filter(child -> !child.equals(runc)).toList();
            others.stream().flatMap(ProcessHandle::descendants).forEach(ProcessHandle::destroyForcibly);
            if (others.isEmpty()) {
                kill();
            }
        });
    }

    /** Begins the orderly stop, which {@link #keepStopping} continues. */
    public void terminate() throws IOException {
        stop = program.map(process -> new StopSignal(config.launch().stopSignal(), process));
        keepStopping();
    }

    /** To be called at intervals. */
    public void keepStopping() throws IOException {
        if (stop.isPresent() && stop.get().advance()) {
            // runc lives on to pass the last output.
            program.ifPresent(ProcessHandle::destroyForcibly);
        }
    }

    /** Any thread; it does not wait. */
    public void kill() {
        shell.kill();
    }

    @Override
    public void close() throws IOException {
        try {
            shell.close();
        } catch (IOException e) {
            // Its files stay until the node's next start, because they may still change.
            WorkDirectories.hold(directory);
            throw e;
        }
    }
}
