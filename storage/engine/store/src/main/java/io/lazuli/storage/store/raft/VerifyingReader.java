package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.error.RetryAgainException;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.FileService;
import com.alipay.sofa.jraft.storage.SnapshotThrottle;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.SnapshotFileReader;
import com.alipay.sofa.jraft.util.ByteBufferCollector;
import com.alipay.sofa.jraft.util.Endpoint;
import io.lazuli.kernel.files.DamagedFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An open snapshot that verifies each file before its first byte is sent. To verify all at the beginning would hold the leader's
 * lock on that follower for minutes.
 */
final class VerifyingReader extends LocalSnapshotReader {

    private static final long NOT_OFFERED = 0;

    private final VerifiedSnapshots storage;
    private final SnapshotThrottle throttle;
    private final Endpoint self;
    private final RaftOptions options;
    private final Path snapshot;
    private final RaftStateMachine machine;
    private final Set<String> verified = ConcurrentHashMap.newKeySet();
    private volatile long readerId = NOT_OFFERED;
    private volatile long usedNanos = System.nanoTime();

    VerifyingReader(
            VerifiedSnapshots storage, SnapshotThrottle throttle, Endpoint self, RaftOptions options, Path snapshot,
            RaftStateMachine machine) {
        super(storage, throttle, self, options, snapshot.toString());
        this.storage = storage;
        this.throttle = throttle;
        this.self = self;
        this.options = options;
        this.snapshot = snapshot;
        this.machine = machine;
    }

    /** When a peer has last asked for a piece. */
    long usedNanos() {
        return usedNanos;
    }

    @Override
    public String generateURIForCopy() {
        if (readerId == NOT_OFFERED) {
            LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(options);
            table.setMeta(load());
            listFiles().forEach(file -> table.addFile(file, (LocalFileMeta) getFileMeta(file)));
            Sender sender = new Sender();
            sender.setMetaTable(table);
            readerId = FileService.getInstance().addReader(sender);
        }
        return REMOTE_SNAPSHOT_URI_SCHEME + self + "/" + readerId;
    }

    @Override
    public void close() throws IOException {
        FileService.getInstance().removeReader(readerId);
        super.close();
    }

    private void verify(String file) throws IOException {
        if (storage.lacksNewest() && storage.getLastSnapshotIndex() == StoredSnapshot.indexOf(snapshot)) {
            throw new IOException(snapshot + " is of no use");
        }
        try {
            if (file.equals(JRAFT_SNAPSHOT_META_FILE)) {
                StoredSnapshot.at(snapshot).verifyStructure(machine);
            } else if (getFileMeta(file) != null) {
                machine.verifySnapshotFile(snapshot.resolve(file));
            }
        } catch (DamagedFileException damage) {
            storage.noteDamage(snapshot, damage);
            throw damage;
        }
    }

    private final class Sender extends SnapshotFileReader {

        private Sender() {
            super(snapshot.toString(), throttle);
        }

        /** The receiver asks for the description first. */
        @Override
        public int readFile(ByteBufferCollector target, String file, long offset, long maxCount)
                throws IOException, RetryAgainException {
            usedNanos = System.nanoTime();
            if (!verified.contains(file)) {
                verify(file);
            }
            int read = super.readFile(target, file, offset, maxCount);
            verified.add(file);
            return read;
        }
    }
}
