package io.lazuli.storage.workflow.service;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.api.backup.TransferLimits;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.ItemTransfer;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.directory.HubDirectory;
import io.lazuli.storage.workflow.directory.HubLifecycle;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.HubEntry;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.service.manage.HubsOfDeployments;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Hubs and their rows ({@link HubJson}). An item's location, and the handle of a restore, is the partition. A restore fills one
 * that is {@link HubLifecycle#STAGED}, so clients see the hub whole or not at all.
 */
final class HubTransfer implements ItemTransfer {

    private static final int ITEMS_PER_PAGE = 100;
    /** Base64 makes a page a third longer. */
    private static final int PAGE_BYTES = TransferLimits.BATCH_BYTES * 3 / 4;
    /** The property that names the account in which a deployment had its hub. */
    private static final String HOME = "homeAccount";

    private final Hubs hubs;
    private final RowStore store;
    private final String homeAccount;
    private final HubsOfDeployments ofDeployments;
    private final IntPredicate takesGrowth;
    private final Clock clock;

    /** @param homeAccount the one in which the deployments of the default project have their hubs */
    HubTransfer(Hubs hubs, RowStore store, String homeAccount, HubsOfDeployments ofDeployments, IntPredicate takesGrowth,
            Clock clock) {
        this.hubs = hubs;
        this.store = store;
        this.homeAccount = homeAccount;
        this.ofDeployments = ofDeployments;
        this.takesGrowth = takesGrowth;
        this.clock = clock;
    }

    @Override
    public boolean isInUse(FrozenRows rows) {
        return !Blocking.await(directoryOf(rows).accounts()).isEmpty();
    }

    @Override
    public List<String> accountsWithItems(FrozenRows rows) {
        HubDirectory directory = directoryOf(rows);
        return Blocking.await(directory.accounts()).stream()
                .filter(account -> !Blocking.await(directory.list(account)).isEmpty()).toList();
    }

    /** A hub without rows was never used, unless it has been deleted since the checkpoint of its directory. */
    @Override
    public boolean isWhole(FrozenRows rows, String account) {
        return Blocking.await(directoryOf(rows).list(account)).stream().map(entry -> HubLocation.of(account, entry))
                .allMatch(location -> headerOf(rows, location).isPresent() || Blocking.await(hubs.directory().names(location)));
    }

    @Override
    public Page<Item> items(FrozenRows rows, String account, String cursor) {
        List<Item> items = Blocking.await(directoryOf(rows).list(account)).stream()
                .filter(entry -> entry.getName().compareTo(cursor) > 0).limit(ITEMS_PER_PAGE)
                .map(entry -> item(rows, HubLocation.of(account, entry), entry)).toList();
        return new Page<>(items, items.size() < ITEMS_PER_PAGE ? "" : items.getLast().name());
    }

    @Override
    public Page<Entry> entries(FrozenRows rows, Item item, String cursor) {
        RowRange range = new RowRange(HexFormat.of().parseHex(cursor), null, TransferLimits.MAX_BATCH_ENTRIES, PAGE_BYTES, false);
        RowPage page = Blocking.await(rows.store().scan(placeOf(item.location()).partition(), range, ReadPoint.latest()));
        // The index of terms is left out, so it need not be read.
        byte[] next = page.more() && page.next()[0] == HubRows.TERM ? HubRows.end(HubRows.TERM) : page.next();
        return new Page<>(page.rows().stream().map(HubJson::entry).flatMap(Optional::stream).toList(),
                page.more() ? HexFormat.of().formatHex(next) : "");
    }

    @Override
    public boolean exists(Item item) {
        return Blocking.await(hubs.directory().find(nameOf(item))).isPresent();
    }

    @Override
    public boolean isMadeBy(String handle, Item item) {
        return Blocking.await(hubs.directory().names(placeOf(handle)));
    }

    @Override
    public void check(Item item, RestoreOptions options) {
        Header header = HubJson.pausedHeader(item.properties(), options.backupTime());
        if (!store.formatLevel().hasReached(FormatLevel.WORKFLOWS)) {
            throw new BackupException(BackupException.Reason.FAILED, "not all nodes know workflows; upgrade them first");
        }
        // The next two are worth a retry, because a cloud that has just started reaches its level within seconds.
        if (header.hasEntities() && !store.formatLevel().hasReached(FormatLevel.DURABLE_ENTITIES)) {
            throw new BackupException(BackupException.Reason.BUSY, "this hub has durable entities, which need format level "
                    + FormatLevel.DURABLE_ENTITIES + "; finish the upgrade");
        }
        if (header.getFormatLevel() != 0 && !store.formatLevel().hasReached(header.getFormatLevel())) {
            throw new BackupException(BackupException.Reason.BUSY,
                    "this hub needs format level " + header.getFormatLevel() + "; finish the upgrade");
        }
    }

    @Override
    public String begin(Item item, RestoreOptions options) {
        check(item, options);
        HubName name = nameOf(item);
        HubEntry entry = Blocking.await(hubs.newEntry(name, 0));
        Blocking.await(hubs.directory().stage(name.account(), entry));
        return HubLocation.of(name.account(), entry).partition().toString();
    }

    @Override
    public void write(String handle, List<Entry> entries) {
        HubLocation location = placeOf(handle);
        if (!takesGrowth.test(location.group())) {
            throw new StorageException(StorageErrorCode.INSUFFICIENT_STORAGE);
        }
        RowOp written =
                new RowOp.Put(HubRows.restoredUntil(), ByteBuffer.allocate(Long.BYTES).putLong(clock.epochMillis()).array());
        fill(location, Stream.concat(entries.stream().map(HubJson::row), Stream.of(written)).toList());
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        HubLocation location = placeOf(handle);
        HubEntry entry = HubJson.entry(location, item.properties());
        if (!isMadeBy(handle, item)) {
            Header header = HubJson.pausedHeader(item.properties(), options.backupTime());
            fill(location, List.of(new RowOp.Put(HubRows.header(), header.toByteArray()),
                    new RowOp.Delete(HubRows.restoredUntil())));
        }
        try {
            if (!Blocking.await(hubs.directory().publish(location.name().account(), entry, options.replace()))) {
                throw ended(location);
            }
        } catch (WorkflowException e) {
            throw e.reason() == WorkflowException.Reason.EXISTS
                    ? new BackupException(BackupException.Reason.EXISTS, e.getMessage(), e) : e;
        }
    }

    @Override
    public void abort(String handle) {
        Blocking.await(hubs.directory().discard(placeOf(handle)));
    }

    /** The first look keeps a late call from fencing a hub that serves. The second one counts, because a discard claims. */
    private void fill(HubLocation location, List<RowOp> ops) {
        requireStaged(location);
        Claim claim = Blocking.await(store.claim(location.partition()));
        requireStaged(location);
        Blocking.await(store.commit(new RowBatch(location.partition(), claim.epoch(), ops)));
    }

    private void requireStaged(HubLocation location) {
        if (!Blocking.await(hubs.directory().stages(location))) {
            throw ended(location);
        }
    }

    private Item item(FrozenRows rows, HubLocation location, HubEntry entry) {
        ObjectNode properties = HubJson.properties(entry, headerOf(rows, location).orElse(Header.getDefaultInstance()));
        if (Blocking.await(ofDeployments.has(location.name()))) {
            properties.put(Item.DEPLOYMENT, location.name().deployment().orElseThrow());
            if (location.name().account().equals(homeAccount)) {
                properties.put(HOME, homeAccount);
            }
        }
        return new Item(ItemKind.HUB, location.name().account(), entry.getName(), properties, TransferJson.object(),
                location.partition().toString());
    }

    /** The hub of a deployment goes where this cloud's deployments look for it, unless its account gets another name. */
    private HubName nameOf(Item item) {
        return new HubName(item.account().equals(item.properties().path(HOME).asText()) ? homeAccount : item.account(),
                item.name());
    }

    private static HubDirectory directoryOf(FrozenRows rows) {
        return new HubDirectory(rows.store(), Runnable::run);
    }

    private static Optional<Header> headerOf(FrozenRows rows, HubLocation location) {
        return Blocking.await(new HubReader(rows.store(), location.partition(), ReadPoint.latest(), Runnable::run).header());
    }

    private static HubLocation placeOf(String partition) {
        try {
            return HubLocation.of(PartitionId.parse(partition));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new BackupException(BackupException.Reason.FAILED, "'" + partition + "' is not the partition of a hub", e);
        }
    }

    private static BackupException ended(HubLocation location) {
        return new BackupException(
                BackupException.Reason.GONE, "the restore of the hub " + location.name() + " was given up or begun again");
    }
}
