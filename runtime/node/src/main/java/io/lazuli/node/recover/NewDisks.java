package io.lazuli.node.recover;

import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.kernel.files.DiskDirectory;
import io.lazuli.kernel.files.DiskInventory;
import io.lazuli.kernel.files.DiskMarker;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.chunk.disks.DiskSettings;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The further disks of the recovered node. They get their markers at the very end. What a crash leaves before is removed by the
 * next recovery onto them.
 */
final class NewDisks implements AutoCloseable {

    /** It lies among the chunks, and becomes their lock. */
    private static final String LOCK = "lock";

    private final List<Path> paths;
    private final List<FileChannel> locks = new ArrayList<>();

    NewDisks(List<Path> paths) {
        this.paths = paths;
    }

    List<Path> paths() {
        return paths;
    }

    /**
     * @param target the directory of the new cloud
     * @throws RecoveryException if the node cannot have these disks
     */
    static NewDisks of(List<Path> named, Path target, List<Path> sources) throws IOException {
        List<Path> real = new ArrayList<>();
        for (Path path : named) {
            check(path, sources);
            real.add(path.toRealPath());
        }
        DiskSettings.conflict(real, target.toAbsolutePath().normalize()).ifPresent(conflict -> {
            throw new RecoveryException("--to-disk is wrong: " + conflict);
        });
        return new NewDisks(List.copyOf(real));
    }

    private static void check(Path path, List<Path> sources) throws IOException {
        if (!Files.isDirectory(path)) {
            throw new RecoveryException("there is no directory " + path + "; mount the disk first");
        }
        DiskDirectory disk = new DiskDirectory(path.toRealPath());
        Optional<Path> outer = disk.enclosingDirectory().or(() -> sources.stream().filter(disk.root()::startsWith).findFirst());
        if (outer.isPresent()) {
            throw new RecoveryException(path + " is within " + outer.get() + ", which is only read; name another --to-disk");
        }
        requireEmpty(path);
    }

    private static void requireEmpty(Path path) throws IOException {
        if (!Set.of(CloudDirectory.UNFINISHED_RECOVERY).containsAll(new DiskDirectory(path).content())) {
            throw new RecoveryException(path + " is not empty; name an empty directory with --to-disk,"
                    + " or erase it if a recovery onto it was cut off");
        }
    }

    /** Returns a new directory for the chunks on one of the disks, which is locked until {@link #close}. */
    Path prepare(Path disk) throws IOException {
        Path chunks = unfinished(disk);
        if (!Files.isDirectory(chunks, LinkOption.NOFOLLOW_LINKS)) {
            requireEmpty(disk);
            Files.deleteIfExists(chunks);
            DurableFiles.createPrivateDirectory(chunks);
        }
        if (!tryLock(chunks.resolve(LOCK))) {
            throw new RecoveryException("another recovery is writing to " + disk + "; name another --to-disk");
        }
        // Another recovery may have finished meanwhile.
        requireEmpty(disk);
        for (Path leftover : DurableFiles.list(chunks)) {
            if (!leftover.endsWith(LOCK)) {
                DurableFiles.deleteTree(leftover);
            }
        }
        return chunks;
    }

    private boolean tryLock(Path file) throws IOException {
        locks.add(FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        try {
            return locks.getLast().tryLock() != null;
        } catch (OverlappingFileLockException inThisProcess) {
            return false;
        }
    }

    static Path unfinished(Path disk) {
        return disk.resolve(CloudDirectory.UNFINISHED_RECOVERY);
    }

    /** Gives the disks to the node that is being built. It enters its own address and directory at its first start. */
    void publish(UUID cloudId, Path node) throws IOException {
        DiskMarker.Owner owner = new DiskMarker.Owner(UUID.randomUUID(), NewConfig.NODE_ID, "no address yet", node.toString());
        Map<UUID, String> byId = new HashMap<>();
        for (Path path : paths) {
            DiskDirectory disk = new DiskDirectory(path);
            UUID diskId = UUID.randomUUID();
            DurableFiles.moveInto(unfinished(path), disk.chunks(diskId));
            disk.write(DiskMarker.blank(diskId).ownedBy(cloudId, owner));
            byId.put(diskId, path.toString());
        }
        if (!paths.isEmpty()) {
            new DiskInventory(cloudId, owner.nodeId(), byId).write(node);
        }
    }

    @Override
    public void close() throws IOException {
        for (FileChannel lock : locks) {
            lock.close();
        }
    }
}
