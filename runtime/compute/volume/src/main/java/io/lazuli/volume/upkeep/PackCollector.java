package io.lazuli.volume.upkeep;

import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.fabric.volume.VolumeHistory;
import io.lazuli.fabric.volume.VolumeOrder;
import io.lazuli.kernel.Clock;
import io.lazuli.volume.snapshot.PackStore;
import io.lazuli.volume.snapshot.SnapshotDamagedException;
import io.lazuli.volume.store.PackInventory;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the packs of one volume that were garbage in two rounds. The packs that only the heads of a durable volume have needed
 * go in rounds of their own. It needs no lock. One thread at a time; it blocks.
 */
final class PackCollector {

    /** So long a reader of a snapshot has at least, after that was thinned out. */
    static final Duration INTERVAL = Duration.ofMinutes(20);
    /** The same for a reader of a head. */
    static final Duration HEAD_INTERVAL = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(PackCollector.class);
    private static final Pattern SEQUENCE = Pattern.compile("[0-9]{1,18}");

    /** Finds the packs that a snapshot needs. */
    interface Walker {
        Set<String> packsOf(PackStore packs, SnapshotRoot root) throws IOException;
    }

    private final VolumeCatalog catalog;
    private final PackInventory packs;
    private final Walker walker;
    private final Clock clock;
    private final Map<SnapshotRoot, List<String>> walked = new HashMap<>();
    private Set<String> lastGarbage = Set.of();
    /** The packs of the heads that were replaced before the last round of heads. */
    private Set<String> lastHeadGarbage = Set.of();
    /** The stored packs that a snapshot other than a head has needed, as far as the rounds of heads have seen. */
    private final Set<String> everKept = new HashSet<>();
    /** An upload may build on any pack up to the sequence at which it was first seen. */
    private final Map<String, Long> uploadSequences = new HashMap<>();
    private boolean isFirstHeadRound = true;
    private long headsDueNanos;
    private long dueNanos;
    private long countedNumber;

    PackCollector(VolumeCatalog catalog, PackInventory packs, Walker walker, Clock clock) {
        this.catalog = catalog;
        this.packs = packs;
        this.walker = walker;
        this.clock = clock;
        this.dueNanos = clock.nanos();
        this.headsDueNanos = dueNanos;
    }

    /** Collects if a round is due, and counts the stored bytes if they may have changed. */
    void run(Volume known) {
        boolean due = clock.nanos() - dueNanos >= 0;
        boolean durable = known.protection().durable();
        boolean changed = known.history().lastNumber() != countedNumber;
        boolean headsDue = durable && (changed || !lastHeadGarbage.isEmpty()) && clock.nanos() - headsDueNanos >= 0;
        if (!due && !headsDue && (durable || !changed)) {
            return;
        }
        Map<String, Long> stored = new HashMap<>(packs.list(known.id()));
        try {
            if (headsDue) {
                collectHeads(known, stored);
            }
            if (due) {
                collect(known, stored);
            }
        } catch (IOException e) {
            LOG.warn("not all packs of the volume {} are collected, because a snapshot cannot be read: {}", known.fullName(),
                    e.getMessage());
        } finally {
            dueNanos = due ? clock.nanos() + INTERVAL.toNanos() : dueNanos;
        }
        long storedBytes = stored.values().stream().mapToLong(Long::longValue).sum();
        catalog.update(known, now -> now.withHistory(now.history().withStoredBytes(storedBytes)));
        countedNumber = durable && !headsDue ? countedNumber : known.history().lastNumber();
    }

