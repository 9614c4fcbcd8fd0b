package io.lazuli.storage.webdav;

import static io.lazuli.kernel.Blocking.await;

import io.lazuli.kernel.Clock;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobLimits;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.LeaseState;
import io.lazuli.storage.store.RowOp;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Grants and ends locks, with the leases that they hold. A lease lasts for ever, and its row is written before it and deleted
 * after it. So any node can finish what another has begun. All methods block.
 */
final class Locks {

    static final int MAX_PER_ACCOUNT = 5_000;
    /** A list repeats them for each member that they cover. */
    static final int MAX_OVERLAPPING = 64;

    /** How soon a node learns of the locks that others have granted. */
    private static final long SURVEY_INTERVAL_MILLIS = 30_000;
    private static final Logger LOG = LoggerFactory.getLogger(Locks.class);

    private final LockRows rows;
    private final Drive drive;
    private final Clock clock;
    private final AtomicLong nextSurveyMillis;
    private volatile int surveyed;

    Locks(LockRows rows, Drive drive, Clock clock) {
        this.rows = rows;
        this.drive = drive;
        this.clock = clock;
        this.nextSurveyMillis = new AtomicLong(clock.epochMillis() + SURVEY_INTERVAL_MILLIS);
    }

    /** Those that count now in the path's container. */
    List<DavLock> of(DavPath path) {
        List<DavLock> stored = path.isAboveContainers() ? List.of() : rows.read(path);
        return stored.isEmpty() ? stored
                : drive.container(path).map(container -> alive(stored, container.number())).orElse(List.of());
    }

    private List<DavLock> alive(List<DavLock> stored, long containerNumber) {
        long nowMillis = clock.epochMillis();
        return stored.stream().filter(lock -> lock.containerNumber() == containerNumber && lock.isAlive(nowMillis)).toList();
    }

    /** Stores the lock. {@link #secure} must follow. */
    void grant(DavLock wanted) {
        rows.change(DavPath.ROOT.child(wanted.path().account()), stored -> {
            List<DavLock> overlapping = alive(stored, wanted.containerNumber()).stream().filter(wanted::overlaps).toList();
            for (DavLock other : overlapping) {
                if (other.exclusive() || wanted.exclusive()) {
                    throw other.refusal("no-conflicting-lock");
                }
            }
            if (stored.size() >= MAX_PER_ACCOUNT || overlapping.size() >= MAX_OVERLAPPING) {
                throw new DavException(507, "An account has at most " + MAX_PER_ACCOUNT + " locks, and a file or folder "
                        + MAX_OVERLAPPING + ".");
            }
            return List.of(new RowOp.Put(wanted.key(), wanted.value()));
        });
        nextSurveyMillis.accumulateAndGet(wanted.endMillis(), Math::min);
    }

    /** Takes the lease of a stored lock, unless it has it or needs none. Refuses if a foreign lease is in the way. */
    void secure(DavLock lock) {
        Optional<BlobState> blob = lock.folder() ? Optional.empty() : await(drive.find(lock.path()));
        if (blob.isEmpty() || leaseFor(lock.path(), blob.get(), List.of(lock)) != null || !lock.holdsLease()) {
            return;
        }
        lease(lock.path(), new BlobCommand.Lease(lock.path().name(), BlobCommand.LeaseAction.ACQUIRE, lock.id(),
                BlobLimits.INFINITE_LEASE_SECONDS, null, BlobConditions.NONE));
        // The lock may have ended meanwhile. Then nobody else would release the lease.
        if (!isAlive(lock.path(), lock.id())) {
            release(lock.path(), lock.id());
            throw new DavException(409, "The lock has ended.");
        }
    }

    DavLock refresh(DavLock lock, long endMillis) {
        DavLock longer = lock.endingAt(endMillis);
        if (!rewrite(longer, stored -> stored.isAlive(clock.epochMillis()))) {
            throw DavException.conditionFailed();
        }
        nextSurveyMillis.accumulateAndGet(endMillis, Math::min);
        secure(longer);
        return longer;
    }

    void end(DavLock lock) {
        end(lock, stored -> true);
    }

