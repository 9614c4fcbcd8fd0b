package io.lazuli.volume.upkeep;

import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.kernel.Clock;
import io.lazuli.volume.snapshot.PackStore;
import io.lazuli.volume.snapshot.SnapshotDamagedException;
import io.lazuli.volume.snapshot.SnapshotReader;
import io.lazuli.volume.store.PackInventory;
import io.lazuli.volume.store.ReadOnlyPacks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the newest snapshot of each volume once a day, and notes or clears its damage. One thread at a time; it blocks. */
final class SnapshotVerifier {

    static final Duration INTERVAL = Duration.ofDays(1);
    /** Before a leader's first reading of a volume, and after one that has failed. */
    static final Duration SHORT_INTERVAL = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotVerifier.class);
    private static final long MAX_BYTES_PER_SECOND = 16 << 20;

    private final VolumeCatalog catalog;
    private final PackInventory packs;
    private final Clock clock;
    private final Map<String, Long> dueNanos = new HashMap<>();

    SnapshotVerifier(VolumeCatalog catalog, PackInventory packs, Clock clock) {
        this.catalog = catalog;
        this.packs = packs;
        this.clock = clock;
    }

    /** Reads at most one volume. Damage that a new leader finds noted is checked at once, because a recovery only suspects it. */
    void run() {
        List<Volume> volumes = catalog.all().stream().filter(one -> !one.isDeleted() && one.newest().isPresent()).toList();
        long nowNanos = clock.nanos();
        dueNanos.keySet().retainAll(volumes.stream().map(Volume::id).collect(Collectors.toSet()));
        volumes.forEach(one ->
                dueNanos.putIfAbsent(one.id(), nowNanos + (one.history().damage().isEmpty() ? SHORT_INTERVAL.toNanos() : 0)));
        volumes.stream().filter(one -> dueNanos.get(one.id()) - nowNanos <= 0)
                .min(Comparator.comparingLong(one -> dueNanos.get(one.id()) - nowNanos)).ifPresent(this::verify);
    }

    private void verify(Volume volume) {
        Snapshot newest = volume.newest().orElseThrow();
        // The packs of a young head may be collected before they are read. Only the newest snapshot can clear a damage.
        boolean mayGo = clock.epochMillis() - newest.atMillis() < SHORT_INTERVAL.toMillis()
                && volume.history().damage().isEmpty();
        SnapshotRoot root = (mayGo ? volume.newestKept().orElse(newest) : newest).root();
        Duration pause = SHORT_INTERVAL;
        Set<String> failedPacks = ConcurrentHashMap.newKeySet();
        try {
            new SnapshotReader(new Throttled(packs.of(volume.id()), failedPacks), root).verify();
            catalog.update(volume, now -> isNewest(now, root) && now.history().damage().equals(volume.history().damage())
                    ? now.withHistory(now.history().withDamage("")) : now);
            pause = INTERVAL;
        } catch (SnapshotDamagedException e) {
            LOG.warn("a snapshot of the volume {} cannot be read: {}", volume.fullName(), e.getMessage());
            // Thinning explains only a pack that is gone. The collector notices if the newest snapshot needs that one.
            boolean inStoredPack = failedPacks.isEmpty() || packs.list(volume.id()).keySet().containsAll(failedPacks);
            catalog.update(volume, now -> inStoredPack && now.home().isHeld()
                    ? now.withHistory(now.history().withDamage(e.getMessage())) : damaged(now, root, e.getMessage()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            dueNanos.put(volume.id(), clock.nanos() + pause.toNanos());
        }
    }

    /** A holder's later snapshots build on the damaged one. But one that was thinned out meanwhile may rightly lack packs. */
    static Volume damaged(Volume volume, SnapshotRoot root, String cause) {
        boolean counts = isNewest(volume, root)
                || (volume.home().isHeld() && volume.history().snapshots().stream().anyMatch(one -> one.root().equals(root)));
        return counts ? volume.withHistory(volume.history().withDamage(cause)) : volume;
    }

    private static boolean isNewest(Volume volume, SnapshotRoot root) {
        return volume.newest().map(Snapshot::root).equals(Optional.of(root));
    }

    /** Pauses after each range, and notes the packs that could not be read. */
    private record Throttled(PackStore packs, Set<String> failedPacks) implements ReadOnlyPacks {

        @Override
        public byte[] read(String pack, long offset, int lengthBytes) throws IOException {
            try {
                byte[] bytes = packs.read(pack, offset, lengthBytes);
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(lengthBytes) / MAX_BYTES_PER_SECOND);
                return bytes;
            } catch (SnapshotDamagedException e) {
                failedPacks.add(pack);
                throw e;
            }
        }
    }
}
