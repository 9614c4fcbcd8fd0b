package io.lazuli.host.unsaved;

import io.lazuli.host.packages.PackageFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells where a run has written a file in the place of a planned volume. It follows no link, as {@link WrittenFiles}. Blocks. */
final class FilesAtVolumes {

    private static final Logger LOG = LoggerFactory.getLogger(FilesAtVolumes.class);

    private FilesAtVolumes() {}

    /** Returns those of the volumes' paths that are regular files. */
    static List<String> of(WatchedRun run, List<String> paths) {
        return paths.stream().filter(path -> {
            if (run.imageStartedSeconds().isPresent()) {
                return path.startsWith("/") && isFile(run.home(), path.substring(1));
            }
            String inHome = path.replaceFirst("^(~|/tmp)/", "");
            return inHome.equals(path) ? !path.startsWith("/") && isFile(Optional.of(run.directory()), path)
                    : isFile(run.home(), inHome);
        }).toList();
    }

    private static boolean isFile(Optional<Path> top, String path) {
        if (top.isEmpty()) {
            return false;
        }
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(top.get().resolve("."))) {
            return stream instanceof SecureDirectoryStream<Path> directory
                    && isFile(directory, top.get().relativize(PackageFiles.resolve(top.get(), path)));
        } catch (NoSuchFileException absent) {
            return false;
        } catch (IOException e) {
            LOG.debug("The place of a volume cannot be examined", e);
            return false;
        }
    }

    private static boolean isFile(SecureDirectoryStream<Path> parent, Path path) throws IOException {
        Path name = path.getName(0);
        BasicFileAttributes attributes =
                parent.getFileAttributeView(name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS).readAttributes();
        if (path.getNameCount() == 1 || !attributes.isDirectory()) {
            return path.getNameCount() == 1 && attributes.isRegularFile();
        }
        // The program may have replaced the directory meanwhile. The dot rules out a pipe, and the file key a link.
        try (SecureDirectoryStream<Path> child = parent.newDirectoryStream(name.resolve("."))) {
            Object opened = child.getFileAttributeView(BasicFileAttributeView.class).readAttributes().fileKey();
            return opened.equals(attributes.fileKey()) && isFile(child, path.subpath(1, path.getNameCount()));
        }
    }
}
