package io.lazuli.database.engine;

import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.Server;
import io.lazuli.database.model.WalPosition;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.postgresql.util.PasswordUtil;

/**
 * A data directory that is made of a base backup and WAL. It lies beside the copies until the agent takes it as the first copy of
 * a new database. One thread calls {@link #unpack}, fills {@link #wal}, and calls {@link #recover}. All calls block.
 */
public final class Seed {

    /** Follows the id of the database in the name of its directory. */
    public static final String SUFFIX = ".seed";

    private static final int COPY_BUFFER_BYTES = 1 << 20;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);

    private final String database;
    private final CopyFiles files;
    private final Programs programs;
    private final Postmaster postmaster;
    private final Server server;

    Seed(String database, CopyFiles files, Programs programs, Postmaster postmaster, Server server) {
        this.database = database;
        this.files = files;
        this.programs = programs;
        this.postmaster = postmaster;
        this.server = server;
    }

    /** Makes the seed of a copy its directory, if there is one. */
    public static void plant(Path copyDirectory) throws IOException {
        Path seed = copyDirectory.resolveSibling(copyDirectory.getFileName() + SUFFIX);
        if (CopyFiles.hasData(seed) && Files.notExists(copyDirectory)) {
            Files.move(seed, copyDirectory, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.sync(copyDirectory.getParent());
        }
    }

    /** An archive may come from a backup, so it is not trusted with paths or links. */
    public void unpack(InputStream bytes) throws IOException, InterruptedException {
        programs.requireEngine();
        files.markUnfinished();
        Files.createDirectories(files.wal);
        byte[] buffer = new byte[COPY_BUFFER_BYTES];
        TarArchiveInputStream tar = new TarArchiveInputStream(bytes);
        for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
            Path file = files.data.resolve(entry.getName()).normalize();
            if (!file.startsWith(files.data) || entry.isSymbolicLink() || entry.isLink()) {
                throw new IOException("the base backup has the entry " + entry.getName() + ", which is no file of a database");
            } else if (entry.isDirectory()) {
                Files.createDirectories(file);
            } else {
                try (OutputStream out = Files.newOutputStream(file)) {
                    for (int length = tar.read(buffer); length >= 0; length = tar.read(buffer)) {
                        out.write(buffer, 0, length);
                    }
                }
            }
        }
        // The server would make the links that it lists. Users cannot create tablespaces.
        Files.deleteIfExists(files.data.resolve("tablespace_map"));
    }

    public WalLog wal(History history) {
        return new WalLog(files.wal, history);
    }

    public PendingWal pending(WalLog wal) {
        return new PendingWal(files.directory, wal);
    }

    /**
     * Replays the WAL up to the end of a record, in a server that nobody can reach. Afterwards the database and its roles have
     * the new name, no password of the original works, and all is synced.
     *
     * @param fetch writes the {@link #pending} segments, which lie before the one with the end
     * @return the options that the original had at that time
     */
    public DatabaseOptions recover(WalLog wal, long endLsn, String formerName, Meanwhile fetch)
            throws IOException, InterruptedException {
        int timeline = wal.cut(endLsn).timeline();
        String password = Rebuilder.newPassword();
        files.writeDurably(files.passwordFile, password + "\n");
        String statements = Accounts.inheriting(formerName, database, PasswordUtil.encodeScramSha256(password.toCharArray()));
        List<String> output = postmaster.recoverSingleUser(timeline, statements + RecordedOptions.PRINT, () -> {
            fetch.run();
            pending(wal).finish();
        });
        // PostgreSQL takes a record that it cannot read for the end of the WAL.
        History reached = new Timelines(files, programs.controlData().timeline()).reached();
        if (reached.timeline() <= timeline || reached.beginLsn() != endLsn) {
            throw new IOException("the replay has ended at " + reached.positionAt(reached.beginLsn()) + " instead of "
                    + new WalPosition(timeline, endLsn));
        }
        programs.syncData();
        files.markFinished();
        return RecordedOptions.read(output);
    }

    /** Starts a recovered seed, and fails unless {@code pg_amcheck} finds all its tables and B-tree indexes sound. */
    public void check() throws IOException, InterruptedException {
        Deadline deadline = new Deadline(START_TIMEOUT);
        Optional<WalPosition> end = server.fence();
        while (end.isEmpty()) {
            deadline.pauseOrFail("the restored server has not started");
            end = server.fence();
        }
        server.promote(end.get().timeline() + 1, new Server.Standbys(List.of(), List.of()));
        programs.check(postmaster.localAddress(), database);
    }

    /** Ends its processes, and deletes its files. */
    public void erase() throws IOException, InterruptedException {
        server.kill();
        DurableFiles.deleteTree(files.directory);
    }
}
