package io.lazuli.storage.chunk.disks;

import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.files.DiskDirectory;
import io.lazuli.kernel.files.DiskInventory;
import io.lazuli.kernel.files.DiskMarker;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which disks are this node's, and keeps its {@link DiskInventory}. Any thread may use it. */
public final class DiskOwnership {

    private static final Logger LOG = LoggerFactory.getLogger(DiskOwnership.class);

    private final Path dataDirectory;
    private final DiskMarker.Owner self;
    private final Map<UUID, String> paths = new ConcurrentHashMap<>();
    private final Map<UUID, Path> openPaths = new ConcurrentHashMap<>();
    private final Optional<UUID> rememberedCloudId;
    private volatile Optional<UUID> joinedCloudId = Optional.empty();
    private Optional<DiskInventory> stored;

    /**
     * @param lacksReplicas then the node may found or join any cloud. Its inventory is deleted, because the next start would take
     *     it for one of that cloud.
     */
    public DiskOwnership(Path dataDirectory, NodeId name, String raftAddress, boolean lacksReplicas) throws IOException {
        this.dataDirectory = dataDirectory;
        if (lacksReplicas && Files.deleteIfExists(dataDirectory.resolve(DiskInventory.FILE))) {
            DurableFiles.sync(dataDirectory);
            LOG.info("{} has no replicas, so its further disks wait until group 0 names the cloud", dataDirectory);
        }
        stored = inventoryIn(dataDirectory);
        stored.ifPresent(inventory -> paths.putAll(inventory.paths()));
        rememberedCloudId = stored.map(DiskInventory::cloudId);
        self = new DiskMarker.Owner(stored.map(DiskInventory::nodeId).orElseGet(UUID::randomUUID), name.value(), raftAddress,
                dataDirectory.toString());
    }

    Optional<UUID> cloudId() {
        return joinedCloudId.or(() -> rememberedCloudId);
    }

    void join(UUID cloudId) {
        if (!cloudId().equals(Optional.of(cloudId))) {
            paths.clear();
        }
        joinedCloudId = Optional.of(cloudId);
    }

    /** Whether group 0 has confirmed since the start that the node is in the disk's cloud. */
    boolean isConfirmed(DiskMarker marker) {
        return joinedCloudId.equals(marker.cloudId());
    }

    /** Returns the marker that the disk has as this node's. It only reads, and needs {@link #cloudId}. */
    DiskMarker check(DiskDirectory disk) throws IOException {
        UUID cloud = cloudId().orElseThrow();
        Optional<DiskMarker> read = disk.marker();
        DiskMarker marker = read.isPresent() ? read.get() : recognize(disk);
        if (!marker.cloudId().orElse(cloud).equals(cloud)) {
            throw new DiskRefusedException("belongs to another cloud; mount the right disk, or erase this one and add it");
        }
        if (marker.owner().isPresent()) {
            checkOwner(marker.owner().get());
        }
        DiskMarker owned = marker.ownedBy(cloud, self);
        if (read.isPresent() && marker.cloudId().isEmpty() && !isConfirmed(owned)) {
            throw new DiskRefusedException("is new, and waits for group 0");
        }
        return owned;
    }

    private DiskMarker recognize(DiskDirectory disk) throws IOException {
        if (!disk.isMarked()) {
            throw new DiskRefusedException("is not mounted, or has no marker; mount it, or run 'lazuli disk add' if it is new");
        }
        return paths.keySet().stream().filter(id -> Files.isDirectory(disk.chunks(id))).findFirst().map(DiskMarker::blank)
                .orElseThrow(() -> new DiskRefusedException("has a damaged marker, and this node does not know it;"
                        + " erase and add it when the cloud misses no bytes"));
    }

    /** A cloud has one node at each Raft address. So an owner at this address is this node before it lost its data directory. */
    private void checkOwner(DiskMarker.Owner owner) throws IOException {
        if (!owner.nodeId().equals(self.nodeId()) && !owner.raftAddress().equals(self.raftAddress())) {
            throw new DiskRefusedException("belongs to another node, " + owner.name() + " at " + owner.raftAddress()
                    + "; mount the right disk, or run 'lazuli disk add --reassign'");
        }
        Path original = Path.of(owner.dataDirectory());
        if (!original.equals(dataDirectory)
                && inventoryIn(original).filter(other -> other.nodeId().equals(owner.nodeId())).isPresent()
                && !Files.isSameFile(original, dataDirectory)) {
            throw new DiskRefusedException("belongs to the node in " + original
                    + "; if that has moved here for good, run 'lazuli disk add --reassign'");
        }
    }

    /** Keeps a disk from being opened under a second path until {@link #release}. */
    void acquire(UUID diskId, Path path) throws DiskRefusedException {
        Path other = openPaths.putIfAbsent(diskId, path);
        if (other != null) {
            throw new DiskRefusedException("is the same disk as " + other + ", or a copy of it; name only one of them");
        }
    }

    void release(UUID diskId) {
        openPaths.remove(diskId);
    }

    synchronized void remember(UUID diskId, Path path) {
        paths.values().remove(path.toString());
        paths.put(diskId, path.toString());
        store();
    }

    synchronized void forget(UUID diskId) {
        if (paths.remove(diskId) != null) {
            store();
        }
    }

    /** Such disks stay in the inventory, so that a recovery can ask for them. */
    void logUnconfigured(List<Path> configured) {
        paths.forEach((diskId, path) -> {
            if (!configured.contains(Path.of(path))) {
                LOG.warn("the disk {} has left lazuli.node.disks without being emptied; its chunks do not count as copies", path);
            }
        });
    }

    private void store() {
        DiskInventory inventory = new DiskInventory(cloudId().orElseThrow(), self.nodeId(), paths);
        try {
            if (!stored.equals(Optional.of(inventory))) {
                inventory.write(dataDirectory);
                stored = Optional.of(inventory);
            }
        } catch (IOException e) {
            LOG.warn("cannot write the inventory of disks in {}; the next start may need group 0 to open them", dataDirectory, e);
        }
    }

    private static Optional<DiskInventory> inventoryIn(Path directory) {
        Path file = directory.resolve(DiskInventory.FILE);
        try {
            return Files.exists(file)
                    ? Optional.of(DiskInventory.read(directory).orElseThrow(() -> new IOException("it is damaged")))
                    : Optional.empty();
        } catch (IOException e) {
            LOG.warn("{} is ignored: {}", file, e.toString());
            return Optional.empty();
        }
    }
}
