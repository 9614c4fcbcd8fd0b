package io.lazuli.servlet.session;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.session.AbstractSessionManager;
import org.eclipse.jetty.session.DefaultSessionCache;
import org.eclipse.jetty.session.ManagedSession;
import org.eclipse.jetty.session.NullSessionDataStore;
import org.eclipse.jetty.session.SessionData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sessions of {@code sessions = stored}. To Jetty this is a cache in memory with no store behind it, because Jetty only logs
 * the failures of a store: it would answer a request whose changes are lost, and replace a session that it cannot load.
 * {@link SessionGate} fills the cache before Jetty looks into it, and has it written before an answer leaves.
 */
public final class StoredSessions extends DefaultSessionCache {

    private static final Logger LOG = LoggerFactory.getLogger(StoredSessions.class);
    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(5);
    /** Then only the storage has a session. */
    private static final Duration MAX_IDLE_IN_MEMORY = Duration.ofHours(1);
    /** Younger blobs are not read by a sweep if sessions never expire by default. */
    private static final Duration AGE_WITHOUT_TIMEOUT = Duration.ofDays(1);

    private final AbstractSessionManager manager;
    private final ConcurrentMap<String, ManagedSession> held;
    private final SessionBlobs blobs;
    private final AttributeCodec codec = new AttributeCodec();
    private final ScheduledExecutorService sweeper =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("session-sweeper").factory());

    /**
     * @param variables of the process
     * @param folder {@code CONTAINER/ROLE}
     */
    public StoredSessions(AbstractSessionManager manager, Map<String, String> variables, String folder) {
        this(manager, new ConcurrentHashMap<>(), new SessionBlobs(variables, folder));
    }

    private StoredSessions(AbstractSessionManager manager, ConcurrentMap<String, ManagedSession> held, SessionBlobs blobs) {
        super(manager, held);
        this.manager = manager;
        this.held = held;
        this.blobs = blobs;
        setSessionDataStore(new NullSessionDataStore());
    }

    /**
     * Takes over the manager's sessions. The result belongs between the context and the manager.
     *
     * @param sessionOf gives the session that a request has now, or null
     */
    public Handler.Singleton install(Function<Request, ManagedSession> sessionOf) {
        manager.setSessionCache(this);
        return new SessionGate(manager, this, sessionOf);
    }

    @Override
    protected void doStart() throws Exception {
        super.doStart();
        // The first sweep also loads the classes of the client, which a request would else wait for.
        var unused = sweeper.scheduleWithFixedDelay(this::sweep, 0, SWEEP_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    protected void doStop() throws Exception {
        sweeper.shutdownNow();
        super.doStop();
        blobs.close();
    }

    @Override
    public StoredSession newSession(SessionData data) {
        return new StoredSession(manager, data, blobs, codec);
    }

    /** Makes the cache agree with the storage about this id. */
    Optional<StoredSession> load(String id) throws IOException {
        while (true) {
            if (held.get(id) instanceof StoredSession known) {
                if (known.refresh()) {
                    return Optional.of(known);
                }
                evict(known);
                return Optional.empty();
            }
            Optional<StoredSession> read = blobs.read(blobs.nameOf(id), Optional.empty()).flatMap(this::restore);
            if (read.isEmpty() || doPutIfAbsent(id, read.get()) == null) {
                read.ifPresent(this::activate);
                return read;
            }
        }
    }

    /** A blob that cannot be read stays, because the other version of an update may be able to. */
    private Optional<StoredSession> restore(SessionBlobs.Found found) {
        try {
            SessionRecord record = SessionRecord.decode(found.bytes().orElseThrow());
            long createdMillis = record.createdMillis();
            SessionData data = getSessionDataStore()
                    .newSessionData(record.id(), createdMillis, createdMillis, createdMillis, record.maxInactiveMillis());
            data.setLastSaved(createdMillis);
            StoredSession session = newSession(data);
            session.adopt(record, found, Set.of());
            session.setExtendedId(record.id());
            session.setResident(true);
            return Optional.of(session);
        } catch (UnreadableSessionException e) {
            codec.warnOnce(textOfLoss(e));
            return Optional.empty();
        }
    }

    private void activate(StoredSession session) {
        try {
            session.onSessionActivation();
        } catch (RuntimeException e) {
            LOG.warn("an attribute has failed in sessionDidActivate", e);
        }
    }

    static String textOfLoss(UnreadableSessionException cause) {
        return "a stored session is replaced by a new one, because " + cause.getMessage();
    }

    /** The next request reads the session from the storage. Requests under way keep their object. */
    void evict(ManagedSession session) {
        held.remove(session.getId(), session);
    }

    /** Stores what a request has changed after its answer. */
    @Override
    public void release(ManagedSession session) throws Exception {
        if (session.isInvalidOrInvalidating()) {
            return;
        }
        try {
            ((StoredSession) session).saveAndRenew();
        } catch (StoredSession.TooLargeException e) {
            LOG.warn("{}", e.getMessage());
            evict(session);
        } catch (IOException e) {
            LOG.warn("a session is stored only with its next request: {}", e.toString());
        } finally {
            // The inherited method would put an evicted session back.
            session.release();
        }
    }

    /** Also for a session that ends outside of its own requests. */
    @Override
    public ManagedSession delete(String id) throws Exception {
        ManagedSession deleted = super.delete(id);
        if (deleted instanceof StoredSession session) {
            session.markInvalidated();
            try {
                session.save();
            } catch (IOException e) {
                LOG.warn("a session that has ended is still stored: {}", e.toString());
            }
        }
        return deleted;
    }

    /** What has expired here may be in use elsewhere. Only {@link #sweep} knows. */
    @Override
    public Set<String> checkExpiration(Set<String> candidates) {
        return Set.of();
    }

    /** Deletes the expired sessions of the role, whichever instance has made them, and frees memory. */
    void sweep() {
        manager.getContext().run(() -> {
            int timeoutSeconds = manager.getMaxInactiveInterval();
            try {
                held.values().removeIf(session -> ((StoredSession) session).isUnusedFor(MAX_IDLE_IN_MEMORY));
                blobs.forEachOlderThan(
                        timeoutSeconds > 0 ? Duration.ofSeconds(timeoutSeconds) : AGE_WITHOUT_TIMEOUT, this::expire);
            } catch (IOException | RuntimeException e) {
                if (!sweeper.isShutdown()) {
                    LOG.warn("expired sessions stay until the next sweep: {}", e.toString());
                }
            }
        });
    }

    /** The instance that deletes the blob tells the application's listeners. */
    private void expire(String name) throws IOException {
        Optional<SessionBlobs.Found> found = blobs.read(name, Optional.empty());
        if (found.isEmpty()) {
            return;
        }
        SessionRecord record;
        try {
            record = SessionRecord.decode(found.get().bytes().orElseThrow());
        } catch (UnreadableSessionException e) {
            codec.warnOnce("a blob among the sessions is left alone, because " + e.getMessage());
            return;
        }
        long timeoutMillis = record.maxInactiveMillis();
        boolean inUse = held.get(record.id()) instanceof StoredSession here && here.getRequests() > 0;
        boolean expired = timeoutMillis > 0
                && found.get().ageMillis() > timeoutMillis + StoredSession.renewalMillis(timeoutMillis);
        if (expired && !inUse && blobs.delete(name, Optional.of(found.get().etag()))) {
            held.remove(record.id());
            restore(found.get()).ifPresent(ManagedSession::invalidate);
        }
    }
}
