package io.lazuli.sync;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.attribute.PosixFilePermission.GROUP_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.GROUP_READ;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;
import static java.nio.file.attribute.PosixFilePermission.OWNER_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OWNER_READ;

import io.lazuli.kernel.files.Sha256;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoField;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Changes the folder. It never replaces or deletes a file by its name, since that could hit one that was saved a moment ago.
 * It moves the file aside, and drops it from there when its bytes have proved to be the expected ones.
 */
final class LocalWriter {

    private static final System.Logger LOG = System.getLogger(LocalWriter.class.getName());
    /** A large download leaves this much, or a quarter of a small disk. A small one leaves half of that for the state. */
    private static final long MAX_RESERVE_BYTES = 64 << 20;
    private static final Map<PosixFilePermission, PosixFilePermission> EXECUTE_FOR_READ =
            Map.of(OWNER_READ, OWNER_EXECUTE, GROUP_READ, GROUP_EXECUTE, OTHERS_READ, OTHERS_EXECUTE);

    private final LocalFolder folder;
    private final Records records;
    private final String device;
    private final SyncTiming timing;
    private final Consumer<SyncEvent> events;
    private final Path drafts;
    private final Path asides;
    /** Zero if the file system does not tell its size. */
    private final long reserveBytes;
    private long counter;

    LocalWriter(
            StateFolder state, LocalFolder folder, Records records, String device, SyncTiming timing, Consumer<SyncEvent> events)
            throws IOException {
        this.folder = folder;
        this.records = records;
        this.device = device;
        this.timing = timing;
        this.events = events;
        this.drafts = state.subfolder("drafts");
        this.asides = state.subfolder("aside");
        this.reserveBytes = Math.min(MAX_RESERVE_BYTES, drafts.toFile().getTotalSpace() / 4);
    }

    /** Where a download of this name goes. What an earlier try has left stays there, unless it is a file of the folder by now. */
    Path draft(String name, long length) throws IOException {
        boolean large = length >= FileFingerprint.LARGE;
        Path draft = drafts.resolve(Sha256.of(name));
        if (Files.exists(draft) && (!large || !Files.isWritable(draft)
                || (FolderTraits.isUnix(draft) && (Integer) Files.getAttribute(draft, "unix:nlink") > 1))) {
            Files.delete(draft);
        }
        long reserve = large ? reserveBytes : reserveBytes / 2;
        if (reserve > 0 && length + reserve > drafts.toFile().getUsableSpace() + (large ? draft.toFile().length() : 0)) {
            throw new IOException("the disk has no room for its " + length + " bytes");
        }
        return draft;
    }

