package io.lazuli.storage.service.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.backup.ContainerItems;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.storage.chunk.ChunkStore;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.PartitionSettings;
import io.lazuli.storage.partition.blob.BlobPart;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.ContainerDecisions;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.blob.LeaseState;
import io.lazuli.storage.partition.directory.StagedName;
import io.lazuli.storage.partition.format.Ticks;
import io.lazuli.storage.partition.transfer.ContainerExport;
import io.lazuli.storage.partition.transfer.ContainerImport;
import io.lazuli.storage.partition.transfer.RangeImport;
import io.lazuli.storage.partition.transfer.RangeImport.Staged;
import io.lazuli.storage.partition.transfer.RunStreams;
import io.lazuli.storage.store.wiring.Stores;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Containers as items, the parts of their blobs as entries, and runs as contents. */
public final class ContainerTransfer implements ContainerItems {

    /** A staged container, and when its backup was made. */
    private record Handle(long backupMillis, Staged staged) {

        static Handle parse(String text) {
            String[] parts = text.split(" ", 2);
            if (parts.length != 2) {
                throw new IllegalArgumentException("not the handle of a container: " + text);
            }
            return new Handle(Long.parseLong(parts[0]), Staged.parse(parts[1]));
        }

        String text() {
            return backupMillis + " " + staged.text();
        }
    }

    private final ContainerImport containers;
    private final BlobService blobs;
    private final FormatLevel level;
    private final ChunkStore chunks;
    private final Clock clock;

    /**
     * @param ranges the import of containers
     * @param working where pages of rows are looked at; nothing blocks there
     */
    public ContainerTransfer(RangeImport ranges, BlobService blobs,
            Stores stores, ChunkStore chunks, PartitionSettings settings, Executor working, Clock clock) {
        this.containers = new ContainerImport(
                new ContainerImport.Needs(ranges, stores.rowStore(), chunks, stores.leaderBoard(), working, clock),
                Duration.ofMillis(settings.requestTimeoutMillis()), settings.blobService().maxUnnamedMillis());
        this.blobs = blobs;
        this.level = stores.rowStore().formatLevel();
        this.chunks = chunks;
        this.clock = clock;
    }

    @Override
    public boolean isWhole(FrozenRows rows, String account) {
        return exportOf(rows).isWhole(account);
    }

    @Override
    public Page<Item> items(FrozenRows rows, String account, String cursor) {
        ContainerExport export = exportOf(rows);
        ContainerExport.Containers page = export.containers(account, cursor);
        return new Page<>(page.states().stream()
                .map(state -> ContainerJson.itemOf(account, state, export.keepsVersions(account, state.number()))).toList(),
                page.next());
    }

    @Override
    public Page<Entry> entries(FrozenRows rows, Item item, String cursor) {
        ContainerExport.Parts page = exportOf(rows).parts(item.account(), Long.parseLong(item.location()), cursor);
        return new Page<>(page.parts().stream().map(BlobEntries::entryOf).toList(), page.next());
    }

    @Override
    public byte[] read(FrozenRows rows, Content content, long offset) {
        return RunStreams.read(chunks, RunContents.runOf(content), offset);
    }

