package io.lazuli.volume.keeper;

import io.lazuli.fabric.api.VolumeLayout;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.volume.snapshot.ProjectPermits;
import io.lazuli.volume.store.VolumePacks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What the keepers of a node share.
 *
 * @param directory has a directory for each volume, named by its id
 * @param isLiving whether the deployment of that instance or run still exists; it blocks
 * @param layouts gives the roles of a deployment as its one writer knows them; it blocks
 * @param periodicSnapshots limits how many of these and of those for backups run at once
 */
record KeeperContext(String node, Path directory, VolumeCatalog catalog, VolumePacks packs, Predicate<InstanceSpec> isLiving,
        Function<String, VolumeLayout> layouts, Clock clock, Supplier<UUID> ids, Duration snapshotInterval,
        ProjectPermits periodicSnapshots, FormatLevel level, DirectoryLocks locks, NodeLife life) {}