    void dropDrafts() throws IOException {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(drafts)) {
            for (Path draft : all) {
                Files.delete(draft);
            }
        }
    }

    /** Gives the file the time, the executable bit, and the other permissions of {@code like}. */
    void setAttributes(Path file, Path like, Remote.Attributes attributes) throws IOException {
        timing.beforeStep().run();
        Instant time = attributes.modified();
        // Java cannot set a fraction of a second before 1970.
        Files.getFileAttributeView(file, BasicFileAttributeView.class, NOFOLLOW_LINKS).setTimes(
                FileTime.from(time.isBefore(Instant.EPOCH) ? time.with(ChronoField.NANO_OF_SECOND, 0) : time), null, null);
        if (!folder.hasExecutableBit()) {
            return;
        }
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class, NOFOLLOW_LINKS);
        Set<PosixFilePermission> wanted = new HashSet<>(Files.getPosixFilePermissions(like, NOFOLLOW_LINKS));
        if (!attributes.executable()) {
            wanted.removeAll(EXECUTE_FOR_READ.values());
        } else if (!wanted.contains(OWNER_EXECUTE)) {
            EXECUTE_FOR_READ.forEach((read, execute) -> wanted.add(wanted.contains(read) ? execute : OWNER_EXECUTE));
        }
        if (!wanted.equals(view.readAttributes().permissions())) {
            view.setPermissions(wanted);
        }
    }

    /** Gives a finished draft a name that is free, and returns its fingerprint. */
    synchronized FileFingerprint create(String name, Path draft) throws IOException {
        FileFingerprint written = fingerprint(draft);
        makeFolder(SyncPaths.parent(name));
        long start = SyncTiming.now();
        if (!moveToFreeName(draft, folder.path(name))) {
            throw new LocalChange();
        }
        // A write before this look shows in the time, unless that was now anyway, or the writer had the leisure to set it back.
        // The caller reads a small file again.
        return folder.stat(folder.path(name)) instanceof Local.File(FileFingerprint found) && found.isSameButMoved(written)
                && (found.length() < FileFingerprint.LARGE || isWithinTick(start, found))
                && Duration.between(found.modified(), found.changed()).abs().compareTo(found.tick()) > 0
                ? found : written.doubted();
    }

    /** Puts the draft in the place of a file that has this fingerprint and these bytes. */
    synchronized FileFingerprint replace(String name, FileFingerprint old, String sha256, Path draft) throws IOException {
        remove(name, old, sha256);
        return create(name, draft);
    }

    /** Takes away a file that has this fingerprint and these bytes. */
    synchronized void remove(String name, FileFingerprint old, String sha256) throws IOException {
        long start = SyncTiming.now();
        folder.expect(name, new Local.File(old));
        Path aside = moveAside(name, sha256);
        if (!(folder.stat(aside) instanceof Local.File(FileFingerprint found) && found.isSameButMoved(old)
                && (isWithinTick(start, found) || sha256(aside).equals(Optional.of(sha256))))) {
            putBack(aside, name);
            throw new LocalChange();
        }
    }

    /** Gives a file or folder a name that is free. The records say which bytes a file may lose in a crash. */
    synchronized void rename(String from, String to) throws IOException {
        makeFolder(SyncPaths.parent(to));
        timing.beforeStep().run();
        Local found = folder.look(from);
        if (!(found instanceof Local.File || found instanceof Local.Folder) || !(folder.look(to) instanceof Local.Absent)) {
            throw new LocalChange();
        }
        if (found instanceof Local.Folder) {
            Files.move(folder.path(from), folder.path(to), StandardCopyOption.ATOMIC_MOVE);
            // A file system may take both spellings for one name, and do nothing.
            if (!folder.isTakenOtherwise(to)) {
                return;
            }
        }
        Path aside = moveAside(from, records.get(from).fileBase().map(Base::sha256).orElse(DisplacedFile.UNKNOWN));
        try {
            if (!moveToFreeName(aside, folder.path(to))) {
                throw new LocalChange();
            }
        } catch (IOException e) {
            putBack(aside, from);
            throw e;
        }
    }

    private void putBack(Path aside, String name) throws IOException {
        if (!moveToFreeName(aside, folder.path(name))) {
            rescue(aside, name);
        }
    }

    /** Makes a conflict copy of the file, under the name that its bytes get on every device. */
    synchronized void keepFileOnce(String name) throws IOException {
        if (folder.look(name) instanceof Local.File) {
            keepOnce(moveAside(name, DisplacedFile.UNKNOWN), name);
        }
    }

    /** The same for a draft of this name. */
    synchronized void keepOnce(Path file, String name) throws IOException {
        Optional<String> sha256 = sha256(file);
        if (sha256.isEmpty() || !(folder.look(SyncPaths.bare(SyncPaths.parent(name))) instanceof Local.Folder
                || SyncPaths.parent(name).isEmpty())) {
            rescue(file, name);
            return;
        }
        String copy = SyncPaths.sharedConflictCopy(name, sha256.get());
        if (!moveToFreeName(file, folder.path(copy))) {
            if (!(folder.look(copy) instanceof Local.File && sha256(folder.path(copy)).equals(sha256))) {
                rescue(file, name);
                return;
            }
            Files.move(file, aside(name, sha256.get()), StandardCopyOption.ATOMIC_MOVE);
        }
        events.accept(SyncEvent.of(SyncEvent.Kind.CONFLICT, name, copy));
        sync(SyncPaths.parent(copy));
    }

    /** Makes a conflict copy of whatever file has the name. */
    synchronized void keepAsConflictCopy(String name) throws IOException {
        if (folder.look(name) instanceof Local.File) {
            rescue(moveAside(name, DisplacedFile.UNKNOWN), name);
        }
    }

    /** A name for a conflict copy that neither side is known to have. */
    String conflictName(String name) {
        for (int number = 1; ; number++) {
            String copy = SyncPaths.conflictCopy(name, device, LocalDate.now(timing.clock()), number);
            if (!records.get(copy).isKnown() && !Files.exists(folder.path(copy), NOFOLLOW_LINKS)) {
                return copy;
            }
        }
    }

    /** With the folders on the way. A file that has one of their names becomes a conflict copy. */
    synchronized void makeFolder(String name) throws IOException {
        for (String step : SyncPaths.steps(name)) {
            Path path = folder.path(step);
            Local found = folder.statLikelyFolder(path);
            if (found instanceof Local.Blocked blocked) {
                throw new IOException(step + ": " + blocked.reason());
            }
            if (!(found instanceof Local.Absent) && !folder.isSpelledSo(path)) {
                throw new LocalChange();
            }
            if (!(found instanceof Local.Folder)) {
                keepAsConflictCopy(step);
                timing.beforeStep().run();
                Files.createDirectory(path);
            }
        }
    }

    /** Removes this folder and those above it, while they are empty and have no marker. */
    synchronized void prune(String name) throws IOException {
        for (String step = name; !step.isEmpty() && !records.hasMarker(step); step = SyncPaths.parent(step)) {
            if (!folder.look(step).equals(new Local.Folder(true))) {
                return;
            }
            try {
                // Java's delete would also take a file that has come in the folder's place.
                Path aside = moveAside(SyncPaths.bare(step), DisplacedFile.UNKNOWN);
                if (!dropIfEmptyFolder(aside)) {
                    putBack(aside, SyncPaths.bare(step));
                }
            } catch (NoSuchFileException gone) {
                LOG.log(System.Logger.Level.DEBUG, "a folder went away by itself", gone);
            }
        }
    }

    private boolean dropIfEmptyFolder(Path aside) throws IOException {
        try {
            return Files.isDirectory(aside, NOFOLLOW_LINKS) && Files.deleteIfExists(aside);
        } catch (DirectoryNotEmptyException filled) {
            return false;
        }
    }

    /**
     * Drops what has been aside for that long and has the expected bytes, and makes conflict copies of the rest.
     * Returns whether something stays. The age may be zero only while nothing else is done.
     */
    boolean sweep(Duration age) throws IOException {
        if (LocalFolder.isEmpty(asides)) {
            return false;
        }
        Instant now;
        synchronized (this) {
            // No step that began before this time is still at work on its file.
            now = timing.clock().instant();
        }
        Set<Path> open = OpenFiles.in(asides);
        try (DirectoryStream<Path> all = Files.newDirectoryStream(asides)) {
            for (Path path : all) {
                DisplacedFile aside = DisplacedFile.parse(path.getFileName().toString());
                if (age.isZero() || aside.since().plus(age).isBefore(now)) {
                    try {
                        sweep(path, aside, open.contains(path));
                    } catch (IOException e) {
                        events.accept(SyncEvent.of(SyncEvent.Kind.PROBLEM, aside.name(),
                                "an earlier form of it stays in " + path + ": " + LocalFolder.reason(e)));
                    }
                }
            }
        }
        return !LocalFolder.isEmpty(asides);
    }

    private void sweep(Path path, DisplacedFile aside, boolean open) throws IOException {
        if (folder.stat(path) instanceof Local.File(FileFingerprint fingerprint)
                && !aside.sha256().equals(DisplacedFile.UNKNOWN)) {
            if (open && fingerprint.modified().isBefore(aside.since().minus(fingerprint.tick()))) {
                return;
            }
            if (sha256(path).filter(aside.sha256()::equals).isPresent()) {
                if (!open) {
                    timing.beforeStep().run();
                    Files.delete(path);
                }
                return;
            }
        }
        synchronized (this) {
            if (!dropIfEmptyFolder(path)) {
                rescue(path, aside.name());
            }
        }
    }

    private static Optional<String> sha256(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            return Optional.empty();
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, NOFOLLOW_LINKS)) {
            return Optional.of(LocalFolder.sha256(channel));
        }
    }

    private Path moveAside(String name, String sha256) throws IOException {
        Path aside = aside(name, sha256);
        timing.beforeStep().run();
        return Files.move(folder.path(name), aside, StandardCopyOption.ATOMIC_MOVE);
    }

    private Path aside(String name, String sha256) {
        return asides.resolve(new DisplacedFile(timing.clock().instant(), ++counter, sha256, name).fileName());
    }

    /** The copy lies beside its original, or at the top if that folder is gone. */
    private void rescue(Path aside, String name) throws IOException {
        String parent = SyncPaths.parent(name);
        String beside = folder.look(SyncPaths.bare(parent)) instanceof Local.Folder ? name : name.substring(parent.length());
        String copy = conflictName(LocalFolder.flaw(beside).isEmpty() ? beside : DisplacedFile.NAMELESS);
        if (!moveToFreeName(aside, folder.path(copy))) {
            throw new LocalChange();
        }
        events.accept(SyncEvent.of(SyncEvent.Kind.CONFLICT, name, copy));
        sync(SyncPaths.parent(copy));
    }

    /** Puts the entries of a folder onto the disk, unless the user has taken it away. */
    void sync(String name) throws IOException {
        FileChannel entries;
        try {
            entries = FileChannel.open(folder.path(name).resolve("."), StandardOpenOption.READ);
        } catch (FileSystemException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot open the folder " + name, e);
            return;
        }
        try (entries) {
            entries.force(true);
        }
    }

    /** Returns false if the name is taken. A link cannot replace anything; without links, a look must do. */
    private boolean moveToFreeName(Path source, Path target) throws IOException {
        timing.beforeStep().run();
        try {
            try {
                Files.createLink(target, source);
            } catch (FileAlreadyExistsException | NoSuchFileException e) {
                throw e;
            } catch (FileSystemException | UnsupportedOperationException noLinks) {
                if (Files.exists(target, NOFOLLOW_LINKS)) {
                    return false;
                }
                Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
                return true;
            }
        } catch (FileAlreadyExistsException taken) {
            return false;
        }
        timing.beforeStep().run();
        Files.delete(source);
        return true;
    }

    private static boolean isWithinTick(long start, FileFingerprint fingerprint) {
        return SyncTiming.now() - start < fingerprint.tick().toMillis();
    }

    private FileFingerprint fingerprint(Path file) throws LocalChange {
        if (folder.stat(file) instanceof Local.File(FileFingerprint fingerprint)) {
            return fingerprint;
        }
        throw new LocalChange();
    }
}
