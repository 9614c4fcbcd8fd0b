package io.lazuli.sync;

import io.lazuli.sync.SyncQueue.Lane;
import io.lazuli.sync.SyncQueue.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Puts names onto the queue and takes them off it, and knows which must wait for which. */
final class Planner {

    /** Why a job cannot begin, and where it waits. */
    record Obstacle(Lane lane, String reason) {}

    /** A file waits longer by its length, since a writer of much pauses longer. */
    private static final long SETTLE_MILLIS_PER_MIB = 25;
    private static final long MAX_SETTLE_FOR_LENGTH_MILLIS = 500;
    /** And by half the time for which it has been changing. After a minute of that, any pause will do. */
    private static final long MAX_SETTLE_MILLIS = 1_500;
    private static final long RESTLESS_MILLIS = 60_000;
    /** A file that has changed so often is a problem: at once in a single run, and else after that minute. */
    private static final int MAX_CHANGES = 8;

    private final LocalFolder folder;
    private final Records records;
    private final SyncQueue queue;
    private final DeletionGuard guard;
    private final Direction direction;
    private final SyncTiming timing;
    private final boolean once;
    private final List<Ignores> ignores = new ArrayList<>();

    Planner(LocalFolder folder, Database database, DeletionGuard guard, Direction direction, SyncTiming timing, boolean once) {
        this.folder = folder;
        this.records = new Records(database);
        this.queue = new SyncQueue(database);
        this.guard = guard;
        this.direction = direction;
        this.timing = timing;
        this.once = once;
    }

    /** Earlier patterns hold too, until {@link #relax}: an editor that saves their file empties it for a moment. */
    void ignore(Ignores patterns) {
        ignores.removeIf(earlier -> earlier.lines().equals(patterns.lines()));
        ignores.add(patterns);
    }

    boolean hasEarlierPatterns() {
        return ignores.size() > 1;
    }

    void relax() {
        ignores.subList(0, ignores.size() - 1).clear();
    }

    boolean isIgnored(String name, boolean isFolder) {
        return ignores.stream().anyMatch(patterns -> patterns.has(name, isFolder));
    }

    Job decide(String name) {
        return decide(records.get(name), folder.look(name));
    }

    /** An ignored name loses its base, so nothing is deleted for what has happened while it was ignored. */
    Job decide(Entry entry, Local local) {
        String name = entry.name();
        Action action = Decision.of(entry, local, direction);
        if (action != Action.NOTHING && isIgnored(name, name.endsWith("/") || entry.remoteIs(Remote.Kind.FOLDER))) {
            action = entry.base().isPresent() ? Action.FORGET : Action.NOTHING;
        } else if (action == Action.SEND_FOLDER && records.hasMarker(name)) {
            action = Action.NOTHING;
        }
        return new Job(action, entry, local);
    }

    /** The job once a weak fingerprint is not believed any more. A deletion reads such a file itself, and so keeps its answer. */
    Job distrust(Job job) {
        if (job.action() == Action.DELETE_LOCAL
                || job.fingerprint().filter(FileFingerprint::isWeak).filter(job.entry()::agreesWith).isEmpty()) {
            return job;
        }
        records.setBase(job.name(), job.entry().base().orElseThrow().with(job.fingerprint().orElseThrow().doubted()));
        return decide(records.get(job.name()), job.local());
    }

