package io.lazuli.sync;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the folder. It follows no link, and calls a name absent only when the system says so. */
final class LocalFolder {

    private static final System.Logger LOG = System.getLogger(LocalFolder.class.getName());
    private static final boolean UTF8_NAMES = System.getProperty("sun.jnu.encoding", "UTF-8").equalsIgnoreCase("UTF-8");
    private static final int TYPE_BITS = 0170000;
    private static final int REGULAR = 0100000;
    private static final int DIRECTORY = 0040000;
    private static final int LINK = 0120000;
    private static final int OWNER_EXECUTES = 0100;
    private static final int MAX_TWINS = 16;
    private static final int MAX_LISTED = 200_000;
    private static final Local A_LINK = new Local.Blocked("it is a link, and links are not synced");
    private static final Local NO_FILE = new Local.Blocked("it is neither a file nor a folder");
    /** Other file systems that are mounted below the folder are not tried, so their ctime counts only if they are of these. */
    private static final Set<String> TYPES_WITH_CTIME =
            Set.of("ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs", "tmpfs", "overlay", "nfs", "nfs4", "apfs", "hfs");

    private final Path root;
    private final FolderTraits traits;
    private final boolean ignoresCase;
    private final Map<Object, FolderTraits> devices = new ConcurrentHashMap<>();

    LocalFolder(Path root, FolderTraits traits) throws IOException {
        this.root = root;
        this.traits = traits;
        this.ignoresCase = Files.exists(root.resolve(StateFolder.NAME.toUpperCase(Locale.ROOT)), NOFOLLOW_LINKS);
        if (FolderTraits.isUnix(root)) {
            devices.put(Files.getAttribute(root, "unix:dev"), traits);
        }
    }

    boolean hasExecutableBit() {
        return traits.executableBit();
    }

    /** The name must have no {@link #flaw}. */
    Path path(String name) {
        return root.resolve(name);
    }

    /** Why this folder cannot hold the name. */
    static Optional<String> flaw(String name) {
        if (!UTF8_NAMES && name.chars().anyMatch(c -> c > Byte.MAX_VALUE)) {
            return Optional.of("the name needs a locale with UTF-8, such as LC_ALL=C.UTF-8");
        }
        return SyncPaths.flaw(name);
    }

    /** Whether the text of this entry's name leads back to it. */
    static boolean isDecodable(Path entry) {
        try {
            return entry.resolveSibling(entry.getFileName().toString()).equals(entry);
        } catch (InvalidPathException undecodable) {
            return false;
        }
    }

    /** A folder is looked into only if the name ends with a slash. */
    Local look(String name) {
        return look(name, path -> false);
    }

    /** @param listed true of paths that a listing has just shown, which saves another listing */
    Local look(String name, Predicate<Path> listed) {
        Optional<String> flaw = flaw(name);
        if (flaw.isPresent()) {
            return new Local.Blocked(flaw.get());
        }
        try {
            for (String ancestor : SyncPaths.ancestors(name)) {
                Local above = statLikelyFolder(path(ancestor));
                if (!(above instanceof Local.Folder)) {
                    return above instanceof Local.Blocked no ? new Local.Blocked(ancestor + ": " + no.reason())
                            : new Local.Absent();
                }
            }
            Local found = stat(path(name));
            if (!(found instanceof Local.Absent) && !isSpelledSo(path(name), listed)) {
                return new Local.Absent();
            }
            return found instanceof Local.Folder && name.endsWith("/") ? new Local.Folder(isEmpty(path(name))) : found;
        } catch (NoSuchFileException gone) {
            return new Local.Absent();
        } catch (IOException | InvalidPathException e) {
            return new Local.Blocked(reason(e));
        }
    }

    /** The topmost step of an absent name that is absent too. */
    String firstAbsentStep(String absent) {
        String parent = SyncPaths.bare(SyncPaths.parent(absent));
        return !parent.isEmpty() && look(parent) instanceof Local.Absent ? firstAbsentStep(parent) : SyncPaths.bare(absent);
    }

    /** As {@link #stat}, but cheaper for a folder, which needs no fingerprint. */
    Local statLikelyFolder(Path path) {
        return FolderTraits.isUnix(path) && Files.isDirectory(path, NOFOLLOW_LINKS) ? new Local.Folder(false) : stat(path);
    }

