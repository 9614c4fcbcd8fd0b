package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.storage.SnapshotThrottle;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.Utils;
import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The library's directory of snapshots. It verifies one that arrives before that replaces the former one, and each file of
 * one that is sent ({@link VerifyingReader}). Any thread may use it.
 */
final class VerifiedSnapshots extends LocalSnapshotStorage {

    private static final Logger log = LoggerFactory.getLogger(VerifiedSnapshots.class);

    /** Decides whether a snapshot that has arrived undamaged may be used. */
    interface Admission {

        void check(StoredSnapshot arrived) throws IOException;
    }

    private final Path directory;
    private final RaftOptions options;
    private final SnapshotThrottle throttle;
    private final Endpoint self;
    private final RaftStateMachine machine;
    private final Admission admission;
    /** The library runs one at a time. */
    private volatile LocalSnapshotCopier copier;
    private volatile long uselessIndex = -1;

    VerifiedSnapshots(
            Path directory, RaftOptions options, SnapshotThrottle throttle, Endpoint self, RaftStateMachine machine,
            Admission admission) {
        super(directory.toString(), null, options);
        this.directory = directory;
        this.options = options;
        this.throttle = throttle;
        this.self = self;
        this.machine = machine;
        this.admission = admission;
    }

    /** Whether the newest snapshot can be sent to nobody. */
    boolean lacksNewest() {
        return uselessIndex == getLastSnapshotIndex();
    }

    /** Files of the snapshot at that index are gone or damaged. */
    void lack(long index) {
        uselessIndex = Math.max(uselessIndex, index);
    }

    void noteDamage(Path snapshot, DamagedFileException damage) {
        if (uselessIndex < StoredSnapshot.indexOf(snapshot)) {
            log.warn("{}; this snapshot is sent to nobody, and a new one will be taken", damage.getMessage());
            lack(StoredSnapshot.indexOf(snapshot));
        }
    }

    /** See {@link RaftIntegrity#verifySnapshot}. */
    boolean verifyNewest(LongConsumer pace) throws IOException {
        long index = getLastSnapshotIndex();
        if (index == 0 || lacksNewest()) {
            return index == 0;
        }
        Path snapshot = StoredSnapshot.path(directory, index);
        // The library deletes no snapshot while a reader is open.
        SnapshotReader pinned = null;
        try {
            StoredSnapshot.at(snapshot);
            pinned = super.open();
            StoredSnapshot.at(snapshot).verify(machine, pace);
            return true;
        } catch (DamagedFileException damage) {
            if (index != getLastSnapshotIndex()) {
                return verifyNewest(pace);
            }
            noteDamage(snapshot, damage);
            return false;
        } finally {
            Utils.closeQuietly(pinned);
        }
    }

    /** The reader that is returned gives back the reference that the library's own has taken. */
    @Override
    public VerifyingReader open() {
        SnapshotReader plain = super.open();
        if (plain == null) {
            return null;
        }
        VerifyingReader reader = new VerifyingReader(this, throttle, self, options, Path.of(plain.getPath()), machine);
        if (!reader.init(null)) {
            Utils.closeQuietly(plain);
            return null;
        }
        return reader;
    }

    /** For a snapshot that this replica takes. */
    @Override
    public SnapshotWriter create() {
        return super.create(true);
    }

    /** Only the library's copier calls this, for a snapshot that arrives. */
    @Override
    public SnapshotWriter create(boolean fromEmpty) {
        SnapshotWriter plain = super.create(fromEmpty);
        if (plain == null) {
            return null;
        }
        Arrival arrival = new Arrival(plain.getPath(), copier);
        return arrival.init(null) ? arrival : null;
    }

    @Override
    public SnapshotCopier startToCopyFrom(String uri, SnapshotCopierOptions copierOptions) {
        LocalSnapshotCopier started = new LocalSnapshotCopier();
        started.setStorage(this);
        started.setSnapshotThrottle(throttle);
        if (!started.init(uri, copierOptions)) {
            log.warn("no snapshot can be copied from {}", uri);
            return null;
        }
        copier = started;
        started.start();
        return started;
    }

    /** Closing it gives the snapshot its name and deletes the former one, unless it has an error. */
    private final class Arrival extends LocalSnapshotWriter {

        private final LocalSnapshotCopier owner;

        private Arrival(String path, LocalSnapshotCopier owner) {
            super(path, VerifiedSnapshots.this, options);
            this.owner = owner;
        }

        @Override
        public void close(boolean keepDataOnError) throws IOException {
            if (isOk()) {
                try {
                    StoredSnapshot arrived = StoredSnapshot.at(Path.of(getPath()));
                    arrived.verify(machine, bytes -> { });
                    admission.check(arrived);
                    // The library syncs the files, but not their names in a subdirectory.
                    DurableFiles.sync(arrived.state());
                } catch (IOException | RuntimeException e) {
                    log.warn("a snapshot that has arrived is not used: {}", e.toString());
                    setError(RaftError.EINVAL, "%s", e.getMessage());
                }
            }
            try {
                super.close(keepDataOnError);
            } finally {
                // Else the library would load the former snapshot under the new description. EIO would stop the replica.
                if (owner.isOk() && (!isOk() || getLastSnapshotIndex() != getSnapshotIndex())) {
                    owner.setError(RaftError.EINVAL, "%s", isOk() ? "it could not be stored" : getErrorMsg());
                }
            }
        }
    }
}
