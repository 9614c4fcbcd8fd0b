package io.lazuli.database.engine;

import io.lazuli.database.model.CancelledWaits;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds cancelled waits in a server's log. A backend writes its warning there before it answers its client. So the log is read
 * far enough once a marker has come through that was written after the answer. Users can forge the warning, which only makes
 * answers wait. They cannot guess a marker.
 */
final class LoggedWaits implements CancelledWaits {

    private static final Logger LOG = LoggerFactory.getLogger(LoggedWaits.class);
    private static final String WARNING = "canceling wait for synchronous replication";
    /** Long lines of two backends can interleave, so a warning may stand anywhere, and may lack its start. */
    private static final Pattern OF_BACKEND = Pattern.compile("(?:\\[(\\d{1,9})] WARNING:  )?" + WARNING);
    private static final String MARKER = "lazuli marker ";
    private static final int MAX_BACKENDS = 4_096;
    private static final int ANY_BACKEND = 0;

    private record Marker(String text, CountDownLatch seen) {}

    private final Postmaster postmaster;
    /** The count at the last warning of each backend. Guarded by this. */
    private final Map<Integer, Long> countsByPid = new HashMap<>();
    private final Lock marking = new ReentrantLock(true);
    private final AtomicLong begunMarkers = new AtomicLong();
    private volatile Marker marker = new Marker(MARKER, new CountDownLatch(0));
    private long count;
    /** Guarded by {@link #marking}. */
    private long lastSeenMarker;
    private volatile AdminSession session;

    LoggedWaits(Postmaster postmaster) {
        this.postmaster = postmaster;
    }

    /** Returns whether the text is only a marker, which the log does not need. */
    boolean scan(String text) {
        if (text.contains(WARNING)) {
            for (Matcher found = OF_BACKEND.matcher(text); found.find(); ) {
                note(found.group(1) == null ? ANY_BACKEND : Integer.parseInt(found.group(1)));
            }
        }
        Marker awaited = marker;
        if (text.contains(awaited.text())) {
            awaited.seen().countDown();
            return text.endsWith("] LOG:  " + awaited.text());
        }
        return false;
    }

    private synchronized void note(int pid) {
        countsByPid.put(countsByPid.size() < MAX_BACKENDS ? pid : ANY_BACKEND, ++count);
    }

    @Override
    public synchronized long count() {
        return count;
    }

    @Override
    public synchronized void forgetUpTo(long replicated) {
        countsByPid.values().removeIf(at -> at <= replicated);
    }

    @Override
    public boolean mayInclude(int backendPid) {
        try {
            readToEnd();
        } catch (IOException e) {
            LOG.debug("the log of a server cannot be read to its end", e);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
        synchronized (this) {
            return countsByPid.containsKey(backendPid) || countsByPid.containsKey(ANY_BACKEND);
        }
    }

    /** One marker serves all callers that have come before it began. */
    private void readToEnd() throws IOException, InterruptedException {
        long earlier = begunMarkers.get();
        if (!marking.tryLock(AdminSession.QUICK.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new IOException("an earlier marker has not come through");
        }
        try {
            if (lastSeenMarker <= earlier) {
                long number = begunMarkers.incrementAndGet();
                Marker next = new Marker(MARKER + UUID.randomUUID(), new CountDownLatch(1));
                marker = next;
                session().exists("do $$ begin raise log '" + next.text() + "'; end $$");
                if (!next.seen().await(AdminSession.QUICK.toMillis(), TimeUnit.MILLISECONDS)) {
                    throw new IOException("a marker has not come through");
                }
                lastSeenMarker = number;
            }
        } finally {
            marking.unlock();
        }
    }

    private AdminSession session() throws IOException, InterruptedException {
        if (session == null || session.isClosed()) {
            session = postmaster.connect("postgres");
            session.exists("set log_error_verbosity = terse");
        }
        return session;
    }

    /** Any thread. The next call connects again. */
    void close() {
        AdminSession present = session;
        if (present != null) {
            present.close();
        }
    }
}
