package io.lazuli.kernel.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder {@code versions} of a data directory. It has the versions that upgrades have brought, and the file {@code current},
 * which selects one. The installed version reads that file however old it is, so its form must never change.
 */
public record VersionDirectory(Path root) {

    /** The name of the version that no upgrade has brought. */
    public static final String INSTALLED = "installed";

    private static final String CURRENT = "current";
    private static final String PREVIOUS = "previous";
    /** The launcher's archives for fast starts, which fit only the place where they were recorded. */
    private static final String START_ARCHIVES = "archives";
    private static final Pattern SELECTION = Pattern.compile("(installed|[0-9a-f]{64}) (\\d{1,5}) (.*)");
    private static final int WRITABLE_BY_OTHERS = 0b000_010_010;
    private static final int STICKY = 0b1_000_000_000;

    /**
     * @param highestLevel the highest format level of that version
     * @param installedBuild the build that was installed when the version was selected
     */
    public record Selection(String version, int highestLevel, String installedBuild) {

        /** A build that was installed later wins, unless it understands fewer format levels. */
        public boolean overrides(String build, int highestLevelOfBuild) {
            return !version.equals(INSTALLED) && (build.equals(installedBuild) || highestLevelOfBuild < highestLevel);
        }

        private String line() {
            return version + " " + highestLevel + " " + installedBuild + "\n";
        }
    }

    /** That of a node's data directory. It need not exist. */
    public static VersionDirectory of(Path data) {
        return new VersionDirectory(data.resolve(DataDirectory.VERSIONS));
    }

    /** The directory with {@code bin} and {@code lib} of a version that an upgrade has brought. */
    public Path home(String version) {
        return root.resolve(version);
    }

    /** The name of the version whose files are in that directory. */
    public String versionAt(Path home) throws IOException {
        return Files.exists(root) && Files.isSameFile(root, home.getParent()) ? home.getFileName().toString() : INSTALLED;
    }

    /** Empty if no upgrade has selected a version. It fails if the file is damaged. */
    public Optional<Selection> selection() throws IOException {
        Path file = root.resolve(CURRENT);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Matcher line = SELECTION.matcher(Files.readString(file, StandardCharsets.ISO_8859_1).strip());
        if (!line.matches()) {
            throw new IOException(file + " is damaged; install the version of the other nodes, and delete that file");
        }
        return Optional.of(new Selection(line.group(1), Integer.parseInt(line.group(2)), line.group(3)));
    }

    /** Whether another version than the installed one is selected. */
    public boolean selectsUpgrade() throws IOException {
        return selection().filter(selected -> !selected.version().equals(INSTALLED)).isPresent();
    }

    /** True from a node's switch until the upgrade has ended. */
    public boolean hasPrevious() {
        return Files.exists(root.resolve(PREVIOUS));
    }

    /** The file {@code previous} lets an operator undo this on a node that no longer starts. */
    public void select(Selection next) throws IOException {
        Selection before = selection().orElse(new Selection(INSTALLED, 0, next.installedBuild()));
        if (!before.equals(next)) {
            DurableFiles.replace(root.resolve(PREVIOUS), before.line());
        }
        DurableFiles.replace(root.resolve(CURRENT), next.line());
    }

    /**
     * Copies the versions of another node, and then its selection. So it can be repeated after a crash.
     *
     * @throws IOException also if this process must not run the source's versions, see {@link #requireOwner}
     */
    public void copyFrom(VersionDirectory source) throws IOException {
        DurableFiles.createPrivateDirectory(root.getParent());
        Path probe = Files.createTempFile(root.getParent(), "owner", null);
        int userId = (int) Files.getAttribute(probe, "unix:uid");
        Files.delete(probe);
        source.requireOwner(userId);
        requireOwner(userId);
        DurableFiles.createPrivateDirectory(root);
        for (Path entry : DurableFiles.list(source.root())) {
            String name = entry.getFileName().toString();
            if (FileDigest.isDigest(name) && Files.notExists(home(name))) {
                Path scratch = scratch();
                copyVersion(entry, scratch);
                DurableFiles.moveInto(scratch, home(name));
            }
        }
        for (String name : source.hasPrevious() ? List.of(PREVIOUS, CURRENT) : List.of(CURRENT)) {
            DurableFiles.replace(root.resolve(name), Files.readString(source.root().resolve(name)));
        }
    }

    private static void copyVersion(Path from, Path to) throws IOException {
        Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
        if (Files.isDirectory(from, LinkOption.NOFOLLOW_LINKS)) {
            boolean isHome = FileDigest.isDigest(from.getFileName().toString());
            for (Path entry : DurableFiles.list(from)) {
                if (!isHome || !entry.endsWith(START_ARCHIVES)) {
                    copyVersion(entry, to.resolve(entry.getFileName()));
                }
            }
        }
        if (!Files.isSymbolicLink(to)) {
            DurableFiles.sync(to);
        }
    }

    /** Fails if the versions are another user's. For root it also fails if another user could replace a directory above. */
    public void requireOwner(int userId) throws IOException {
        Path own = (Files.exists(root) ? root : root.getParent()).toRealPath();
        Stream<Path> checked = userId != 0 ? Stream.of(own) : Stream.of(own, root.getParent())
                .flatMap(start -> Stream.iterate(start, Objects::nonNull, Path::getParent));
        for (Path directory : checked.toList()) {
            if ((int) Files.getAttribute(directory, "unix:uid") != userId) {
                throw new IOException(directory + " belongs to " + Files.getOwner(directory).getName()
                        + ", and only that user may run a version of Lazuli from there; start the node as that user");
            }
            int mode = (int) Files.getAttribute(directory, "unix:mode");
            if (userId == 0 && (mode & WRITABLE_BY_OTHERS) != 0 && ((mode & STICKY) == 0 || directory.equals(own))) {
                throw new IOException("other users can change " + directory + ", so root runs no version of Lazuli from there");
            }
        }
    }

    /** An empty place for unfinished work. */
    public Path scratch() throws IOException {
        Path scratch = root.resolve("scratch");
        DurableFiles.deleteTree(scratch);
        return scratch;
    }

    /** Each version is renamed first, so that a crash leaves no part of one under its name. */
    public void retainOnly(String version) throws IOException {
        if (!Files.isDirectory(root, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        if (version.equals(INSTALLED)) {
            Files.deleteIfExists(root.resolve(CURRENT));
        }
        List<String> kept = List.of(CURRENT, version, selection().map(Selection::version).orElse(version));
        Path scratch = scratch();
        for (Path entry : DurableFiles.list(root)) {
            if (!kept.contains(entry.getFileName().toString())) {
                Files.move(entry, scratch, StandardCopyOption.ATOMIC_MOVE);
                DurableFiles.sync(root);
                DurableFiles.deleteTree(scratch);
            }
        }
    }
}
