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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the packs of one volume that were garbage in two rounds. It needs no lock. One thread at a time; it blocks. */
final class PackCollector {

    /** So long a reader of a snapshot has at least, after that was thinned out. */
    static final Duration INTERVAL = Duration.ofMinutes(20);

    private static final Logger LOG = LoggerFactory.getLogger(PackCollector.class);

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
    private long dueNanos;
    private long countedNumber;

    PackCollector(VolumeCatalog catalog, PackInventory packs, Walker walker, Clock clock) {
        this.catalog = catalog;
        this.packs = packs;
        this.walker = walker;
        this.clock = clock;
        this.dueNanos = clock.nanos();
    }

    /** Collects if a round is due, and counts the stored bytes if they may have changed. */
    void run(Volume known) {
        boolean due = clock.nanos() - dueNanos >= 0;
        if (!due && known.history().lastNumber() == countedNumber) {
            return;
        }
        Map<String, Long> stored = new HashMap<>(packs.list(known.id()));
        if (due) {
            try {
                collect(known, stored);
            } catch (IOException e) {
                LOG.warn("no pack of the volume {} is collected, because a snapshot cannot be read: {}", known.fullName(),
                        e.getMessage());
            } finally {
                dueNanos = clock.nanos() + INTERVAL.toNanos();
            }
        }
        long storedBytes = stored.values().stream().mapToLong(Long::longValue).sum();
        catalog.update(known, now -> now.withHistory(now.history().withStoredBytes(storedBytes)));
        countedNumber = known.history().lastNumber();
    }

    /** Only a record from before the listing tells what is missing, and only one from after it tells what is garbage. */
    private void collect(Volume known, Map<String, Long> stored) throws IOException {
        Set<String> garbageBefore = lastGarbage;
        lastGarbage = Set.of();
        if (known.newest().isPresent()) {
            checkNewest(known, known.newest().get().root(), stored.keySet());
        }
        Optional<Volume> present = catalog.of(known.instance()).stream().filter(one -> one.id().equals(known.id())).findAny();
        if (present.isEmpty() || !present.get().history().uploads().isEmpty()) {
            return;
        }
        lastGarbage = garbageOf(present.get(), stored.keySet());
        for (String pack : lastGarbage) {
            if (garbageBefore.contains(pack)) {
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
        Set<SnapshotRoot> roots = Stream.concat(volume.history().snapshots().stream().map(Snapshot::root),
                volume.order().flatMap(VolumeOrder::content).stream()).collect(Collectors.toSet());
        walked.keySet().retainAll(roots);
        Set<String> garbage = new HashSet<>(stored);
        garbage.removeIf(pack -> !hasEnded(pack.split("-", 2)[0], volume.history()));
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
        return tag.matches("[0-9]{1,18}") ? Long.parseLong(tag) <= history.sequence() : !history.uploads().containsKey(tag);
    }

    private List<String> packsOf(Volume volume, SnapshotRoot root) throws IOException {
        if (!walked.containsKey(root)) {
            // Snapshots share most of their packs.
            walked.put(root, walker.packsOf(packs.of(volume.id()), root).stream().map(String::intern).toList());
        }
        return walked.get(root);
    }
}
