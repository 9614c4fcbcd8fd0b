package io.lazuli.cluster.directory;

import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.TimeMemory;
import io.lazuli.kernel.files.CheckedLine;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.MembersFile;
import io.lazuli.kernel.files.MirroredFile;
import io.lazuli.kernel.files.UncheckedIo;
import io.lazuli.kernel.files.VoterName;
import io.lazuli.service.NodeStartException;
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
 * voter-name    see {@link VoterName}        *.copy      see {@link MirroredFile}
 * own-networks  while a project has one
 * </pre>
 */
public final class NodeDirectory implements AutoCloseable {

    /** A regular expression. As a constant it can be read before the log has a place, since it initializes no class. */
    public static final String CLOUD_NAME = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

    private static final Logger LOG = LoggerFactory.getLogger(NodeDirectory.class);
    private static final int ID_DIGITS = 8;
    /** Begins the first line of the file {@code clock}. Older versions pass that line by, and do not write it. */
    private static final String CHECKSUM = "checksum ";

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
    public static NodeDirectory open(Path root, Optional<NodeId> configuredId) {
        try {
            DurableFiles.createDirectories(root);
            FileChannel lockFile =
                    FileChannel.open(root.resolve("node.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                if (!lock(lockFile)) {
                    throw new NodeStartException("the data directory " + root
                            + " is in use by another node; stop that one first");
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

    public NodeId id() {
        return id;
    }

    public Path root() {
        return root;
    }

    public Path store() {
        return root.resolve("store");
    }

    public Path chunks() {
        return root.resolve("chunks");
    }

    /** Whether a person has left the file {@code form}. Unlike an argument in a service file, it is lost with the disk. */
    public boolean hasOrderToForm() {
        return Files.exists(root.resolve("form"));
    }

    public void removeOrderToForm() {
        try {
            Files.deleteIfExists(root.resolve("form"));
        } catch (IOException e) {
            LOG.warn("the file 'form' could not be removed from {}; remove it before the next start", root, e);
        }
    }

    /**
     * @throws NodeStartException if this was recovered as a cloud of another name; under the old one, old nodes would be let in
     */
    public void requireCloud(String name) {
        Path file = root.resolve(DataDirectory.CLOUD_NAME_FILE);
        MirroredFile kept = SmallFiles.read(file);
        String required = kept.text().orElse(name);
        if (!required.matches(CLOUD_NAME)) {
            throw new NodeStartException(file + " is damaged: write the name that 'lazuli recover' gave the cloud into it");
        }
        if (!required.equals(name)) {
            throw new NodeStartException("the data in " + root + " were recovered as the cloud " + required + ", not " + name
                    + ": set lazuli.cloud.name = \"" + required + "\" here and on the nodes that you add"
                    + (kept.copied().isPresent() ? "" : ", or correct " + file + " if it is damaged"));
        }
        kept.text().ifPresent(text -> SmallFiles.mend(kept, text));
    }

    /** Whether this node ever kept a replica of the store here. */
    public boolean hasReplicas() {
        try {
            return DataDirectory.hasReplicas(root);
        } catch (IOException e) {
            throw new NodeStartException("cannot read " + store() + ": " + e.getMessage());
        }
    }

    /** Cluster addresses of the members seen last, this node's own among them; empty before the first join. */
    public List<HostPort> members() {
        return membersFile().addresses().stream().map(HostPort::parse).toList();
    }

    /** Counts as damaged if it cannot be read. */
    private MembersFile membersFile() {
        try {
            return MembersFile.read(root);
        } catch (IOException e) {
            LOG.warn("{} cannot be read", root.resolve(MembersFile.NAME), e);
            return new MembersFile(List.of(), true);
        }
    }

    /**
     * Keeps the sound lines of a damaged file {@code members}. The others come back as their nodes are met.
     *
     * @param wouldFound whether the node begins an empty cloud because it knows nobody
     * @throws NodeStartException in that case, since the file may have named nodes that have data
     */
    public void mendMembers(boolean wouldFound) {
        if (!membersFile().damaged()) {
            return;
        }
        Path file = root.resolve(MembersFile.NAME);
        if (wouldFound) {
            throw new NodeStartException(file
                    + " is damaged, and this node knows no other: name a node of its cloud in lazuli.join"
                    + " or with --join; if there is none, --found begins a new, empty cloud");
        }
        SmallFiles.warn(file + " is damaged and is made again; look after this disk");
        replaceMembers(members());
    }

    /** After a move the remembered addresses are those of the former place, where other nodes may be now. */
    public void forgetMembersIfMoved(VoterName own) {
        boolean moved = voterName().map(kept -> kept.name().equals(own.name()) && !kept.equals(own))
                .orElse(!own.name().equals(own.address()));
        if (moved && hasReplicas()) {
            LOG.info("this node has moved to {}; its copies keep the name {}", own.address(), own.name());
            replaceMembers(List.of());
        }
    }

    private void replaceMembers(List<HostPort> members) {
        try {
            remember(members);
        } catch (UncheckedIOException e) {
            LOG.warn("{} cannot be written; the next start tries again", root.resolve(MembersFile.NAME), e);
        }
    }

    /** Empty if the file is missing or damaged. */
    public Optional<VoterName> voterName() {
        try {
            return VoterName.read(root);
        } catch (IOException e) {
            LOG.warn("{} cannot be read", root.resolve(VoterName.FILE), e);
            return Optional.empty();
        }
    }

    /** Returns whether it is written. */
    public boolean remember(VoterName name) {
        Path file = root.resolve(VoterName.FILE);
        try {
            if (Files.exists(file) && voterName().isEmpty()) {
                SmallFiles.warn(file + " is damaged and is made again; look after this disk");
            }
            name.write(root);
            return true;
        } catch (IOException e) {
            LOG.warn("{} cannot be written", file, e);
            return false;
        }
    }

    public void remember(Collection<HostPort> members) {
        UncheckedIo.run(() -> DurableFiles.replace(root.resolve("members"),
                String.join("\n", new TreeSet<>(members).stream().map(HostPort::toString).toList()) + "\n"));
    }

    /** Empty if nothing was remembered, or if it cannot be read: then the node knows no more than a new one. */
    public Optional<TimeMemory> time() {
        Path file = root.resolve("clock");
        try {
            return Files.exists(file) ? Optional.of(TimeMemory.parse(checked(Files.readString(file)))) : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("{} cannot be read, so it is made again, and what has ended is kept for another day: {}", file,
                    e.toString());
            return Optional.empty();
        }
    }

    private static String checked(String text) {
        String rest = text.substring(text.indexOf('\n') + 1);
        if (text.startsWith(CHECKSUM) && !text.equals(withChecksum(rest))) {
            throw new IllegalArgumentException("its checksum is wrong");
        }
        return text;
    }

    private static String withChecksum(String text) {
        return CHECKSUM + CheckedLine.checksum(text) + "\n" + text;
    }

    public void remember(TimeMemory time) {
        UncheckedIo.run(() -> DurableFiles.replace(root.resolve("clock"), withChecksum(time.text())));
    }

    @Override
    public void close() {
        UncheckedIo.run(lockFile::close);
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
        MirroredFile kept = SmallFiles.read(file);
        // A person who changes the file and the configuration alike means it.
        Optional<String> text = kept.plain().filter(plain -> configuredId.map(NodeId::value).equals(Optional.of(plain)))
                .or(kept::text);
        if (text.isEmpty()) {
            NodeId id = configuredId.orElseGet(
                    () -> new NodeId("node-" + UUID.randomUUID().toString().replace("-", "").substring(0, ID_DIGITS)));
            if (Files.exists(root.resolve(MembersFile.NAME))) {
                SmallFiles.warn(file + " was missing and was made again; this node is " + id + " now");
            }
            MirroredFile.write(file, id.value());
            return id;
        }
        NodeId id = text.filter(NodeId::isValid).map(NodeId::new).or(() -> configuredId).orElseThrow(() -> new NodeStartException(
                file + " is damaged: set lazuli.node.id to the name that 'lazuli status' shows for this node, "
                        + "or delete the file, and the node takes a new name"));
        if (!NodeId.isValid(text.get())) {
            SmallFiles.warn(file + " is damaged and is made again from lazuli.node.id; look after this disk");
        }
        if (configuredId.isPresent() && !configuredId.get().equals(id)) {
            throw new NodeStartException("the data directory " + root + " belongs to node " + id + ", not to node "
                    + configuredId.get()
                    + ": correct lazuli.node.id or lazuli.node.data-dir; if both are right, write that name into " + file);
        }
        SmallFiles.mend(kept, id.value());
        return id;
    }
}
