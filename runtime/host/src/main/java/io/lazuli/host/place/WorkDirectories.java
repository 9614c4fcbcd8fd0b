package io.lazuli.host.place;

import io.lazuli.host.InstanceKey;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The temporary directories of the runs on one node. Whatever is below the root and belongs to no run is waste, also what a
 * crashed node has left. Blocks; safe for use by several threads.
 */
final class WorkDirectories {

    private static final Logger LOGGER = LoggerFactory.getLogger(WorkDirectories.class);

    private final Path root;
    /** In use, or being removed. */
    private final Set<Path> taken = ConcurrentHashMap.newKeySet();

    WorkDirectories(Path root) {
        this.root = root;
    }

    synchronized Path create(InstanceKey key) {
        try {
            Files.createDirectories(root);
            Path directory = Files.createTempDirectory(root, key.deployment() + "." + key.role() + "." + key.index() + "-");
            taken.add(directory);
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException("the node cannot make a working directory: " + e, e);
        }
    }

    void release(Path directory) {
        taken.remove(directory);
        sweep();
    }

    /** What cannot be removed, as when a dying process still writes there, is tried again with the next sweep. */
    void sweep() {
        for (Path waste : takeWaste()) {
            try {
                remove(waste);
            } catch (IOException | UncheckedIOException e) {
                LOGGER.warn("Cannot remove the working directory {}: {}", waste, e.toString());
            } finally {
                taken.remove(waste);
            }
        }
    }

    private synchronized List<Path> takeWaste() {
        try {
            return Files.isDirectory(root) ? entries(root).stream().filter(taken::add).toList() : List.of();
        } catch (IOException e) {
            LOGGER.warn("Cannot list the working directories: {}", e.toString());
            return List.of();
        }
    }

    /** Follows no link. Tools such as Go's leave directories that are read-only. */
    private static void remove(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            File directory = path.toFile();
            directory.setReadable(true);
            directory.setWritable(true);
            directory.setExecutable(true);
            for (Path entry : entries(path)) {
                remove(entry);
            }
        }
        Files.deleteIfExists(path);
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }
}
