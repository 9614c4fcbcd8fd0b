package io.lazuli.sync;

import io.lazuli.sync.Records.Fact;
import io.lazuli.sync.SyncQueue.Lane;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** One run over a locked folder: the loop of the thread that decides, and its commits. */
final class Run implements Dispatcher.Folder {

    private static final System.Logger LOG = System.getLogger(Run.class.getName());
    private static final long COMMIT_MILLIS = 250;
    /** Some writes cause no event: those through mapped memory, and those of other machines on a network drive. */
    private static final long RESCAN_MILLIS = 3_600_000;
    /** Without events, scans take at most a twentieth of the time. */
    private static final long MIN_POLL_MILLIS = 2_000;
    private static final int POLL_FACTOR = 20;
    /** Between two looks at replaced files that a program keeps open. */
    private static final long OPEN_FILES_MILLIS = 30_000;

    private final StateFolder state;
    private final Database database;
    private final SyncOptions options;
    private final SyncReporter reporter;
    private final SyncTiming timing;
    private final boolean once;
    private final Records records;
    private final SyncQueue queue;
    private final LocalFolder folder;
    private final LocalWriter writer;
    private final Mailbox mailbox;
    private final RemoteView view;
    private final Connection connection;
    private final MountPoints mounts;
    private final DeletionGuard guard;
    private final Planner planner;
    private final Transfers transfers;
    private final Dispatcher dispatcher;
    private final Watcher watcher;
    private final Scanner scanner;
    /** Folders whose entries must be on the disk before the next commit. */
    private final Set<String> unsynced = new HashSet<>();
    private long committedAt;
    private long scannedAt;
    /** When all files with a weak fingerprint were last read. */
    private long examinedAt;
    private long scanMillis;
    /** When the patterns have stayed the same for long enough to drop the earlier ones. */
    private long relaxAt = SyncQueue.NEVER;
    private long sweepAt = SyncQueue.NEVER;
    private boolean sweeping;
    private boolean idle;
    /** Whether a conflict copy was made. A single run has no watcher that would find it. */
    private boolean rescued;

    Run(StateFolder state, Database database, SyncOptions options, Remote remote, SyncReporter reporter, SyncTiming timing,
            CompletableFuture<Void> stop, boolean once) throws IOException {
        this.state = state;
        this.database = database;
        this.options = options;
        this.reporter = reporter;
        this.timing = timing;
        this.once = once;
        records = new Records(database);
        queue = new SyncQueue(database);
        mailbox = new Mailbox(stop);
        folder = new LocalFolder(state.root(), FolderTraits.probe(state.root(), records));
        writer = new LocalWriter(state, folder, records, options.device(), timing, event -> mailbox.post(() -> {
            rescued |= event.kind() == SyncEvent.Kind.CONFLICT;
            reporter.tell(event);
        }));
        view = new RemoteView(database);
        connection = new Connection(remote, view, records, mailbox, reporter, timing, once);
        mounts = new MountPoints(folder, database);
        guard = new DeletionGuard(database, mounts, options, once ? 0 : timing.quiet().toMillis());
        planner = new Planner(folder, database, guard, options.direction(), timing, once);
        transfers = new Transfers(remote, state, folder, writer, records, options.direction(), mailbox.threads());
        RenamePlanner renames = new RenamePlanner(folder, database, planner, guard, options.direction(), timing);
        dispatcher = new Dispatcher(new Dispatcher.Parts(records, queue, planner, renames, view, connection, mailbox, reporter),
                transfers, remote, timing, once, this);
        watcher = new Watcher(state.root(), mailbox::wake, reporter::notice);
        scanner = new Scanner(folder, database, planner, mounts, prefix -> {
            mailbox.checkStop();
            if (!once) {
                watcher.watch(prefix);
            }
        });
    }

    /** Whatever ends it, what was finished is committed, unless the folder is gone or its state has failed. */
    void run() throws IOException, RemoteException {
        try (watcher) {
            try {
                open();
                loop();
            } catch (Stopped | RemoteException e) {
                close();
                throw e;
            } catch (IOException | RuntimeException e) {
                checkFolder();
                throw e;
            }
            close();
        } finally {
            mailbox.end();
        }
    }

