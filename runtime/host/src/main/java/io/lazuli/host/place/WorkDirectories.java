package io.lazuli.host.place;

import io.lazuli.host.InstanceKey;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The temporary directories of the runs on one node. Whatever is below the root and belongs to no run is waste, also what a
 * crashed node has left. Blocks; safe for use by several threads.
 */
public final class WorkDirectories {

    private static final Logger LOGGER = LoggerFactory.getLogger(WorkDirectories.class);
    /** In use, or being removed. Of the whole JVM: an agent that has ended may still sweep while its successor starts runs. */
    private static final Set<Path> TAKEN = ConcurrentHashMap.newKeySet();

    /** How many sandboxes can write to each. They could swap a directory for a link while the node removes it. */
    private static final Map<Path, Integer> HELD = new ConcurrentHashMap<>();

    private final Path root;

    public WorkDirectories(Path root) {
        this.root = root;
    }

    /** The run makes the directory when it needs it. */
    public Path reserve(InstanceKey key) {
        String unique = Long.toUnsignedString(ThreadLocalRandom.current().nextLong(), Character.MAX_RADIX);
        Path directory = root.resolve(key.deployment() + "." + key.role() + "." + key.index() + "-" + unique);
        TAKEN.add(directory);
        return directory;
    }

    /** Nothing removes the directory until {@link #letGo}. */
    public static void hold(Path directory) {
        HELD.merge(directory, 1, Integer::sum);
    }

    public static void letGo(Path directory) {
        HELD.computeIfPresent(directory, (path, holders) -> holders == 1 ? null : holders - 1);
    }

    static boolean isHeld(Path directory) {
        return HELD.containsKey(directory);
    }

    public void release(Path directory) {
        TAKEN.remove(directory);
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
                TAKEN.remove(waste);
            }
        }
    }

    private List<Path> takeWaste() {
        try {
            return Files.isDirectory(root) ? entries(root).stream().filter(WorkDirectories::takeIfWaste).toList() : List.of();
        } catch (IOException e) {
            LOGGER.warn("Cannot list the working directories: {}", e.toString());
            return List.of();
        }
    }

    private static boolean takeIfWaste(Path directory) {
        boolean taken = TAKEN.add(directory);
        if (taken && isHeld(directory)) {
            TAKEN.remove(directory);
            return false;
        }
        return taken;
    }

    /** Follows no link. Tools such as Go's leave directories that are read-only. */
    public static void remove(Path path) throws IOException {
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
