package io.lazuli.node.recover;

import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.volume.keeper.VolumeRecovery;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Where a recovery is built: in a directory of the target that no command takes for a node, or in a temporary one if it only
 * reports. One rename makes the node appear. What a crash leaves is removed by the next recovery into the same target.
 */
final class Workspace implements AutoCloseable {

    /** The lock of {@code lazuli up} and {@code down}. */
    private static final String LOCK = "cloud.lock";
    private static final String NODE = "node";
    private static final Set<String> NO_CONTENT = Set.of(CloudDirectory.UNFINISHED_RECOVERY, LOCK, "lost+found");

    private final Path root;
    private final Optional<FileChannel> lock;

    private Workspace(Path root, Optional<FileChannel> lock) throws IOException {
        this.root = root;
        this.lock = lock;
        DurableFiles.createPrivateDirectory(node());
    }

    /** @throws RecoveryException if no new cloud may be written to {@code target} */
    static void check(Path target, List<Path> sources) throws IOException {
        Path existing = target.toAbsolutePath().normalize();
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        for (Path source : sources) {
            if (existing.toRealPath().startsWith(source)) {
                throw new RecoveryException(target + " is within " + source + ", which is only read; name another --to");
            }
        }
        if (!Files.isDirectory(existing)) {
            throw new RecoveryException(existing + " is no directory; name another --to");
        }
        if (Files.exists(target)) {
            try (Stream<Path> content = Files.list(target)) {
                if (content.anyMatch(one -> !NO_CONTENT.contains(one.getFileName().toString()))) {
                    throw new RecoveryException(target + " is not empty; name a new or empty directory with --to");
                }
            }
        }
    }

    static Workspace temporary() throws IOException {
        return new Workspace(Files.createTempDirectory("lazuli-recover"), Optional.empty());
    }

    /** @param target has passed {@link #check} */
    static Workspace in(Path target) throws IOException {
        Path cloud = target.toAbsolutePath().normalize();
        DurableFiles.createPrivateDirectory(cloud);
        FileChannel lock = FileChannel.open(cloud.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (lock.tryLock() == null) {
                throw new RecoveryException("another command is working in " + target);
            }
            delete(cloud.resolve(CloudDirectory.UNFINISHED_RECOVERY));
            return new Workspace(cloud.resolve(CloudDirectory.UNFINISHED_RECOVERY), Optional.of(lock));
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** The directory of the new cloud; empty if none is written. */
    Optional<Path> target() {
        return lock.map(held -> root.getParent());
    }

    /** Becomes the node's directory. */
    Path node() {
        return root.resolve(NODE);
    }

    Path scratch() {
        return root.resolve("scratch");
    }

    /** All in {@link #node} must be durable and closed. */
    void publish() throws IOException {
        Path cloud = target().orElseThrow();
        Files.move(node(), cloud.resolve(NewConfig.NODE_ID), StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.sync(cloud);
    }

    private static void delete(Path root) throws IOException {
        VolumeRecovery.deleteCopiesOfImages(root.resolve(NODE));
        DurableFiles.deleteTree(root);
    }

    @Override
    public void close() throws IOException {
        try {
            boolean failed = lock.isPresent() && Files.exists(node());
            delete(root);
            if (failed) {
                // Without it 'lazuli up' would begin an empty cloud here.
                Files.createDirectory(root);
            }
        } finally {
            if (lock.isPresent()) {
                lock.get().close();
            }
        }
    }
}