    /** For a path whose folders are known to be no links. */
    Local stat(Path path) {
        try {
            if (!FolderTraits.isUnix(path)) {
                return withoutInode(Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS));
            }
            Map<String, Object> all =
                    Files.readAttributes(path, "unix:mode,size,lastModifiedTime,ctime,creationTime,ino,dev", NOFOLLOW_LINKS);
            return switch ((Integer) all.get("mode") & TYPE_BITS) {
                case REGULAR ->
                        new Local.File(fingerprint(all, devices.computeIfAbsent(all.get("dev"), device -> traitsOf(path))));
                case DIRECTORY -> new Local.Folder(false);
                case LINK -> A_LINK;
                default -> NO_FILE;
            };
        } catch (NoSuchFileException none) {
            return new Local.Absent();
        } catch (IOException e) {
            return new Local.Blocked(reason(e));
        }
    }

    private static FileFingerprint fingerprint(Map<String, Object> all, FolderTraits device) {
        return new FileFingerprint((Long) all.get("size"), time(all.get("lastModifiedTime")), time(all.get("ctime")),
                device.changeTime() ? (Long) all.get("ino") : FileFingerprint.NO_INODE,
                device.executableBit() && ((Integer) all.get("mode") & OWNER_EXECUTES) != 0,
                device.birthTime() ? time(all.get("creationTime")) : Instant.EPOCH);
    }

    private static Local withoutInode(BasicFileAttributes file) {
        Instant modified = time(file.lastModifiedTime());
        if (file.isRegularFile()) {
            return new Local.File(
                    new FileFingerprint(file.size(), modified, modified, FileFingerprint.NO_INODE, false, Instant.EPOCH));
        }
        return file.isDirectory() && !file.isOther() ? new Local.Folder(false) : file.isSymbolicLink() ? A_LINK : NO_FILE;
    }

    /** As the records can hold it. */
    private static Instant time(Object fileTime) {
        return Records.instant(Records.nanos(((FileTime) fileTime).toInstant()));
    }

    private FolderTraits traitsOf(Path mounted) {
        try {
            return new FolderTraits(traits.executableBit(), TYPES_WITH_CTIME.contains(Files.getFileStore(mounted).type()), false);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot tell the file system of " + mounted, e);
            return new FolderTraits(traits.executableBit(), false, false);
        }
    }

    /**
     * Where case or Unicode form is ignored, a path also finds what is spelled differently. Only a listing tells the spelling,
     * since the real path does not on Linux.
     */
    boolean isSpelledSo(Path existing) throws IOException {
        return isSpelledSo(existing, path -> false);
    }

    private boolean isSpelledSo(Path existing, Predicate<Path> listed) throws IOException {
        for (Path step = existing; !step.equals(root); step = step.getParent()) {
            String part = step.getFileName().toString();
            Path parent = step.getParent();
            if ((ignoresCase || findsOtherSpelling(parent, part)) && !listed.test(step)
                    && list(parent, part::equals, 1).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Java answers without an exception only if it may follow links. So a dangling link is taken to be spelled as asked, and is
     * reported.
     */
    private static boolean findsOtherSpelling(Path parent, String part) {
        for (String other : SyncPaths.otherSpellings(part)) {
            if (flaw(other).isEmpty() && Files.exists(parent.resolve(other))) {
                return true;
            }
        }
        return false;
    }

    /**
     * A file with several hard links, such as a template and what was made of it, is not surely the one that had another name.
     */
    boolean hasOtherLinks(String name) throws IOException {
        return (Integer) Files.getAttribute(path(name), "unix:nlink", NOFOLLOW_LINKS) > 1;
    }

    /** The names in a folder; none if it cannot be listed. */
    static Set<String> namesIn(Path folder) {
        try {
            return Set.copyOf(list(folder, part -> true, MAX_LISTED));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot list " + folder, e);
            return Set.of();
        }
    }

    /** Whether the test holds for the folder or anything in it. Its names begin with a slash. True if that cannot be told. */
    boolean hasBelow(String bare, BiPredicate<String, Boolean> nameAndIsFolder) {
        int start = path(bare).toString().length();
        try (Stream<Path> found = Files.find(path(bare), Integer.MAX_VALUE, (path, attributes) -> nameAndIsFolder.test(
                path.toString().substring(start).replace(path.getFileSystem().getSeparator(), "/"), attributes.isDirectory()))) {
            return found.findAny().isPresent();
        } catch (IOException | UncheckedIOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot look through " + bare, e);
            return true;
        }
    }

    /** Whether the name leads to a file or folder that is spelled differently. */
    boolean isTakenOtherwise(String bare) {
        return Files.exists(path(bare), NOFOLLOW_LINKS) && look(bare) instanceof Local.Absent;
    }

    /** The other spellings of this name in its folder. */
    List<String> twins(String bare) {
        String parent = SyncPaths.parent(bare);
        try {
            return list(path(parent), part -> SyncPaths.clash(parent + part, bare), MAX_TWINS).stream()
                    .map(parent::concat).sorted()
                    .toList();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot list " + parent, e);
            return List.of();
        }
    }

    private static List<String> list(Path folder, Predicate<String> wanted, int limit) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString()).filter(wanted).limit(limit).toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    void expect(String name, Local expected) throws LocalChange {
        if (!look(name).equals(expected)) {
            throw new LocalChange();
        }
    }

    FileChannel open(String name) throws IOException {
        if (!(look(name) instanceof Local.File)) {
            throw new LocalChange();
        }
        return FileChannel.open(path(name), StandardOpenOption.READ, NOFOLLOW_LINKS);
    }

    static boolean isEmpty(Path folder) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            return !entries.iterator().hasNext();
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    /** Of the bytes that the file has now, in hex. */
    static String sha256(FileChannel file) throws IOException {
        return new FileDigest(file).finish();
    }

    /** Without the path, which Java often gives in place of a reason. */
    static String reason(Exception failure) {
        return switch (failure) {
            case AccessDeniedException denied -> "permission denied";
            case FileSystemException system when system.getReason() != null -> system.getReason();
            case FileSystemException system -> system.toString();
            default -> failure.getMessage() == null ? failure.toString() : failure.getMessage();
        };
    }
}
