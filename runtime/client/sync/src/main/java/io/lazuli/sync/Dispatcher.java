package io.lazuli.sync;

import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.sync.Job.Outcome;
import io.lazuli.sync.SyncQueue.Lane;
import io.lazuli.sync.SyncQueue.Task;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Starts the jobs that are due, one at a time for each name, and records what comes of them. */
final class Dispatcher {

    /** The parts that a dispatcher works with. */
    record Parts(Records records, SyncQueue queue, Planner planner, RenamePlanner renames, RemoteView view, Connection connection,
            Mailbox mailbox, SyncReporter reporter) {}

    /** What the run does for the dispatcher. */
    interface Folder {
        /** The record of this name has changed. */
        void recorded(String name);

        /** Renames a file or folder with its records, and plans both names anew. Returns false if it cannot. */
        boolean rename(String from, String to) throws IOException;
    }

    private static final Map<Lane, Integer> WIDTH = Map.of(Lane.SMALL, 16, Lane.LARGE, 4, Lane.CLEARED, 16);
    /** After so many lost races or unanswered requests in a row, a name is a problem. */
    private static final int MAX_QUIET_FAILURES = 6;
    /** After so many, the blob is asked whether the changes have told the truth about it. */
    private static final int FAILURES_BEFORE_DOUBT = 4;
    private static final Backoff PROBLEM_RETRY = Backoff.exponential(2_000, 300_000);
    private static final Backoff LEASE_RETRY = Backoff.exponential(1_000, 15_000);

    private final Records records;
    private final SyncQueue queue;
    private final Planner planner;
    private final RenamePlanner renames;
    private final RemoteView view;
    private final Connection connection;
    private final Mailbox mailbox;
    private final SyncReporter reporter;
    private final Transfers transfers;
    private final Remote remote;
    private final SyncTiming timing;
    private final boolean once;
    private final Folder folder;
    private final Map<String, Lane> running = new HashMap<>();
    /** The other names of the renames that are running. */
    private final Set<String> reserved = new HashSet<>();
    private final Set<String> touched = new HashSet<>();
    /** Touched names that may have been edited although their fingerprint is the same. */
    private final Set<String> suspect = new HashSet<>();
    private boolean progress;
    private boolean ending;

    Dispatcher(Parts parts, Transfers transfers, Remote remote, SyncTiming timing, boolean once, Folder folder) {
        this.records = parts.records();
        this.queue = parts.queue();
        this.planner = parts.planner();
        this.renames = parts.renames();
        this.view = parts.view();
        this.connection = parts.connection();
        this.mailbox = parts.mailbox();
        this.reporter = parts.reporter();
        this.transfers = transfers;
        this.remote = remote;
        this.timing = timing;
        this.once = once;
        this.folder = folder;
    }

    /** A name that is being worked on is decided anew afterwards. */
    void plan(Job job) {
        if (isWorkedOn(job.name())) {
            touched.add(job.name());
        } else {
            progress = true;
            planner.plan(job);
        }
    }

    /** As {@link #plan}, for a name whose file may have been edited. Where its fingerprint is weak, it is read. */
    void examine(Job job) {
        if (isWorkedOn(job.name())) {
            suspect.add(job.name());
            plan(job);
        } else {
            plan(planner.distrust(job));
        }
    }

    private void planAnew(String name) {
        Job job = planner.decide(name);
        plan(suspect.remove(name) ? planner.distrust(job) : job);
    }

    private boolean isWorkedOn(String name) {
        return running.containsKey(name) || reserved.contains(name);
    }

    boolean isWorkingBelow(String prefix) {
        return Stream.concat(running.keySet().stream(), reserved.stream()).anyMatch(name -> name.startsWith(prefix));
    }

    boolean isRunning() {
        return !running.isEmpty();
    }

    boolean isBusy(Lane lane, long now) {
        return running.containsValue(lane) || queue.nextDue(lane) <= now;
    }

    /** Results are still recorded, but failures are those of the interruption. */
    void end() {
        ending = true;
    }

    /** Returns when the next job is due that has room. */
    long dispatch(long now) throws IOException {
        if (now < connection.pausedUntil()) {
            return connection.pausedUntil();
        }
        if (progress && !isBusy(Lane.SMALL, now) && !isBusy(Lane.CLEARED, now)) {
            progress = false;
            queue.release();
        }
        long next = SyncQueue.NEVER;
        for (Lane lane : List.of(Lane.SMALL, Lane.LARGE, Lane.CLEARED)) {
            for (Task task : room(lane) > 0 ? queue.due(lane, now, room(lane)) : List.<Task>of()) {
                begin(task);
            }
        }
        for (Lane lane : WIDTH.keySet()) {
            next = room(lane) > 0 ? Math.min(next, queue.nextDue(lane)) : next;
        }
        return progress && next == SyncQueue.NEVER && running.isEmpty() ? now : next;
    }

    private int room(Lane lane) {
        return WIDTH.get(lane) - (int) running.values().stream().filter(lane::equals).count();
    }

