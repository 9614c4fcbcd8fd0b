package io.lazuli.host.sandbox;

import io.lazuli.host.RoleEnvironment;
import io.lazuli.host.SandboxSettings;
import io.lazuli.host.StartFailure;
import io.lazuli.spec.instance.InstanceKey;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the sandboxes of a node, and knows whether that works. It starts no process until it is asked to. Any thread. */
public final class Sandboxes {

    private static final Logger LOG = LoggerFactory.getLogger(Sandboxes.class);
    private static final long TRIAL_TIMEOUT_SECONDS = 30;
    private static final int MAX_COMPLAINT_BYTES = 300;
    private static final String PROCESSOR = System.getProperty("os.arch");
    /** All are in bubblewrap 0.6. {@code /proc} is read-only because a node that runs as root owns the kernel's settings. */
    private static final List<String> OPTIONS = List.of(
            "--unshare-user", "--unshare-pid", "--unshare-ipc", "--unshare-cgroup-try", "--cap-drop", "ALL",
            "--proc", "/proc", "--remount-ro", "/proc");
    /** From 0.8 on. In a user namespace of its own the code would have capabilities again. */
    private static final String NO_NESTING = "--disable-userns";
    /** The directory of a cloud that {@code lazuli up} has made has such nodes, and its CA. */
    private static final Pattern NODE_OF_LOCAL_CLOUD = Pattern.compile("node-[0-9]+");

    private final SandboxSettings settings;
    private final RoleEnvironment environment;
    private final Path data;
    private final Executor blocking;
    private final Runnable onChange;
    /** It is empty on a node that shares no port, and for an unknown processor. */
    private final Optional<ReusePortFilter> filter;
    /** How bubblewrap is called here; empty until a trial has succeeded. */
    private volatile Optional<Bubblewrap> bubblewrap = Optional.empty();
    private volatile List<String> filterPrefix = List.of();
    private volatile String problem = "";
    /** Guarded by this object. */
    private CompletableFuture<String> trial = CompletableFuture.completedFuture("");

    /** @param onChange is run when {@link #problem} has changed */
    public Sandboxes(SandboxSettings settings, RoleEnvironment environment, Path data, Executor blocking, Runnable onChange) {
        this.settings = settings;
        this.environment = environment;
        this.data = data;
        this.blocking = blocking;
        this.onChange = onChange;
        this.filter = ReusePortFilter.at(data.toAbsolutePath().resolve("host/sandbox.bpf"), PROCESSOR)
                .filter(any -> settings.sharesPorts());
    }

    /** Why code that needs a sandbox could not start. It is empty before any has tried, and for good after a success. */
    public String problem() {
        return problem;
    }

    /** Fails with a {@link StartFailure} unless sandboxes work. */
    public CompletionStage<Sandboxes> require() {
        return bubblewrap.isPresent() ? CompletableFuture.completedStage(this) : tryOne().thenApply(found -> {
            note(found);
            if (!found.isEmpty()) {
                throw new StartFailure(StartFailure.Kind.NO_SANDBOX, "the node cannot run a sandbox: " + found);
            }
            return this;
        });
    }

    /** Runs an empty program in a sandbox. Gives the reason why that has failed, or an empty text. */
    public synchronized CompletionStage<String> tryOne() {
        if (trial.isDone()) {
            trial = CompletableFuture.supplyAsync(this::findProblem, blocking);
        }
        return trial;
    }

    /** Makes the files of one sandbox, after {@link #require} has succeeded. Blocks. */
    public Sandbox open(InstanceKey key) throws IOException {
        if (bubblewrap.isEmpty()) {
            throw new IllegalStateException("no trial has succeeded");
        }
        storeFilter();
        return new Sandbox(bubblewrap.get(), filterPrefix, view(), data.resolve("host/instances"), key);
    }

    /** Which files of the machine a sandbox would have. Blocks, and so does the result. */
    public Predicate<Path> shownFiles() throws IOException {
        return view()::shows;
    }

    private synchronized void note(String found) {
        String now = bubblewrap.isEmpty() ? found : "";
        if (!now.equals(problem)) {
            problem = now;
            LOG.warn(now.isEmpty() ? "This node can run sandboxes now" : "This node cannot run a sandbox: " + now);
            onChange.run();
        }
    }

