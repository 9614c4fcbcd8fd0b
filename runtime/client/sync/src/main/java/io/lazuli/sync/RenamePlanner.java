package io.lazuli.sync;

import io.lazuli.sync.SyncQueue.Task;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Finds out whether a job that is due is one half of a rename, and says what is done for both names. */
final class RenamePlanner {

    /** What is done in place of the job. */
    sealed interface Step {}

    /** The job is looked at again at that time. */
    record Wait(long until) implements Step {}

    /** The cloud has renamed this file or folder, and the local one follows. */
    record Follow(String from, String to) implements Step {}

    /** The job's file is the very one that had this name, so the cloud moves the blob. */
    record Move(Entry origin) implements Step {}

    /** The job's blob has a spelling that was changed here, and goes to this name. */
    record Respell(String target) implements Step {}

    /** The deletion of a move follows its copy within so many pauses, or else the file is downloaded. */
    private static final int MAX_PAUSES = 4;
    private static final int LOOKS_PER_PAUSE = 10;

    private final LocalFolder folder;
    private final Records records;
    private final SyncQueue queue;
    private final Planner planner;
    private final DeletionGuard guard;
    private final Direction direction;
    private final long pauseMillis;

    RenamePlanner(
            LocalFolder folder, Database database, Planner planner, DeletionGuard guard, Direction direction, SyncTiming timing) {
        this.folder = folder;
        this.records = new Records(database);
        this.queue = new SyncQueue(database);
        this.planner = planner;
        this.guard = guard;
        this.direction = direction;
        this.pauseMillis = timing.quiet().toMillis();
    }

    /** @param busy the names that are being worked on */
    Optional<Step> step(Job job, Task task, Collection<String> busy, long now) {
        Optional<Step> step = switch (job.action()) {
            case SEND -> job.entry().isKnown() ? follow(job, task, now) : move(job, now);
            case FETCH, FETCH_FOLDER -> respell(job).or(() -> follow(job, task, now));
            case DELETE_LOCAL -> follow(job, task, now);
            case NOTHING, REPORT, FORGET, RECORD_FOLDER, CHECK, SEND_ATTRIBUTES, SEND_FOLDER, YIELD, DELETE_REMOTE ->
                    Optional.empty();
        };
        return step.map(found -> names(found).stream().anyMatch(name -> isBusy(name, busy)) ? soon(now) : found);
    }

    private static List<String> names(Step step) {
        return switch (step) {
            case Wait wait -> List.of();
            case Follow(String from, String to) -> List.of(from, to);
            case Move(Entry origin) -> List.of(origin.name());
            case Respell(String target) -> List.of(target);
        };
    }

    private static boolean isBusy(String name, Collection<String> busy) {
        return busy.stream().anyMatch(other -> other.equals(name) || other.startsWith(name + "/"));
    }

    private Step soon(long now) {
        return new Wait(now + 1 + pauseMillis / LOOKS_PER_PAUSE);
    }

    /** It waits for a pause, as a deletion does. A program that saves puts another file at the old name meanwhile. */
    private Optional<Step> move(Job job, long now) {
        return records.withIdentity(job.fingerprint().orElseThrow()).stream()
                .filter(origin -> !TemporaryNames.mayBeSave(origin, job.name())).map(planner::decide)
                .filter(old -> old.action() == Action.DELETE_REMOTE && old.local() instanceof Local.Absent).findFirst()
                .map(old -> {
                    long due = queue.get(old.name()).or(() -> queue.get(job.name())).map(Task::since).orElse(0L)
                            + guard.quietMillis();
                    return now < due ? new Wait(due) : new Move(old.entry());
                });
    }

    /** A synced file or folder on the blob's way is gone here, and another spelling stands in its place. */
    private Optional<Step> respell(Job job) {
        if (direction != Direction.BOTH || !(job.local() instanceof Local.Absent)) {
            return Optional.empty();
        }
        String name = job.name();
        return Optional.of(folder.firstAbsentStep(name))
                .filter(records::isSynced).flatMap(step -> {
                    boolean isFolder = !step.equals(name) || job.action() == Action.FETCH_FOLDER;
                    return folder.twins(step).stream().filter(twin -> isOfKind(folder.look(twin), isFolder))
                            .filter(twin -> !comesFrom(name, twin))
                            .map(twin -> twin + name.substring(step.length()))
                            .filter(target -> !planner.isIgnored(target, job.action() == Action.FETCH_FOLDER)).findFirst();
                }).map(Respell::new);
    }

