package io.lazuli.cli.install;

import io.lazuli.cli.local.NodeCommandLine;
import io.lazuli.cli.local.NodeStopWait;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.ShellQuoting;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The node as a process that outlives this command and its terminal. Nothing starts it again. */
final class DetachedService implements NodeService {

    /** Longer than a node needs once its programs have ended. */
    private static final long STOP_TIMEOUT_MILLIS = 150_000;
    private static final int MAX_LOG_BYTES = 1 << 20;

    private final NodeLayout layout;
    private final Path log;
    private List<ProcessHandle> watched = List.of();

    DetachedService(NodeLayout layout) {
        this.layout = layout;
        this.log = layout.setup().resolve("console.log");
    }

    @Override
    public void start() throws IOException {
        watched = processes();
        if (watched.isEmpty()) {
            List<String> line = new ArrayList<>(List.of(Programs.find("setsid").map(Path::toString).orElse("nohup")));
            line.addAll(commandLine());
            watched = List.of(new ProcessBuilder(line).directory(layout.home().toFile()).redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true).redirectOutput(log.toFile()).start().toHandle());
        }
    }

    @Override
    public String startCommand() {
        return layout.system() ? "sudo -b " + quotedCommandLine() : quotedCommandLine() + " &";
    }

    @Override
    public Optional<String> failure() throws IOException {
        if (watched.stream().anyMatch(Processes::isRunning)) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(log)) {
            List<String> lines = new String(in.readNBytes(MAX_LOG_BYTES), StandardCharsets.UTF_8).lines().toList();
            return Optional.of(String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size())));
        }
    }

    @Override
    public void stop() {
        List<ProcessHandle> running = processes();
        running.forEach(ProcessHandle::destroy);
        new NodeStopWait(running.stream().collect(Collectors.toMap(process -> process, process -> layout.data())))
                .awaitEnd(running, STOP_TIMEOUT_MILLIS, STOP_TIMEOUT_MILLIS).forEach(ProcessHandle::destroyForcibly);
        Processes.awaitEnd(running, STOP_TIMEOUT_MILLIS);
        processes().stream().findFirst().ifPresent(process -> {
            throw new CliException("the node still runs as process " + process.pid()
                    + "; stop whatever starts it, and repeat this command");
        });
    }

    @Override
    public String advice() {
        return (layout.system() ? "systemd does not run here" : "No service was installed")
                + ", so nothing starts the node after a crash or a reboot. To keep it running, let a service manager run:\n  "
                + quotedCommandLine();
    }

    private String quotedCommandLine() {
        return commandLine().stream().map(ShellQuoting::quoteIfNeeded).collect(Collectors.joining(" "));
    }

    /** The node's user gets none of root's variables, which may hold secrets, but for the options of its JVM. */
    private List<String> commandLine() {
        List<String> line = new ArrayList<>();
        if (layout.system()) {
            line.addAll(List.of(Programs.require("setpriv"), "--reuid=" + NodeLayout.USER, "--regid=" + NodeLayout.USER,
                    "--init-groups", "--reset-env", "env", "-C", layout.data().toString(),
                    "LAZULI_CACHE=" + SystemInstallation.CACHE, "LAZULI_NO_NEW_PRIVILEGES=yes"));
        } else {
            line.addAll(List.of("env", "LAZULI_JAVA_HOME=" + System.getProperty("java.home")));
        }
        Optional.ofNullable(System.getenv("LAZULI_NODE_OPTS")).ifPresent(options -> line.add("LAZULI_NODE_OPTS=" + options));
        line.add(layout.system() ? SystemInstallation.launcher().toString() : System.getProperty("lazuli.launcher"));
        line.addAll(List.of("node", "--config", layout.conf().toString()));
        return line;
    }

    /** The node's JVM, its launcher and the watchdog of an upgrade, whoever has started them. */
    private List<ProcessHandle> processes() {
        List<String> ofLauncher = List.of("node", "--config", layout.conf().toString());
        try (Stream<ProcessHandle> all = ProcessHandle.allProcesses()) {
            return all.filter(process -> Collections.indexOfSubList(NodeCommandLine.arguments(process), ofLauncher) >= 0
                            || NodeCommandLine.arguments(process).contains("--config=" + layout.conf())
                            || NodeCommandLine.confFileOf(process)
                                    .filter(file -> NodeCommandLine.isSameConfFile(file, layout.conf())).isPresent())
                    .filter(this::seesSameFiles).filter(Processes::isRunning).toList();
        }
    }

    /** The node of a container on this machine has the same path, and other files. */
    private boolean seesSameFiles(ProcessHandle process) {
        Path root = Path.of("/proc", Long.toString(process.pid()), "root");
        return !Files.isDirectory(root)
                || NodeCommandLine.isSameConfFile(Path.of(root + layout.conf().toString()), layout.conf());
    }
}
