package io.lazuli.node.launch;

import com.typesafe.config.ConfigException;
import io.lazuli.fleet.upgrade.NodeProcess;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.files.VersionDirectory;
import io.lazuli.service.NodeStartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process of a node that the launcher has started. It restarts by running a launcher in its own place, so it keeps its id
 * under any supervisor or none. Versions hand each other the variables below, so their meaning must never change.
 */
public final class LaunchedProcess implements NodeProcess {

    /** The path by which the launcher was called, with its links. */
    private static final String LAUNCHER = "LAZULI_LAUNCHER";
    /** That of the installed version, for a version that an upgrade has brought. */
    private static final String INSTALLED_LAUNCHER = "LAZULI_INSTALLED_LAUNCHER";
    private static final String WATCHDOG_PID = "LAZULI_WATCHDOG_PID";
    private static final Duration PREPARE_TIMEOUT = Duration.ofMinutes(3);

    /**
     * The node that runs in the process.
     *
     * @param checkConfiguration reads the configuration as the next start will, and throws what that start would throw
     * @param leave begins the orderly stop
     */
    public record Hosted(Runnable checkConfiguration, BooleanSupplier development, Runnable leave) {}

    private record Restart(Optional<String> version, Duration timeout) {}

    private final String incarnation = UUID.randomUUID().toString();
    private final VersionDirectory versions;
    private final String version;
    private final Path installedLauncher;
    private final Hosted node;
    private final Set<String> prepared = ConcurrentHashMap.newKeySet();
    private final AtomicReference<Restart> wanted = new AtomicReference<>();
    private volatile Optional<ProcessHandle> watchdog = inheritedWatchdog();
    private volatile boolean terminating;

    private LaunchedProcess(VersionDirectory versions, String version, Path installedLauncher, Hosted node) {
        this.versions = versions;
        this.version = version;
        this.installedLauncher = installedLauncher;
        this.node = node;
    }

    /** Empty unless the installed launcher has started this process. */
    public static Optional<LaunchedProcess> of(Path data, Hosted node) throws IOException {
        String home = System.getProperty("lazuli.home");
        if (home == null) {
            return Optional.empty();
        }
        VersionDirectory versions = VersionDirectory.of(data);
        String version = versions.versionAt(Path.of(home));
        return Optional.ofNullable(System.getenv(version.equals(VersionDirectory.INSTALLED) ? LAUNCHER : INSTALLED_LAUNCHER))
                .map(launcher -> new LaunchedProcess(versions, version, Path.of(launcher), node));
    }

