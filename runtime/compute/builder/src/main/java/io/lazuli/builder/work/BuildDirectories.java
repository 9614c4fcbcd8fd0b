package io.lazuli.builder.work;

import io.lazuli.host.WorkDirectories;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directories of the running builds of a node. Tools put paths into their caches, so all builds of a deployment have the
 * same one, and take turns. Any thread; blocks.
 */
final class BuildDirectories {

    private static final Logger LOG = LoggerFactory.getLogger(BuildDirectories.class);
    private static final Path LINKS = Path.of("/tmp");
    private static final String LINK_PREFIX = "lazuli-build-";

    private final Path running;
    private final Path trash;
    /** Guarded by this object. */
    private final Set<Path> taken = new HashSet<>();

    BuildDirectories(Path data) {
        this.running = data.resolve("host/builds/running");
        this.trash = data.resolve("host/builds/trash");
    }

    /** Returns an empty directory, once the build that had it has ended. */
    synchronized Path take(String name) throws IOException, InterruptedException {
        Path directory = running.resolve(name);
        while (taken.contains(directory)) {
            wait();
        }
        if (WorkDirectories.isHeld(directory)) {
            throw new IOException("the processes of an earlier build do not end; restart the node");
        }
        discard(directory);
        Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        taken.add(directory);
        return directory;
    }

    /** The next {@link #sweep} removes it. */
    synchronized void release(Path directory) {
        taken.remove(directory);
        notifyAll();
    }

    /** Moves a directory out of the way, if it exists. The next {@link #sweep} removes it. */
    void discard(Path directory) throws IOException {
        if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            try {
                Files.move(directory, Files.createDirectories(trash).resolve(UUID.randomUUID().toString()));
            } catch (IOException e) {
                LOG.debug("{} is removed in its place, as on a full disk", directory, e);
                WorkDirectories.remove(directory);
            }
        }
    }

    /** Removes what belongs to no running build, also what a killed node has left. */
    void sweep() throws IOException {
        if (discardUnused()) {
            removeDeadLinks();
        }
        new WorkDirectories(trash).sweep();
    }

    private synchronized boolean discardUnused() throws IOException {
        List<Path> unused = DurableFiles.listIfPresent(running).stream()
                .filter(directory -> !taken.contains(directory) && !WorkDirectories.isHeld(directory)).toList();
        for (Path directory : unused) {
            discard(directory);
        }
        return !unused.isEmpty();
    }

    /** A short path for a directory of a build. Tools make sockets in TMPDIR, and the path of a socket has about 100 bytes. */
    static Path shortPathTo(Path directory) {
        try {
            return Files.createSymbolicLink(LINKS.resolve(LINK_PREFIX
                    + Integer.toUnsignedString(UUID.randomUUID().hashCode(), Character.MAX_RADIX)), directory);
        } catch (IOException e) {
            LOG.debug("{} gets no shorter path", directory, e);
            return directory;
        }
    }

    private void removeDeadLinks() {
        try (DirectoryStream<Path> links = Files.newDirectoryStream(LINKS, LINK_PREFIX + "*")) {
            for (Path link : links) {
                if (Files.isSymbolicLink(link) && Files.readSymbolicLink(link).startsWith(running) && Files.notExists(link)) {
                    Files.deleteIfExists(link);
                }
            }
        } catch (IOException e) {
            LOG.debug("Links to ended builds may stay in {}", LINKS, e);
        }
    }
}
