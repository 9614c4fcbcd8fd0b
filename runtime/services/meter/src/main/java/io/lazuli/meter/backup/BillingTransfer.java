package io.lazuli.meter.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.meter.MeterJson;
import io.lazuli.meter.project.StoredTenures;
import io.lazuli.meter.project.Tenure;
import io.lazuli.meter.usage.UsageTotals;
import io.lazuli.service.backup.AttemptRows;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.ItemTransfer;
import io.lazuli.storage.journal.ClaimedRows;
import io.lazuli.storage.partition.writer.UsageCounter;
import io.lazuli.storage.store.Counters;
import io.lazuli.storage.store.Increment;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Prices, tags, budgets, the charges of closed months, tenures and the hourly usage, as one item. Entries wait in
 * {@link AttemptRows} until {@link #finish}. That raises each hourly counter to the backup's amount, so usage that the cloud has
 * is not doubled.
 */
public final class BillingTransfer implements ItemTransfer {

    private static final String LABEL = "the billing";
    /** Begins a cursor that goes on with a counter's key in hex. Other cursors name the last part of charges. */
    private static final String USAGE = "usage/";
    /** Begins a cursor that goes on behind an owner. */
    private static final String TENURES = "tenures/";
    private static final byte[] TENURE_NOTES = {'t'};
    private static final byte[] PART_NOTES = {'c'};
    private static final byte[] USAGE_NOTES = {'u'};
    private static final byte[] END = {(byte) 0xff};
    private static final int PAGE_NOTES = 1_000;

    private final RowStore store;

    public BillingTransfer(RowStore store) {
        this.store = store;
    }

    @Override
    public Page<Item> items(FrozenRows rows, String account, String cursor) {
        return Page.last(List.of(new BillingDocuments(rows.store()).item()));
    }

    @Override
    public Page<Entry> entries(FrozenRows rows, Item item, String cursor) {
        if (cursor.startsWith(USAGE)) {
            UsageTotals.Page page =
                    new UsageTotals(rows.store(), rows.groups()).page(HexFormat.of().parseHex(cursor.substring(USAGE.length())));
            return new Page<>(
                    page.totals().entrySet().stream()
                            .map(total -> entry(UsageCounter.ofKey(total.getKey()), total.getValue())).toList(),
                    page.next().map(key -> USAGE + HexFormat.of().formatHex(key)).orElse(""));
        }
        if (cursor.startsWith(TENURES)) {
            List<Entry> page = new StoredTenures(rows.store()).all().tailMap(cursor.substring(TENURES.length()), false).entrySet()
                    .stream().limit(PAGE_NOTES).map(owner -> entry(owner.getKey(), owner.getValue())).toList();
            return new Page<>(page, page.size() < PAGE_NOTES ? USAGE : page.getLast().key());
        }
        BillingDocuments documents = new BillingDocuments(rows.store());
        return documents.parts().stream().filter(part -> part.compareTo(cursor) > 0).findFirst().map(part -> {
            ObjectNode json = JsonNodeFactory.instance.objectNode().put("type", "charges").put("part", part)
                    .put("text", documents.read(part).orElseThrow());
            return new Page<>(List.of(new Entry(part, json)), part);
        }).orElseGet(() -> new Page<>(List.of(), TENURES));
    }

    private static Entry entry(String owner, List<Tenure> tenures) {
        return new Entry(TENURES + owner, JsonNodeFactory.instance.objectNode().put("type", "tenures").put("owner", owner)
                .put("text", MeterJson.write(tenures)));
    }

    private static Entry entry(UsageCounter counter, long amount) {
        String hour = Instant.EPOCH.plus(Duration.ofHours(counter.hour())).toString();
        return new Entry(USAGE + String.join("/", hour, counter.owner(), counter.meter(), counter.resource(), counter.variant()),
                JsonNodeFactory.instance.objectNode().put("type", "usage").put("hour", hour).put("owner", counter.owner())
                        .put("meter", counter.meter()).put("resource", counter.resource()).put("variant", counter.variant())
                        .put("amount", Long.toString(amount)));
    }

    @Override
    public boolean exists(Item item) {
        return new BillingDocuments(store).hasAny();
    }

    /** An earlier version would take the budget of a project for one of the cloud, and stop all deployments. */
    @Override
    public void check(Item item, RestoreOptions options) {
        if (BillingDocuments.namesProjects(item)) {
            requireProjects();
        }
        if (BillingDocuments.namesPorts(item) && !store.formatLevel().hasReached(FormatLevel.NETWORKS)) {
            throw new BackupException(Reason.BUSY, "not all nodes can read prices of ports; finish the upgrade first");
        }
        if (BillingDocuments.namesImages(item) && !store.formatLevel().hasReached(FormatLevel.IMAGES)) {
            throw new BackupException(Reason.BUSY, "not all nodes can read prices of images; finish the upgrade first");
        }
        if (BillingDocuments.namesVolumes(item) && !store.formatLevel().hasReached(FormatLevel.VOLUMES)) {
            throw new BackupException(Reason.BUSY, "not all nodes can read prices of volumes; finish the upgrade first");
        }
        if (BillingDocuments.namesDatabases(item)) {
            requireDatabases();
        }
    }

    /** An earlier version could show no bill at all. */
    private void requireDatabases() {
        if (!store.formatLevel().hasReached(FormatLevel.DATABASES)) {
            throw new BackupException(Reason.BUSY, "not all nodes know the bills of databases; finish the upgrade first");
        }
    }

    private void requireProjects() {
        if (!store.formatLevel().hasReached(FormatLevel.TEAMS)) {
            throw new BackupException(Reason.BUSY, "not all nodes know the bills of projects; finish the upgrade first");
        }
    }

    @Override
    public String begin(Item item, RestoreOptions options) {
        check(item, options);
        AttemptRows attempt = new AttemptRows(store, LABEL);
        return attempt.restart(() -> dropNotes(attempt));
    }

    @Override
    public void write(String handle, List<Entry> entries) {
        AttemptRows attempt = AttemptRows.of(store, LABEL, handle);
        attempt.requireFilling();
        List<RowOp> counters = new ArrayList<>();
        List<RowOp> tenures = new ArrayList<>();
        for (Entry entry : entries) {
            JsonNode json = entry.value();
            if (BillingDocuments.isDatabase(json.path("owner").asText())) {
                requireDatabases();
            }
            if (text(json, "type").equals("usage")) {
                UsageCounter counter = new UsageCounter(UsageCounter.hourOf(Instant.parse(text(json, "hour")).toEpochMilli()),
                        text(json, "owner"), text(json, "meter"), text(json, "resource"), text(json, "variant"));
                counters.add(new RowOp.Put(counter.key(), Counters.value(Long.parseLong(text(json, "amount")))));
            } else if (text(json, "type").equals("tenures")) {
                tenures.add(new RowOp.Put(text(json, "owner").getBytes(StandardCharsets.UTF_8),
                        text(json, "text").getBytes(StandardCharsets.UTF_8)));
            } else if (BillingDocuments.isPart(text(json, "part"))) {
                Blocking.await(attempt.notes().below(PART_NOTES).commit(List.of(new RowOp.Put(
                        text(json, "part").getBytes(StandardCharsets.UTF_8),
                        text(json, "text").getBytes(StandardCharsets.UTF_8)))));
            } else {
                throw new BackupException(Reason.FAILED, "the billing has no entry '" + entry.key() + "'");
            }
        }
        if (!tenures.isEmpty()) {
            requireProjects();
            Blocking.await(attempt.notes().below(TENURE_NOTES).commit(tenures));
        }
        if (!counters.isEmpty()) {
            Blocking.await(attempt.notes().below(USAGE_NOTES).commit(counters));
        }
    }

    /** Closed months come before the usage, so that none is closed anew from a part of it. */
    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        AttemptRows attempt = AttemptRows.of(store, LABEL, handle);
        BillingDocuments documents = new BillingDocuments(store);
        if (attempt.progress().phase() == AttemptRows.Phase.FILLING) {
            if (!options.replace() && documents.hasAny()) {
                throw new BackupException(Reason.EXISTS, "the cloud has prices, tags, budgets or closed months already");
            }
            attempt.advance(AttemptRows.Phase.PUBLISHING, 0);
        }
        if (attempt.progress().phase() == AttemptRows.Phase.PUBLISHING) {
            forPages(attempt.notes().below(PART_NOTES), rows -> rows.forEach(row -> documents.put(
                    new String(row.key(), StandardCharsets.UTF_8), new String(row.value(), StandardCharsets.UTF_8))));
            documents.putClosedMonths(item);
            documents.putSettings(item);
            forPages(attempt.notes().below(TENURE_NOTES), rows -> rows.forEach(row -> new StoredTenures(store).merge(
                    new String(row.key(), StandardCharsets.UTF_8),
                    List.of(MeterJson.read(new String(row.value(), StandardCharsets.UTF_8), Tenure[].class)))));
            UsageTotals totals = UsageTotals.ofAllGroups(store);
            forPages(attempt.notes().below(USAGE_NOTES), rows -> raise(attempt, totals, rows));
            attempt.advance(AttemptRows.Phase.FINISHED, 0);
        }
        dropNotes(attempt);
    }

    private static void raise(AttemptRows attempt, UsageTotals totals, List<Row> notes) {
        NavigableMap<byte[], Long> wanted = new TreeMap<>(Arrays::compareUnsigned);
        notes.forEach(row -> wanted.put(row.key(), Counters.sum(row.value())));
        List<Increment> shortfall = totals.shortfall(wanted);
        if (!shortfall.isEmpty()) {
            attempt.add(shortfall);
        }
    }

    /** Once documents have changed, the notes stay, so that {@link #finish} can go on. */
    @Override
    public void abort(String handle) {
        AttemptRows.find(store, LABEL, handle).filter(attempt -> attempt.progress().phase() == AttemptRows.Phase.FILLING)
                .ifPresent(attempt -> attempt.restart(() -> dropNotes(attempt)));
    }

    private static void forPages(ClaimedRows notes, Consumer<List<Row>> work) {
        for (byte[] from = new byte[0]; from != null; ) {
            RowPage page = Blocking.await(notes.scan(RowRange.ascending(from, END, PAGE_NOTES)));
            work.accept(page.rows());
            from = page.next();
        }
    }

    private static void dropNotes(AttemptRows attempt) {
        Blocking.await(attempt.notes().commit(List.of(new RowOp.DeleteRange(new byte[0], END))));
    }

    private static String text(JsonNode json, String field) {
        return json.required(field).asText();
    }
}
