package io.lazuli.host;

import io.lazuli.host.ids.IdSpace;
import io.lazuli.host.ids.OwnedFiles;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.spec.instance.InstanceKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The temporary directories of the runs on one node. Whatever is below the root and belongs to no run is waste, also what a
 * crashed node has left. Blocks; safe for use by several threads.
 */
public final class WorkDirectories {

    private static final Logger LOGGER = LoggerFactory.getLogger(WorkDirectories.class);
    /** With one more name it is still within the longest path of Linux and macOS. */
    private static final int MAX_PATH_CHARS = 512;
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

    public static boolean isHeld(Path directory) {
        return HELD.containsKey(directory);
    }

    public void release(Path directory) {
        TAKEN.remove(directory);
        sweep();
    }

    /** What cannot be removed, as when a dying process still writes there, is tried again with the next sweep. */
    public void sweep() {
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
            return DurableFiles.listIfPresent(root).stream().filter(WorkDirectories::takeIfWaste).toList();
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

    /** Follows no link. The files may belong to the ids of an image. */
    public static void remove(Path top) throws IOException {
        try {
            removeOwn(top);
        } catch (IOException | UncheckedIOException e) {
            if (!IdSpace.get().exists()) {
                throw e;
            }
            OwnedFiles.remove(top);
        }
    }

    /** A tree may be deeper than the longest path, so its deep parts are first moved to its top. */
    private static void removeOwn(Path top) throws IOException {
        boolean hasEntries = unlock(top);
        while (hasEntries) {
            hasEntries = empty(top, top);
        }
        Files.deleteIfExists(top);
    }

    /** Returns whether it has moved anything to the top. A directory may have more names than fit into the heap. */
    private static boolean empty(Path directory, Path top) throws IOException {
        boolean moved = false;
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                if (!unlock(entry)) {
                    Files.deleteIfExists(entry);
                } else if (entry.toString().length() > MAX_PATH_CHARS && !directory.equals(top)) {
                    Files.move(entry, top.resolve(UUID.randomUUID().toString()), StandardCopyOption.ATOMIC_MOVE);
                    moved = true;
                } else {
                    moved |= empty(entry, top);
                    Files.deleteIfExists(entry);
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return moved;
    }

    /**
     * Tools such as Go's leave directories that are read-only. Those can neither be emptied nor moved.
     *
     * @return whether it is a directory
     */
    public static boolean unlock(Path path) {
        if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
        } catch (IOException e) {
            LOGGER.debug("{} keeps its mode", path, e);
        }
        return true;
    }
}
