package io.lazuli.cli.local;

import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which directory a node's process belongs to, whatever {@code node.pid} files say. {@code up} starts each node in its
 * own directory; the system knows that directory even after it was renamed. Where it does not tell (no {@code /proc}),
 * the configuration file on the process' command line does. A node that {@code lazuli node} has started may work anywhere,
 * and is known by the lock file that it has open.
 */
final class NodeProcesses {

    private static final String CONFIG_OPTION = "--config";
    private static final String LOCK_FILE = "node.lock";

    /** A node that runs in some other directory. */
    record Running(LocalNode node, long pid) {

        Path cloud() {
            return node.directory().getParent();
        }
    }

    private NodeProcesses() {}

    static boolean worksIn(ProcessHandle process, Path directory) {
        try {
            return Files.isSameFile(Path.of("/proc", Long.toString(process.pid()), "cwd"), directory);
        } catch (IOException unknown) {
            return configOf(process).map(file -> directory.equals(file.getParent())).orElse(true);
        }
    }

    /**
     * The node's process, whoever has started it. Its open lock file tells its data directory, even after that was renamed.
     * Until it
     * has opened one, and where the system does not tell, its configuration file does.
     */
    static Optional<ProcessHandle> processOf(LocalNode node) {
        Optional<ProcessHandle> configured = Optional.empty();
        List<ProcessHandle> nodes;
        try (Stream<ProcessHandle> all = ProcessHandle.allProcesses()) {
            nodes = all.filter(process -> NodeCommandLine.confFileOf(process).isPresent()).filter(Processes::isRunning).toList();
        }
        for (ProcessHandle process : nodes) {
            Optional<Path> lock = openLock(process);
            if (lock.isPresent() && isSame(lock.get(), node.directory().resolve(LOCK_FILE))) {
                return Optional.of(process);
            }
            // Data on another disk do not suffice: a copy of the configuration names them, too.
            if (sharesPorts(process) && lock.map(open -> isOfDataOf(node, open))
                    .orElse(true) && NodeCommandLine.confFileOf(process)
                    .filter(file -> NodeCommandLine.isSameConfFile(file, node.confFile())).isPresent()) {
                configured = Optional.of(process);
            }
        }
        return configured;
    }

    private static boolean isOfDataOf(LocalNode node, Path lock) {
        try {
            return isSame(lock, node.dataDirectory().resolve(LOCK_FILE));
        } catch (IOException missingDisk) {
            return false;
        }
    }

    /** The descriptor below {@code /proc}, which leads to the file. */
    private static Optional<Path> openLock(ProcessHandle process) {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc", Long.toString(process.pid()), "fd"))) {
            return descriptors.filter(NodeProcesses::isLockFile).findFirst();
        } catch (IOException | UncheckedIOException unknown) {
            return Optional.empty();
        }
    }

    private static boolean isLockFile(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).endsWith(LOCK_FILE);
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }

    /** A live node of another cloud of this machine that has one of the ports of these nodes, which then do not run. */
    static Optional<Running> inTheWayOf(Collection<LocalNode> nodes) {
        Set<String> wanted = new HashSet<>();
        nodes.forEach(node -> wanted.addAll(addresses(node)));
        List<Path> own = nodes.stream().map(LocalNode::directory).toList();
        return find(running -> addresses(running.node()).stream().anyMatch(wanted::contains)
                && own.stream().noneMatch(directory -> isSame(directory, running.node().directory())));
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException gone) {
            return false;
        }
    }

    /** The live node of any cloud of this machine that has this port. */
    static Optional<Running> holderOf(String host, int port) {
        return find(running -> addresses(running.node()).contains(host + ":" + port));
    }

    /** False for a process in another container or network namespace, whose ports are its own. */
    private static boolean sharesPorts(ProcessHandle process) {
        try {
            return Files.readSymbolicLink(networkOf(process.pid()))
                    .equals(Files.readSymbolicLink(networkOf(ProcessHandle.current().pid())));
        } catch (IOException | UnsupportedOperationException unknown) {
            return true;
        }
    }

    private static Path networkOf(long pid) {
        return Path.of("/proc", Long.toString(pid), "ns", "net");
    }

    private static Optional<Running> find(Predicate<Running> wanted) {
        try (Stream<ProcessHandle> all = ProcessHandle.allProcesses()) {
            return all.filter(Processes::isRunning)
                    .filter(NodeProcesses::sharesPorts)
                    .flatMap(process -> configOf(process).stream()
                            .flatMap(file -> node(file).stream())
                            .map(node -> new Running(node, process.pid())))
                    .filter(wanted)
                    .findFirst();
        }
    }

    private static List<String> addresses(LocalNode node) {
        return node.conf().ports().values().stream().map(port -> node.conf().host() + ":" + port).toList();
    }

    private static Optional<LocalNode> node(Path confFile) {
        try {
            return Optional.of(new LocalNode(confFile.getParent(), NodeConf.read(confFile.getParent())));
        } catch (CliException noNode) {
            return Optional.empty();
        }
    }

    /** The {@code node.conf} that a node's process was started with. */
    private static Optional<Path> configOf(ProcessHandle process) {
        return NodeCommandLine.confFileOf(process).flatMap(NodeProcesses::realPath).or(() -> namedConfig(process))
                .filter(path -> path.isAbsolute() && path.endsWith(NodeConf.FILE) && Files.exists(path));
    }

    /** Paths through {@code /proc} mean nothing to people. */
    private static Optional<Path> realPath(Path file) {
        try {
            return Optional.of(file.startsWith("/proc") ? file.toRealPath() : file.normalize());
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    /** Also while the launcher has not started the JVM yet. */
    private static Optional<Path> namedConfig(ProcessHandle process) {
        List<String> arguments = NodeCommandLine.arguments(process);
        int option = arguments.indexOf(CONFIG_OPTION);
        if (option < 0 || option + 1 >= arguments.size()) {
            return Optional.empty();
        }
        return Optional.of(Path.of(arguments.get(option + 1)));
    }
}
