package io.lazuli.volume.keeper;

import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.Snapshot.Cause;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.volume.snapshot.ProjectPermits;
import io.lazuli.volume.snapshot.SnapshotDamagedException;
import io.lazuli.volume.snapshot.TrackedDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Takes the snapshots of the volumes that a node holds for one instance or group. A part of its keeper. */
final class Snapshotter {

    /** Walks find the writes that raise no event. */
    private static final long WALK_INTERVAL_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final Duration MAX_TURN_WAIT = Duration.ofSeconds(3);
    private static final Duration DURABLE_TURN_WAIT = Duration.ofMillis(20);

    private final KeeperContext context;
    private final VolumeRecords records;
    private final VolumeUsers users;
    private final SnapshotSchedule schedule;
    /** Of an attempt that has failed. Its commit may still arrive. */
    private List<Volume> unsettled = List.of();
    /** Why the last attempt has failed; empty if it has not. */
    private String failure = "";
    /** Whether the last snapshot for answers has found a change. The next one then saves the look for one. */
    private boolean expectsChange;
    private long savedStops;
    private long walkedNanos;
    private volatile long unsavedSinceMillis;

    Snapshotter(KeeperContext context, VolumeRecords records, VolumeUsers users) {
        this.context = context;
        this.records = records;
        this.users = users;
        this.walkedNanos = context.clock().nanos();
        this.schedule = new SnapshotSchedule(context.snapshotInterval(), walkedNanos);
    }

    /** Since when a snapshot has been due; 0 if none is. Any thread. */
    long unsavedSinceMillis() {
        return unsavedSinceMillis;
    }

    /** After a stop, for a volume that has no sound snapshot, and periodically while files change. */
    void takeIfDue() throws IOException, InterruptedException {
        long nowNanos = context.clock().nanos();
        List<Volume> open = open();
        if (open.isEmpty()) {
            unsavedSinceMillis = 0;
            failure = "";
        } else if (!failure.isEmpty() || users.stops() != savedStops || open.stream().noneMatch(users::isUsed)) {
            take(List.of(), UnaryOperator.identity());
        } else if (unsavedSinceMillis != 0 || open.stream().anyMatch(volume -> baseOf(volume).isEmpty())
                || ((schedule.isCheckDue(nowNanos) || users.isDurable()) && haveChanged(open, nowNanos, false))) {
            noteUnsaved();
            if (schedule.allowsPause(nowNanos)) {
                takeInTurn(open.getFirst().owner().project());
            }
        }
    }

    /**
     * Brings all writes from before this call into the newest snapshots. Without a change it pauses and writes nothing.
     *
     * @return false if the node is busy with other snapshots, so that the call must be repeated
     */
    boolean takeIfChanged() throws IOException, InterruptedException {
        List<Volume> open = open();
        if (isSaved(open, true)) {
            return true;
        }
        noteUnsaved();
        // The cause of the last failure may be gone, so this attempt does not wait until another pause is allowed.
        failure = "";
        return takeInTurn(open.getFirst().owner().project());
    }

    /** Until {@link #takeForAnswers} may pause the programs again. */
    long waitForAnswersNanos() {
        return schedule.waitForAnswersNanos(context.clock().nanos());
    }

    /** As {@link #takeIfChanged}, but it trusts the kernel's events and waits for no turn. Returns whether it has committed. */
    boolean takeForAnswers() throws IOException {
        List<Volume> open = open();
        // The programs run on, so a write can move to a file that the first look has passed. That raises another event.
        if (open.isEmpty() || (!expectsChange && isSaved(open, false) && !haveChanged(open, context.clock().nanos(), false))) {
            return false;
        }
        failure = "";
        List<Optional<SnapshotRoot>> before = records.own().stream().map(Snapshotter::baseOf).toList();
        take(List.of(), UnaryOperator.identity());
        expectsChange = !before.equals(records.own().stream().map(Snapshotter::baseOf).toList());
        return true;
    }

    private boolean isSaved(List<Volume> open, boolean mustWalk) throws IOException {
        return open.isEmpty() || (unsavedSinceMillis == 0 && failure.isEmpty() && users.stops() == savedStops
                && open.stream().allMatch(volume -> baseOf(volume).isPresent())
                && !haveChanged(open, context.clock().nanos(), mustWalk));
    }

    /** Lets the directories of durable programs that have ended outlast a crash, also if no snapshot can be stored. */
    void syncIfUnused() throws IOException {
        long starts = users.starts();
        for (Volume volume : records.own().stream().anyMatch(users::isUsed) ? List.<Volume>of() : records.own()) {
            LocalVolume local = records.local(volume);
            if (local.marker().filter(Marker::isUnsynced).isPresent()) {
                TrackedDirectory.sync(local.data());
                // The commit of an attempt that has failed may still arrive.
                local.changeMarker(marker -> users.starts() == starts ? marker.synced(volume.history().sequence() + 1) : marker);
            }
        }
    }

