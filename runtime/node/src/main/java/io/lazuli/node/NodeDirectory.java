package io.lazuli.node;

import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.TimeMemory;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's data directory: who the node is and whom it has met. One process owns it at a time (a lock on
 * {@code node.lock}). Identity and remembered members survive every crash ({@link DurableFiles}).
 *
 * <pre>
 * node.id   the node's id, written once     members   cluster addresses of the cloud as last seen
 * store/    replicas                        host/     role packages        log/   logs
 * chunks/   bytes of blobs                  clock    what the node knows of time ({@link TimeMemory})
 * format-level  see {@link NodeFormats}      cloud-name  only after a recovery
 * </pre>
 */
final class NodeDirectory implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NodeDirectory.class);
    private static final int ID_DIGITS = 8;

    private final Path root;
    private final NodeId id;
    private final FileChannel lockFile;

    private NodeDirectory(Path root, NodeId id, FileChannel lockFile) {
        this.root = root;
        this.id = id;
        this.lockFile = lockFile;
    }

    /**
     * @throws NodeStartException if another process owns the directory, it cannot be written, or it belongs to a node of
     *     another id than {@code configuredId}
     */
    static NodeDirectory open(Path root, Optional<NodeId> configuredId) {
        try {
            DurableFiles.createDirectories(root);
            FileChannel lockFile =
                    FileChannel.open(root.resolve("node.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                if (!lock(lockFile)) {
                    throw new NodeStartException("the data directory " + root + " is in use by another node; stop that one first");
                }
                return new NodeDirectory(root, identity(root, configuredId), lockFile);
            } catch (RuntimeException | IOException e) {
                lockFile.close();
                throw e;
            }
        } catch (IOException e) {
            throw new NodeStartException("cannot use the data directory " + root + ": " + e.getMessage());
        }
    }

    NodeId id() {
        return id;
    }

    Path root() {
        return root;
    }

    Path store() {
        return root.resolve("store");
    }

    Path chunks() {
        return root.resolve("chunks");
    }

    Path host() {
        return root.resolve("host");
    }

    /** Whether a person has left the file {@code form}. Unlike an argument in a service file, it is lost with the disk. */
    boolean hasOrderToForm() {
        return Files.exists(root.resolve("form"));
    }

    void removeOrderToForm() {
        try {
            Files.deleteIfExists(root.resolve("form"));
        } catch (IOException e) {
            LOG.warn("the file 'form' could not be removed from {}; remove it before the next start", root, e);
        }
    }

    /** @throws NodeStartException if this was recovered as a cloud of another name; under the old one, old nodes would be let in */
    void requireCloud(String name) {
        Path file = root.resolve(DataDirectory.CLOUD_NAME_FILE);
        try {
            String required = Files.exists(file) ? Files.readString(file).strip() : name;
            if (!required.equals(name)) {
                throw new NodeStartException("the data in " + root + " were recovered as the cloud " + required + ", not " + name
                        + ": set lazuli.cloud.name = \"" + required + "\" here and on the nodes that you add");
            }
        } catch (IOException e) {
            throw new NodeStartException("cannot read " + file + ": " + e.getMessage());
        }
    }

    /** Whether this node ever kept a replica of the store here. */
    boolean hasReplicas() {
        try {
            return DataDirectory.hasReplicas(root);
        } catch (IOException e) {
            throw new NodeStartException("cannot read " + store() + ": " + e.getMessage());
        }
    }

    /** Cluster addresses of the members seen last, this node's own among them; empty before the first join. */
    List<HostPort> members() {
        Path file = root.resolve("members");
        if (!Files.exists(file)) {
            return List.of();
        }
        try {
            return Files.readAllLines(file).stream().filter(line -> !line.isBlank()).map(HostPort::parse).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void remember(Collection<HostPort> members) {
        try {
            DurableFiles.replace(root.resolve("members"), String.join("\n", new TreeSet<>(members).stream().map(HostPort::toString).toList()) + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Empty if nothing was remembered, or if it cannot be read: then the node knows no more than a new one. */
    Optional<TimeMemory> time() {
        Path file = root.resolve("clock");
        try {
            return Files.exists(file) ? Optional.of(TimeMemory.parse(Files.readString(file))) : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("{} cannot be read, so what has ended is kept for another day", file, e);
            return Optional.empty();
        }
    }

    void remember(TimeMemory time) {
        try {
            DurableFiles.replace(root.resolve("clock"), time.text());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            lockFile.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean lock(FileChannel file) throws IOException {
        try {
            FileLock lock = file.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    private static NodeId identity(Path root, Optional<NodeId> configuredId) throws IOException {
        Path file = root.resolve("node.id");
        if (Files.exists(file)) {
            NodeId kept = new NodeId(Files.readString(file).strip());
            if (configuredId.isPresent() && !configuredId.get().equals(kept)) {
                throw new NodeStartException(
                        "the data directory " + root + " belongs to node " + kept + ", not to node " + configuredId.get());
            }
            return kept;
        }
        NodeId id = configuredId.orElseGet(
                () -> new NodeId("node-" + UUID.randomUUID().toString().replace("-", "").substring(0, ID_DIGITS)));
        DurableFiles.replace(file, id.value() + "\n");
        return id;
    }
}
