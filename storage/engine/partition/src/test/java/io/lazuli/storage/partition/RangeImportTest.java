package io.lazuli.storage.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.Clock;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.AccountRules;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobDraft;
import io.lazuli.storage.partition.blob.BlobHeaders;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.ContainerCommand;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.blob.service.MemoryChunkStore;
import io.lazuli.storage.partition.directory.DirectoryKind;
import io.lazuli.storage.partition.directory.RangeRow;
import io.lazuli.storage.partition.directory.TableDirectoryReader;
import io.lazuli.storage.partition.format.Ticks;
import io.lazuli.storage.partition.properties.AccessPolicy;
import io.lazuli.storage.partition.range.RangeRows;
import io.lazuli.storage.partition.range.RangeSize;
import io.lazuli.storage.partition.table.EdmValue;
import io.lazuli.storage.partition.table.EntityKey;
import io.lazuli.storage.partition.table.EntityProperties;
import io.lazuli.storage.partition.table.EntityWrite;
import io.lazuli.storage.partition.transfer.RangeExport;
import io.lazuli.storage.partition.transfer.RangeImport.Staged;
import io.lazuli.storage.partition.transfer.Slice;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowBatch;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Imports of tables and containers on a cluster of one node, over rows in memory, with ranges that split early. */
class RangeImportTest {

    private static final EntityKey KEY = key(0);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final MemoryRowStore STORE = new MemoryRowStore();
    /** More than replacing a table takes. */
    private static final int COMMITS_OF_A_REPLACEMENT = 7;

    private static OneNodeCluster cluster;
    private static Partitions.Services here;
    /** As another node's: with routes of its own. */
    private static Partitions.Services there;

    @BeforeAll
    static void start() {
        cluster = new OneNodeCluster("""
                lazuli.partition.table { report-interval = 100ms, tick-interval = 20ms, min-restart-backoff = 10ms,
                  max-restart-backoff = 20ms }
                lazuli.partition.table-directory { check-interval = 20ms, split-bytes = 64 KiB, merge-after = 1 h,
                  min-restart-backoff = 10ms, max-restart-backoff = 20ms }
                """);
        MemoryChunkStore chunks = new MemoryChunkStore();
        here = cluster.services(STORE, chunks, Clock.system());
        there = cluster.services(STORE, chunks, Clock.system());
    }

    @AfterAll
    static void stop() {
        cluster.kit.shutdownTestKit();
    }

    @Test
    void tableSplitsUnseenAndAppearsWholeWithItsTimestamps() {
        long ticks = Ticks.ofEpochMillis(System.currentTimeMillis() + 30_000);
        Staged staged = here.tableImport().begin("whole", "Orders", null);
        List<Row> rows = IntStream.range(0, 3_000).mapToObj(i -> row(i, ticks - i)).toList();
        here.tableImport().write(staged, rows.subList(0, 2_500), ticks);
        until(() -> assertTrue(ranges(DirectoryKind.TABLES, staged).size() > 2));
        there.tableImport().write(Staged.parse(staged.text()), rows.reversed(), ticks);
        assertEquals(List.of(), now(here.tables().listTables("whole", "", null, 10)).names());
        assertEquals(List.of(), new RangeExport(DirectoryKind.TABLES, STORE, List.of(0, 1)).list("whole", "").entries());
        assertFalse(here.tableImport().exists("whole", "orders", null));

        List<AccessPolicy> policies = List.of(new AccessPolicy("id", null, "2030-01-01", "r"));
        here.tableImport().finishTable(staged, "Orders", policies, false);
        there.tableImport().finishTable(staged, "Orders", policies, false);

        assertTrue(here.tableImport().exists("whole", "ORDERS", null));
        assertEquals(List.of("Orders"), now(there.tables().listTables("whole", "", null, 10)).names());
        assertEquals(policies, now(there.tables().getAccessPolicies("whole", "orders")));
        for (int i = 0; i < rows.size(); i++) {
            assertEquals(ticks - i, timestamp("whole", "orders", key(i)));
        }
        assertTrue(upsert("whole", "orders", key(9_999)) > ticks);
        assertRefused(StorageErrorCode.TABLE_NOT_FOUND, () -> here.tableImport().write(staged, rows, ticks));
        here.tableImport().abort(staged);
        assertEquals(ticks, timestamp("whole", "orders", KEY));
    }

