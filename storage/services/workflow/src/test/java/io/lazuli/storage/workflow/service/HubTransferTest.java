package io.lazuli.storage.workflow.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferLimits;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ManualClock;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.directory.HubDirectory;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.proto.EntityCounts;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.HubEntry;
import io.lazuli.storage.workflow.proto.HubSettings;
import io.lazuli.storage.workflow.rows.EntityKeys;
import io.lazuli.storage.workflow.rows.EntityQueue;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Term;
import io.lazuli.storage.workflow.service.manage.HubsOfDeployments;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Backups and restores of hubs on rows in memory, with calls that come late, twice or never. */
class HubTransferTest {

    private static final HubsOfDeployments OF_DEPLOYMENTS = hub -> CompletableFuture.completedStage(hub.deployment().isPresent());
    private static final HubName NAME = new HubName("shop", "orders");
    private static final RestoreOptions ADD = new RestoreOptions("id", Instant.ofEpochMilli(5_000), false);
    private static final RestoreOptions REPLACE = new RestoreOptions("id", ADD.backupTime(), true);

    private final ManualClock clock = new ManualClock(1_700_000_000_000L);
    private final RandomGenerator random = Seeds.random();
    private final MemoryRowStore source = new MemoryRowStore();
    private final FormatLevel level = FormatLevel.at(FormatLevel.REWIND - 1);
    private final MemoryRowStore target = new MemoryRowStore() {
        @Override
        public FormatLevel formatLevel() {
            return level;
        }
    };
    private final FrozenRows frozen = new FrozenRows(source, List.of(0), 0);
    private final Hubs hubs = hubsOn(target);
    private boolean room = true;
    private final HubTransfer transfer = new HubTransfer(hubs, target, "home", OF_DEPLOYMENTS, group -> room, clock);

    @BeforeEach
    void reachLevel() {
        Stream.of(source, target).forEach(store -> store.formatLevel().learn(FormatLevel.WORKFLOWS));
    }

    @Test
    void allRowsComeBackInBoundedPagesAndAppearAtOnce() {
        assertFalse(transfer.isInUse(frozen));
        HubLocation from = fill(NAME, 2_500);
        Item item = onlyItem(NAME);
        String handle = transfer.begin(item, ADD);

        String cursor = "";
        do {
            Page<Entry> page = transfer.entries(frozen, item, cursor);
            assertTrue(page.values().size() <= TransferLimits.MAX_BATCH_ENTRIES);
            transfer.write(handle, page.values());
            transfer.write(handle, page.values());
            assertFalse(transfer.exists(item));
            cursor = page.next();
        } while (!cursor.isEmpty());
        transfer.finish(handle, item, ADD);
        transfer.finish(handle, item, ADD);
        transfer.abort(handle);

        HubEntry entry = Blocking.await(hubs.directory().find(NAME)).orElseThrow();
        HubLocation to = HubLocation.of(NAME.account(), entry);
        assertEquals(7_000, entry.getRetentionMillis());
        assertEquals(textOf(source.rowsOf(from.partition())), textOf(target.rowsOf(to.partition())));
        Header header = Blocking.await(hubs.rows(to).header()).orElseThrow();
        assertEquals(List.of(true, 5_000L, 42L),
                List.of(header.getPaused(), header.getPausedSinceMillis(), header.getLastNumber()));
        assertRefused(BackupException.Reason.GONE, () -> transfer.write(handle, List.of()));
    }

    @Test
    void aHubThatCanRewindKeepsItsSettingsAndWaitsForItsFormatLevel() {
        HubLocation from = fill(NAME, 3);
        assertEquals(1, onlyItem(NAME).properties().path("rowFormat").asInt(), "the release before can read an old hub");
        HubSettings settings = HubSettings.newBuilder().setStepTimeoutMillis(9_000).setMaxItemMib(16).build();
        List<RowOp> rows = new ArrayList<>(List.of(new RowOp.Put(HubRows.longHistory("behind the terms"), new byte[0]),
                new RowOp.Put(HubRows.header(), Header.newBuilder().setFormatLevel(FormatLevel.REWIND).setIndexed(true)
                        .setSettings(settings).build().toByteArray())));
        IntStream.range(0, 3 * TransferLimits.MAX_BATCH_ENTRIES)
                .forEach(number -> rows.add(new RowOp.Put(HubRows.term(Term.ofName("order"), number, "id"), new byte[0])));
        Blocking.await(
                source.commit(new RowBatch(from.partition(), Blocking.await(source.claim(from.partition())).epoch(), rows)));
        Item item = onlyItem(NAME);
        assertEquals(2, item.properties().path("rowFormat").asInt());
        Page<Entry> second = transfer.entries(frozen, item, transfer.entries(frozen, item, "").next());
        assertEquals(List.of("behind the terms"), second.values().stream().map(Entry::key).toList());

        assertRefused(BackupException.Reason.BUSY, () -> transfer.begin(item, ADD));
        level.learn(FormatLevel.REWIND);
        transfer.finish(written(item), item, ADD);

        Header header = Blocking.await(hubs.readHeader(places().getFirst()));
        assertEquals(List.of(settings, FormatLevel.REWIND, false),
                List.of(header.getSettings(), header.getFormatLevel(), header.getIndexed()));
        item.properties().put("maxItemMib", 3);
        assertRefused(BackupException.Reason.FAILED, () -> transfer.check(item, ADD));
    }

