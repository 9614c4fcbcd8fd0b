package io.lazuli.volume.backup;

import static io.lazuli.storage.partition.blob.SystemBlobs.ACCOUNT;
import static io.lazuli.volume.store.PackBlobs.CONTAINER_PREFIX;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.Requester;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.backup.ContainerItems;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.ItemTransfer;
import io.lazuli.volume.snapshot.SnapshotDamagedException;
import io.lazuli.volume.snapshot.SnapshotReader;
import io.lazuli.volume.store.PackInventory;
import io.lazuli.volume.store.StoredVolumes;
import io.lazuli.volume.store.VolumeCounting;
import java.io.IOException;
import java.io.InputStream;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One item for each volume. The packs of its newest snapshot are the entries of a container, so a backup sends each of them once.
 * A restore fills a container under a new id, and writes the record last. A handle is that id and the container's handle.
 *
 * @param staleCauses what {@link BackupSnapshots#take} has found before the checkpoint. Empty if it was not called
 */
public record VolumeTransfer(ContainerItems containers, VolumeCatalog catalog, PackInventory packs, FabricService fabric,
        FormatLevel level, Clock clock, BackupSnapshots snapshots, Optional<Map<String, String>> staleCauses)
        implements ItemTransfer {

    private static final int PAGE_VOLUMES = 500;

    public VolumeTransfer(ContainerItems containers, VolumeCatalog catalog, PackInventory packs, FabricService fabric,
            FormatLevel level, Clock clock, BackupSnapshots snapshots) {
        this(containers, catalog, packs, fabric, level, clock, snapshots, Optional.empty());
    }

    @Override
    public ItemTransfer prepare() {
        return new VolumeTransfer(containers, catalog, packs, fabric, level, clock, snapshots, Optional.of(snapshots.take()));
    }

    @Override
    public boolean isInUse(FrozenRows rows) {
        return StoredVolumes.in(rows).all().stream().anyMatch(volume -> !volume.isDeleted());
    }

    /** The records are in group 0, which is frozen first, and a pack is stored before its record names it. */
    @Override
    public boolean isWhole(FrozenRows rows, String account) {
        return containers.isWhole(rows, ACCOUNT);
    }

    @Override
    public Page<Item> items(FrozenRows rows, String account, String cursor) {
        Map<String, String> locations =
                all(next -> containers.items(rows, ACCOUNT, next)).collect(Collectors.toMap(Item::name, Item::location));
        List<Item> items = StoredVolumes.in(rows).all().stream()
                .filter(one -> !one.isDeleted() && one.fullName().compareTo(cursor) > 0)
                .sorted(Comparator.comparing(Volume::fullName)).limit(PAGE_VOLUMES)
                .map(one -> VolumeItems.itemOf(one, locations.getOrDefault(CONTAINER_PREFIX + one.id(), ""), staleCause(one)))
                .toList();
        return new Page<>(items, items.size() < PAGE_VOLUMES ? "" : items.getLast().name());
    }

    private String staleCause(Volume volume) {
        return staleCauses.map(causes -> causes.getOrDefault(volume.id(), "")).orElse("no snapshot was asked for");
    }

    static <T> Stream<T> all(Function<String, Page<T>> pages) {
        return Stream.iterate(Optional.of(pages.apply("")), Optional::isPresent,
                page -> page.filter(Page::hasNext).map(Page::next).map(pages))
                .flatMap(page -> page.orElseThrow().values().stream());
    }

    @Override
    public Page<Entry> entries(FrozenRows rows, Item item, String cursor) {
        Volume volume = find(StoredVolumes.in(rows), item).orElseThrow();
        if (volume.newest().isEmpty()) {
            return Page.last(List.of());
        }
        if (!volume.history().damage().isEmpty()) {
            throw new BackupException(Reason.FAILED, "its newest snapshot is damaged: " + volume.history().damage());
        }
        Item container = new Item(
                ItemKind.CONTAINER, ACCOUNT, CONTAINER_PREFIX + volume.id(), item.properties(), item.secrets(), item.location());
        try {
            return new FrozenPacks(containers, rows, container, packs.of(volume.id()))
                    .entriesOf(volume.newest().get().root(), cursor);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    @Override
    public byte[] read(FrozenRows rows, Content content, long offset) {
        return containers.read(rows, content, offset);
    }

    @Override
    public boolean exists(Item item) {
        return ofDeployment(item).anyMatch(volume -> VolumeItems.competesWith(item, volume));
    }

    @Override
    public boolean isMadeBy(String handle, Item item) {
        return ofDeployment(item).anyMatch(volume -> !volume.isDeleted() && volume.id().equals(idOf(handle)));
    }

    private Stream<Volume> ofDeployment(Item item) {
        return catalog.of(VolumeItems.instanceOf(item).deployment()).stream();
    }

    @Override
    public void check(Item item, RestoreOptions options) {
        if (!level.hasReached(FormatLevel.VOLUMES)) {
            throw new BackupException(Reason.BUSY, "not all nodes know volumes; finish the upgrade first");
        }
        if (!VolumeItems.hasKnownFormat(item)) {
            throw new BackupException(Reason.FAILED, "a later version of Lazuli has written it");
        }
        if (VolumeItems.hasAttributes(item) && !level.hasReached(FormatLevel.ATTRIBUTES)) {
            throw new BackupException(Reason.FAILED, "its files have extended attributes or ACLs, which need format level "
                    + FormatLevel.ATTRIBUTES + "; finish the upgrade first");
        }
        if (VolumeItems.wasShared(item) && !level.hasReached(FormatLevel.SHARED_VOLUMES)) {
            throw new BackupException(Reason.FAILED, "shared volumes need format level " + FormatLevel.SHARED_VOLUMES
                    + "; finish the upgrade first");
        }
        String deployment = VolumeItems.instanceOf(item).deployment();
        String project = VolumeItems.projectOf(item);
        Blocking.await(fabric.tenure(deployment)).project().filter(owner -> !owner.equals(project)).ifPresent(owner -> {
            throw new BackupException(Reason.FAILED,
                    "'" + deployment + "' belongs to project '" + owner + "' here, and to '" + project + "' in the backup");
        });
    }

    @Override
    public String begin(Item item, RestoreOptions options) {
        check(item, options);
        String id = (VolumeItems.countsBlocks(item) ? VolumeCounting.newId() : UUID.randomUUID()).toString().replace("-", "");
        return id + " " + containers.begin(containers.fresh(ACCOUNT, CONTAINER_PREFIX + id), options);
    }

    @Override
    public Content upload(String handle, long lengthBytes, InputStream bytes) {
        return containers.upload(inner(handle), lengthBytes, bytes);
    }

    @Override
    public void write(String handle, List<Entry> entries) {
        containers.write(inner(handle), entries);
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        Volume restored = VolumeItems.restored(item, idOf(handle), options.backupTime(), clock.epochMillis());
        if (has(catalog.of(restored.instance().deployment()), restored)) {
            return;
        }
        check(item, options);
        containers.finish(inner(handle), containers.fresh(ACCOUNT, CONTAINER_PREFIX + restored.id()), options);
        restored.newest().ifPresent(snapshot -> requirePacks(restored.id(), snapshot.root()));
        prepareName(restored, options);
        catalog.update(restored.instance().deployment(), all -> {
            if (has(all, restored)) {
                return all;
            }
            if (!options.replace() && all.stream().anyMatch(one -> VolumeItems.competesWith(item, one))) {
                throw new BackupException(Reason.EXISTS, "the volume " + item.name() + " exists");
            }
            return Stream.concat(all.stream().map(one -> VolumeItems.competesWith(item, one) ? VolumeItems.setAside(one) : one),
                    Stream.of(restored)).toList();
        });
    }

    private void requirePacks(String id, SnapshotRoot root) {
        try {
            if (!packs.list(id).keySet().containsAll(new SnapshotReader(packs.of(id), root).packs())) {
                throw new SnapshotDamagedException("some of its packs are missing");
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** The project gets the name before the data. A deployment that is about to be replaced must not start on them. */
    private void prepareName(Volume restored, RestoreOptions options) {
        String deployment = restored.instance().deployment();
        FabricService inProject = fabric.as(Requester.within(restored.owner().project()));
        if (Blocking.await(fabric.living(deployment)).isPresent()) {
            if (options.replace()) {
                Blocking.await(inProject.setStopped(deployment, true));
                // A node that has not heard of the stop would start the program again, on the restored volume.
                if (Blocking.await(inProject.instances(Optional.of(deployment))).stream()
                        .filter(instance -> restored.isShared() || instance.key().equals(restored.instance()))
                        .anyMatch(instance -> instance.node().isPresent())) {
                    throw new BackupException(Reason.BUSY, restored.instance() + " is still stopping");
                }
            }
        } else if (Blocking.await(fabric.restores().status(deployment)).taken()) {
            throw new BackupException(Reason.BUSY, "deployment '" + deployment + "' is still being removed");
        }
        Blocking.await(inProject.reserve(deployment));
    }

    @Override
    public void abort(String handle) {
        containers.abort(inner(handle));
    }

    private static BackupException unreadable(IOException cause) {
        return new BackupException(cause instanceof SnapshotDamagedException ? Reason.FAILED : Reason.BUSY,
                "its snapshot cannot be read: " + cause.getMessage(), cause);
    }

    private static Optional<Volume> find(VolumeCatalog records, Item item) {
        return records.of(VolumeItems.instanceOf(item)).stream().filter(one -> VolumeItems.hasNameOf(item, one)).findAny();
    }

    private static boolean has(List<Volume> all, Volume volume) {
        return all.stream().anyMatch(one -> one.id().equals(volume.id()));
    }

    private static String idOf(String handle) {
        return handle.substring(0, handle.indexOf(' '));
    }

    private static String inner(String handle) {
        return handle.substring(handle.indexOf(' ') + 1);
    }
}
