package io.lazuli.cli.backup;

import io.lazuli.api.backup.BackupSource;
import io.lazuli.api.backup.Checkpoint;
import io.lazuli.api.backup.Item;
import io.lazuli.api.volume.VolumeApi.Summary;
import io.lazuli.backup.work.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Adds to a cloud below format level 31 what it cannot tell in a backup: which volumes have no unstored writes. These are the
 * ones that no instance uses, because their nodes take a snapshot after each stop. Thread-safe.
 */
final class UnusedVolumes implements BackupSource {

    /** A node reports a snapshot that is under way within 15 s. */
    static final Duration REPORT_DELAY = Duration.ofSeconds(20);

    private final BackupSource cloud;
    private final Supplier<List<Summary>> volumes;
    private final Ticker ticker;
    private Optional<List<Summary>> listed = Optional.empty();

    /** @param volumes lists all volumes of the cloud */
    UnusedVolumes(BackupSource cloud, Supplier<List<Summary>> volumes, Ticker ticker) {
        this.cloud = cloud;
        this.volumes = volumes;
        this.ticker = ticker;
    }

    @Override
    public synchronized Checkpoint checkpoint() {
        listed = Optional.empty();
        return cloud.checkpoint();
    }

    @Override
    public Checkpoint checkpointOfAccounts() {
        return cloud.checkpointOfAccounts();
    }

    /** The list is later than the checkpoint. So writes that the checkpoint lacks show as a newer snapshot. */
    @Override
    public synchronized boolean hasAllWrites(Item volume) {
        listed = Optional.of(listed.orElseGet(this::listAfterStops));
        Optional<Instant> snapshotAt =
                Optional.ofNullable(volume.properties().path(Item.SNAPSHOT_AT).textValue()).map(Instant::parse);
        return listed.get().stream().anyMatch(one -> one.fullName().equals(volume.name()) && isStored(one)
                && Optional.ofNullable(one.newest()).map(newest -> Instant.ofEpochMilli(newest.atMillis())).equals(snapshotAt));
    }

    private List<Summary> listAfterStops() {
        List<Summary> first = volumes.get();
        if (first.stream().noneMatch(one -> one.node() != null && isStored(one))) {
            return first;
        }
        ticker.sleep(REPORT_DELAY);
        return volumes.get();
    }

    private static boolean isStored(Summary volume) {
        return volume.node() == null || (List.of("unused", "removed").contains(volume.state())
                && volume.unsavedSinceMillis() == null && volume.problem() == null);
    }
}
