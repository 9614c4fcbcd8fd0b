package io.lazuli.cli.blob;

import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;

/** Where downloaded blobs go. Their names are anybody's; what is written stays below this directory. */
record TargetDirectory(Path root) {

    /** Whether no part of the name is empty, {@code .} or {@code ..}. */
    static boolean isPlain(String name) {
        return Arrays.stream(name.split("/", -1)).noneMatch(part -> part.isEmpty() || part.equals(".") || part.equals(".."));
    }

    /** The plain path that a name stands for. Throws a {@link CliException} if there is none. */
    static Path relative(String name) {
        Path path;
        try {
            path = Path.of(name.replaceFirst("^/+", "")).normalize();
        } catch (InvalidPathException e) {
            throw new CliException("the blob's name is no file name here: " + e.getReason());
        }
        if (path.startsWith("..")) {
            throw new CliException("the blob's name leads out of the directory");
        }
        if (!isPlain(name.substring(name.lastIndexOf('/') + 1))) {
            throw new CliException("the blob's name is that of a directory");
        }
        return path;
    }

    /** The file for a name, with the directories above it made. Throws a {@link CliException} if something is in the way. */
    Path prepare(String name) throws IOException {
        Path relative = relative(name);
        Files.createDirectories(root);
        Path directory = root;
        for (int i = 0; i < relative.getNameCount() - 1; i++) {
            directory = directory.resolve(relative.getName(i));
            if (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectories(directory);
            } else if (!Files.isDirectory(directory)) {
                throw new CliException(directory + " is no directory");
            } else if (Files.isSymbolicLink(directory) && !directory.toRealPath().startsWith(root.toRealPath())) {
                throw new CliException("the link " + directory + " leads out of the directory");
            }
        }
        return root.toRealPath().resolve(relative);
    }

    /** Fails for a name that is too long, before anything is downloaded for it. */
    static boolean isDirectory(Path file) throws IOException {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class).isDirectory();
        } catch (NoSuchFileException e) {
            return false;
        }
    }
}