    @Test
    void rowsThatComeTwiceCountOnceAndAreNotMetered() {
        Staged staged = stagedTable("twice", "orders", 1);
        here.tableImport().write(staged, List.of(row(0, 1)), 1);
        here.tableImport().finishTable(staged, "orders", List.of(), false);

        PartitionId range = ranges(DirectoryKind.TABLES, staged).getFirst().partition();
        assertEquals(1, RangeSize.of(now(STORE.get(range, RangeRows.sizeKey(range.name()), ReadPoint.latest()))).entities());
        STORE.commits().stream().filter(batch -> batch.partition().name().startsWith("twice"))
                .forEach(batch -> assertEquals(new RowBatch(batch.partition(), batch.epoch(), batch.ops()), batch));
    }

    @Test
    void tableThatExistsIsReplacedOnlyOnRequestAndWhicheverCommitFails() {
        now(here.tables().createTable("replaced", "orders"));
        for (int run = 0; run < 2 * COMMITS_OF_A_REPLACEMENT; run++) {
            long old = upsert("replaced", "orders", KEY);
            Staged staged = stagedTable("replaced", "orders", run);
            assertRefused(StorageErrorCode.TABLE_ALREADY_EXISTS,
                    () -> here.tableImport().finishTable(staged, "orders", List.of(), false));
            assertEquals(old, timestamp("replaced", "orders", KEY));

            STORE.failCommitAfter(run / 2, run % 2 == 0);
            Set<List<String>> listed = new HashSet<>();
            until(() -> {
                listed.add(now(there.tables().listTables("replaced", "", null, 10)).names());
                here.tableImport().finishTable(staged, "orders", List.of(), true);
            });
            STORE.failCommitAfter(-1, false);

            assertEquals(Set.of(List.of("orders")), listed);
            assertEquals(run, timestamp("replaced", "orders", KEY));
            until(() -> assertEquals(List.of(staged.number()), numbers(DirectoryKind.TABLES, "replaced")));
        }
    }

    @Test
    void leftoversAreDiscardedByTheNextImportWithTheAccountAndAfterADay() {
        Staged first = stagedTable("left", "orders", 1);
        Staged other = stagedTable("left", "orders2", 1);
        Staged second = stagedTable("left", "ORDERS", 1);
        assertEquals(List.of(other.number(), second.number()), numbers(DirectoryKind.TABLES, "left"));
        assertRefused(StorageErrorCode.TABLE_NOT_FOUND, () -> here.tableImport().finishTable(first, "orders", List.of(), true));

        here.tableImport().abortAbandoned(System.currentTimeMillis() + TimeUnit.HOURS.toMillis(12));
        assertEquals(2, numbers(DirectoryKind.TABLES, "left").size());
        here.tableImport().abortAbandoned(System.currentTimeMillis() + TimeUnit.HOURS.toMillis(25));
        assertEquals(List.of(), numbers(DirectoryKind.TABLES, "left"));

        here.containerImport().begin("left", "pictures", null);
        now(there.containerImport().abortAll("left"));
        assertEquals(List.of(), numbers(DirectoryKind.CONTAINERS, "left"));
    }

    @Test
    void fullDiskRefusesRowsAndNewImportsButNoAbort() {
        Staged staged = stagedTable("full", "orders", 1);
        cluster.leaders.full = true;
        try {
            assertRefused(StorageErrorCode.INSUFFICIENT_STORAGE, () -> here.tableImport().write(staged, List.of(row(1, 1)), 1));
            assertRefused(StorageErrorCode.INSUFFICIENT_STORAGE, () -> here.tableImport().begin("full", "more", null));
            here.tableImport().abort(staged);
        } finally {
            cluster.leaders.full = false;
        }
        assertEquals(List.of(), numbers(DirectoryKind.TABLES, "full"));
    }

    @Test
    void containerIsNotReplacedWhileItHoldsAnImmutableBlob() {
        ContainerState state = containerWithBlob("held");
        BlobTarget blob = new BlobTarget("b");
        now(there.blobs().change("held", "pictures", new BlobCommand.SetLegalHold(blob, true, BlobConditions.NONE)));
        Staged staged = here.containerImport().begin("held", "pictures", null);

        assertRefused(StorageErrorCode.CONTAINER_HOLDS_IMMUTABLE_BLOBS,
                () -> here.containerImport().finishContainer(staged, state, true));
        now(there.blobs().change("held", "pictures", new BlobCommand.SetLegalHold(blob, false, BlobConditions.NONE)));
        here.containerImport().finishContainer(staged, state, true);

        assertEquals(Optional.empty(), now(there.blobs().find("held", "pictures", blob)));
        assertEquals(state.etag(), now(there.blobs().container("held", "pictures")).etag());
        assertEquals(List.of(staged.number()), numbers(DirectoryKind.CONTAINERS, "held"));
    }

