package io.lazuli.kernel.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Small files that the next start needs, so that neither a crash nor a power cut leaves them empty or half written.
 * Each returns when the disk has it.
 */
public final class DurableFiles {

    private DurableFiles() {}

    /** Replaces the file's content whole, in UTF-8: whatever happens meanwhile, the old or the new is there. */
    public static void replace(Path file, String content) throws IOException {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        Files.writeString(fresh, content);
        moveInto(fresh, file);
    }

    /** The same for a file that only its owner can read, from its first byte on. */
    public static void replaceSecret(Path file, String content) throws IOException {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(fresh);
        Files.createFile(fresh, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        moveInto(Files.writeString(fresh, content), file);
    }

    /** Gives a finished file its name, replacing what had it. Both are in one directory. */
    public static void moveInto(Path fresh, Path file) throws IOException {
        sync(fresh);
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        sync(file.toAbsolutePath().getParent());
    }

    /** Creates the directory, and those on the way to it, where they are missing. */
    public static void createDirectories(Path directory) throws IOException {
        Path absolute = directory.toAbsolutePath();
        if (Files.isDirectory(absolute)) {
            return;
        }
        if (absolute.getParent() != null) {
            createDirectories(absolute.getParent());
        }
        Files.createDirectories(absolute);
        sync(absolute.getParent());
    }

    /** As {@link #createDirectories}, and syncs the name of a directory that exists too: a crash may have come between. */
    public static void ensureDirectory(Path directory) throws IOException {
        Files.createDirectories(directory);
        sync(directory.toAbsolutePath().getParent());
    }

    /** As {@link #createDirectories}, but only its owner may use the last one. One that exists stays as it is. */
    public static void createPrivateDirectory(Path directory) throws IOException {
        Path absolute = directory.toAbsolutePath();
        if (!Files.isDirectory(absolute)) {
            createDirectories(absolute.getParent());
            Files.createDirectories(absolute, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            sync(absolute.getParent());
        }
    }

    /** fsync of a file or a directory. */
    public static void sync(Path path) throws IOException {
        StandardOpenOption mode = Files.isDirectory(path) ? StandardOpenOption.READ : StandardOpenOption.WRITE;
        try (FileChannel channel = FileChannel.open(path, mode)) {
            channel.force(true);
        }
    }

    /** The entries of a directory, in no certain order. */
    public static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    /** As {@link #list}, but empty if there is no such directory. */
    public static List<Path> listIfPresent(Path directory) throws IOException {
        return Files.isDirectory(directory) ? list(directory) : List.of();
    }

    /** Deletes a file, or a directory with all in it, if it exists. It follows no link, and is neither atomic nor synced. */
    public static void deleteTree(Path root) throws IOException {
        if (!Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
