package io.lazuli.cli.sync;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Keyboard;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.sync.FolderSync;
import io.lazuli.sync.Question;
import io.lazuli.sync.RemoteException;
import io.lazuli.sync.SyncEvent;
import io.lazuli.sync.SyncStatus;
import io.lazuli.sync.remote.Connection;
import io.lazuli.sync.remote.HttpRemote;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Syncs one folder: it waits for the cloud, runs the engine, and brings the engine's questions to the user. */
final class FolderRun {

    private static final Backoff CONNECT_PAUSES = Backoff.exponential(250, 5_000);
    private static final Duration FAILURE_PAUSE = Duration.ofSeconds(30);
    private static final Duration ANSWER_POLL = Duration.ofSeconds(1);

    /** A service is a watch that waits for the answers to its questions. */
    enum Mode { DRY, ONCE, WATCH, SERVICE }

    private final FolderCommand command;
    private final SyncArguments arguments;
    private final Mode mode;
    private final SyncPrinter printer;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private Folder folder;
    private boolean remembered;
    private volatile FolderSync engine;
    private volatile Outcome outcome = Outcome.FAILED;

    FolderRun(FolderCommand command, Folder folder, SyncArguments arguments, Mode mode, SyncPrinter printer) {
        this.command = command;
        this.folder = folder;
        this.arguments = arguments;
        this.mode = mode;
        this.printer = printer;
    }

    Outcome outcome() {
        return outcome;
    }

    /** Any thread. */
    void stop() {
        stopped.countDown();
        if (engine instanceof FolderSync running) {
            running.stop();
        }
    }

    void run(Optional<Question.Answer> answer) {
        try {
            if (answer.isPresent() && command.folders().hasQuestion(folder.path())) {
                command.folders().answer(folder.path(), answer.get());
            }
            outcome = runAsOftenAsNeeded();
        } catch (CliException e) {
            printer.failure(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A service manager restarts no process in which other folders still run, so a service tries again by itself. */
    private Outcome runAsOftenAsNeeded() throws InterruptedException {
        String told = "";
        do {
            try {
                return runWhenReachable();
            } catch (RemoteException | IOException | CliException e) {
                if (!e.toString().equals(told)) {
                    printer.failure(e);
                }
                told = e.toString();
            }
        } while (mode == Mode.SERVICE && !isStoppedWithin(FAILURE_PAUSE));
        return Outcome.FAILED;
    }

    /** A laptop may start without a network. */
    private Outcome runWhenReachable() throws RemoteException, IOException, InterruptedException {
        for (int tries = 1; ; tries++) {
            try {
                SyncConnection syncConnection = command.connectionOf(folder);
                try (Connection connection = command.connect(folder, syncConnection)) {
                    HttpRemote remote = new HttpRemote(connection);
                    remote.check(mode != Mode.DRY && arguments.uploads() && !wasSynced());
                    folder = folder.withTarget(folder.target(), syncConnection.location().account());
                    return sync(remote);
                }
            } catch (RemoteException e) {
                if (!watches() || e.reason() != RemoteException.Reason.UNREACHABLE) {
                    throw e;
                }
                if (tries == 1) {
                    printer.event(new SyncEvent(SyncEvent.Kind.NOTICE, "", e.getMessage() + "; sync keeps trying", 0, ""));
                }
            }
            if (isStoppedWithin(CONNECT_PAUSES.delay(tries))) {
                return Outcome.DONE;
            }
        }
    }

    private Outcome sync(HttpRemote remote) throws RemoteException, IOException, InterruptedException {
        while (true) {
            folder = folder.withSynced(wasSynced());
            remembered = false;
            engine = new FolderSync(arguments.options(folder), remote, event -> {
                remember(remote);
                printer.event(event);
            });
            if (isStopped()) {
                return watches() ? Outcome.DONE : Outcome.FAILED;
            }
            SyncStatus status = watches() ? engine.watch() : mode == Mode.DRY ? engine.dryRun() : engine.once();
            remember(remote);
            if (status.question().isEmpty()) {
                return watches() ? Outcome.DONE : ended(status);
            }
            if (!isAnswered(status.question().get())) {
                return Outcome.QUESTION;
            }
        }
    }

    private Outcome ended(SyncStatus status) throws RemoteException {
        if (status.unreachable().isPresent()) {
            throw new RemoteException(RemoteException.Reason.UNREACHABLE, status.unreachable().get());
        }
        printer.end(status);
        return isStopped() ? Outcome.FAILED : status.problemCount() > 0 || mode == Mode.ONCE && status.pending() > 0
                ? Outcome.PROBLEMS : Outcome.DONE;
    }

    /** Only when the engine has bound the folder to this place, so a mistyped target leaves nothing behind. */
    private void remember(HttpRemote remote) {
        if (!remembered && mode != Mode.DRY
                && Folders.status(folder.path()).filter(status -> status.address().equals(remote.address())).isPresent()) {
            command.folders().save(folder.withSynced(true));
            remembered = true;
        }
    }

    private boolean isAnswered(Question question) throws InterruptedException {
        Optional<Keyboard> keyboard = Keyboard.find().filter(present -> mode == Mode.ONCE || mode == Mode.WATCH);
        if (keyboard.isPresent()) {
            Optional<Question.Answer> answer = printer.ask(question, keyboard.get());
            answer.ifPresent(given -> command.folders().answer(folder.path(), given));
            return answer.isPresent();
        }
        printer.question(question, mode == Mode.SERVICE);
        while (mode == Mode.SERVICE && !isStoppedWithin(ANSWER_POLL)) {
            // Whoever answers holds the folder's lock for a moment.
            if (Folders.status(folder.path()).filter(now -> now.question().isEmpty() && !now.running()).isPresent()) {
                return true;
            }
        }
        return false;
    }

    private boolean wasSynced() {
        return command.folders().find(folder.path()).filter(Folder::synced).isPresent();
    }

    private boolean watches() {
        return mode == Mode.WATCH || mode == Mode.SERVICE;
    }

    private boolean isStopped() {
        return stopped.getCount() == 0;
    }

    private boolean isStoppedWithin(Duration time) throws InterruptedException {
        return stopped.await(time.toMillis(), TimeUnit.MILLISECONDS);
    }
}
