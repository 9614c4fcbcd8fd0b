package io.lazuli.database.engine;

import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Server;
import io.lazuli.database.model.Server.DamagedException;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The engine's files in a copy's directory. */
final class CopyFiles {

    /** Finding the user starts processes, so it waits until a server is needed. */
    interface UserSource {
        ServerUser get() throws IOException, InterruptedException;
    }

    private static final String DATA = "data";
    private static final String UNFINISHED = "unfinished";
    private static final String STANDBY_SIGNAL = "standby.signal";
    private static final Logger LOG = LoggerFactory.getLogger(CopyFiles.class);
    /** File systems of Linux whose {@code syncfs} reaches the disk. That of FUSE, for example, does not. */
    private static final Set<String> WITH_SYNCFS = Set.of("ext4", "xfs", "btrfs");
    private static final Set<PosixFilePermission> PRIVATE_FILE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> PRIVATE_DIRECTORY = PosixFilePermissions.fromString("rwx------");

    final Path directory;
    final Path data;
    final Path wal;
    final Path config;
    final Path hba;
    final Path ident;
    final Path passwordFile;
    /** The password in libpq's form. */
    final Path passfile;
    final Path log;
    /** Probes write to it. */
    final Path probe;
    /** See {@link LostFiles}. */
    final Path lostFiles;
    private final Path unfinished;
    /** It exists while {@code standby.signal} does, unless somebody else has removed that. A promotion removes it. */
    private final Path wasStandby;
    private final Path foreign;
    private final UserSource user;

    CopyFiles(Path directory, UserSource user) {
        this.directory = directory;
        this.user = user;
        data = directory.resolve(DATA);
        wal = walOf(directory);
        config = directory.resolve("server.conf");
        hba = directory.resolve("hba.conf");
        ident = directory.resolve("ident.conf");
        passwordFile = directory.resolve("password");
        passfile = directory.resolve("pgpass");
        log = directory.resolve("server.log");
        probe = directory.resolve("probe");
        lostFiles = directory.resolve("lost-files");
        unfinished = directory.resolve(UNFINISHED);
        wasStandby = directory.resolve("was-standby");
        foreign = directory.resolve("foreign");
    }

    static Path walOf(Path directory) {
        return directory.resolve(DATA).resolve("pg_wal");
    }

    ServerUser user() throws IOException, InterruptedException {
        return user.get();
    }

    /** Data that cannot be read count as present, so that nobody replaces them for that reason. */
    static boolean hasData(Path directory) {
        Path data = directory.resolve(DATA);
        return !Files.exists(directory.resolve(UNFINISHED))
                && !(Files.notExists(data.resolve("PG_VERSION")) && Files.notExists(data.resolve("base")));
    }

    /** One {@code syncfs} is much faster than an {@code fsync} for each of a thousand files. */
    boolean hasSyncfs() {
        try {
            return WITH_SYNCFS.contains(Files.getFileStore(directory).type());
        } catch (IOException e) {
            LOG.debug("cannot tell the file system of {}", directory, e);
            return false;
        }
    }

    void markUnfinished() throws IOException {
        DurableFiles.createPrivateDirectory(directory);
        DurableFiles.replace(unfinished, "");
    }

    void markFinished() throws IOException {
        DurableFiles.sync(directory);
        Files.delete(unfinished);
        DurableFiles.sync(directory);
    }

    /** See {@link Server#isForeign}. Data that are gone are not foreign. */
    boolean isForeign() {
        return (Files.exists(foreign) || (Files.exists(wasStandby) && Files.notExists(data.resolve(STANDBY_SIGNAL))))
                && hasData(directory);
    }

    void markForeign() throws IOException {
        DurableFiles.replace(foreign, "");
    }