    @Test
    void containerThatWasDeletedSoftlyComesBackSoAndCanBeUndeleted() {
        containerWithBlob("softly");
        now(here.blobs().changeContainer("softly", "pictures", new ContainerCommand.Delete(BlobConditions.NONE, 7)));
        RangeExport export = new RangeExport(DirectoryKind.CONTAINERS, STORE, List.of(0, 1));
        ContainerState deleted = export.list("softly", "").entries().getFirst().container();
        Slice slice = export.first("softly", deleted.number());
        List<Row> rows = Stream.of(RangeRows.INDEX, RangeRows.DATA)
                .flatMap(tag -> export.scan(slice, slice.begin(tag), 100).rows().stream()).toList();

        for (String account : List.of("softly", "another")) {
            Staged staged = here.containerImport().begin(account, "pictures", deleted.version());
            here.containerImport().write(staged, rows, 0);
            here.containerImport().finishContainer(staged, deleted, true);

            assertTrue(here.containerImport().exists(account, "pictures", deleted.version()));
            assertFalse(here.containerImport().exists(account, "pictures", null));
            assertEquals(List.of(staged.number()), numbers(DirectoryKind.CONTAINERS, account));
            now(there.blobs().restoreContainer(account, "pictures", deleted.version(), "back"));
            assertTrue(now(there.blobs().find(account, "back", new BlobTarget("b"))).isPresent());
        }
    }

    private static ContainerState containerWithBlob(String account) {
        ContainerState state = now(here.blobs().changeContainer(
                account, "pictures", new ContainerCommand.Create(Map.of(), ContainerState.PublicAccess.NONE)));
        BlobDraft draft = new BlobDraft(BlobHeaders.NONE, Map.of(), null, null, null, false);
        now(here.blobs().change(account, "pictures",
                new BlobCommand.PutAppendBlob("b", draft, BlobConditions.NONE, AccountRules.NONE)));
        return state;
    }

    private static Staged stagedTable(String account, String name, long ticks) {
        Staged staged = here.tableImport().begin(account, name, null);
        here.tableImport().write(staged, List.of(row(0, ticks)), ticks);
        return staged;
    }

    private static EntityKey key(int index) {
        return new EntityKey("p%03d".formatted(index / 10), "r%04d".formatted(index));
    }

    private static Row row(int index, long ticks) {
        byte[] properties = EntityProperties.encode(Map.of("v", new EdmValue.OfString("x".repeat(50))));
        return new Row(RangeRows.entityKey(key(index).encode()), RangeRows.entityValue(ticks, properties));
    }

    private static long upsert(String account, String table, EntityKey key) {
        return now(there.tables().write(account, table, List.of(new EntityWrite(
                EntityWrite.Kind.UPSERT_REPLACE, key, EntityProperties.encode(Map.of()), EntityWrite.ANY_VERSION)))).getFirst();
    }

    private static long timestamp(String account, String table, EntityKey key) {
        return now(there.tables().get(account, table, key)).orElseThrow().timestampTicks();
    }

    private static List<RangeRow> ranges(DirectoryKind kind, Staged staged) {
        return now(new TableDirectoryReader(kind, STORE, directory -> { })
                .ranges(kind.directoryOf(staged.account()), staged.number()));
    }

    /** Of all that has ranges. */
    private static List<Long> numbers(DirectoryKind kind, String account) {
        TableDirectoryReader reader = new TableDirectoryReader(kind, STORE, directory -> { });
        return Stream.iterate(0L, Objects::nonNull, last -> now(reader.numberAbove(kind.directoryOf(account), last)).orElse(null))
                .skip(1).toList();
    }

    private static void until(Runnable holds) {
        cluster.kit.createTestProbe().awaitAssert(PATIENCE, Duration.ofMillis(20), () -> {
            holds.run();
            return null;
        });
    }

    private static <T> T now(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static void assertRefused(StorageErrorCode error, Runnable call) {
        assertEquals(error, assertThrows(StorageException.class, call::run).error());
    }
}
