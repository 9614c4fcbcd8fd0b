package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import io.lazuli.kernel.config.FileDescriptors;
import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.storage.store.raft.StoredLog.Position;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The library's log, with a mark that follows its synced end and never passes it. One thread of the library writes. */
final class MarkedLog extends RocksDBLogStorage {

    private static final Logger log = LoggerFactory.getLogger(MarkedLog.class);

    private final Path directory;
    private final MarkFile mark;
    private volatile boolean failedToOpen;
    private volatile boolean damagedFile;
    private volatile boolean unreadableEntry;
    private boolean open;
    private boolean compacting;
    /** True while the log is open and its compaction has yet to be started. */
    private volatile boolean uncompacted;

    MarkedLog(Path directory, RaftOptions options, MarkFile mark) {
        super(directory.toString(), options);
        this.directory = directory;
        this.mark = mark;
    }

    /**
     * Opens the log and closes it again. RocksDB writes what it replays into a table file, so the next opening needs almost no
     * space. The library leaves a thread behind each time that it fails to open a log itself.
     */
    static void replay(String groupId, Path directory, RaftOptions options) throws IOException {
        LogStorageOptions opening = new LogStorageOptions();
        opening.setGroupId(groupId);
        opening.setConfigurationManager(new ConfigurationManager());
        opening.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
        RocksDBLogStorage storage = new RocksDBLogStorage(directory.toString(), options);
        if (!storage.init(opening)) {
            throw new IOException(
                    "the Raft log in " + directory + " cannot be opened, and the disk is all but full: free some space");
        }
        storage.shutdown();
    }

    boolean hasFailedToOpen() {
        return failedToOpen;
    }

    /** RocksDB syncs what it has replayed, so from here on the whole log is durable. */
    @Override
    public synchronized boolean init(LogStorageOptions options) {
        failedToOpen = true;
        if (!super.init(options)) {
            return false;
        }
        LogEntry last = getEntry(getLastLogIndex());
        if (last != null && position(last).compareTo(mark.current().synced()) > 0) {
            mark.synced(position(last));
        }
        failedToOpen = false;
        open = true;
        uncompacted = true;
        return true;
    }

    /**
     * Returns false if it has failed, and the caller should repeat it. Does nothing to a log that is closed or compacts. While a
     * table file is damaged, compaction stays off, so that the log takes writes.
     */
    boolean startCompaction() {
        // A scrub holds the monitor while it reads the files.
        return !uncompacted || tryCompaction();
    }

    private synchronized boolean tryCompaction() {
        try {
            if (uncompacted) {
                checkFiles(true);
                uncompacted = false;
            }
        } catch (RocksDBException e) {
            log.warn("the compaction of {} has not started; trying again later: {}", directory, e.toString());
        }
        return !uncompacted;
    }

    /** See {@link RaftIntegrity#logFileDamage}. */
    synchronized Optional<String> fileDamage() throws IOException {
        if (!open) {
            throw new IOException("the replica is closed");
        }
        try {
            return checkFiles(!uncompacted);
        } catch (RocksDBException e) {
            throw new IOException("cannot verify " + directory + ": " + e.getMessage(), e);
        }
    }

    /** What the last checks have found. It does not block. */
    boolean isDamaged() {
        return damagedFile || unreadableEntry;
    }

    /** Damage can end, because a truncation drops whole files. So each check decides anew whether the log is compacted. */
    private Optional<String> checkFiles(boolean mayCompact) throws RocksDBException {
        Optional<String> damage = LogCompaction.damagedInput(this).map(problem -> directory + " is damaged: " + problem);
        if (damage.isPresent() && !damagedFile) {
            log.warn("{}; the log is not compacted", damage.get());
        }
        damagedFile = damage.isPresent();
        boolean wanted = mayCompact && !damagedFile;
        if (wanted != compacting) {
            LogCompaction.setEnabled(this, wanted);
            compacting = wanted;
        }
        return damage;
    }

    @Override
    public synchronized void shutdown() {
        open = false;
        uncompacted = false;
        super.shutdown();
    }

    @Override
    public int appendEntries(List<LogEntry> entries) {
        int appended = super.appendEntries(entries);
        if (appended > 0) {
            mark.synced(position(entries.get(appended - 1)));
        }
        return appended;
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        try {
            mark.lower(new Position(termAt(lastIndexKept), lastIndexKept));
        } catch (IOException e) {
            log.error("the mark of {} cannot be lowered, so the log is not cut", directory, e);
            return false;
        }
        return super.truncateSuffix(lastIndexKept);
    }

    /**
     * Empties the log behind a snapshot that contradicts it. The library would delete the database file by file, and what a
     * crash leaves of that looks like damage.
     */
    @Override
    public boolean reset(long nextLogIndex) {
        return (getLastLogIndex() < nextLogIndex || truncateSuffix(nextLogIndex - 1)) && truncatePrefix(nextLogIndex);
    }

    /** 0 if the disk has no such entry. */
    long termAt(long index) {
        LogEntry entry = getEntry(index);
        return entry == null ? 0 : entry.getId().getTerm();
    }

    /**
     * Reads each entry while the log is in use. The log has no block cache, so RocksDB checks each block anew.
     *
     * @param pace is told the bytes that were read, and may block
     */
    void verify(LongConsumer pace) throws DamagedFileException {
        long last = getLastLogIndex();
        for (long index = getFirstLogIndex(); index <= last; index = Math.max(index + 1, getFirstLogIndex())) {
            LogEntry entry = getEntry(index);
            if (entry != null) {
                pace.accept(entry.getData() == null ? 0 : entry.getData().remaining());
            } else if (index > getLastLogIndex()) {
                break;
            } else if (FileDescriptors.areExhausted()) {
                // The library does not tell why it could not read.
                throw new IllegalStateException("cannot verify " + directory + ": " + FileDescriptors.SHORTAGE);
            } else if (getEntry(index) == null && index >= getFirstLogIndex()) {
                unreadableEntry = true;
                throw new DamagedFileException(directory, "entry " + index + " cannot be read");
            }
        }
        unreadableEntry = false;
    }

    static Position position(LogEntry entry) {
        return new Position(entry.getId().getTerm(), entry.getId().getIndex());
    }
}