    /** A busy volume adds megabytes a second, so neither an upload nor an older snapshot that is damaged stops this. */
    private void collectHeads(Volume known, Map<String, Long> stored) throws IOException {
        headsDueNanos = clock.nanos() + HEAD_INTERVAL.toNanos();
        Set<String> garbageBefore = lastHeadGarbage;
        lastHeadGarbage = Set.of();
        Volume volume = reread(known).orElse(null);
        if (volume == null) {
            return;
        }
        VolumeHistory history = volume.history();
        uploadSequences.keySet().retainAll(history.uploads().keySet());
        history.uploads().keySet().forEach(tag -> uploadSequences.putIfAbsent(tag, history.sequence()));
        long floor = uploadSequences.values().stream().mapToLong(Long::longValue).max().orElse(0);
        Set<String> garbage = stored.keySet().stream().filter(pack -> SEQUENCE.matcher(tagOf(pack)).matches()
                && Long.parseLong(tagOf(pack)) > floor && hasEnded(tagOf(pack), history)).collect(Collectors.toSet());
        everKept.retainAll(stored.keySet());
        Set<SnapshotRoot> roots = rootsOf(volume);
        walked.keySet().retainAll(roots);
        for (SnapshotRoot root : roots) {
            boolean isHead = history.snapshots().stream().filter(one -> one.root().equals(root))
                    .allMatch(one -> one.cause() == Snapshot.Cause.HEAD) && volume.order().isEmpty();
            try {
                List<String> needed = packsOf(volume, root);
                needed.forEach(garbage::remove);
                everKept.addAll(isHead ? List.of() : needed);
            } catch (SnapshotDamagedException e) {
                LOG.debug("the packs that a snapshot of {} may need are kept", volume.fullName(), e);
                // No pack of a snapshot is younger than the one with its root.
                String tag = tagOf(root.reference());
                garbage.removeIf(pack -> !SEQUENCE.matcher(tag).matches() || Long.parseLong(tagOf(pack)) <= Long.parseLong(tag));
            }
        }
        // A new leader cannot tell what the snapshots that were just thinned out have needed.
        everKept.addAll(isFirstHeadRound ? garbage : Set.of());
        isFirstHeadRound = false;
        garbage.removeAll(everKept);
        List<String> doomed = garbage.stream().filter(garbageBefore::contains).toList();
        packs.deleteAll(known.id(), doomed);
        doomed.forEach(stored::remove);
        doomed.forEach(garbage::remove);
        lastHeadGarbage = garbage;
    }

    private Optional<Volume> reread(Volume known) {
        return catalog.of(known.instance()).stream().filter(one -> one.id().equals(known.id())).findAny();
    }

    private static Set<SnapshotRoot> rootsOf(Volume volume) {
        return Stream.concat(volume.history().snapshots().stream().map(Snapshot::root),
                volume.order().flatMap(VolumeOrder::content).stream()).collect(Collectors.toSet());
    }

    /** A root's reference begins with the name of a pack too. */
    private static String tagOf(String pack) {
        return pack.split("-", 2)[0];
    }

    /** Only a record from before the listing tells what is missing, and only one from after it tells what is garbage. */
    private void collect(Volume known, Map<String, Long> stored) throws IOException {
        Set<String> garbageBefore = lastGarbage;
        lastGarbage = Set.of();
        if (known.newest().isPresent()) {
            checkNewest(known, known.newest().get().root(), stored.keySet());
        }
        Optional<Volume> present = reread(known);
        if (present.isEmpty() || !present.get().history().uploads().isEmpty()) {
            return;
        }
        lastGarbage = garbageOf(present.get(), stored.keySet());
        for (String pack : lastGarbage) {
            if (garbageBefore.contains(pack) && stored.containsKey(pack)) {
                packs.delete(known.id(), pack);
                stored.remove(pack);
            }
        }
    }

    private void checkNewest(Volume volume, SnapshotRoot root, Set<String> stored) throws IOException {
        Optional<String> damage;
        try {
            damage = packsOf(volume, root).stream().filter(pack -> !stored.contains(pack)).findAny()
                    .map(pack -> "the pack " + pack + " is missing");
        } catch (SnapshotDamagedException e) {
            damage = Optional.of(e.getMessage());
        }
        damage.ifPresent(cause -> catalog.update(volume, now -> SnapshotVerifier.damaged(now, root, cause)));
    }

    private Set<String> garbageOf(Volume volume, Set<String> stored) throws IOException {
        Set<SnapshotRoot> roots = rootsOf(volume);
        walked.keySet().retainAll(roots);
        Set<String> garbage = new HashSet<>(stored);
        garbage.removeIf(pack -> !hasEnded(tagOf(pack), volume.history()));
        for (SnapshotRoot root : roots) {
            try {
                packsOf(volume, root).forEach(garbage::remove);
            } catch (SnapshotDamagedException e) {
                volume.history().snapshots().stream().filter(one -> one.root().equals(root)).findFirst()
                        .ifPresent(one -> noteUnreadable(volume, one.number()));
                throw e;
            }
        }
        noteUnreadable(volume, 0);
        return garbage;
    }

    private void noteUnreadable(Volume volume, long number) {
        catalog.update(volume, now -> now.withHistory(now.history().withUnreadableNumber(number)));
    }

    private static boolean hasEnded(String tag, VolumeHistory history) {
        return SEQUENCE.matcher(tag).matches() ? Long.parseLong(tag) <= history.sequence() : !history.uploads().containsKey(tag);
    }

    private List<String> packsOf(Volume volume, SnapshotRoot root) throws IOException {
        if (!walked.containsKey(root)) {
            // Snapshots share most of their packs.
            walked.put(root, walker.packsOf(packs.of(volume.id()), root).stream().map(String::intern).toList());
        }
        return walked.get(root);
    }
}