    @Override
    public Optional<Blob> blob(FrozenRows rows, Item container, String name) {
        List<BlobPart> parts = exportOf(rows).partsOf(container.account(), Long.parseLong(container.location()), name);
        if (parts.isEmpty() || !(parts.getFirst() instanceof BlobPart.State current)) {
            return Optional.empty();
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (BlobPart part : parts) {
            if (part instanceof BlobPart.InlineBytes inline && inline.contentId() == current.state().content().contentId()) {
                bytes.writeBytes(inline.bytes());
            }
        }
        for (ChunkRun run : current.runs()) {
            for (int start = bytes.size(); bytes.size() - start < run.lengthBytes(); ) {
                bytes.writeBytes(RunStreams.read(chunks, run, bytes.size() - start));
            }
        }
        return Optional.of(new Blob(bytes.toByteArray(), Ticks.toEpochMillis(current.state().modifiedTicks())));
    }

    @Override
    public boolean isOfOneMoment(FrozenRows rows, Item container) {
        return exportOf(rows).liesInOneGroup(container.account(), Long.parseLong(container.location()));
    }

    @Override
    public Item fresh(String account, String name) {
        long ticks = Ticks.ofEpochMillis(clock.epochMillis());
        return ContainerJson.itemOf(account, new ContainerState(name, 0, ticks, ContainerDecisions.etag(ticks),
                ContainerState.PublicAccess.NONE, Map.of(), List.of(), LeaseState.NONE, false, 0, 0, null), false);
    }

    @Override
    public boolean exists(Item item) {
        return containers.exists(item.account(), ContainerJson.containerOf(item), ContainerJson.versionOf(item));
    }

    @Override
    public boolean isMadeBy(String handle, Item item) {
        return containers.hasName(Handle.parse(handle).staged, ContainerJson.containerOf(item), ContainerJson.versionOf(item));
    }

    /** A container that is deleted softly takes the place of no live one. */
    @Override
    public void check(Item item, RestoreOptions options) {
        ContainerState state = ContainerJson.stateOf(item);
        if (ContainerJson.keepsVersions(item) && !level.hasReached(FormatLevel.SYNC)) {
            // A cloud that has just started reaches the level within seconds.
            throw new BackupException(Reason.BUSY, "not all nodes can keep versions for a time; finish the upgrade");
        }
        if (options.replace() && state.version() == null && containers.holdsImmutableBlob(item.account(), state.name())) {
            throw new BackupException(Reason.FAILED, "it holds immutable blobs and cannot be replaced");
        }
    }

    @Override
    public String begin(Item item, RestoreOptions options) {
        ContainerState state = ContainerJson.stateOf(item);
        Staged staged = containers.begin(item.account(), state.name(), state.version());
        return new Handle(options.backupTime().toEpochMilli(), staged).text();
    }

    @Override
    public Content upload(String handle, long lengthBytes, InputStream bytes) {
        try {
            return RunContents.contentOf(containers.upload(lengthBytes, bytes));
        } catch (IOException e) {
            throw new BackupException(Reason.BUSY, "the bytes of a blob did not arrive: " + e.getMessage(), e);
        }
    }

    @Override
    public void write(String handle, List<Entry> entries) {
        Handle parsed = Handle.parse(handle);
        List<BlobPart> parts = entries.stream().map(BlobEntries::partOf).toList();
        if (!level.hasReached(FormatLevel.PROVENANCE)
                && parts.stream().anyMatch(
                        part -> part instanceof BlobPart.State stored && stored.state().provenance() != null)) {
            throw new BackupException(Reason.BUSY, "not all nodes can store the authors of blobs; finish the upgrade");
        }
        try {
            containers.write(parsed.staged, parts, parsed.backupMillis);
        } catch (ContainerImport.RunTooOldException e) {
            throw new BackupException(Reason.GONE, e.getMessage(), e);
        } catch (StorageException e) {
            throw explained(e, parsed.staged.account(), StagedName.nameOf(parsed.staged.name()));
        }
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        Handle parsed = Handle.parse(handle);
        try {
            containers.finish(parsed.staged, ContainerJson.stateOf(item), parsed.backupMillis, options.replace());
            if (ContainerJson.keepsVersions(item) && ContainerJson.versionOf(item) == null) {
                Blocking.await(blobs.keepVersions(item.account(), item.name()));
            }
        } catch (StorageException e) {
            throw explained(e, item.account(), item.name());
        }
    }

    @Override
    public void abort(String handle) {
        containers.abort(Handle.parse(handle).staged);
    }

    private static ContainerExport exportOf(FrozenRows rows) {
        return new ContainerExport(rows.store(), rows.groups());
    }

    private static RuntimeException explained(StorageException refusal, String account, String name) {
        String container = "the container " + account + "/" + name;
        return switch (refusal.error()) {
            case CONTAINER_NOT_FOUND ->
                    new BackupException(Reason.GONE, "the restore of " + container + " was given up", refusal);
            case CONTAINER_ALREADY_EXISTS -> new BackupException(Reason.EXISTS, container + " exists", refusal);
            case CONTAINER_HOLDS_IMMUTABLE_BLOBS ->
                    new BackupException(Reason.FAILED, container + " holds immutable blobs and cannot be replaced", refusal);
            default -> refusal;
        };
    }
}
