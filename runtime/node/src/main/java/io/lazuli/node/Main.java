package io.lazuli.node;

import com.typesafe.config.ConfigFactory;
import io.lazuli.cli.node.NodeOptions;
import io.lazuli.cluster.joining.JoinTarget;
import io.lazuli.cluster.joining.Joining;
import io.lazuli.fleet.upgrade.NodeProcess;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NameCache;
import io.lazuli.kernel.PeerRoutes;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.net.certificate.PrivateKeys;
import io.lazuli.net.client.TrustFiles;
import io.lazuli.node.launch.LaunchedProcess;
import io.lazuli.service.NodeStartException;
import io.lazuli.storage.store.files.RocksLibrary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * One node process. It runs until it is told to end (SIGTERM, SIGINT), then leaves the cloud in order. Only what belongs
 * to the process is here: arguments, signals, the log and the exit code. {@link NodeRunner} runs the node.
 *
 * <p>Exit codes: 0 ended in order, 1 cannot start (the reason is on standard error in one line), 2 wrong arguments,
 * 3 could not end in order.
 */
@Command(name = "lazuli node", mixinStandardHelpOptions = true, sortOptions = false)
public final class Main implements Callable<Integer> {

    private static final int STUCK_EXIT_CODE = 3;

    @Mixin
    private NodeOptions options;

    @Spec
    private CommandSpec spec;

    private List<JoinTarget> join;
    private volatile Optional<LaunchedProcess> process = Optional.empty();
    private volatile NodeRunner node;
    /** Whether the node has ended by itself, so that the end of the process is not due to a signal. */
    private volatile boolean ended;

    public static void main(String[] args) {
        NameCache.shorten();
        endWithRehearsal();
        Thread.currentThread().setContextClassLoader(new ManifestHidingLoader());
        preload(() -> {
            ConfigFactory.defaultReferenceUnresolved();
            // The first key of a JVM needs tables that take long to compute.
            PrivateKeys.generate();
        });
        int exitCode = new CommandLine(new Main())
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    command.getErr().println("lazuli node: " + failure);
                    return 1;
                })
                .execute(args);
        System.exit(exitCode);
    }

    /** Does on another core what the start needs later. The start repeats a step that has failed, and reports that. */
    private static CompletableFuture<Void> preload(Runnable step) {
        return CompletableFuture.runAsync(step, Thread.ofPlatform().name("preload").daemon()::start).exceptionally(failure -> null);
    }

    /** A throw-away node must not hold its ports after the command that started it was killed. */
    private static void endWithRehearsal() {
        String pid = System.getenv("LAZULI_REHEARSAL_OF");
        if (pid != null) {
            Runnable end = () -> Runtime.getRuntime().halt(1);
            ProcessHandle.of(Long.parseLong(pid)).ifPresentOrElse(starter -> starter.onExit().thenRun(end), end);
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        checkOptions();
        CompletableFuture<Void> library = CompletableFuture.completedFuture(null);
        try {
            runSelectedVersion();
            node = newRunner();
            System.setProperty("lazuli.log.dir", node.dataDirectory().resolve("log").toString());
            System.setProperty("lazuli.log.format", new SettingsReader(node.config()).oneOf("lazuli.log.format", "text", "json"));
            Thread.setDefaultUncaughtExceptionHandler(NodeLog.threadDeaths(node::warningsOfLife));
            if (node.isStorage()) {
                library = preload(RocksLibrary::load);
            }
            node.trustFiles().ifPresent(TrustFiles::useInThisProcess);
            Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "node-end"));
            node.run();
            restartIfWanted();
            return 0;
        } catch (NodeStartException | SettingsException | IOException e) {
            System.err.println("lazuli node: " + e.getMessage());
            return 1;
        } finally {
            ended = true;
            // An exit amid the unpacking would leave its file.
            library.join();
        }
    }

    private void checkOptions() {
        if (options.configFile == null) {
            throw new ParameterException(spec.commandLine(), "Missing required option: '--config=FILE'");
        }
        try {
            join = options.join.stream().map(JoinTarget::parse).toList();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "Invalid value for option '--join': " + e.getMessage());
        }
    }

    private NodeRunner newRunner() {
        NodeSurroundings machine = new NodeSurroundings(Clock.system(), PeerRoutes.DIRECT, system -> { }, this::halt,
                () -> Services.in(process.map(NodeProcess.class::cast)));
        return new NodeRunner(options.configFile, machine, order(), join);
    }

    /** It returns only if this version is the one to run. */
    private void runSelectedVersion() throws IOException {
        Optional<Path> data = ConfiguredDirectory.of(options.configFile);
        process = data.isEmpty() ? Optional.empty() : LaunchedProcess.of(
                data.get(),
                new LaunchedProcess.Hosted(() -> newRunner().checkServices(), () -> node.isDevelopment(), () -> node.leave()));
        if (process.isPresent()) {
            process.get().runSelectedVersion(launcherArguments(order()));
        }
    }

    private void restartIfWanted() throws IOException {
        NodeLog.finish();
        if (process.isPresent()) {
            process.get().restartIfWanted(launcherArguments(Joining.Order.NONE));
        }
    }

    private List<String> launcherArguments(Joining.Order order) {
        List<String> arguments = new ArrayList<>(List.of("node", "--config=" + options.configFile));
        join.forEach(target -> arguments.add("--join=" + target.name() + "=" + target.address()));
        if (order != Joining.Order.NONE) {
            arguments.add(order == Joining.Order.FOUND ? "--found" : "--form");
        }
        return arguments;
    }

    private Joining.Order order() {
        if (options.form && options.found) {
            throw new NodeStartException("--form and --found cannot be given together");
        }
        return options.found ? Joining.Order.FOUND : options.form ? Joining.Order.FORM : Joining.Order.NONE;
    }

    /** If the node has not left in time, the process ends as it is, which is as safe as a crash. */
    private void stop() {
        if (!ended) {
            process.ifPresent(LaunchedProcess::terminate);
        }
        try {
            if (!node.stop()) {
                System.err.println(
                        "lazuli node: stopped before it had left the cloud; the other nodes will notice by themselves");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        NodeLog.finish();
    }

    /** Whatever holds on, perhaps a role's code, would hold on to the data as well: end like a crash, which loses nothing. */
    private void halt() {
        LoggerFactory.getLogger(Main.class).error("the actor system does not end; the process ends without it");
        try {
            restartIfWanted();
        } catch (IOException e) {
            System.err.println("lazuli node: " + e.getMessage());
        }
        Runtime.getRuntime().halt(STUCK_EXIT_CODE);
    }
}
