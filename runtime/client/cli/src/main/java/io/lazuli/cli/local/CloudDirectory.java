package io.lazuli.cli.local;

import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.client.Trust;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The directory that a cloud of this machine lives in: node <i>n</i> has {@code node-n} in it. */
public final class CloudDirectory {

    /** Where {@code lazuli recover} builds the first node. */
    public static final String UNFINISHED_RECOVERY = "unfinished-recovery";

    private static final Pattern NODE_DIRECTORY = Pattern.compile("node-([1-9][0-9]?)");

    private final Path root;

    public CloudDirectory(Path root) {
        this.root = root.toAbsolutePath().normalize();
    }

    public Path root() {
        return root;
    }

    /** The cloud's own CA. It may not exist. */
    public CaDirectory certificates() {
        return new CaDirectory(root.resolve(LocalTls.DIRECTORY));
    }

    /** The nodes in the order of their numbers; empty if there is no cloud here. */
    public List<LocalNode> nodes() {
        return nodeDirectories().stream().map(directory -> new LocalNode(directory, NodeConf.read(directory))).toList();
    }

    /** The same without those of the cloud's settings that wait for a restart. */
    public List<LocalNode> nodesAsStarted() {
        return nodeDirectories().stream().map(directory ->
                new LocalNode(directory, NodeConf.read(directory, files -> files.started().orElseGet(files::next)))).toList();
    }

    /** Where there is a {@code node.conf}, be it readable or not; in the order of the nodes' numbers. */
    List<Path> nodeDirectories() {
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        List<Path> nodes = new ArrayList<>();
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(root, "node-*")) {
            for (Path directory : directories) {
                if (isOfNode(directory) && Files.exists(directory.resolve(NodeConf.FILE))) {
                    nodes.add(directory);
                }
            }
        } catch (IOException e) {
            throw new CliException("cannot read " + root + ": " + e);
        }
        nodes.sort(Comparator.comparingInt(CloudDirectory::number));
        return nodes;
    }

    /**
     * Refuses to talk to another cloud that has the same ports, as the original of a copied directory has.
     *
     * @throws CliException if none of these nodes runs and one of another directory answers in their place
     */
    public static void requireOwnPorts(List<LocalNode> nodes) {
        if (nodes.stream().allMatch(node -> node.process().isEmpty())) {
            NodeProcesses.inTheWayOf(nodes).ifPresent(other -> {
                throw new CliException("the cloud in " + nodes.getFirst().directory().getParent() + " does not run; its ports are in use by "
                        + describe(other) + "; use --data to name that one");
            });
        }
    }

    static String describe(NodeProcesses.Running other) {
        return other.node().id() + " of the cloud in " + other.cloud() + " (process " + other.pid() + ")";
    }

    /** Leaves out those that are down while others run, if the token would go in clear to whoever has their ports now. */
    public static List<LocalNode> fitForToken(List<LocalNode> nodes) {
        if (nodes.stream().map(LocalNode::conf)
                .noneMatch(conf -> conf.adminToken().isPresent() && conf.adminEndpoint().startsWith("http:"))) {
            return nodes;
        }
        List<LocalNode> running = nodes.stream().filter(node -> node.process().isPresent()).toList();
        return running.isEmpty() ? nodes : running;
    }

    /** A client of the management API of these nodes, whichever answers. */
    public static AdminClient admin(List<LocalNode> nodes, String whoseCloud) {
        return new AdminClient(
                nodes.stream().map(node -> node.conf().adminEndpoint()).toList(),
                nodes.stream().findFirst().flatMap(node -> node.conf().adminToken()),
                Trust.PUBLIC_ROOTS.and(nodes.stream().findFirst().flatMap(node -> node.conf().tls().ca())), whoseCloud);
    }

    /** @param nodes how many the cloud will have */
    LocalNode add(int number, Map<String, Integer> ports, int nodes) {
        if (Files.exists(root.resolve(UNFINISHED_RECOVERY)) && nodeDirectories().isEmpty()) {
            throw new CliException("a recovery into " + root + " did not finish; run 'lazuli recover' again, or remove "
                    + root.resolve(UNFINISHED_RECOVERY) + " to begin an empty cloud");
        }
        Path directory = root.resolve("node-" + number);
        NodeConf.write(directory, "node-" + number, ports, nodes);
        return new LocalNode(directory, NodeConf.read(directory));
    }

    /** Writes the files of a first node for a server in this process. Its other ports are such that no cloud has them. */
    public void addStandIn(int adminPort) {
        Map<String, Integer> ports = new LinkedHashMap<>(PortPlan.ports(1, 0));
        ports.replaceAll((name, port) -> name.equals("admin") ? adminPort : 1);
        add(1, ports, 1).remember(ProcessHandle.current());
    }

    static boolean isOfNode(Path directory) {
        return NODE_DIRECTORY.matcher(directory.getFileName().toString()).matches();
    }

    static int number(Path directory) {
        var matcher = NODE_DIRECTORY.matcher(directory.getFileName().toString());
        if (!matcher.matches()) {
            throw new IllegalArgumentException(directory + " is no node's directory");
        }
        return Integer.parseInt(matcher.group(1));
    }

    /** Held while the cloud is started or stopped, so that two commands do not do it at the same time. */
    Lock lock() {
        try {
            DurableFiles.createPrivateDirectory(root);
            FileChannel file = FileChannel.open(root.resolve("cloud.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            FileLock lock = file.tryLock();
            if (lock == null) {
                file.close();
                throw new CliException("another 'lazuli up' or 'lazuli down' is running in " + root + "; try again when it has ended");
            }
            return new Lock(file);
        } catch (IOException e) {
            throw new CliException("cannot use the data directory " + root + ": " + e.getMessage());
        }
    }

    record Lock(FileChannel file) implements AutoCloseable {
        @Override
        public void close() {
            try {
                file.close();
            } catch (IOException e) {
                throw new CliException("cannot release the lock of the data directory: " + e.getMessage());
            }
        }
    }
}