    /** The row says first that the lock is over, so that no refresh can save it once its lease is gone. */
    private void end(DavLock lock, Predicate<DavLock> stillDue) {
        if (lock.holdsLease()) {
            if (!rewrite(lock.endingAt(0), stillDue)) {
                return;
            }
            release(lock.path(), lock.id());
        }
        rows.change(lock.path(), stored -> has(stored, lock, stillDue) ? List.of(new RowOp.Delete(lock.key())) : List.of());
    }

    private boolean rewrite(DavLock lock, Predicate<DavLock> wanted) {
        return rows.change(
                lock.path(), stored -> has(stored, lock, wanted) ? List.of(new RowOp.Put(lock.key(), lock.value())) : List.of());
    }

    private static boolean has(List<DavLock> stored, DavLock lock, Predicate<DavLock> wanted) {
        return stored.stream().anyMatch(one -> one.id().equals(lock.id()) && wanted.test(one));
    }

    /**
     * The id with which a blob can be written; null if it needs none. The lease of a lock that is over is released here.
     *
     * @param held the locks that the writer has shown to be its own
     * @throws DavException 423 if somebody else holds the lease
     */
    String leaseFor(DavPath container, BlobState blob, List<DavLock> held) {
        LeaseState lease = blob.lease();
        LeaseState.Phase phase = lease.phase(clock.epochMillis());
        if (phase != LeaseState.Phase.LEASED && phase != LeaseState.Phase.BREAKING) {
            return null;
        }
        if (held.stream().anyMatch(lock -> lock.id().equals(lease.id()))) {
            return lease.id();
        }
        // The rows are read after the lease was seen. So a lease without a living row is really left over.
        if (!lease.isOfLock() || isAlive(container, lease.id())) {
            throw DavException.leased();
        }
        release(container.withName(blob.name()), lease.id());
        return null;
    }

    private boolean isAlive(DavPath container, String id) {
        return of(container).stream().anyMatch(lock -> lock.id().equals(id));
    }

    private void release(DavPath path, String id) {
        try {
            lease(path, new BlobCommand.Lease(path.name(), BlobCommand.LeaseAction.RELEASE, null, null, null,
                    new BlobConditions(null, null, null, null, null, id)));
        } catch (StorageException failure) {
            Drive.ignore(failure, StorageErrorCode.LEASE_ID_MISMATCH_WITH_LEASE_OPERATION, StorageErrorCode.BLOB_NOT_FOUND,
                    StorageErrorCode.CONTAINER_NOT_FOUND);
        }
    }

    private void lease(DavPath path, BlobCommand.Lease command) {
        await(drive.blobs().changeUnmetered(path.account(), path.container(), command));
    }

    /** Ends the locks whose time is over. It reads nothing until one is due, or it is time to look for new ones. */
    void expire() {
        long nowMillis = clock.epochMillis();
        long waitMillis = nextSurveyMillis.get() - nowMillis;
        if (waitMillis > 0 && waitMillis <= SURVEY_INTERVAL_MILLIS || !rows.isUsable()) {
            return;
        }
        nextSurveyMillis.set(nowMillis + SURVEY_INTERVAL_MILLIS);
        surveyed = rows.accounts().stream().mapToInt(account -> expire(account, nowMillis)).sum();
    }

    /** Returns how many live on. */
    private int expire(String account, long nowMillis) {
        AtomicInteger living = new AtomicInteger();
        attempt(account, () -> rows.read(DavPath.ROOT.child(account)).forEach(lock -> {
            if (lock.isAlive(nowMillis)) {
                living.incrementAndGet();
                nextSurveyMillis.accumulateAndGet(lock.endMillis(), Math::min);
            } else {
                attempt(account, () -> end(lock, stored -> !stored.isAlive(clock.epochMillis())));
            }
        }));
        return living.get();
    }

    /** An account or container that does not answer must not keep the locks of others. */
    private static void attempt(String account, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException failure) {
            if (Thread.currentThread().isInterrupted()) {
                throw failure;
            }
            LOG.info("expired locks of the account {} stay until the next try: {}", account, failure.toString());
        }
    }

    /** How many locks the cloud had at the last look. */
    int count() {
        return surveyed;
    }
}
