package io.lazuli.database.archive;

import static io.lazuli.database.archive.ArchiveStore.CONTAINER_PREFIX;
import static io.lazuli.storage.partition.blob.SystemBlobs.ACCOUNT;

import io.lazuli.api.ApiException;
import io.lazuli.api.Name;
import io.lazuli.api.Resource;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.database.ArchiveApi;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.backup.ContainerItems;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.ItemTransfer;
import io.lazuli.service.projects.Project;
import io.lazuli.service.projects.Projects;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One item for each archive that has a time to restore. Its manifest is a property, and its other blobs are the entries of a
 * container, so a backup sends each of them once. A restore fills a container under a new id, and writes the manifest last.
 *
 * @param keepsArchives false if they are switched off
 */
record ArchiveTransfer(ServiceContext node, ContainerItems containers, ArchiveStore store, boolean keepsArchives)
        implements ItemTransfer {

    /** An archive in the checkpoints. */
    private record Frozen(Item container, CarriedArchive archive, long headMillis) {}

    @Override
    public boolean isInUse(FrozenRows rows) {
        return node.formatLevel().hasReached(FormatLevel.REPORTS) && !containersIn(rows).isEmpty();
    }

    @Override
    public boolean isWhole(FrozenRows rows, String account) {
        ArchiveApi.Span freezing = new ArchiveApi.Span(rows.epochMillis(), node.clock().epochMillis());
        return containers.isWhole(rows, ACCOUNT) && containersIn(rows).stream()
                .filter(container -> !containers.isOfOneMoment(rows, container))
                .flatMap(container -> frozen(rows, container).stream())
                .allMatch(one -> one.archive().hadAllBlobsDuring(freezing, one.headMillis(), store.head(one.archive().id())));
    }

    @Override
    public Page<Item> items(FrozenRows rows, String account, String cursor) {
        Page<Item> page = containers.items(rows, ACCOUNT, cursor);
        return new Page<>(page.values().stream().filter(ArchiveTransfer::isArchive)
                .flatMap(container -> frozen(rows, container).stream())
                .map(one -> one.archive().toItem(one.container().location())).toList(), page.next());
    }

    private List<Item> containersIn(FrozenRows rows) {
        List<Item> all = new ArrayList<>();
        String cursor = "";
        do {
            Page<Item> page = containers.items(rows, ACCOUNT, cursor);
            page.values().stream().filter(ArchiveTransfer::isArchive).forEach(all::add);
            cursor = page.next();
        } while (!cursor.isEmpty());
        return all;
    }

    private static boolean isArchive(Item container) {
        return container.name().startsWith(CONTAINER_PREFIX);
    }

    private Optional<Frozen> frozen(FrozenRows rows, Item container) {
        return containers.blob(rows, container, ArchiveStore.HEAD).map(blob -> {
            ArchiveManifest manifest = ArchiveManifest.of(blob.bytes());
            String id = container.name().substring(CONTAINER_PREFIX.length());
            return new Frozen(container, new CarriedArchive(manifest.name(), id, manifest), blob.modifiedMillis());
        }).filter(one -> !one.archive().head().ranges().isEmpty());
    }

    @Override
    public Page<Entry> entries(FrozenRows rows, Item item, String cursor) {
        Item container = new Item(ItemKind.CONTAINER, ACCOUNT, CONTAINER_PREFIX + item.archivedId(), item.properties(),
                item.secrets(), item.location());
        Page<Entry> page = containers.entries(rows, container, cursor);
        return new Page<>(page.values().stream().filter(entry -> !entry.key().equals(ArchiveStore.HEAD)).toList(), page.next());
    }

    @Override
    public byte[] read(FrozenRows rows, Content content, long offset) {
        return containers.read(rows, content, offset);
    }

    /** Whether the cloud has all its times. */
    @Override
    public boolean exists(Item item) {
        CarriedArchive archive = CarriedArchive.of(item);
        return store.head(archive.restoredId()).isPresent() || store.head(archive.id()).filter(archive::isCoveredBy).isPresent();
    }

    @Override
    public void check(Item item, RestoreOptions options) {
        if (!node.formatLevel().hasReached(FormatLevel.REPORTS)) {
            throw new BackupException(Reason.BUSY, "archives need format level " + FormatLevel.REPORTS
                    + ": not all nodes run this version of Lazuli yet, or the cloud has just started"
                    + "; --except archive leaves out all archives");
        }
        if (!keepsArchives) {
            throw new BackupException(Reason.FAILED, "lazuli.database.archive.retention is 0 in this cloud");
        }
        try {
            Name.DATABASE.checked(item.name().substring(0, Math.max(0, item.name().lastIndexOf('/'))));
        } catch (ApiException e) {
            throw new BackupException(Reason.FAILED, e.getMessage(), e);
        }
    }

    @Override
    public String begin(Item item, RestoreOptions options) {
        check(item, options);
        return containers.begin(containerOf(CarriedArchive.of(item)), options);
    }

    @Override
    public Content upload(String handle, long lengthBytes, InputStream bytes) {
        return containers.upload(handle, lengthBytes, bytes);
    }

    @Override
    public void write(String handle, List<Entry> entries) {
        containers.write(handle, entries);
    }

    /** Only an earlier restore of the same archive can have left a container of that name. */
    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        CarriedArchive archive = CarriedArchive.of(item);
        String project = Blocking.await(node.require(Projects.class).list()).stream().map(Project::name)
                .filter(archive.head().project()::equals).findAny().orElse(Resource.DEFAULT_PROJECT);
        containers.finish(handle, containerOf(archive), new RestoreOptions(options.id(), options.backupTime(), true));
        store.create(archive.restoredId(), archive.head().adoptedBy(archive.database(), project));
    }

    @Override
    public void abort(String handle) {
        containers.abort(handle);
    }

    private Item containerOf(CarriedArchive archive) {
        return containers.fresh(ACCOUNT, CONTAINER_PREFIX + archive.restoredId());
    }
}
