package io.lazuli.volume.upkeep;

import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.fabric.volume.VolumeDisposal;
import io.lazuli.fabric.volume.VolumeHistory;
import io.lazuli.kernel.Clock;
import io.lazuli.volume.store.PackInventory;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Clears away the snapshots, packs and records that are no longer needed. Each step is safe beside another sweeper, and what it
 * remembers only delays deletions. One thread at a time; it blocks.
 */
final class VolumeSweeper {

    static final Duration MAX_UPLOAD_AGE = Duration.ofDays(1);
    /** So long the record of a deleted volume waits for a node that has left the cloud with its directory. */
    static final Duration MAX_NODE_ABSENCE = Duration.ofDays(30);
    /** A restore makes packs appear a moment before their record. So they go only if two searches find none. */
    static final Duration ORPHAN_INTERVAL = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(VolumeSweeper.class);

    private final VolumeDisposal disposal;
    private final VolumeCatalog catalog;
    private final PackInventory packs;
    private final PackCollector.Walker walker;
    private final Supplier<Set<String>> members;
    private final Clock clock;
    private final Map<String, PackCollector> collectors = new HashMap<>();
    private Set<String> lastOrphans = Set.of();
    private long searchedNanos;

    VolumeSweeper(VolumeDisposal disposal, PackInventory packs, PackCollector.Walker walker, Supplier<Set<String>> members) {
        this.disposal = disposal;
        this.catalog = disposal.catalog();
        this.clock = disposal.clock();
        this.packs = packs;
        this.walker = walker;
        this.members = members;
        this.searchedNanos = clock.nanos();
    }

    void run() {
        List<Volume> volumes = catalog.all();
        collectors.keySet()
                .retainAll(volumes.stream().filter(one -> !one.isDeleted()).map(Volume::id).collect(Collectors.toSet()));
        volumes.forEach(volume -> attempt(volume.fullName(), () -> sweep(volume)));
        volumes.stream().map(volume -> volume.instance().deployment()).distinct()
                .forEach(deployment -> attempt(deployment, () -> disposal.follow(deployment, false)));
        if (clock.nanos() - searchedNanos >= ORPHAN_INTERVAL.toNanos()) {
            eraseOrphans();
        }
    }

    void resign() {
        collectors.clear();
        lastOrphans = Set.of();
    }

    /** A volume that fails stops no other. */
    private static void attempt(String name, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            LOG.warn("the volumes of {} are swept later: {}", name, e.toString());
        }
    }

    private void sweep(Volume volume) {
        if (volume.isDeleted()) {
            clearAway(volume);
            return;
        }
        Thinning thinning = new Thinning(clock.epochMillis(), clock.settledMillis(), clock.steadySinceMillis());
        catalog.update(volume, now -> now.withHistory(thinned(now.history(), thinning))).ifPresent(
                collectors.computeIfAbsent(volume.id(), id -> new PackCollector(catalog, packs, walker, clock))::run);
    }

    /** An upload may build on a snapshot that goes here. Its packs stay, because none is collected during an upload. */
    private static VolumeHistory thinned(VolumeHistory history, Thinning thinning) {
        VolumeHistory rest = history;
        for (Map.Entry<String, Long> upload : history.uploads().entrySet()) {
            if (upload.getValue() + MAX_UPLOAD_AGE.toMillis() <= thinning.settledMillis()) {
                rest = rest.withoutUpload(upload.getKey());
            }
        }
        return rest.withSnapshots(thinning.keep(rest.snapshots()));
    }

    /** A deleted record with an expiry has no packs any more, and waits only for nodes. */
    private void clearAway(Volume volume) {
        if (volume.retention().expiresAtMillis() == 0) {
            packs.erase(volume.id());
            Volume.Retention waiting = new Volume.Retention(clock.epochMillis() + MAX_NODE_ABSENCE.toMillis(), true);
            catalog.update(volume, now -> now.withRetention(waiting)
                    .withHistory(now.history().withSnapshots(List.of()).withStoredBytes(0)));
            LOG.info("the snapshots of the deleted volume {} are erased", volume.fullName());
        }
        Set<String> present = members.get();
        long settledMillis = clock.settledMillis();
        Predicate<Volume> isOver = one -> one.id().equals(volume.id()) && (one.home().directories().isEmpty()
                || (one.retention().expiresAtMillis() <= settledMillis
                        && Collections.disjoint(one.home().directories(), present)));
        catalog.update(volume.instance(), all -> all.stream().filter(isOver.negate()).toList());
    }

    private void eraseOrphans() {
        Set<String> orphans = new HashSet<>(packs.volumeIds());
        catalog.all().stream().filter(volume -> !volume.isDeleted()).map(Volume::id).forEach(orphans::remove);
        orphans.stream().filter(lastOrphans::contains).forEach(id -> {
            LOG.info("the packs of the volume with the id {} are erased, because no record names them", id);
            packs.erase(id);
        });
        lastOrphans = orphans;
        searchedNanos = clock.nanos();
    }
}
