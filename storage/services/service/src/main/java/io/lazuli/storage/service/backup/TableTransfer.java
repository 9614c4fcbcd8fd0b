package io.lazuli.storage.service.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferLimits;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.ItemTransfer;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.directory.DirectoryKind;
import io.lazuli.storage.partition.directory.StagedName;
import io.lazuli.storage.partition.directory.TableEntry;
import io.lazuli.storage.partition.properties.AccessPolicy;
import io.lazuli.storage.partition.range.RangeRows;
import io.lazuli.storage.partition.table.EntityKey;
import io.lazuli.storage.partition.table.StoredEntity;
import io.lazuli.storage.partition.transfer.RangeExport;
import io.lazuli.storage.partition.transfer.RangeImport;
import io.lazuli.storage.partition.transfer.RangeImport.Staged;
import io.lazuli.storage.partition.transfer.Slice;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tables with their access policies, and their entities ({@link EntityJson}). An item's location is the table's number. A
 * cursor of entries is the rest of the {@link Slice} that is being read.
 */
public final class TableTransfer implements ItemTransfer {

    private final RangeImport imports;

    public TableTransfer(RangeImport imports) {
        this.imports = imports;
    }

    @Override
    public boolean isWhole(FrozenRows rows, String account) {
        return export(rows).isWhole(account);
    }

    @Override
    public Page<Item> items(FrozenRows rows, String account, String cursor) {
        RangeExport.Listing listing = export(rows).list(account, cursor);
        return new Page<>(listing.entries().stream().map(table -> itemOf(account, table)).toList(), listing.next());
    }

    private static Item itemOf(String account, TableEntry table) {
        ObjectNode properties = JsonNodeFactory.instance.objectNode();
        ArrayNode policies = properties.putArray("accessPolicies");
        table.policies().forEach(policy -> policies.addObject().put("id", policy.id())
                .put("start", policy.start()).put("expiry", policy.expiry()).put("permission", policy.permission()));
        return new Item(ItemKind.TABLE, account, table.name(), properties, JsonNodeFactory.instance.objectNode(),
                Long.toString(table.number()));
    }

    @Override
    public Page<Entry> entries(FrozenRows rows, Item item, String cursor) {
        RangeExport export = export(rows);
        Slice slice = cursor.isEmpty() ? export.first(item.account(), Long.parseLong(item.location())) : Slice.parse(cursor);
        RowPage page = export.scan(slice, slice.begin(RangeRows.INDEX), TransferLimits.MAX_BATCH_ENTRIES);
        List<Entry> entries = new ArrayList<>();
        long bytes = 0;
        for (Row row : page.rows()) {
            byte[] key = RangeRows.entityKeyOf(row.key());
            if (bytes >= TransferLimits.BATCH_BYTES) {
                return new Page<>(entries, slice.from(key).text());
            }
            entries.add(EntityJson.entryOf(StoredEntity.of(EntityKey.decode(key), row.value())));
            bytes += approximateBytes(entries.getLast().value());
        }
        Optional<Slice> rest = page.more() ? Optional.of(slice.from(RangeRows.keyOf(page.next()))) : export.next(slice);
        return new Page<>(entries, rest.map(Slice::text).orElse(""));
    }

    /** Without the cost of writing the JSON. */
    private static long approximateBytes(JsonNode json) {
        long bytes = "\"value\":\"\",".length();
        for (JsonNode child : json) {
            bytes += approximateBytes(child);
        }
        String text = json.isTextual() ? json.textValue() : "";
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            // An escape, the longest form of UTF-8, or ASCII.
            bytes += character < ' ' ? 6 : character > '~' ? 3 : 1;
        }
        return bytes;
    }

    private static RangeExport export(FrozenRows rows) {
        return new RangeExport(DirectoryKind.TABLES, rows.store(), rows.groups());
    }

    @Override
    public boolean exists(Item item) {
        return imports.exists(item.account(), item.name(), null);
    }

    @Override
    public boolean isMadeBy(String handle, Item item) {
        return imports.hasName(Staged.parse(handle), item.name(), null);
    }

    @Override
    public String begin(Item item, RestoreOptions options) {
        try {
            return imports.begin(item.account(), item.name(), null).text();
        } catch (StorageException e) {
            throw explained(e, item.name());
        }
    }

    @Override
    public void write(String handle, List<Entry> entries) {
        List<Row> rows = new ArrayList<>(entries.size());
        long latestTicks = 0;
        for (Entry entry : entries) {
            StoredEntity entity = EntityJson.entityOf(entry);
            rows.add(new Row(RangeRows.entityKey(entity.key().encode()),
                    RangeRows.entityValue(entity.timestampTicks(), entity.properties())));
            latestTicks = Math.max(latestTicks, entity.timestampTicks());
        }
        Staged staged = Staged.parse(handle);
        try {
            imports.write(staged, rows, latestTicks);
        } catch (StorageException e) {
            throw explained(e, StagedName.nameOf(staged.name()));
        }
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        List<AccessPolicy> policies = new ArrayList<>();
        for (JsonNode policy : item.properties().path("accessPolicies")) {
            policies.add(new AccessPolicy(policy.path("id").asText(), policy.path("start").textValue(),
                    policy.path("expiry").textValue(), policy.path("permission").textValue()));
        }
        try {
            imports.finishTable(Staged.parse(handle), item.name(), policies, options.replace());
        } catch (StorageException e) {
            throw explained(e, item.name());
        }
    }

    @Override
    public void abort(String handle) {
        imports.abort(Staged.parse(handle));
    }

    private static RuntimeException explained(StorageException failure, String table) {
        return switch (failure.error()) {
            case TABLE_NOT_FOUND -> new BackupException(Reason.GONE, "the restore of table '" + table + "' has ended", failure);
            case TABLE_ALREADY_EXISTS -> new BackupException(Reason.EXISTS, "table '" + table + "' exists", failure);
            case INVALID_INPUT -> new BackupException(Reason.FAILED, "'" + table + "' is not the name of a table", failure);
            default -> failure;
        };
    }
}