    private void begin(Task task) throws IOException {
        String name = task.name();
        if (isWorkedOn(name)) {
            queue.postpone(name, SyncTiming.now() + timing.retry().delayMillis(task.failures()), task.failures(), task.problem());
            return;
        }
        Job job = planner.decide(name);
        if (!Planner.isPlanned(job, task)) {
            plan(job);
            return;
        }
        Set<String> busy = new HashSet<>(running.keySet());
        busy.addAll(reserved);
        Optional<RenamePlanner.Step> step = renames.step(job, task, busy, SyncTiming.now());
        if (step.orElse(null) instanceof RenamePlanner.Wait(long until)) {
            queue.postpone(name, until, task.failures(), task.problem());
        } else if (step.orElse(null) instanceof RenamePlanner.Respell(String target)) {
            start(task, job, Optional.of(target), () -> transfers.respell(job, target));
        } else if (!(step.orElse(null) instanceof RenamePlanner.Follow(String from, String to) && folder.rename(from, to))) {
            Optional<Planner.Obstacle> obstacle = planner.obstacle(job, running.keySet());
            if (obstacle.isPresent()) {
                queue.hold(name, obstacle.get().lane(), obstacle.get().reason());
            } else if (step.orElse(null) instanceof RenamePlanner.Move(Entry origin)) {
                start(task, job, Optional.of(origin.name()), () -> transfers.send(job, Optional.of(origin)));
            } else {
                start(task, job, Optional.empty(), () -> transfers.run(job));
            }
        }
    }

    /** @param other a second name that the work may write */
    private void start(Task task, Job job, Optional<String> other, Mailbox.Task<Outcome> work) {
        queue.postpone(task.name(), SyncQueue.NEVER, task.failures(), task.problem());
        running.put(task.name(), task.lane());
        view.begin(task.name());
        other.ifPresent(reserved::add);
        other.ifPresent(view::begin);
        mailbox.start(work, result -> finish(task, job, other, result));
    }

    private void finish(Task task, Job job, Optional<String> other, Mailbox.Task<Outcome> result) throws RemoteException {
        String name = task.name();
        running.remove(name);
        other.ifPresent(reserved::remove);
        other.ifPresent(touched::remove);
        boolean again = touched.remove(name);
        try {
            Outcome outcome = result.run();
            record(job, outcome);
            other.ifPresent(second -> outcome.other().ifPresentOrElse(
                    its -> record(second, its), () -> view.end(second, Optional.empty(), SyncTiming.now())));
            if (!again && job.action() == Action.CHECK && outcome.base().equals(job.entry().base())) {
                queue.remove(name);
                return;
            }
            queue.done(name);
        } catch (IOException | RemoteException e) {
            view.end(name, Optional.empty(), SyncTiming.now());
            other.ifPresent(second -> view.end(second, Optional.empty(), SyncTiming.now()));
            if (!ending) {
                retry(task, job, e);
            }
        }
        planAnew(name);
        other.ifPresent(this::planAnew);
        other.or(() -> Optional.of(name).filter(left -> job.action().deletes())).map(SyncPaths::parent)
                .filter(parent -> !parent.isEmpty()).ifPresent(parent -> plan(planner.decide(parent)));
    }

    private void record(Job job, Outcome outcome) {
        outcome.learned().filter(item -> records.get(job.name()).etag().equals(job.entry().etag())).ifPresent(records::setRemote);
        record(job.name(), outcome);
        if (outcome.written().isPresent() || (job.action() == Action.FETCH && outcome.event().isPresent())) {
            connection.answered();
        }
    }

    private void record(String name, Outcome outcome) {
        view.end(name, outcome.written(), SyncTiming.now());
        outcome.base().ifPresentOrElse(base -> records.setBase(name, base), () -> records.forgetBase(name));
        outcome.base().ifPresent(base -> view.recordedBase(name));
        folder.recorded(name);
        outcome.event().ifPresent(reporter::tell);
    }

    private void retry(Task task, Job job, Exception failure) throws RemoteException {
        int failures = queue.fail(task,
                failure instanceof RemoteException lost && lost.reason() == RemoteException.Reason.UNREACHABLE);
        Backoff backoff = PROBLEM_RETRY;
        if (failure instanceof RemoteException refusal) {
            switch (refusal.reason()) {
                case UNREACHABLE -> {
                    // One blob that always fails must not hold up the others.
                    if (failures == 1) {
                        connection.failed(refusal);
                    }
                    backoff = timing.retry();
                }
                case CHANGED -> {
                    backoff = timing.retry();
                    if (failures >= FAILURES_BEFORE_DOUBT && !ending) {
                        doubt(job);
                    }
                }
                case LEASED -> backoff = LEASE_RETRY;
                case REFUSED, CURSOR_EXPIRED, OTHER_HISTORY -> backoff = PROBLEM_RETRY;
            }
        } else if (failure instanceof LocalChange || failure instanceof NoSuchFileException
                || failure instanceof FileAlreadyExistsException) {
            backoff = timing.retry();
        }
        boolean passing = backoff.equals(timing.retry()) && (failures < MAX_QUIET_FAILURES || !connection.isCurrent());
        Optional<String> problem = passing ? Optional.empty() : Optional.of(LocalFolder.reason(failure));
        problem.ifPresent(text -> reporter.problem(new SyncStatus.Problem(task.name(), text)));
        long due = once && problem.isPresent() ? SyncQueue.NEVER : SyncTiming.now() + backoff.delayMillis(failures);
        queue.postpone(task.name(), due, failures, problem);
    }

    /** A condition keeps failing although the changes show nothing. What the blob really is, is merged as in a first run. */
    private void doubt(Job job) {
        String name = job.name();
        running.put(name, Lane.WAITING);
        mailbox.start(() -> remote.stat(name), result -> {
            running.remove(name);
            try {
                Optional<Remote.Blob> blob = result.run();
                if (connection.isCurrent() && !view.isUnconfirmed(name) && records.get(name).etag().equals(job.entry().etag())
                        && !blob.map(Remote.Blob::etag).equals(job.entry().etag())) {
                    records.forgetBase(name);
                    records.setRemote(blob.map(found -> new Remote.Item(name, found.kind(), found.etag(), found.length()))
                            .orElse(new Remote.Item(name, Remote.Kind.DELETED, "", 0)));
                }
            } catch (RemoteException e) {
                reporter.problem(new SyncStatus.Problem(name, e.getMessage()));
            }
            planAnew(name);
        });
    }
}
