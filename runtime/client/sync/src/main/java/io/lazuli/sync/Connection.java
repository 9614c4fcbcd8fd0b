package io.lazuli.sync;

import io.lazuli.sync.Records.Fact;
import io.lazuli.sync.RemoteException.Reason;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Feeds the {@link RemoteView} from the cloud, and knows whether the cloud answers. */
final class Connection {

    private static final Duration LONG_POLL = Duration.ofSeconds(50);
    /** Between two polls, so that a stream of writes is read in pages. */
    private static final long POLL_PAUSE_MILLIS = 20;

    private final Remote remote;
    private final RemoteView view;
    private final Records records;
    private final Mailbox mailbox;
    private final SyncReporter reporter;
    private final SyncTiming timing;
    private final boolean once;
    private int failures;
    private long awaySince;
    private long pausedUntil;
    private boolean polling;
    private long nextPoll;
    private boolean behind;
    private boolean ended;

    Connection(Remote remote, RemoteView view, Records records, Mailbox mailbox, SyncReporter reporter, SyncTiming timing,
            boolean once) {
        this.remote = remote;
        this.view = view;
        this.records = records;
        this.mailbox = mailbox;
        this.reporter = reporter;
        this.timing = timing;
        this.once = once;
    }

    /** Brings the view up to date, with a listing if it has no cursor that works. */
    void open() throws IOException, RemoteException {
        if (view.cursor().isPresent()) {
            try {
                catchUp(name -> {});
                return;
            } catch (RemoteException e) {
                if (e.reason() != Reason.CURSOR_EXPIRED) {
                    throw e;
                }
                reporter.notice("The folder has been away for longer than changes are kept, so the container is listed anew.");
            }
        }
        view.forget();
        String cursor = call(remote::cursor);
        Optional<String> marker = Optional.empty();
        do {
            Optional<String> from = marker;
            Remote.Listing page = call(() -> remote.list(from));
            page.items().forEach(records::setRemote);
            marker = page.next();
        } while (marker.isPresent());
        view.listed(cursor);
        catchUp(name -> {});
    }

    /** Reads the changes to their end. */
    void catchUp(Consumer<String> changed) throws IOException, RemoteException {
        do {
            String cursor = view.cursor().orElseThrow();
            // Nothing is being written, so all own writes lie before this request.
            apply(call(() -> remote.changes(cursor, Duration.ZERO)), SyncTiming.now() + 1, changed);
        } while (behind);
    }

    /** Keeps one request for changes under way. Returns when it wants to be called again. */
    long poll(long now, Consumer<String> changed) {
        long due = Math.max(nextPoll, pausedUntil);
        if (polling || now < due) {
            return polling ? SyncQueue.NEVER : due;
        }
        polling = true;
        String cursor = view.cursor().orElseThrow();
        // After a failure a quick answer shows that the cloud is back.
        Duration wait = failures > 0 || behind ? Duration.ZERO : LONG_POLL;
        mailbox.start(() -> remote.changes(cursor, wait), result -> {
            if (ended) {
                return;
            }
            polling = false;
            try {
                Remote.Changes changes = result.run();
                answered();
                apply(changes, now, changed);
                nextPoll = behind ? 0 : SyncTiming.now() + POLL_PAUSE_MILLIS;
            } catch (RemoteException e) {
                failed(e);
            }
        });
        return SyncQueue.NEVER;
    }

    /** The answer of a poll that is still under way is dropped. */
    void end() {
        ended = true;
    }

    private void apply(Remote.Changes changes, long asked, Consumer<String> changed) {
        view.apply(changes, asked, changed);
        behind = changes.more();
    }

    /** Whether the cloud answers, and is not known to have further changes. */
    boolean isCurrent() {
        return failures == 0 && !behind;
    }

    /** No request is made before this time. */
    long pausedUntil() {
        return pausedUntil;
    }

    <T> T call(Mailbox.Task<T> request) throws IOException, RemoteException {
        while (true) {
            try {
                T result = mailbox.await(request);
                answered();
                return result;
            } catch (RemoteException e) {
                failed(e);
            }
            while (SyncTiming.now() < pausedUntil) {
                mailbox.checkStop();
                mailbox.read(pausedUntil);
            }
        }
    }

    void answered() {
        if (failures > 0) {
            reporter.notice("The cloud answers again.");
            records.unset(Fact.UNREACHABLE);
            failures = 0;
            pausedUntil = 0;
        }
    }

    /** Returns if it is worth trying again later. */
    void failed(RemoteException failure) throws RemoteException {
        if (failure.reason() == Reason.OTHER_HISTORY) {
            throw view.otherHistory("The cloud says: " + failure.getMessage() + ".");
        }
        long now = SyncTiming.now();
        if (failure.reason() != Reason.UNREACHABLE
                || (once && failures > 0 && now - awaySince > timing.connectTimeout().toMillis())) {
            throw failure;
        }
        if (failures == 0) {
            awaySince = now;
            reporter.notice("The cloud does not answer, and is tried again: " + failure.getMessage());
            records.set(Fact.UNREACHABLE, String.valueOf(failure.getMessage()));
        }
        if (now >= pausedUntil) {
            pausedUntil = now + timing.retry().delayMillis(++failures);
        }
    }
}