    /**
     * Whether another device has renamed the blob away from this spelling. That rename is the later one, so it is followed. Two
     * devices with opposite renames that cannot finish would otherwise move the blob back and forth without end.
     */
    private boolean comesFrom(String name, String spelling) {
        return records.renames(name).stream().anyMatch(rename -> SyncPaths.steps(rename.from()).contains(spelling));
    }

    private static boolean isOfKind(Local local, boolean isFolder) {
        return isFolder ? local instanceof Local.Folder : local instanceof Local.File;
    }

    private Optional<Step> follow(Job job, Task task, long now) {
        return records.renames(job.name()).stream()
                .flatMap(rename -> follow(rename, now < task.since() + MAX_PAUSES * pauseMillis, now).stream()).findFirst();
    }

    private Optional<Step> follow(Records.Rename rename, boolean patient, long now) {
        Job old = planner.decide(rename.from());
        Job next = planner.decide(rename.to());
        if (!(next.local() instanceof Local.Absent) || (next.action() != Action.FETCH && next.action() != Action.FETCH_FOLDER)
                || old.action() == Action.FORGET) {
            return Optional.empty();
        }
        if (old.entry().remote().isPresent()) {
            return patient && old.fingerprint().isPresent() && old.entry().etag().equals(old.entry().base().map(Base::etag))
                    ? Optional.of(soon(now)) : Optional.empty();
        }
        return followFolder(rename, old, next, now).or(() -> followFile(rename, old, next));
    }

    /** A folder takes another spelling as a whole, so what is new or changed in it goes along. */
    private Optional<Step> followFolder(Records.Rename rename, Job old, Job next, long now) {
        List<String> ours = SyncPaths.steps(old.name());
        List<String> theirs = SyncPaths.steps(next.name());
        int depth = (int) ours.stream().takeWhile(theirs::contains).count();
        if (!SyncPaths.clash(old.name(), next.name())
                || (theirs.get(depth).equals(next.name()) && next.action() == Action.FETCH)) {
            return Optional.empty();
        }
        String from = ours.get(depth);
        String to = theirs.get(depth);
        if (!(folder.look(from) instanceof Local.Folder && folder.look(to) instanceof Local.Absent)) {
            return Optional.empty();
        }
        if (!records.hasRemoteBelow(from)) {
            return followAsWhole(from, to);
        }
        // The container has both spellings. Either the rename is still under way, or these are two folders.
        // Only a name that differs in nothing else tells which. Any other could take the folder back and forth without end.
        if (!next.name().equals(to + old.name().substring(from.length()))
                || (!rename.moved() && old.entry().base().orElseThrow().fingerprint().length() != next.length())) {
            return Optional.empty();
        }
        return guard.due() != SyncQueue.NEVER && now < guard.due() ? Optional.of(new Wait(guard.due())) : followAsWhole(from, to);
    }

    /** Patterns mind the case, so the new spelling might send what is left out here, or leave out what is synced. */
    private Optional<Step> followAsWhole(String from, String to) {
        return folder.hasBelow(from, (rest, isFolder) ->
                planner.isIgnored(from + rest, isFolder) != planner.isIgnored(to + rest, isFolder))
                ? Optional.empty() : Optional.of(new Follow(from, to));
    }

    /** A change that was made here goes along, but not to a temporary name. */
    private Optional<Step> followFile(Records.Rename rename, Job old, Job next) {
        boolean twin = SyncPaths.parent(old.name()).equals(SyncPaths.parent(next.name()))
                && SyncPaths.clash(old.name(), next.name());
        if (old.fingerprint().isEmpty() || old.entry().fileBase().isEmpty() || next.action() != Action.FETCH
                || (old.action() != Action.DELETE_LOCAL && TemporaryNames.mayBeSave(old.name(), next.name()))
                || (!twin && planner.obstacle(next, List.of()).isPresent())) {
            return Optional.empty();
        }
        return Optional.of(new Follow(rename.from(), rename.to()));
    }
}
