package io.lazuli.servlet.session;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.eclipse.jetty.session.ManagedSession;
import org.eclipse.jetty.session.SessionData;
import org.eclipse.jetty.session.SessionManager;

/**
 * A session in memory that follows its blob. Several instances may hold the same one. Each writes only the attributes that it
 * has changed, and only over the version that it knows. Blocks; any thread that has the application's class loader.
 */
final class StoredSession extends ManagedSession {

    private static final int MAX_CONFLICTS = 50;
    private static final long MAX_RENEWAL_MILLIS = 60_000;
    private static final int RENEWALS_PER_TIMEOUT = 10;

    /** The session is not stored, and no later try can store it. */
    static final class TooLargeException extends IOException {

        TooLargeException(String message) {
            super(message);
        }
    }

    private final SessionBlobs blobs;
    private final AttributeCodec codec;
    /** Not the session's own lock, which the application takes while it may hold the monitor of an attribute. */
    private final ReentrantLock syncing = new ReentrantLock();

    /** The blob's content as of {@link #etag}. */
    private SessionRecord stored;
    /** Empty until the first write. */
    private Optional<String> etag = Optional.empty();
    /** By this machine's clock. */
    private long writtenMillis;
    /** What the objects here gave when they last agreed with the blob. Equal objects may give other bytes elsewhere. */
    private Map<String, byte[]> agreed = new HashMap<>();
    /** The blob of an id that was changed, until it is deleted. */
    private Optional<String> formerId = Optional.empty();
    /** It has ended, here or elsewhere, or its blob cannot be read here. Nothing more is written. */
    private boolean detached;
    private volatile boolean invalidated;
    private volatile long requestedNanos = System.nanoTime();

    StoredSession(SessionManager manager, SessionData data, SessionBlobs blobs, AttributeCodec codec) {
        super(manager, data);
        this.blobs = blobs;
        this.codec = codec;
        this.stored = new SessionRecord(data.getId(), data.getCreated(), data.getMaxInactiveMs(), Map.of());
    }

    /** A use is written only if the last write is longer ago than this. So a session expires that much later. */
    static long renewalMillis(long maxInactiveMillis) {
        return maxInactiveMillis <= 0 ? 0 : Math.min(MAX_RENEWAL_MILLIS, maxInactiveMillis / RENEWALS_PER_TIMEOUT);
    }

    /** No timer. The sweep ends sessions, and a timer would keep an evicted one in memory until it expires. */
    @Override
    public long calculateInactivityTimeout(long now) {
        return -1;
    }

    /** Takes over what other instances have written. Returns false if the session exists no more. */
    boolean refresh() throws IOException {
        requestedNanos = System.nanoTime();
        acquire();
        try {
            if (!detached && etag.isPresent()) {
                read(Set.of());
            }
            return !detached;
        } finally {
            syncing.unlock();
        }
    }

    /** Whether no request of this instance has wanted it for so long. */
    boolean isUnusedFor(Duration time) {
        return getRequests() <= 0 && System.nanoTime() - requestedNanos > time.toNanos();
    }

    /** The next {@link #save} deletes the blob. */
    void markInvalidated() {
        invalidated = true;
    }

    /** Returns when the storage has all changes, among them a new id and the end of the session. */
    void save() throws IOException {
        save(false);
    }

    /** Also writes a session that has not changed, if it would else expire too early. */
    void saveAndRenew() throws IOException {
        save(true);
    }

    private void save(boolean renew) throws IOException {
        acquire();
        try {
            if (!detached && (invalidated || isInvalidOrInvalidating())) {
                blobs.delete(blobs.nameOf(stored.id()), Optional.empty());
                detached = true;
            }
            String id = getId();
            if (!detached && !id.equals(stored.id())) {
                formerId = formerId.or(() -> Optional.of(stored.id()));
                stored = new SessionRecord(id, stored.createdMillis(), stored.maxInactiveMillis(), stored.attributes());
                etag = Optional.empty();
            }
            for (int conflicts = 0; !detached && !tryWrite(renew); conflicts++) {
                if (conflicts == MAX_CONFLICTS) {
                    throw new IOException("other instances keep changing the session");
                }
            }
            if (formerId.isPresent()) {
                blobs.delete(blobs.nameOf(formerId.get()), Optional.empty());
                formerId = Optional.empty();
            }
        } finally {
            syncing.unlock();
        }
    }

