package io.lazuli.sync;

import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.SystemErrors;
import io.lazuli.sync.Records.Fact;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Keeps one folder and one {@link Remote} the same. A run blocks its thread, which also gets the events. It returns the status at
 * its end, with the question if one has stopped it. It throws an {@link IOException} if the folder as a whole cannot be used, as
 * when another process syncs it, and a {@link RemoteException} if the cloud refuses the container as a whole.
 */
public final class FolderSync {

    private final SyncOptions options;
    private final Remote remote;
    private final SyncReporter reporter;
    private final SyncTiming timing;
    private volatile CompletableFuture<Void> stop = new CompletableFuture<>();
    private volatile boolean stopped;

    public FolderSync(SyncOptions options, Remote remote, Consumer<SyncEvent> events) {
        this(options, remote, events, SyncTiming.USUAL);
    }

    FolderSync(SyncOptions options, Remote remote, Consumer<SyncEvent> events, SyncTiming timing) {
        this.options = options;
        this.remote = remote;
        this.reporter = new SyncReporter(events);
        this.timing = timing;
    }

    /** Runs until nothing is left to do. It gives up on a cloud that stays unreachable. */
    public SyncStatus once() throws IOException, RemoteException {
        return run(true);
    }

    /** Runs until {@link #stop} or a question, and outlasts a full disk. After an answer it may be called again. */
    public SyncStatus watch() throws IOException, RemoteException {
        while (true) {
            try {
                return run(false);
            } catch (IOException e) {
                if (stopped || !(Database.isFull(e) || SystemErrors.isNoSpace(e))) {
                    throw e;
                }
                reporter.problem(new SyncStatus.Problem(StateFolder.NAME, "the disk is full; sync goes on when there is room"));
                stop.copy().completeOnTimeout(null, timing.grace().toMillis(), TimeUnit.MILLISECONDS).join();
            }
        }
    }

