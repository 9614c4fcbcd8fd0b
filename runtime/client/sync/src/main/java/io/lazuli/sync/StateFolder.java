package io.lazuli.sync;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/** The locked folder of sync's own files. While it is in its place, the synced folder is mounted and is the same one. */
final class StateFolder implements AutoCloseable {

    static final String NAME = ".lazuli-sync";

    /** The locks of this process. Closing any channel of a locked file would release the lock, so none is opened twice. */
    private static final Set<Path> HELD = new HashSet<>();
    /** The byte that keeps others out, and the one that they may try without disturbing a start. */
    private static final int OWNER_BYTE = 0;
    private static final int PROBE_BYTE = 1;

    private final Path root;
    private final FileChannel lock;
    private final Object identity;

    private StateFolder(Path root, FileChannel lock) throws IOException {
        this.root = root;
        this.lock = lock;
        this.identity = identity();
    }

    /** Makes the folders that are missing. */
    static StateFolder lock(Path folder) throws IOException {
        DurableFiles.createDirectories(folder);
        Path root = folder.toRealPath();
        if (Files.isSymbolicLink(root.resolve(NAME))) {
            throw new IOException(root.resolve(NAME) + " is a link; remove it");
        }
        DurableFiles.createPrivateDirectory(root.resolve(NAME));
        synchronized (HELD) {
            if (!HELD.contains(root)) {
                FileChannel channel = FileChannel.open(lockFile(root), CREATE, READ, WRITE, NOFOLLOW_LINKS);
                try {
                    if (channel.tryLock(OWNER_BYTE, 1, false) != null) {
                        channel.lock(PROBE_BYTE, 1, false);
                        StateFolder state = new StateFolder(root, channel);
                        HELD.add(root);
                        return state;
                    }
                } finally {
                    if (!HELD.contains(root)) {
                        channel.close();
                    }
                }
            }
        }
        throw new IOException(root + " is being synced already");
    }

    static boolean isLocked(Path folder) throws IOException {
        Path root = folder.toRealPath();
        synchronized (HELD) {
            if (HELD.contains(root)) {
                return true;
            }
            try (FileChannel channel = FileChannel.open(lockFile(root), READ)) {
                return channel.tryLock(PROBE_BYTE, 1, true) == null;
            } catch (NoSuchFileException neverLocked) {
                return false;
            }
        }
    }

    static Path database(Path folder) {
        return folder.resolve(NAME).resolve("state.db");
    }

    static Stopped missing(Path folder) {
        return new Stopped(Question.Kind.FOLDER_MISSING, "The folder " + folder + " or its " + NAME
                + " is gone. If its disk is not mounted, mount it. Nothing is deleted for that.");
    }

    private static Path lockFile(Path root) {
        return root.resolve(NAME).resolve("lock");
    }

    /** The synced folder, without links. */
    Path root() {
        return root;
    }

    Path subfolder(String name) throws IOException {
        Path folder = root.resolve(NAME).resolve(name);
        if (!Files.isDirectory(folder, NOFOLLOW_LINKS)) {
            Files.createDirectory(folder);
            DurableFiles.sync(folder.getParent());
        }
        return folder;
    }

    /** A file system without the executable bit shows it on every file. */
    static boolean hasExecutableBit(Path root) {
        return !Files.isExecutable(lockFile(root));
    }

    boolean isInPlace() {
        try {
            return Objects.equals(identity, identity());
        } catch (IOException gone) {
            return false;
        }
    }

    private Object identity() throws IOException {
        return Files.readAttributes(lockFile(root), BasicFileAttributes.class).fileKey();
    }

    @Override
    public void close() throws IOException {
        synchronized (HELD) {
            HELD.remove(root);
            lock.close();
        }
    }
}
