package io.lazuli.cli.local;

import io.lazuli.cli.terminal.CliException;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Starts a node as a process of its own session, which outlives this one and its terminal. It goes through the launcher
 * script, where a node's JVM options are.
 */
public final class NodeLauncher {

    /**
     * Runs its arguments as an orphan, and prints their process id. The second {@code setsid} forks, because it leads a process
     * group. The shell's {@code &} would make the node and all its roles ignore SIGINT.
     */
    private static final String DETACH = "echo $(\"$0\" \"$0\" /bin/sh -c 'echo $$; exec \"$@\" >&2' sh \"$@\")";

    private enum Mode { SAME_SESSION, OWN_SESSION, DETACHED }

    private final List<String> command;
    private final Map<String, String> environment;
    private final Mode mode;

    /** @param command the launcher and what comes before {@code --config}; @param environment added to this process' own */
    public NodeLauncher(List<String> command, Map<String, String> environment) {
        this(command, environment, Mode.OWN_SESSION);
    }

    private NodeLauncher(List<String> command, Map<String, String> environment, Mode mode) {
        this.mode = mode;
        this.command = List.copyOf(command);
        this.environment = Map.copyOf(environment);
    }

    /** The launcher that started this process, with the JDK that runs it. */
    public static NodeLauncher shipped(Map<String, String> environment) {
        String script = System.getProperty("lazuli.launcher");
        if (script == null) {
            throw new CliException("only the launcher script can start nodes; run this command with runtime/bin/lazuli");
        }
        Map<String, String> all = new java.util.HashMap<>(environment);
        // What is inherited keeps its bytes, which a string may not have kept.
        all.entrySet().removeAll(System.getenv().entrySet());
        all.put("LAZULI_JAVA_HOME", System.getProperty("java.home"));
        return new NodeLauncher(List.of("/bin/sh", script, "node"), all);
    }

    /** Its nodes keep the priority of this process' session. */
    NodeLauncher inThisSession() {
        return new NodeLauncher(command, environment, Mode.SAME_SESSION);
    }

    /** Its nodes are no children of this process, where there is {@code setsid}. A JVM with a child needs 300 ms to exit. */
    public NodeLauncher detached() {
        return new NodeLauncher(command, environment, Mode.DETACHED);
    }

    /** @throws CliException if the node's file needs a variable that it would not get */
    void requireVariables(LocalNode node) {
        NodeConf.requireVariables(node.directory(), environment);
    }

    ProcessHandle start(LocalNode node, List<String> arguments) {
        Optional<Path> setsid = findOnPath("setsid").filter(program -> mode != Mode.SAME_SESSION);
        boolean detaches = mode == Mode.DETACHED && setsid.isPresent();
        List<String> line = new ArrayList<>(detaches ? List.of("/bin/sh", "-c", DETACH) : List.of());
        line.add(setsid.map(Path::toString).orElse("nohup"));
        line.addAll(command);
        line.add("--config");
        line.add(node.confFile().toString());
        line.addAll(arguments);
        try {
            Files.createDirectories(node.consoleLog().getParent());
            ProcessBuilder.Redirect log = ProcessBuilder.Redirect.appendTo(node.consoleLog().toFile());
            ProcessBuilder builder = new ProcessBuilder(line)
                    .directory(node.directory().toFile())
                    .redirectInput(new File("/dev/null"))
                    .redirectError(log)
                    .redirectOutput(detaches ? ProcessBuilder.Redirect.PIPE : log);
            builder.environment().putAll(environment);
            // The launcher also tells by this variable that the node belongs to a cloud of up.
            builder.environment().put("LAZULI_SHARED_GATEWAY_PORT", Integer.toString(node.conf().sharedGatewayPort()));
            return detaches ? orphanOf(builder.start()) : builder.start().toHandle();
        } catch (IOException e) {
            throw new CliException("cannot start " + node.id() + ": " + e.getMessage());
        }
    }

    /** If the node has ended already or never ran, the ended shell stands for it. The console log has the cause. */
    private static ProcessHandle orphanOf(Process shell) throws IOException {
        try (BufferedReader output = shell.inputReader()) {
            return Optional.ofNullable(output.readLine()).filter(pid -> pid.matches("[0-9]+"))
                    .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid))).orElse(shell.toHandle());
        }
    }

    static Optional<Path> findOnPath(String program) {
        for (String directory : System.getenv().getOrDefault("PATH", "/usr/bin:/bin").split(File.pathSeparator)) {
            Path candidate = Path.of(directory.isEmpty() ? "." : directory, program);
            if (Files.isExecutable(candidate)) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }
}