    /** Tells by events what {@link #once} would do, and changes neither side. */
    public SyncStatus dryRun() throws IOException, RemoteException {
        if (isMissing()) {
            return withoutState(StateFolder.missing(options.folder()));
        }
        Path scratch = Files.createTempDirectory("lazuli-sync-");
        try {
            Path root = Files.exists(options.folder()) ? options.folder().toRealPath()
                    : Files.createDirectory(scratch.resolve("none"));
            Optional<Database> real = Database.peek(StateFolder.database(root));
            if (real.isPresent()) {
                try (Database original = real.get()) {
                    original.copyTo(scratch.resolve("copy"));
                }
            }
            try (Database copy = Database.open(scratch.resolve("copy"), this::tellDamage)) {
                try {
                    bind(new Records(copy));
                    DryRun.run(root, copy, options, remote, reporter, timing, nextStop());
                } catch (Stopped end) {
                    note(copy, end);
                }
                return status(copy, false, true);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            DurableFiles.deleteTree(scratch);
        }
    }

    /** Makes the run return soon, and every later one at once. Any thread may call it. */
    public void stop() {
        stopped = true;
        stop.complete(null);
    }

    /** Empty if the folder has no state. It needs no cloud, and works beside a run. */
    public static Optional<SyncStatus> status(Path folder) throws IOException {
        Optional<Database> found = Database.peek(StateFolder.database(folder.toAbsolutePath()));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        try (Database database = found.get()) {
            boolean mountedAgain = new Records(database).fact(Fact.QUESTION).filter(Question.Kind.MOUNT_MISSING.name()::equals)
                    .flatMap(kind -> DeletionGuard.asked(database)).filter(name -> LocalFolder.flaw(name).isEmpty())
                    .filter(name -> Files.isRegularFile(folder.resolve(name))).isPresent();
            return Optional.of(status(database, StateFolder.isLocked(folder), !mountedAgain));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Answers the folder's question for the next run. It throws if there is none that takes this answer. A folder without a state
     * takes MERGE, and is made if it is missing.
     */
    public static void answer(Path folder, Question.Answer answer) throws IOException {
        Optional<SyncStatus> status = status(folder);
        Optional<Question> question = status.flatMap(SyncStatus::question);
        if (status.isPresent() ? question.isEmpty() : answer != Question.Answer.MERGE) {
            throw new IOException("sync has no such question about " + folder);
        }
        if (question.isPresent() && !question.get().answers().contains(answer)) {
            throw new IOException("the question is not about " + (answer == Question.Answer.DELETE ? "deletions" : "a restore")
                    + ": " + question.get().text());
        }
        try (StateFolder state = StateFolder.lock(folder);
                Database database = Database.open(StateFolder.database(state.root()), () -> {})) {
            Records records = new Records(database);
            if (question.filter(asked -> asked.answers().contains(Question.Answer.DELETE)).isPresent()) {
                DeletionGuard.answer(database, answer);
                records.unset(Fact.QUESTION);
            } else {
                records.clear();
                question.filter(asked -> asked.kind() == Question.Kind.OTHER_HISTORY)
                        .ifPresent(asked -> records.set(Fact.HISTORY_ANSWER, answer.name()));
            }
            database.commit();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private SyncStatus run(boolean once) throws IOException, RemoteException {
        if (isMissing()) {
            return withoutState(StateFolder.missing(options.folder()));
        }
        try (StateFolder state = StateFolder.lock(options.folder());
                Database database = Database.open(StateFolder.database(state.root()), this::tellDamage)) {
            try {
                bind(new Records(database));
                database.commit();
                while (!completes(new Run(state, database, options, remote, reporter, timing, nextStop(), once))) {
                    new RemoteView(database).forget();
                }
            } catch (Stopped end) {
                if (!state.isInPlace()) {
                    return withoutState(StateFolder.missing(state.root()));
                }
                note(database, end);
                database.commit();
            }
            return status(database, false, true);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Returns false if the cursor has expired on the way, as after a long sleep of the computer. */
    private static boolean completes(Run run) throws IOException, RemoteException {
        try {
            run.run();
            return true;
        } catch (RemoteException e) {
            if (e.reason() != RemoteException.Reason.CURSOR_EXPIRED) {
                throw e;
            }
            return false;
        }
    }

    /** Each run has its own signal, so one that has ended is not kept in memory by it. */
    private CompletableFuture<Void> nextStop() {
        CompletableFuture<Void> next = new CompletableFuture<>();
        stop = next;
        if (stopped) {
            throw new Stopped();
        }
        return next;
    }

    private boolean isMissing() throws IOException {
        return options.syncedBefore() && (!Files.exists(options.folder()) || LocalFolder.isEmpty(options.folder()));
    }

    private void bind(Records records) {
        String bound = records.fact(Fact.ADDRESS).orElse(remote.address());
        if (!bound.equals(remote.address())) {
            throw new Stopped(Question.Kind.OTHER_CONTAINER,
                    "The folder has been synced with " + bound + ", and not with " + remote.address() + ".");
        }
        records.fact(Fact.OTHER_HISTORY).ifPresent(text -> {
            throw new Stopped(Question.Kind.OTHER_HISTORY, text);
        });
        records.set(Fact.ADDRESS, bound);
        records.unset(Fact.QUESTION);
        records.unset(Fact.UNREACHABLE);
    }

    private void tellDamage() {
        reporter.notice("The state of the folder is damaged. Both sides are merged as in a first run.");
    }

    private static void note(Database database, Stopped end) {
        end.question().ifPresent(question -> {
            Records records = new Records(database);
            records.set(Fact.QUESTION, question.kind().name());
            records.set(Fact.QUESTION_TEXT, question.text());
        });
    }

    private SyncStatus withoutState(Stopped end) {
        return new SyncStatus(remote.address(), false, 0, 0, 0, 0, List.of(), end.question(), Optional.empty(), Optional.empty());
    }

    private static SyncStatus status(Database database, boolean running, boolean asking) {
        Records records = new Records(database);
        SyncQueue queue = new SyncQueue(database);
        Optional<Question> question = records.fact(Fact.QUESTION).filter(kind -> asking)
                .map(kind -> new Question(Question.Kind.valueOf(kind), records.fact(Fact.QUESTION_TEXT).orElseThrow()));
        return new SyncStatus(records.fact(Fact.ADDRESS).orElse(""), running, records.files(), records.bytes(), queue.pending(),
                queue.problemCount(), queue.problems(), question, records.fact(Fact.LAST_IN_SYNC).map(Instant::parse),
                records.fact(Fact.UNREACHABLE));
    }
}