    /** Compares bytes, because applications change an attribute without setting it again. Returns false after a conflict. */
    private boolean tryWrite(boolean renew) throws IOException {
        Map<String, byte[]> current = new HashMap<>();
        _sessionData.getAllAttributes().forEach((name, value) ->
                codec.encode(name, value, Optional.ofNullable(agreed.get(name))).ifPresent(bytes -> current.put(name, bytes)));
        Set<String> changed = differences(agreed, current);
        long maxInactiveMillis = _sessionData.getMaxInactiveMs();
        long nowMillis = System.currentTimeMillis();
        boolean due = renew && maxInactiveMillis > 0 && Math.abs(nowMillis - writtenMillis) > renewalMillis(maxInactiveMillis);
        if (changed.isEmpty() && etag.isPresent() && maxInactiveMillis == stored.maxInactiveMillis() && !due) {
            return true;
        }
        Map<String, byte[]> attributes = new HashMap<>(stored.attributes());
        changed.forEach(name -> attributes.compute(name, (key, old) -> current.get(name)));
        SessionRecord next = new SessionRecord(stored.id(), stored.createdMillis(), maxInactiveMillis, attributes);
        Optional<String> written = blobs.write(blobs.nameOf(next.id()), bounded(next), etag);
        if (written.isEmpty()) {
            read(changed);
            return false;
        }
        stored = next;
        etag = written;
        writtenMillis = nowMillis;
        agreed = current;
        return true;
    }

    private static byte[] bounded(SessionRecord record) throws IOException {
        byte[] bytes = record.encode();
        if (bytes.length > SessionBlobs.MAX_SESSION_BYTES) {
            String largest = record.attributes().entrySet().stream()
                    .max(Comparator.comparingInt(attribute -> attribute.getValue().length)).orElseThrow().getKey();
            throw new TooLargeException("a session has " + bytes.length + " bytes, more than "
                    + (SessionBlobs.MAX_SESSION_BYTES >> 20) + " MiB; its largest attribute is '" + largest + "'");
        }
        return bytes;
    }

    private void read(Set<String> kept) throws IOException {
        Optional<SessionBlobs.Found> found = blobs.read(blobs.nameOf(stored.id()), etag);
        if (found.isEmpty() && etag.isEmpty()) {
            throw new IOException("the storage has refused a new session");
        }
        try {
            if (found.isEmpty()) {
                detached = true;
            } else if (found.get().bytes().isPresent()) {
                adopt(SessionRecord.decode(found.get().bytes().get()), found.get(), kept);
            } else {
                _sessionData.setExpiry(Math.max(_sessionData.getExpiry(), storedExpiryMillis()));
            }
        } catch (UnreadableSessionException e) {
            detached = true;
            codec.warnOnce(StoredSessions.textOfLoss(e));
        }
    }

    /** @param kept the attributes whose values here win */
    void adopt(SessionRecord theirs, SessionBlobs.Found found, Set<String> kept) throws UnreadableSessionException {
        Set<String> changed = differences(stored.attributes(), theirs.attributes());
        changed.removeAll(kept);
        Map<String, Object> values = new HashMap<>();
        for (String name : changed) {
            values.put(name, theirs.attributes().containsKey(name) ? codec.decode(name, theirs.attributes().get(name)) : null);
        }
        values.forEach((name, value) -> {
            agreed.remove(name);
            if (value != null) {
                codec.encode(name, value, Optional.empty()).ifPresent(bytes -> agreed.put(name, bytes));
            }
            _sessionData.setAttribute(name, value);
        });
        if (theirs.maxInactiveMillis() != stored.maxInactiveMillis()) {
            _sessionData.setMaxInactiveMs(theirs.maxInactiveMillis());
        }
        stored = theirs;
        etag = Optional.of(found.etag());
        writtenMillis = System.currentTimeMillis() - found.ageMillis();
        _sessionData.setAccessed(writtenMillis);
        _sessionData.setExpiry(storedExpiryMillis());
    }

    private long storedExpiryMillis() {
        return _sessionData.calcExpiry(writtenMillis + renewalMillis(stored.maxInactiveMillis()));
    }

    private static Set<String> differences(Map<String, byte[]> before, Map<String, byte[]> after) {
        Set<String> names = new HashSet<>(before.keySet());
        names.addAll(after.keySet());
        names.removeIf(name -> Arrays.equals(before.get(name), after.get(name)));
        return names;
    }

    private void acquire() throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            if (!syncing.tryLock(SessionBlobs.PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("other requests of the session wait for the storage");
            }
        } catch (InterruptedException e) {
            interrupted = true;
            throw new InterruptedIOException("the request was interrupted");
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
