package io.lazuli.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.audit.AuditApi.Kind;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferLimits;
import io.lazuli.audit.LogEntry.Request;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.ItemTransfer;
import io.lazuli.storage.store.RowStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The audit log as one item. A restore adds the entries that the cloud lacks and removes none, so the log is never in its way and
 * is never replaced. The handle of a restore is the age of the backup.
 */
record AuditTransfer(RowStore store, Clock clock) implements ItemTransfer {

    private static final List<Lane> ALL = List.of(Lane.values());

    @Override
    public boolean isInUse(FrozenRows rows) {
        return !Lane.partitions(rows.store(), ALL).isEmpty();
    }

    @Override
    public Page<Item> items(FrozenRows rows, String account, String cursor) {
        return Page.last(List.of(new Item(ItemKind.AUDIT, "", "log", ApiJson.object(), ApiJson.object(), "")));
    }

    @Override
    public Page<Entry> entries(FrozenRows rows, Item item, String cursor) {
        byte[] from = cursor.isEmpty() ? EntryKey.first(0) : after(EntryKey.parse(cursor).bytes());
        List<Entry> page = MergedRows.of(rows.store(), Lane.partitions(rows.store(), ALL), from, EntryKey.first(Long.MAX_VALUE),
                false).limit(TransferLimits.MAX_BATCH_ENTRIES).map(LogEntry::of).map(AuditTransfer::saved).toList();
        return new Page<>(page, page.size() < TransferLimits.MAX_BATCH_ENTRIES ? "" : page.getLast().key());
    }

    @Override
    public boolean exists(Item item) {
        return false;
    }

    @Override
    public void check(Item item, RestoreOptions options) {
        if (!store.formatLevel().hasReached(FormatLevel.TEAMS)) {
            // A cloud that has just started reaches the level within seconds.
            throw new BackupException(BackupException.Reason.BUSY,
                    "not all nodes know the audit log; finish the upgrade, or add --except audit");
        }
    }

    @Override
    public String begin(Item item, RestoreOptions options) {
        check(item, options);
        return Duration.between(options.backupTime(), Instant.ofEpochMilli(clock.epochMillis())).toString();
    }

    @Override
    public void write(String handle, List<Entry> entries) {
        entries.stream().map(AuditTransfer::restored).collect(Collectors.groupingBy(entry -> Lane.of(entry.request().kind())))
                .forEach((lane, ofLane) -> addMissing(lane, ofLane, Duration.parse(handle)));
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {}

    @Override
    public void abort(String handle) {}

    private void addMissing(Lane lane, List<LogEntry> entries, Duration age) {
        NavigableMap<byte[], LogEntry> missing = new TreeMap<>(Arrays::compareUnsigned);
        entries.forEach(entry -> missing.put(entry.key().bytes(), entry));
        MergedRows.of(store, Lane.partitions(store, List.of(lane)), missing.firstKey(), after(missing.lastKey()), false)
                .forEach(row -> missing.remove(row.key()));
        if (!missing.isEmpty()) {
            new PartitionWriter(store, lane.ofRestore(age)).commit(missing.values().stream().map(LogEntry::put).toList());
        }
    }

    private static byte[] after(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    private static Entry saved(LogEntry entry) {
        Request request = entry.request();
        return new Entry(entry.key().toString(), ApiJson.object()
                .put("at", Instant.ofEpochMilli(entry.key().atMillis()).toString())
                .put("node", entry.node()).put("count", entry.count()).put("kind", ApiJson.word(request.kind()))
                .put("principal", request.principal()).put("address", request.address()).put("action", request.action())
                .put("target", request.target()).put("resource", request.resource()).put("project", request.project())
                .put("detail", request.detail()).put("status", request.status()).put("code", request.code()));
    }

    private static LogEntry restored(Entry entry) {
        JsonNode json = entry.value();
        return new LogEntry(EntryKey.parse(entry.key()), text(json, "node"), json.required("count").asLong(), new Request(
                Kind.valueOf(text(json, "kind").toUpperCase(Locale.ROOT)), text(json, "principal"), text(json, "address"),
                text(json, "action"), text(json, "target"), text(json, "resource"), text(json, "project"), text(json, "detail"),
                json.required("status").asInt(), text(json, "code")));
    }

    private static String text(JsonNode json, String field) {
        return json.required(field).asText();
    }
}
