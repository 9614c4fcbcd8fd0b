package io.lazuli.database.engine;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The segments of a seed that arrive while its server replays. Each has a second name outside the data until it is whole, and the
 * server waits for that name to go. The node writes only by that name, which the server cannot lead elsewhere. One thread.
 */
public final class PendingWal {

    private static final Logger LOG = LoggerFactory.getLogger(PendingWal.class);
    private static final String DIRECTORY = "pending-wal";

    /** It runs in the data directory, and ends with its server. It always fails, so the server looks into {@code pg_wal}. */
    static final String RESTORE_COMMAND = "while test -e ../" + DIRECTORY + "/%f && kill -0 $PPID; do sleep 0.05; done; exit 1";

    private final WalLog wal;
    private final WalLog pending;

    PendingWal(Path seedDirectory, WalLog wal) {
        this.wal = wal;
        this.pending = new WalLog(seedDirectory.resolve(DIRECTORY), wal.history());
    }

    /**
     * Makes the segments between two boundaries pending, before the server starts.
     *
     * @return where the pending segments end. It is {@code fromLsn} on a file system without hard links
     */
    public long reserve(long fromLsn, long toLsn) throws IOException {
        Files.setPosixFilePermissions(Files.createDirectory(pending.directory()), PosixFilePermissions.fromString("rwx--x--x"));
        for (long lsn = fromLsn; lsn < toLsn; lsn += WalLog.SEGMENT_BYTES) {
            CopyFiles.createPrivateFile(pending.file(lsn));
            try {
                Files.createLink(wal.file(lsn), pending.file(lsn));
            } catch (FileSystemException e) {
                LOG.info("a restore fetches its WAL before the replay, because it cannot make a link: {}", e.toString());
                Files.delete(pending.file(lsn));
                return lsn;
            }
        }
        return toLsn;
    }

    /** Within one segment, and in the order of the WAL. The last bytes of a segment give it to the server. */
    public void write(long lsn, byte[] bytes) throws IOException {
        pending.write(lsn, bytes);
        if ((lsn + bytes.length) % WalLog.SEGMENT_BYTES == 0) {
            Files.delete(pending.file(lsn));
        }
    }

    /** No more bytes come, so the server waits for none. */
    void finish() throws IOException {
        DurableFiles.deleteTree(pending.directory());
    }
}
