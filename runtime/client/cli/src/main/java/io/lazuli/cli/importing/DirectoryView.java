package io.lazuli.cli.importing;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * The files of a directory dump, in a place that {@code pg_restore} cannot leave. It opens any name that the dump gives, also
 * one with "../", but its paths have at most 1,024 bytes. The view lies deeper in a private folder than such a path can climb.
 *
 * @param root the private folder
 */
record DirectoryView(Path root) implements AutoCloseable {

    static final String FILES = "*.{dat,toc}{,.gz,.lz4,.zst}";

    /** The way down takes 512 bytes of a path. The rest can climb 170 levels. */
    private static final int DEPTH = 256;

    /** @throws CliException if a file of the dump is a symbolic link or a device */
    static DirectoryView of(Path dump) throws IOException {
        DirectoryView view = new DirectoryView(Files.createTempDirectory("lazuli-import"));
        try (DirectoryStream<Path> files = Files.newDirectoryStream(dump.toAbsolutePath(), FILES)) {
            Path folder = Files.createDirectories(view.path());
            for (Path file : files) {
                if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    throw new CliException("its " + file.getFileName() + " is a symbolic link or no regular file");
                }
                Files.createSymbolicLink(folder.resolve(file.getFileName()), file);
            }
            return view;
        } catch (IOException | RuntimeException e) {
            view.close();
            throw e;
        }
    }

    Path path() {
        return root.toAbsolutePath().resolve("d/".repeat(DEPTH));
    }

    /** A message of the program, with the names as the dump gives them. */
    String withoutPath(String message) {
        return message.replace(path() + "/", "");
    }

    @Override
    public void close() throws IOException {
        DurableFiles.deleteTree(root);
    }
}