    void plan(Job job) {
        String name = job.name();
        if (isPutBack(job)) {
            records.forgetBase(name);
            queue.remove(name);
            plan(decide(name));
            return;
        }
        switch (job.action()) {
            case NOTHING -> {
                queue.remove(name);
                job.fingerprint().filter(job.entry()::agreesWith).ifPresent(fingerprint -> job.entry().base()
                        .filter(base -> !base.fingerprint().equals(fingerprint))
                        .ifPresent(base -> records.setBase(name, base.with(fingerprint))));
            }
            case FORGET -> {
                records.forgetBase(name);
                plan(decide(name));
            }
            case RECORD_FOLDER -> {
                records.setBase(name, Base.ofFolder(job.entry().etag().orElseThrow()));
                queue.remove(name);
            }
            case REPORT -> report(name, job.local() instanceof Local.Blocked blocked ? blocked.reason()
                    : job.entry().remoteIs(Remote.Kind.INCOMPLETE) ? "a copy to this blob is pending or has failed"
                    : "a blob whose name ends with a slash cannot be a file");
            case CHECK, SEND, SEND_ATTRIBUTES, SEND_FOLDER, FETCH, FETCH_FOLDER, YIELD,
                    DELETE_REMOTE, DELETE_LOCAL -> schedule(job);
        }
    }

    /** The file may be the agreed one, and its blob's deletion may have been carried out without a record. */
    private boolean isPutBack(Job job) {
        Entry entry = job.entry();
        return job.fingerprint().filter(file -> entry.agreesWith(file) || entry.mayAgreeWith(file)).isPresent()
                && queue.mayHaveDeleted(job.name(), entry.remote().isEmpty());
    }

    void report(String name, String reason) {
        queue.put(
                new Task(name, Action.REPORT, "", Lane.REPORTED, 0, SyncQueue.Trace.NONE, SyncTiming.now(), 0, SyncQueue.NEVER, 0,
                Optional.of(reason)));
    }

    static boolean isPlanned(Job job, Task task) {
        return task.action() == job.action() && task.premise().equals(job.premise());
    }

    private void schedule(Job job) {
        Optional<Task> earlier = queue.get(job.name());
        if (earlier.filter(task -> isPlanned(job, task)).isPresent()) {
            return;
        }
        long now = SyncTiming.now();
        Optional<Task> same = earlier.filter(task -> task.action() == job.action());
        long since = same.map(Task::since).orElse(now);
        int changes = same.map(task -> task.changes() + 1).orElse(0);
        boolean restless = changes > MAX_CHANGES && !job.action().deletes() && (once || now - since > RESTLESS_MILLIS);
        Lane lane = job.action().deletes() ? Lane.UNJUDGED : job.length() >= FileFingerprint.LARGE ? Lane.LARGE : Lane.SMALL;
        if (job.action().deletes()) {
            guard.note(now);
        }
        long due = restless && once ? SyncQueue.NEVER : now + settle(job, now - since);
        queue.put(new Task(job.name(), job.action(), job.premise(), lane, job.length(), trace(job), since, changes, due, 0,
                restless ? Optional.of("it keeps changing") : Optional.empty()));
    }

    private static SyncQueue.Trace trace(Job job) {
        Optional<FileFingerprint> file = job.fingerprint().or(() -> job.entry().base().map(Base::fingerprint));
        Instant created = job.entry().remote().map(Remote.Item::created)
                .or(() -> file.map(fingerprint -> fingerprint.hasIdentity() ? fingerprint.born() : fingerprint.modified()))
                .orElse(Instant.EPOCH);
        return new SyncQueue.Trace(
                file.map(FileFingerprint::inode).orElse(0L), file.map(FileFingerprint::modified).map(Records::nanos).orElse(0L),
                Records.nanos(created));
    }

    /** A file is read only when its ctime lies a tick back. Then every write from there on changes its fingerprint. */
    private long settle(Job job, long changingMillis) {
        if (!(job.local() instanceof Local.File(FileFingerprint fingerprint)) || job.entry().agreesWith(fingerprint)) {
            return 0;
        }
        long forLength = job.entry().fileBase().filter(base -> isGrowing(base.fingerprint(), fingerprint)).isPresent()
                ? MAX_SETTLE_MILLIS
                : Math.min(fingerprint.length() / FileFingerprint.LARGE * SETTLE_MILLIS_PER_MIB, MAX_SETTLE_FOR_LENGTH_MILLIS);
        long forChanges = changingMillis > RESTLESS_MILLIS ? 0 : Math.min(changingMillis / 2, MAX_SETTLE_MILLIS);
        long wanted = Math.max(fingerprint.tick().toMillis(), Math.max(timing.settle().toMillis() + forLength, forChanges));
        return Math.clamp(wanted - Duration.between(fingerprint.changed(), timing.clock().instant()).toMillis(), 0, wanted);
    }