    /** The next start is as a standby. A promotion by somebody else is remembered. */
    void markStandby() throws IOException, InterruptedException {
        if (Files.notExists(foreign) && isForeign()) {
            markForeign();
        }
        if (Files.notExists(wasStandby) || Files.notExists(data.resolve(STANDBY_SIGNAL))) {
            writeDurably(data.resolve(STANDBY_SIGNAL), "");
            DurableFiles.replace(wasStandby, "");
        }
    }

    /** The cloud itself is about to remove {@code standby.signal}, and takes the data as they are. */
    void unmarkStandby() throws IOException {
        boolean marked = Files.deleteIfExists(wasStandby);
        if (Files.deleteIfExists(foreign) || marked) {
            DurableFiles.sync(directory);
        }
    }

    void removeStandbySignal() throws IOException {
        unmarkStandby();
        Files.deleteIfExists(data.resolve(STANDBY_SIGNAL));
    }

    /** Leaves an empty data directory that is marked as unfinished. */
    void reset(String password) throws IOException, InterruptedException {
        markUnfinished();
        Files.deleteIfExists(lostFiles);
        unmarkStandby();
        DurableFiles.deleteTree(data);
        Files.createDirectory(data);
        writeDurably(passwordFile, password + "\n");
        prepare();
    }

    String password() throws IOException {
        try {
            return Files.readString(passwordFile, StandardCharsets.ISO_8859_1).strip();
        } catch (NoSuchFileException e) {
            throw new DamagedException(passwordFile + " is missing");
        }
    }

    /** Repairs owners and modes, and removes what an earlier or another server has left. No process may use the directory. */
    void prepare() throws IOException, InterruptedException {
        ServerUser owner = user();
        if (owner.differsFromNode()) {
            allow(directory.getParent(), "-----x--x");
            // Bubblewrap lists a directory in which it mounts.
            allow(directory, "---r-xr-x");
        } else {
            owner.take(directory.getParent());
            owner.take(directory);
        }
        if (owner.mustTake(data)) {
            try (Stream<Path> tree = Files.walk(data)) {
                // The directory itself comes last, so that an interrupted change is repeated.
                for (Path file : tree.toList().reversed()) {
                    owner.take(file);
                }
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }
        Files.setPosixFilePermissions(data, PRIVATE_DIRECTORY);
        write(passfile, "*:*:*:" + Definition.ADMIN + ":" + password() + "\n");
        Files.setPosixFilePermissions(passwordFile, PRIVATE_FILE);
        write(ident, "");
        write(probe, " ");
        if (Files.exists(data.resolve("PG_VERSION"))) {
            write(data.resolve("postgresql.auto.conf"), "");
        }
        for (String name : List.of("postmaster.pid", "promote", "recovery.signal")) {
            Files.deleteIfExists(data.resolve(name));
        }
        if (Files.isDirectory(data.resolve("pg_replslot"), LinkOption.NOFOLLOW_LINKS)) {
            for (Path slot : DurableFiles.list(data.resolve("pg_replslot"))) {
                DurableFiles.deleteTree(slot);
            }
        }
    }

    /** Replaces a file that only the server's user can read. It is atomic, but not synced. */
    void write(Path file, String content) throws IOException, InterruptedException {
        Files.move(draft(content), file, StandardCopyOption.ATOMIC_MOVE);
    }

    void writeDurably(Path file, String content) throws IOException, InterruptedException {
        DurableFiles.moveInto(draft(content), file);
    }

    private Path draft(String content) throws IOException, InterruptedException {
        Path draft = directory.resolve("draft");
        Files.deleteIfExists(draft);
        createPrivateFile(draft);
        Files.writeString(draft, content);
        user().take(draft);
        return draft;
    }

    static void createPrivateFile(Path file) throws IOException {
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PRIVATE_FILE));
    }

    private static void allow(Path folder, String permissions) throws IOException {
        Set<PosixFilePermission> mode = new HashSet<>(Files.getPosixFilePermissions(folder));
        if (mode.addAll(PosixFilePermissions.fromString(permissions))) {
            Files.setPosixFilePermissions(folder, mode);
        }
    }
}