    @Test
    void aHubWithDurableEntitiesKeepsTheirRowsAndCountsAndWaitsForItsFormatLevel() {
        HubLocation from = fill(NAME, 0);
        String id = "@account@Zoë";
        EntityCounts counts = EntityCounts.newBuilder().setEntities(1).setWaitingOperations(2).setLocked(3)
                .setFinishedOperations(4).setFailedSignals(5).build();
        byte[] value = Header.newBuilder().setEntities(counts).build().toByteArray();
        List<RowOp> rows = Stream.of(HubRows.header(), EntityKeys.head(id), EntityKeys.state(id), EntityKeys.lockRequest(id, 7),
                EntityQueue.INBOX.key(id, 0), EntityQueue.HOLDER.key(id, 0), HubRows.openEpisode(id))
                .<RowOp>map(key -> new RowOp.Put(key, value)).toList();
        Blocking.await(
                source.commit(new RowBatch(from.partition(), Blocking.await(source.claim(from.partition())).epoch(), rows)));
        Item item = onlyItem(NAME);
        assertEquals(3, item.properties().path("rowFormat").asInt());
        assertEquals(Collections.nCopies(6, id), transfer.entries(frozen, item, "").values().stream().map(Entry::key).toList());

        level.learn(FormatLevel.DURABLE_ENTITIES - 1);
        assertEquals("this hub has durable entities, which need format level 29; finish the upgrade",
                assertThrows(BackupException.class, () -> transfer.begin(item, ADD)).getMessage());
        level.learn(FormatLevel.DURABLE_ENTITIES);
        transfer.finish(written(item), item, ADD);

        assertEquals(textOf(source.rowsOf(from.partition())), textOf(target.rowsOf(places().getFirst().partition())));
        assertEquals(counts, Blocking.await(hubs.readHeader(places().getFirst())).getEntities());
    }

    @Test
    void aRestoreThatIsBegunAgainGivenUpOrAbandonedLeavesNoRow() {
        fill(NAME, 3);
        Item item = onlyItem(NAME);
        String first = written(item);
        String second = written(item);
        assertRefused(BackupException.Reason.GONE, () -> transfer.finish(first, item, ADD));
        transfer.abort(second);
        assertEquals(List.of(), places());

        written(item);
        HubCleanup cleanup = new HubCleanup(hubs, () -> List.of(0), 1, clock);
        cleanup.run();
        assertEquals(1, places().size());
        clock.advanceMillis(HubCleanup.ABANDONED_AFTER.toMillis() + 1);
        cleanup.run();
        assertEquals(List.of(), places());

        String last = written(item);
        Blocking.await(hubs.directory().deleteAll(NAME.account()));
        assertRefused(BackupException.Reason.GONE, () -> transfer.finish(last, item, ADD));
        assertEquals(List.of(), places());
        assertEquals(List.of(), Blocking.await(hubs.directory().accounts()));
    }

    @Test
    void aHubThatHasAppearedMeanwhileIsOnlyReplacedOnRequest() {
        fill(NAME, 3);
        Item item = onlyItem(NAME);
        String handle = written(item);
        Blocking.await(hubs.create(NAME, 0));

        assertRefused(BackupException.Reason.EXISTS, () -> transfer.finish(handle, item, ADD));
        assertFalse(transfer.isMadeBy(handle, item));
        transfer.finish(handle, item, REPLACE);
        assertTrue(transfer.isMadeBy(handle, item));
    }