    /** The volumes that may differ from a sound snapshot. */
    private List<Volume> open() throws IOException {
        List<Volume> open = new ArrayList<>();
        for (Volume volume : records.own()) {
            records.local(volume).requireSnapshotOfAttributes();
            if (records.local(volume).state() == Marker.State.DIRTY || !volume.history().damage().isEmpty()) {
                open.add(volume);
            }
        }
        return open;
    }

    private boolean haveChanged(List<Volume> open, long nowNanos, boolean mustWalk) throws IOException {
        boolean walk = mustWalk || nowNanos - walkedNanos >= WALK_INTERVAL_NANOS;
        boolean changed = false;
        for (Volume volume : open) {
            TrackedDirectory tracked = records.local(volume).tracked(volume);
            if (walk) {
                tracked.distrustEvents();
                walkedNanos = nowNanos;
            }
            changed = changed || tracked.mayHaveChanged(users);
        }
        schedule.checked(nowNanos);
        return changed;
    }

    private boolean takeInTurn(String project) throws IOException, InterruptedException {
        // Barriers would wait behind this thread.
        Optional<ProjectPermits.Permit> permit =
                context.periodicSnapshots().acquire(project, 1, users.isDurable() ? DURABLE_TURN_WAIT : MAX_TURN_WAIT);
        if (permit.isEmpty()) {
            return false;
        }
        try {
            take(List.of(), UnaryOperator.identity());
            return true;
        } finally {
            permit.get().close();
        }
    }

    private void noteUnsaved() {
        if (unsavedSinceMillis == 0) {
            unsavedSinceMillis = context.clock().epochMillis();
        }
    }

    /**
     * Brings the newest snapshots of the subjects, and of all that may have changed, to one instant. After a failure it
     * fails in the same way until the programs may be paused again.
     *
     * @param then changes the record of each subject in the same commit
     */
    void take(List<Volume> subjects, UnaryOperator<Volume> then) throws IOException {
        settle();
        if (!failure.isEmpty() && !schedule.allowsPause(context.clock().nanos())
                && records.own().stream().anyMatch(users::isUsed)) {
            throw new IOException(failure);
        }
        try {
            captureAndCommit(subjects, then);
            failure = "";
        } catch (IOException | RuntimeException e) {
            failure = Retries.describe(e);
            throw e;
        }
    }

    private void captureAndCommit(List<Volume> subjects, UnaryOperator<Volume> then) throws IOException {
        Set<String> ids = subjects.stream().map(Volume::id).collect(Collectors.toSet());
        long starts = users.starts();
        long stops = users.stops();
        boolean isHead = subjects.isEmpty() && stops == savedStops && users.isDurable();
        Map<String, Volume> before = new LinkedHashMap<>();
        Map<String, TrackedDirectory.Source> sources = new LinkedHashMap<>();
        for (Volume volume : records.own()) {
            Marker.State state = records.local(volume).state();
            if (ids.contains(volume.id()) || state == Marker.State.DIRTY || !volume.history().damage().isEmpty()
                    || volume.unit().isGroup()) {
                before.put(volume.id(), volume);
                if (state != Marker.State.UNSEEDED) {
                    sources.put(volume.id(), sourceOf(volume, stops != savedStops, isHead));
                }
            }
        }
        List<Volume> unused = before.values().stream().filter(volume -> !isHead && !users.isUsed(volume)).toList();
        noteUnsaved();
        unsettled = List.copyOf(before.values());
        Capture taken = capture(sources,
                isHead ? Cause.HEAD : stops != savedStops || unused.size() == before.size() ? Cause.STOP : Cause.PERIODIC);
        Map<String, Long> usedBytes = new HashMap<>();
        for (String id : sources.keySet()) {
            Volume volume = before.get(id);
            usedBytes.put(id, records.local(volume).usedBytes(volume, sources.get(id).directory().lastUsage()));
        }
        // A restore finds the state of each volume of a group by its time. So one that has not changed gets a snapshot too.
        boolean ofAll = before.values().stream().anyMatch(volume -> volume.unit().isGroup() && taken.changes(volume));
        for (Volume volume : before.values()) {
            advanceMarker(volume, isHead);
        }
        commit(before, volume -> {
            Volume saved = taken.addedTo(volume, before.get(volume.id()), usedBytes, ofAll, context.snapshotInterval());
            return ids.contains(volume.id()) ? withoutTwin(then.apply(saved), volume.history().lastNumber()) : saved;
        });
        unsettled = List.of();
        unsavedSinceMillis = 0;
        savedStops = stops;
        for (Volume volume : unused) {
            SnapshotRoot root = taken.roots().get(volume.id());
            records.local(volume).changeMarker(marker -> root != null && users.starts() == starts ? marker.clean(root) : marker);
        }
        records.inspectAgain();
    }