    private void open() throws IOException, RemoteException {
        queue.restart();
        sweepAt = writer.sweep(Duration.ZERO) ? SyncTiming.now() + OPEN_FILES_MILLIS : SyncQueue.NEVER;
        connection.open();
        if (options.direction() != Direction.DOWN) {
            try {
                connection.call(transfers::writable);
            } catch (RemoteException e) {
                if (e.reason() != RemoteException.Reason.REFUSED) {
                    throw e;
                }
                reporter.notice("The container cannot be made to keep versions, so nothing is written to it: " + e.getMessage());
            }
        }
        if (!once) {
            watcher.start();
        }
        scan(Set.of(""), true);
        checkMounts();
        guard.askAgain();
    }

    private void loop() throws IOException, RemoteException {
        while (true) {
            mailbox.checkStop();
            checkFolder();
            if (!once) {
                scanIfDue();
                scan(watcher.take(), true);
            }
            checkMounts();
            long now = SyncTiming.now();
            long next = SyncQueue.NEVER;
            if (!dispatcher.isBusy(Lane.SMALL, now) && connection.isCurrent()) {
                judgeDeletions(now);
                next = guard.due();
            }
            next = Math.min(next, dispatcher.dispatch(now));
            if (once && !dispatcher.isRunning() && next > SyncTiming.now()) {
                if (finishOnce(next)) {
                    return;
                }
                continue;
            }
            if (!once) {
                next = Math.min(Math.min(next, connection.poll(now, this::changed)), Math.min(nextScan(), sweep(now)));
                noteIdle();
            }
            boolean resting = !dispatcher.isRunning() && next > now + COMMIT_MILLIS;
            if (resting || now >= committedAt + COMMIT_MILLIS) {
                commit();
            } else {
                next = Math.min(next, committedAt + COMMIT_MILLIS);
            }
            mailbox.read(next);
        }
    }

    /** A deletion is committed as cleared before it begins, so that the next run knows of it after a crash. */
    private void judgeDeletions(long now) throws IOException {
        if (guard.judge(now)) {
            commit();
        }
    }

    /** Nothing is under way. Returns whether that is the end: the changes confirm all own writes, and bring nothing new. */
    private boolean finishOnce(long next) throws IOException, RemoteException {
        mailbox.read(next == SyncQueue.NEVER ? 0 : next);
        idle = true;
        connection.catchUp(this::changed);
        if (next != SyncQueue.NEVER || !idle) {
            return false;
        }
        checkMounts();
        judgeDeletions(SyncTiming.now());
        if (queue.nextDue(Lane.CLEARED) != SyncQueue.NEVER) {
            return false;
        }
        if (sweepAt != SyncQueue.NEVER) {
            commit();
            sweepAt = SyncQueue.NEVER;
            writer.sweep(Duration.ZERO);
            mailbox.read(0);
        }
        if (rescued) {
            rescued = false;
            scan(Set.of(""), false);
            return false;
        }
        rest();
        return true;
    }

    private void noteIdle() throws IOException {
        boolean was = idle;
        idle = !dispatcher.isRunning() && connection.isCurrent() && view.isConfirmed() && !queue.hasPending();
        if (idle && !was) {
            rest();
            commit();
            reporter.tell(SyncEvent.of(SyncEvent.Kind.IDLE, "", ""));
        } else if (idle) {
            queue.problems().forEach(reporter::problem);
        }
    }

    private void rest() throws IOException {
        queue.problems().forEach(reporter::problem);
        records.set(Fact.LAST_IN_SYNC, timing.clock().instant().toString());
        if (!queue.hasDownloads()) {
            records.unset(Fact.HISTORY_ANSWER);
        }
        if (!queue.has(Lane.LARGE)) {
            writer.dropDrafts();
        }
    }

    private void changed(String name) {
        idle &= !once;
        dispatcher.plan(planner.decide(name));
    }

