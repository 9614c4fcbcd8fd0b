package io.lazuli.volume.keeper;

import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHistory;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.host.ids.OwnedFiles;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.recovery.RecoveredStore;
import io.lazuli.volume.snapshot.TrackedDirectory;
import io.lazuli.volume.store.StoredVolumes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The volumes' share of {@code lazuli recover}. The new node holds all that any node held, and gets the newest directory of each.
 * If that is not the one that the record names, its keeper finds the volume lost, and a person decides.
 */
public final class VolumeRecovery {

    /** In a node's data directory. */
    public static final String DIRECTORY = "volumes";

    private static final String NO_TOKEN = "unknown";

    private final String node;
    private final Optional<Path> target;
    private final Map<String, List<SurvivingDirectory>> survivors = new TreeMap<>();
    private final List<String> report = new ArrayList<>();

    /** @param target the data directory of the new node; empty if nothing is to be copied */
    public VolumeRecovery(List<Path> oldNodes, String node, Optional<Path> target) throws IOException {
        this.node = node;
        this.target = target;
        for (Path old : oldNodes) {
            LocalVolume.allIn(old.resolve(DIRECTORY)).stream().map(SurvivingDirectory::read).filter(found -> !found.isSpare())
                    .forEach(found -> survivors.computeIfAbsent(found.id(), id -> new ArrayList<>()).add(found));
        }
    }

    /** What the volumes of images take in a node's data directory, by their ids. A plain walk misses their private files. */
    public static Map<String, Long> bytesOfImages(Path data) throws IOException {
        Map<String, Long> bytes = new TreeMap<>();
        for (Path top : ofImages(data)) {
            bytes.put(top.getFileName().toString(), OwnedFiles.bytes(top));
        }
        return bytes;
    }

    /** Deletes the volumes of images from the data directory of an unfinished recovery. */
    public static void deleteCopiesOfImages(Path data) throws IOException {
        for (Path top : ofImages(data)) {
            TrackedDirectory.deleteTree(new LocalVolume(top).data());
        }
    }

    private static List<Path> ofImages(Path data) throws IOException {
        return LocalVolume.allIn(data.resolve(DIRECTORY)).stream()
                .filter(top -> Files.exists(new LocalVolume(top).idsFile()) && IdSpace.get().hasSubordinateIds()).toList();
    }

    /**
     * Rewrites the records, and returns the lines of the report. A cloud without volumes has none.
     *
     * @param damagedIds of the volumes whose packs have lost something
     */
    public List<String> run(RecoveredStore store, Set<String> damagedIds) throws IOException {
        StoredVolumes.partitionsIn(store).stream().filter(partition -> !store.hitIn(partition).isEmpty()).forEach(partition ->
                report.add(partition.name() + ": their records are damaged; some may be missing or older"));
        for (PartitionId partition : StoredVolumes.partitionsIn(store)) {
            List<Volume> volumes = new ArrayList<>();
            store.scan(partition, new byte[0], null, row -> volumes.add(StoredVolumes.parse(row.value())));
            for (Volume volume : volumes) {
                store.write(partition, List.of(StoredVolumes.rowOf(recover(volume, damagedIds.contains(volume.id())))));
            }
        }
        for (List<SurvivingDirectory> unknown : survivors.values()) {
            SurvivingDirectory best = Collections.max(unknown, Comparator.comparingLong(SurvivingDirectory::sequence));
            report.add("volume " + best.marker().map(Marker::name).orElse(best.id()) + ": NO RECORD. Its directory is kept");
            copy(best, unknown, Optional.empty());
        }
        return report;
    }

    Volume recover(Volume volume, boolean lacksPacks) throws IOException {
        List<SurvivingDirectory> found = Optional.ofNullable(survivors.remove(volume.id())).orElse(List.of());
        if (volume.isDeleted()) {
            return volume.withHome(VolumeHome.NONE);
        }
        Optional<SurvivingDirectory> best = found.stream()
                .max(Comparator.comparingLong(SurvivingDirectory::sequence).thenComparing(one -> one.isCurrentFor(volume)));
        int headline = report.size();
        boolean taken = best.isPresent() && copy(best.get(), found, volume.newest().map(Snapshot::root))
                && best.get().isCurrentFor(volume);
        // A marker goes one step ahead of its record. If it is further, the store has lost later snapshots.
        long sequence = best.map(SurvivingDirectory::sequence).orElse(0L);
        boolean outdated = sequence > volume.history().sequence() + 1;
        VolumeHome home = best.isPresent() ? VolumeHome.NONE.withDirectoryOn(node) : VolumeHome.NONE;
        if (volume.home().isHeld() || outdated) {
            home = home.claimedBy(node, volume.home().isHeld() ? volume.home().token() : NO_TOKEN)
                    .withLost(taken ? "" : "the recovery has not found its directory");
        }
        VolumeHistory history = volume.history().withSequence(Math.max(sequence, volume.history().sequence()));
        if ((lacksPacks || outdated) && volume.newest().isPresent()) {
            history = history.withDamage("the recovery may have lost a part of it");
            report.add("  its snapshots may be damaged");
        }
        // The problem is that of an old node, which would never clear it.
        Volume recovered = volume.withHome(home).withHistory(history).withOrder(Optional.empty())
                .withUsage(new Volume.Usage(volume.usage().usedBytes(), 0, 0, ""));
        report.add(headline, "volume " + volume.fullName() + ": " + outcomeOf(recovered));
        if (taken && volume.newest().isPresent() && best.get().marker().orElseThrow().isUnsynced()) {
            report.add("  ITS NODE HAD CRASHED. It goes on from its snapshot of "
                    + Instant.ofEpochMilli(volume.newest().get().atMillis()) + ", and the directory becomes a stranded snapshot");
        }
        return recovered;
    }

    private static String outcomeOf(Volume volume) {
        String snapshot = volume.newest().map(last -> "its snapshot of " + Instant.ofEpochMilli(last.atMillis()))
                .orElse("nothing, as it has no snapshot");
        if (!volume.home().isHeld()) {
            return "no node had it. It goes on from " + snapshot;
        }
        return volume.home().lost().isEmpty() ? "taken with its directory"
                : "ITS DIRECTORY IS LOST. 'lazuli volume failover " + volume.fullName() + "' goes on from " + snapshot;
    }

    private boolean copy(SurvivingDirectory best, List<SurvivingDirectory> all, Optional<SnapshotRoot> newest)
            throws IOException {
        all.forEach(one -> report.add((one.equals(best) ? "  kept    " : "  unused  ") + one.top()));
        Optional<String> failure = target.isPresent() ? best.copyTo(target.get().resolve(DIRECTORY), newest) : Optional.empty();
        failure.ifPresent(cause -> report.add("  ONLY A PART WAS COPIED: " + cause));
        return failure.isEmpty();
    }
}