    @Test
    void aCheckpointIsNotWholeIfAHubHasLostItsRowsToADeletion() {
        HubEntry entry = Blocking.await(hubsOn(source).newEntry(NAME, 0));
        Stream.of(hubsOn(source), hubs).forEach(cloud -> Blocking.await(cloud.directory().add(NAME.account(), entry)));
        assertTrue(transfer.isWhole(frozen, NAME.account()), "it was never used");

        Blocking.await(hubs.delete(NAME));
        assertFalse(transfer.isWhole(frozen, NAME.account()));
    }

    @Test
    void theHubOfADeploymentGoesToTheAccountOfThisCloud() {
        HubName name = HubName.ofDeployment("former", "web");
        fill(name, 1);
        Item item = new HubTransfer(hubs, source, "former", OF_DEPLOYMENTS, group -> true, clock)
                .items(frozen, "former", "").values().getFirst();

        transfer.finish(written(item), item, ADD);

        assertEquals(List.of("home"), Blocking.await(hubs.directory().accounts()));
    }

    @Test
    void theHubOfAProjectsDeploymentGoesWithItAndStaysInItsAccount() {
        fill(HubName.ofDeployment("team", "web"), 1);
        Item item = new HubTransfer(hubs, source, "former", OF_DEPLOYMENTS, group -> true, clock)
                .items(frozen, "team", "").values().getFirst();

        transfer.finish(written(item), item, ADD);

        assertEquals("web", item.properties().path(Item.DEPLOYMENT).asText());
        assertEquals(List.of("team"), Blocking.await(hubs.directory().accounts()));
    }

    @Test
    void whatCannotBeReadOrStoredIsRefused() {
        fill(NAME, 1);
        Item item = onlyItem(NAME);
        String handle = transfer.begin(item, ADD);
        Entry sound = transfer.entries(frozen, item, "").values().getFirst();
        for (String field : List.of("type", "key", "value")) {
            for (ObjectNode value : List.of(sound.value().deepCopy().put(field, "?"), sound.value().deepCopy().put(field, 1))) {
                assertRefused(BackupException.Reason.FAILED, () -> transfer.write(handle, List.of(new Entry("", value))));
            }
        }
        assertRefused(BackupException.Reason.FAILED, () -> transfer.write("0.M.other", List.of()));
        item.properties().put("rowFormat", 4);
        assertRefused(BackupException.Reason.FAILED, () -> transfer.check(item, ADD));
        room = false;
        assertThrows(StorageException.class, () -> transfer.write(handle, List.of(sound)));
    }

    private Hubs hubsOn(RowStore store) {
        return new Hubs(new Hubs.Needs(
                null, store, new HubDirectory(store, Runnable::run), null, null, () -> List.of(0), clock, Runnable::run, random));
    }

    private HubLocation fill(HubName name, int events) {
        Hubs cloud = hubsOn(source);
        Blocking.await(cloud.create(name, 7_000));
        HubLocation location = HubLocation.of(name.account(), Blocking.await(cloud.directory().find(name)).orElseThrow());
        List<RowOp> rows = new ArrayList<>();
        rows.add(new RowOp.Put(HubRows.header(), Header.newBuilder().setLastNumber(42).build().toByteArray()));
        for (int number = 0; number < events; number++) {
            byte[] value = new byte[random.nextInt(2_000)];
            random.nextBytes(value);
            rows.add(new RowOp.Put(HubRows.event("Zoë/" + random.nextInt(50), number), value));
        }
        Blocking.await(
                source.commit(
                        new RowBatch(location.partition(), Blocking.await(source.claim(location.partition())).epoch(), rows)));
        return location;
    }

    private Item onlyItem(HubName name) {
        return transfer.items(frozen, name.account(), "").values().getFirst();
    }

    private String written(Item item) {
        String handle = transfer.begin(item, ADD);
        transfer.write(handle, transfer.entries(frozen, item, "").values());
        return handle;
    }

    private List<HubLocation> places() {
        return Blocking.await(hubs.directory().locationsIn(0));
    }

    /** Without the header. */
    private static List<String> textOf(List<Row> rows) {
        return rows.stream().filter(row -> !Arrays.equals(row.key(), HubRows.header()))
                .map(row -> HexFormat.of().formatHex(row.key()) + Arrays.hashCode(row.value())).toList();
    }

    private static void assertRefused(BackupException.Reason reason, Executable call) {
        assertEquals(reason, assertThrows(BackupException.class, call).reason());
    }
}