    @Override
    public boolean rename(String from, String to) throws IOException {
        try {
            writer.rename(from, to);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot rename " + from + ", so " + to + " is downloaded", e);
            return false;
        }
        records.moveBases(from, to);
        queue.removeBelow(from + "/");
        try {
            writer.prune(SyncPaths.parent(from));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot remove the folder that " + from + " has left", e);
        }
        String slash = folder.look(to) instanceof Local.Folder ? "/" : "";
        reporter.tell(SyncEvent.of(SyncEvent.Kind.RENAMED, to + slash, from + slash));
        for (String name : List.of(from, to)) {
            recorded(name);
            scanner.scan(name, dispatcher::examine);
        }
        return true;
    }

    @Override
    public void recorded(String name) {
        idle = false;
        unsynced.add("");
        unsynced.addAll(SyncPaths.ancestors(name));
        sweepAt = Math.min(sweepAt, SyncTiming.now() + 2 * timing.grace().toMillis());
    }

    private long nextScan() {
        long pause = watcher.isComplete() ? RESCAN_MILLIS : Math.max(MIN_POLL_MILLIS, scanMillis * POLL_FACTOR);
        return Math.min(relaxAt, scannedAt + pause);
    }

    private void scanIfDue() throws IOException {
        long now = SyncTiming.now();
        if (now >= relaxAt) {
            planner.relax();
        }
        if (now >= nextScan()) {
            scan(Set.of(""), now >= examinedAt + RESCAN_MILLIS);
        }
    }

    /** @param examine whether files with a weak fingerprint are read */
    private void scan(Set<String> names, boolean examine) throws IOException {
        Consumer<Job> receiver = examine ? dispatcher::examine : dispatcher::plan;
        boolean all = names.contains("");
        if (all || names.contains(Ignores.FILE)) {
            planner.ignore(Ignores.read(state.root(), options.ignore()));
            relaxAt = planner.hasEarlierPatterns() ? SyncTiming.now() + 2 * timing.quiet().toMillis() : SyncQueue.NEVER;
        }
        if (all) {
            long start = SyncTiming.now();
            scanner.scan("", receiver);
            examinedAt = examine ? start : examinedAt;
            scannedAt = SyncTiming.now();
            scanMillis = scannedAt - start;
            return;
        }
        for (String name : names) {
            if (!name.equals(StateFolder.NAME) && SyncPaths.ancestors(name).stream().noneMatch(names::contains)) {
                scanner.scan(name, receiver);
            }
        }
    }

    /** Returns when it wants to be called again. */
    private long sweep(long now) {
        if (!sweeping && now >= sweepAt) {
            sweeping = true;
            sweepAt = SyncQueue.NEVER;
            mailbox.start(() -> writer.sweep(timing.grace()), result -> {
                sweeping = false;
                boolean left = true;
                try {
                    left = result.run();
                } catch (IOException e) {
                    reporter.problem(new SyncStatus.Problem(StateFolder.NAME, LocalFolder.reason(e)));
                }
                sweepAt = Math.min(sweepAt, left ? SyncTiming.now() + OPEN_FILES_MILLIS : SyncQueue.NEVER);
            });
        }
        return sweeping ? SyncQueue.NEVER : sweepAt;
    }

    private void checkFolder() {
        if (!state.isInPlace()) {
            throw StateFolder.missing(state.root());
        }
    }

    private void checkMounts() throws IOException {
        for (String prefix : mounts.gone()) {
            scanner.scan(SyncPaths.bare(prefix), dispatcher::plan);
            guard.unmounted(prefix, dispatcher.isWorkingBelow(prefix));
        }
    }

    private void commit() throws IOException {
        for (String name : unsynced) {
            writer.sync(name);
        }
        unsynced.clear();
        timing.beforeStep().run();
        database.commit();
        committedAt = SyncTiming.now();
    }

    private void close() throws IOException {
        dispatcher.end();
        connection.end();
        mailbox.end();
        checkFolder();
        try {
            mailbox.read(0);
        } catch (RemoteException e) {
            throw new IllegalStateException("a letter has failed after the end", e);
        }
        commit();
    }
}