    /** Drops the snapshot of a capture if the same commit has added one with its content and a better cause. */
    private static Volume withoutTwin(Volume volume, long lastNumberBefore) {
        boolean labelled = volume.history().lastNumber() > lastNumberBefore + 1;
        return volume.withHistory(volume.history().withSnapshots(volume.history().snapshots().stream().filter(one -> !labelled
                || one.number() <= lastNumberBefore || (one.cause() != Cause.PERIODIC && one.cause() != Cause.STOP)).toList()));
    }

    private TrackedDirectory.Source sourceOf(Volume volume, boolean afterStop, boolean isHead) throws IOException {
        TrackedDirectory tracked = records.local(volume).tracked(volume);
        if (afterStop) {
            tracked.distrustEvents();
        }
        return new TrackedDirectory.Source(
                tracked, context.packs().of(volume.id(), Long.toString(volume.history().sequence() + 1)), baseOf(volume), isHead);
    }

    private static Optional<SnapshotRoot> baseOf(Volume volume) {
        return volume.newest().map(Snapshot::root).filter(any -> volume.history().damage().isEmpty());
    }

    /** @param atMillis when the capture began. All writes before are in it */
    private record Capture(Map<String, SnapshotRoot> roots, long atMillis, Cause cause, long pauseMillis) {

        boolean changes(Volume before) {
            return roots.containsKey(before.id()) && !baseOf(before).equals(Optional.of(roots.get(before.id())));
        }

        Volume addedTo(Volume volume, Volume before, Map<String, Long> usedBytes, boolean evenIfUnchanged, Duration interval) {
            SnapshotRoot root = roots.get(volume.id());
            if (root == null) {
                return volume;
            }
            Volume saved = volume.withUsage(new Volume.Usage(
                    usedBytes.get(volume.id()), 0, cause == Cause.STOP ? volume.usage().pauseMillis() : pauseMillis, ""));
            if (baseOf(before).isEmpty()) {
                saved = saved.withHistory(saved.history().withDamage(""));
            }
            boolean appends = changes(before) || evenIfUnchanged;
            if (cause != Cause.HEAD) {
                // A marker may come to name the head as the content of a clean directory.
                saved = saved.withHistory(saved.history().withHeadKept());
            } else if (appends) {
                saved = saved.withHistory(saved.history().beforeHeadAt(atMillis, interval.toMillis()));
            }
            return !appends ? saved
                    : saved.append(Snapshot.of(atMillis, cause, root, "", "").between(volume.owner().version(), 0));
        }
    }

    private Capture capture(Map<String, TrackedDirectory.Source> sources, Cause cause) throws IOException {
        long atMillis = context.clock().epochMillis();
        long beganNanos = context.clock().nanos();
        long pausedBefore = users.pausedNanos();
        try {
            Iterator<SnapshotRoot> found = sources.isEmpty() ? Collections.emptyIterator()
                    : TrackedDirectory.capture(List.copyOf(sources.values()), users).iterator();
            Map<String, SnapshotRoot> roots = new HashMap<>();
            sources.keySet().forEach(id -> roots.put(id, found.next()));
            return new Capture(roots, atMillis, cause, TimeUnit.NANOSECONDS.toMillis(users.pausedNanos() - pausedBefore));
        } catch (SnapshotDamagedException e) {
            unsettled.forEach(volume -> records.noteDamage(volume, e));
            throw e;
        } finally {
            schedule.attempted(beganNanos, users.pausedNanos() - pausedBefore);
        }
    }

    private void commit(Map<String, Volume> before, UnaryOperator<Volume> change) {
        records.updateAll(all -> {
            if (all.stream().filter(now -> isUnchanged(before.get(now.id()), now)).count() != before.size()) {
                throw new IllegalStateException("this node no longer holds the volume");
            }
            return all.stream().map(now -> before.containsKey(now.id()) ? change.apply(advanced(now)) : now).toList();
        });
    }

    /** Fences the commit of an attempt that has failed, and makes garbage of its packs. */
    void settle() throws IOException {
        for (Volume volume : unsettled) {
            if (records.status(volume).kind() == DirectoryStatus.Kind.OWN) {
                records.local(volume).changeMarker(
                        marker -> marker.isUnsynced() ? marker : marker.synced(volume.history().sequence() + 1));
                records.update(volume, now -> isUnchanged(volume, now) ? advanced(now) : now);
            }
        }
        unsettled = List.of();
    }

    /** The marker goes first, so that no crash makes the directory look older than its record. Heads write it only once. */
    private void advanceMarker(Volume volume, boolean isHead) throws IOException {
        records.local(volume).changeMarker(marker -> (isHead || users.isDurable() ? marker.unsynced(context.life().process())
                : marker.synced(volume.history().sequence() + 1)).named(volume.fullName()));
    }

    private static boolean isUnchanged(Volume before, Volume now) {
        return before != null && !now.isDeleted() && now.home().token().equals(before.home().token())
                && now.history().sequence() == before.history().sequence();
    }

    private static Volume advanced(Volume volume) {
        return volume.withHistory(volume.history().withSequence(volume.history().sequence() + 1));
    }
}
