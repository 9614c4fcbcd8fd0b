package io.lazuli.host.packages;

import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.spec.conf.InvalidPackageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The unpacked folders of a {@link PackageCache}: {@code <digest>.files} beside {@code <digest>.jar}. Runs only read them.
 *
 * <p>A tree appears by an atomic rename, but its files are not synced, so a power cut can damage them. A tree that this process
 * has not made is therefore compared with its package before its first use. Any thread.
 */
public final class PackageTrees {

    static final String SUFFIX = ".files";

    private static final Logger LOG = LoggerFactory.getLogger(PackageTrees.class);
    private static final long CANCEL_POLL_MILLIS = 100;

    private static final class Tree {
        private final ReentrantLock lock = new ReentrantLock();
        /** Guarded by the lock. */
        private boolean whole;
    }

    /** By the file of the package. */
    private final Map<Path, Tree> trees = new ConcurrentHashMap<>();

    /**
     * Unpacks a package unless that is done. Blocks. If the caller that unpacks is cancelled, one of those that wait takes over.
     *
     * @param jar the package of a folder, which stays in the cache for as long as the tree is used
     */
    public Path open(Path jar, BooleanSupplier cancelled) throws IOException, InvalidPackageException, InterruptedException {
        String digest = jar.getFileName().toString().replaceFirst("\\.[^.]*$", "");
        Path directory = jar.resolveSibling(digest + SUFFIX);
        Tree tree = trees.computeIfAbsent(jar, any -> new Tree());
        while (!tree.lock.tryLock(CANCEL_POLL_MILLIS, TimeUnit.MILLISECONDS)) {
            PackageFiles.stopIf(cancelled);
        }
        try {
            if (!tree.whole && Files.exists(directory) && !PackageFiles.matches(jar, directory, cancelled)) {
                LOG.warn("The files of package {} are damaged, and are unpacked again", digest);
                DurableFiles.deleteTree(directory);
            }
            if (Files.notExists(directory)) {
                unpack(jar, directory, cancelled);
            }
            tree.whole = true;
            return directory;
        } finally {
            tree.lock.unlock();
        }
    }

    /** The package leaves the cache. */
    void forget(Path jar) {
        trees.remove(jar);
    }

    private static void unpack(Path jar, Path directory, BooleanSupplier cancelled) throws IOException, InvalidPackageException {
        Path temporary = directory.resolveSibling(UUID.randomUUID() + PackageCache.TEMPORARY_SUFFIX);
        try {
            PackageFiles.unpack(jar, Files.createDirectory(temporary), cancelled);
            Files.move(temporary, directory, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            DurableFiles.deleteTree(temporary);
        }
    }
}