    private static Optional<ProcessHandle> inheritedWatchdog() {
        return Optional.ofNullable(System.getenv(WATCHDOG_PID)).filter(pid -> !pid.isEmpty())
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)))
                .filter(process -> process.parent().equals(Optional.of(ProcessHandle.current())));
    }

    /** Runs the version that an upgrade has selected in the place of the installed one. It returns if there is none. */
    public void runSelectedVersion(List<String> arguments) throws IOException {
        Optional<VersionDirectory.Selection> selection =
                version.equals(VersionDirectory.INSTALLED) && !onTrial() ? versions.selection() : Optional.empty();
        if (selection.isPresent() && selection.get().overrides(installed().build(), FormatLevel.UNDERSTOOD.highest())) {
            exec(selection.get().version(), arguments, "");
        }
    }

    /** For a node that has ended. It returns unless the node has ended in order to restart. */
    public void restartIfWanted(List<String> arguments) throws IOException {
        Restart restart = wanted.get();
        if (restart == null || terminating) {
            return;
        }
        if (restart.version().isPresent()) {
            try {
                watchdog = Optional.of(TrialWatchdog.start(
                        versions.root().getParent(), restart.timeout(), Distribution.command(installedLauncher, arguments)));
                exec(restart.version().get(), arguments, Long.toString(watchdog.orElseThrow().pid()));
            } catch (IOException e) {
                System.err.println("lazuli node: the other version cannot be tried: " + e.getMessage());
                watchdog.ifPresent(ProcessHandle::destroyForcibly);
            }
        }
        exec(VersionDirectory.INSTALLED, arguments, "");
    }

    /** The process was told to stop, so nothing may start the node again. */
    public void terminate() {
        terminating = true;
        watchdog.ifPresent(ProcessHandle::destroyForcibly);
    }

    private void exec(String next, List<String> arguments, String watchdogPid) throws IOException {
        Posix posix = new Posix();
        Path launcher = checkedLauncher(next, posix);
        Map<String, String> variables = new HashMap<>(Distribution.ofLauncher(launcher).variables());
        variables.put(INSTALLED_LAUNCHER, installedLauncher.toString());
        variables.put(WATCHDOG_PID, watchdogPid);
        if (!terminating) {
            posix.exec(Distribution.command(launcher, arguments), variables);
        }
    }

    private Path checkedLauncher(String name, Posix posix) throws IOException {
        Path launcher = installedLauncher;
        if (!name.equals(VersionDirectory.INSTALLED)) {
            versions.requireOwner(posix.userId());
            launcher = new Distribution(versions.home(name)).launcher();
        }
        if (!Files.isReadable(launcher)) {
            throw new IOException("the launcher " + launcher + " is missing");
        }
        return launcher;
    }

    private Distribution installed() throws IOException {
        return Distribution.ofLauncher(checkedLauncher(VersionDirectory.INSTALLED, new Posix()));
    }

    @Override
    public String incarnation() {
        return incarnation;
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public void checkUpgradable() throws IOException {
        if (!System.getenv().getOrDefault("KUBERNETES_SERVICE_HOST", "").isEmpty()) {
            throw new IOException("it runs in Kubernetes; apply the new manifests, and run 'lazuli node rollout'");
        }
        if (installed().isManaged()) {
            throw new IOException("a package manager has installed it; run 'apt install ./FILE.deb' on one machine at a time");
        }
        versions.requireOwner(new Posix().userId());
    }

    @Override
    public String stage(String sha256, long sizeBytes, ArchiveSource source, int formatLevel) throws IOException {
        prepared.remove(sha256);
        return new Staging(versions).stage(sha256, sizeBytes, source, formatLevel);
    }

    @Override
    public OptionalLong stagedAtMillis(String sha256) {
        long modifiedMillis = versions.home(sha256).resolve(Staging.MARKER).toFile().lastModified();
        return modifiedMillis == 0 ? OptionalLong.empty() : OptionalLong.of(modifiedMillis);
    }

    @Override
    public void checkUnchanged(String name) throws IOException {
        Optional<VersionDirectory.Selection> selection = versions.selection();
        if (name.equals(VersionDirectory.INSTALLED) && selection.isPresent() && !selection.get().version().equals(name)
                && !selection.get().installedBuild().equals(installed().build())) {
            throw new IOException("its installed version was replaced after the upgrade; install the former one again");
        }
    }

    @Override
    public void checkRestart(Optional<String> next) throws IOException {
        if (onTrial()) {
            throw new IOException("its version is still on trial");
        }
        Posix posix = new Posix();
        checkedLauncher(VersionDirectory.INSTALLED, posix);
        checkedLauncher(next.orElse(version), posix);
        try {
            node.checkConfiguration().run();
        } catch (NodeStartException | SettingsException | ConfigException e) {
            throw new IOException("it would not start again: " + e.getMessage(), e);
        }
    }

    /** The archive of nodes needs a temporary cloud, which would take memory and ports beside a production node. */
    @Override
    public void prepare(String next) {
        if (!next.equals(VersionDirectory.INSTALLED) && prepared.add(next)) {
            try {
                new Distribution(versions.home(next)).run(node.development().getAsBoolean()
                        ? List.of("prepare") : List.of("prepare", "--roles-only"), Map.of(), PREPARE_TIMEOUT);
            } catch (IOException e) {
                log().warn("the next version will start more slowly: {}", e.getMessage());
            }
        }
    }

    @Override
    public void restart(Optional<String> next, Duration timeout) {
        if (wanted.compareAndSet(null, new Restart(next, timeout))) {
            log().info("this node restarts{}", next.map(name -> " with the version " + name).orElse(""));
            node.leave().run();
        }
    }

    @Override
    public boolean onTrial() {
        return watchdog.isPresent();
    }

    @Override
    public void confirm() throws IOException {
        Posix posix = new Posix();
        versions.select(new VersionDirectory.Selection(version, FormatLevel.UNDERSTOOD.highest(), installed().build()));
        watchdog.filter(ProcessHandle::destroyForcibly).ifPresent(posix::reap);
        watchdog = Optional.empty();
        log().info("the version {} has passed its trial", version);
    }

    @Override
    public void deleteOtherVersions() throws IOException {
        versions.retainOnly(version);
    }

    /** Not a constant: the first logger opens the log. */
    private static Logger log() {
        return LoggerFactory.getLogger(LaunchedProcess.class);
    }
}
