package io.lazuli.host.unsaved;

import io.lazuli.host.packages.PackageFiles;
import io.lazuli.spec.agent.UnsavedSearch;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One search for the files that a run has written. The program may change its directories meanwhile. The search opens no file,
 * and reads nothing through a link. In an overlay it sees only the upper layer, which has all writes. Blocks.
 */
final class WrittenFiles {

    /** Of each kind. */
    static final int MAX_PATHS = 10;
    static final int MAX_ENTRIES = 200_000;
    static final int MAX_PATH_CHARS = 512;

    private static final Logger LOG = LoggerFactory.getLogger(WrittenFiles.class);
    private static final String HOME = "~/";

    private final PackageLayout layout;
    private final Set<String> volumes;
    private final BooleanSupplier overdue;
    private final FoundPaths found = new FoundPaths();
    private int entries;
    private boolean complete = true;

    private WrittenFiles(PackageLayout layout, Set<String> volumes, BooleanSupplier overdue) {
        this.layout = layout;
        this.volumes = volumes;
        this.overdue = overdue;
    }

    /** @param takenOver the paths that go into new volumes, unless it is the run of an image */
    static UnsavedSearch.Finding of(WatchedRun run, List<String> takenOver, BooleanSupplier overdue) {
        if (overdue.getAsBoolean()) {
            return new UnsavedSearch.Finding(run.key(), List.of(), false);
        }
        if (run.imageStartedSeconds().isPresent() && run.home().isPresent()) {
            return UpperLayerSearch.run(
                    run.key(), run.home().get(), new ImageLayout(run.imageStartedSeconds().get(), run.volumes()), overdue);
        }
        Set<String> volumes = Stream.concat(run.volumes().stream(), takenOver.stream())
                .map(path -> path.replaceFirst("^/tmp/", HOME)).collect(Collectors.toSet());
        try {
            WrittenFiles search = new WrittenFiles(new PackageLayout(run.unpacked().isEmpty() ? Map.of()
                    : PackageFiles.stampsOf(run.unpacked().get(), name -> !name.startsWith("node_modules/"))), volumes, overdue);
            if (run.home().isPresent()) {
                search.walkTop(run.home().get(), HOME);
            }
            search.walkTop(run.directory(), "");
            return search.found.toFinding(run.key(), search.complete);
        } catch (IOException | DirectoryIteratorException e) {
            LOG.info("Cannot tell which files {} has written: {}", run.key(), e.toString());
            return new UnsavedSearch.Finding(run.key(), List.of(), false);
        }
    }

    /** False on a system whose JDK lacks {@link SecureDirectoryStream}. A search finds nothing there. */
    static boolean canSearch(Path anyDirectory) {
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(anyDirectory)) {
            return stream instanceof SecureDirectoryStream;
        } catch (IOException e) {
            LOG.info("Cannot tell whether files can be searched, so each search tries it: {}", e.toString());
            return true;
        }
    }

    /** Code in a sandbox cannot replace its top directories. Linux always has secure streams. */
    private void walkTop(Path top, String prefix) throws IOException {
        if (Files.isDirectory(top, LinkOption.NOFOLLOW_LINKS)) {
            try (DirectoryStream<Path> stream = Files.newDirectoryStream(top.resolve("."))) {
                if (stream instanceof SecureDirectoryStream<Path> directory) {
                    walk(directory, prefix);
                }
            }
        }
    }

    private void walk(SecureDirectoryStream<Path> directory, String prefix) {
        for (Path entry : directory) {
            if (found.covers(prefix)) {
                return;
            }
            if (++entries > MAX_ENTRIES || prefix.length() > MAX_PATH_CHARS || overdue.getAsBoolean()) {
                complete = false;
                return;
            }
            try {
                visit(directory, entry.getFileName(), prefix);
            } catch (NoSuchFileException | NotDirectoryException e) {
                LOG.debug("An entry has gone during the search", e);
            } catch (IOException | DirectoryIteratorException e) {
                LOG.debug("An entry cannot be searched", e);
                complete = false;
            }
        }
    }

    private void visit(SecureDirectoryStream<Path> parent, Path entry, String prefix) throws IOException {
        String name = textOf(entry);
        String path = prefix + name;
        // A sandbox's home is also its directory for temporary files.
        if (volumes.contains(path) || (prefix.equals(HOME) && !name.startsWith("."))) {
            return;
        }
        BasicFileAttributes attributes =
                parent.getFileAttributeView(entry, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS).readAttributes();
        if (attributes.isDirectory() && !DisposableFiles.isDirectory(path, name)) {
            // Without the dot, a pipe that has just taken the name would block the call. A link has another file key.
            try (SecureDirectoryStream<Path> child = parent.newDirectoryStream(entry.resolve("."))) {
                Object opened = child.getFileAttributeView(BasicFileAttributeView.class).readAttributes().fileKey();
                if (opened.equals(attributes.fileKey())) {
                    walk(child, path + "/");
                }
            }
        } else if (attributes.isRegularFile() && layout.has(path, stampOf(attributes))) {
            // A large package alone does not make a search incomplete.
            entries--;
        } else if (attributes.isRegularFile() && !DisposableFiles.isFile(name)) {
            found.add(layout.placeOf(path, volumes));
        }
    }

    private static PackageFiles.Stamp stampOf(BasicFileAttributes file) {
        return new PackageFiles.Stamp(file.size(), file.lastModifiedTime().to(TimeUnit.SECONDS));
    }

    /** Under LANG=C only a URI gives the bytes of a name beyond ASCII. */
    private static String textOf(Path name) {
        String text = name.toString();
        return text.chars().allMatch(c -> c < 0x80) ? text : Path.of("/").resolve(name).toUri().getPath().replace("/", "");
    }
}