    /** A large file whose writer had only paused when it was sent. */
    private static boolean isGrowing(FileFingerprint sent, FileFingerprint now) {
        return now.length() >= FileFingerprint.LARGE && now.length() > sent.length() && now.inode() == sent.inode()
                && now.modified().isBefore(sent.modified().plusMillis(MAX_SETTLE_MILLIS));
    }

    /** Why the job must wait for another name. */
    Optional<Obstacle> obstacle(Job job, Collection<String> running) {
        String name = job.name();
        Optional<String> obstacle = switch (job.action()) {
            case SEND -> job.entry().remote().isEmpty() && records.hasRemoteBelow(name)
                    ? Optional.of("the container has a folder of this name") : fileAbove(job);
            case SEND_FOLDER -> queue.hasBelow(name, Action.FETCH) || queue.hasBelow(name, Action.FETCH_FOLDER)
                    || queue.hasBelow(name, Action.DELETE_LOCAL) || isLeaving(SyncPaths.bare(name))
                    ? Optional.of("it waits for the files in it") : fileAbove(job);
            case FETCH, FETCH_FOLDER -> SyncPaths.steps(name).stream().filter(this::isLeaving)
                    .findFirst().map(step -> "it waits for the deletion of " + step);
            case YIELD -> queue.hasBelow(name + "/", Action.DELETE_LOCAL)
                    ? Optional.of("it waits for the deletion of a folder of this name") : Optional.empty();
            case NOTHING, REPORT, FORGET, RECORD_FOLDER, CHECK, SEND_ATTRIBUTES, DELETE_REMOTE, DELETE_LOCAL -> Optional.empty();
        };
        return obstacle.map(reason -> new Obstacle(Lane.WAITING, reason))
                .or(() -> job.entry().base().isPresent() ? Optional.empty()
                        : otherSpelling(job, running).map(reason -> new Obstacle(Lane.TWIN, reason)))
                .or(() -> takenOtherwise(job).map(reason -> new Obstacle(Lane.WAITING, reason)));
    }

    /** The file system has the last word on which names are one. */
    private Optional<String> takenOtherwise(Job job) {
        return (job.action() != Action.FETCH && job.action() != Action.FETCH_FOLDER) || !(job.local() instanceof Local.Absent)
                ? Optional.empty() : Optional.of(folder.firstAbsentStep(job.name())).filter(folder::isTakenOtherwise)
                        .map(step -> "this file system has another spelling of " + step + ", and cannot hold both");
    }

    private boolean isLeaving(String name) {
        return queue.has(name, Action.DELETE_LOCAL);
    }

    private Optional<String> fileAbove(Job job) {
        return job.entry().remote().isPresent() ? Optional.empty() : SyncPaths.ancestors(job.name()).stream()
                .filter(records::hasRemoteFile).findFirst()
                .map(above -> "the container has a file " + above);
    }

    /** Of two spellings that are both new here, that of the container wins, and then the older one. */
    private Optional<String> otherSpelling(Job job, Collection<String> running) {
        String name = job.name();
        boolean onlyHere = job.entry().remote().isEmpty();
        List<String> others = new ArrayList<>(running);
        List<String> steps = records.mayHaveTwin(name) ? SyncPaths.steps(name) : SyncPaths.ancestors(name);
        steps.forEach(step -> records.spelling(step)
                .or(() -> queue.oldestSpelling(step, Action.FETCH))
                .or(() -> onlyHere ? queue.oldestSpelling(step, Action.SEND) : Optional.empty()).ifPresent(others::add));
        return others.stream().filter(other -> SyncPaths.clash(name, other)).findFirst()
                .map(other -> "the name differs only in case or Unicode form from " + other);
    }
}