    private String findProblem() {
        if (!System.getProperty("os.name").equals("Linux")) {
            return "sandboxes need Linux";
        }
        Optional<Path> setsid = find("setsid");
        Optional<Path> program = find(settings.program());
        if (program.isEmpty() || setsid.isEmpty()) {
            return program.isEmpty() ? "'" + settings.program() + "' is missing; install the package bubblewrap"
                    : "'setsid' is missing; install the package util-linux";
        }
        if (settings.sharesPorts() && filter.isEmpty()) {
            return "on the processor " + PROCESSOR + " a sandbox could listen on the ports that the nodes share;"
                    + " set lazuli.ports.shared-gateway = 0";
        }
        List<String> plain = Stream.of(List.of(setsid.get().toString()),
                        filter.map(present -> present.command(program.get())).orElse(List.of(program.get().toString())), OPTIONS)
                .flatMap(List::stream).toList();
        filterPrefix = filter.map(present -> present.prefix(program.get())).orElse(List.of());
        try {
            storeFilter();
            String complaint = "";
            for (List<String> command : List.of(Stream.concat(plain.stream(), Stream.of(NO_NESTING)).toList(), plain)) {
                complaint = complaintOf(new Bubblewrap(command, false));
                if (complaint.isEmpty()) {
                    bubblewrap = bubblewrap.isEmpty() ? Optional.of(withSizeIfTaken(command)) : bubblewrap;
                    note("");
                    return "";
                }
            }
            return complaint + "; see the page \"Sandbox\" of the manual";
        } catch (IOException e) {
            return "bubblewrap cannot be started: " + e.getMessage();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "the trial was interrupted";
        }
    }

    private Bubblewrap withSizeIfTaken(List<String> command) throws IOException, InterruptedException {
        String complaint = complaintOf(new Bubblewrap(command, true));
        if (!complaint.isEmpty()) {
            LOG.info("The /dev/shm of sandboxes gets no size on this node, and is only measured: {}", complaint);
        }
        return new Bubblewrap(command, complaint.isEmpty());
    }

    private void storeFilter() throws IOException {
        if (filter.isPresent()) {
            filter.get().store();
        }
    }

    private String complaintOf(Bubblewrap candidate) throws IOException, InterruptedException {
        Process process = Sandbox.builder(
                        candidate.commandLine(List.of(), Sandbox.TRIAL_LIMITS, view().arguments(), List.of("/bin/sh", "-c", ":")))
                .redirectErrorStream(true).start();
        try {
            if (!process.waitFor(TRIAL_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                return "bubblewrap has not ended within " + TRIAL_TIMEOUT_SECONDS + " s";
            }
            if (process.exitValue() == 0) {
                return "";
            }
            return new String(process.getInputStream().readNBytes(MAX_COMPLAINT_BYTES), StandardCharsets.UTF_8).strip().lines()
                    .findFirst().orElse("bubblewrap has exited with code " + process.exitValue());
        } finally {
            process.destroyForcibly();
        }
    }

    private FileView view() throws IOException {
        FileView view = new FileView();
        view.hide(data);
        if (NODE_OF_LOCAL_CLOUD.matcher(String.valueOf(data.getFileName())).matches()) {
            view.hide(data.getParent());
        }
        view.hide(Path.of(System.getProperty("user.home")));
        for (String path : settings.hidden()) {
            if (new File(path).exists()) {
                view.hide(Path.of(path));
            }
        }
        view.readSystem();
        view.read(Path.of(System.getProperty("java.home")));
        if (environment.trust().isPresent()) {
            view.read(environment.trust().get().directory());
        }
        for (String path : settings.readOnly()) {
            view.read(Path.of(path));
        }
        return view;
    }

    private static Optional<Path> find(String program) {
        return Arrays.stream((Sandbox.PATH + ":" + System.getenv().getOrDefault("PATH", "")).split(":"))
                .filter(directory -> directory.startsWith("/")).map(directory -> Path.of(directory).resolve(program))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file)).findFirst();
    }
}
