package io.lazuli.storage.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.Clock;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.blob.service.MemoryChunkStore;
import io.lazuli.storage.partition.directory.DirectoryKind;
import io.lazuli.storage.partition.range.RangeRows;
import io.lazuli.storage.partition.table.EdmValue;
import io.lazuli.storage.partition.table.EntityKey;
import io.lazuli.storage.partition.table.EntityProperties;
import io.lazuli.storage.partition.table.EntityWrite;
import io.lazuli.storage.partition.table.TableService;
import io.lazuli.storage.partition.transfer.RangeExport;
import io.lazuli.storage.partition.transfer.Slice;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowStore;
import io.lazuli.testsupport.TestSeed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.pekko.cluster.typed.Cluster;
import org.junit.jupiter.api.Test;

/**
 * A table is written to while its ranges split, move between three groups and merge. Then group 0 is frozen after each of the
 * commits, and the other groups after later ones. An export that is whole has each PartitionKey of one moment, and nothing
 * older than what was acknowledged when group 0 was frozen. {@code -Dlazuli.seed} repeats the choices, but not the timing of
 * the actors.
 */
class RangeExportPropertyTest {

    private static final String ACCOUNT = "account";
    private static final String TABLE = "moving";
    private static final List<Integer> GROUPS = List.of(0, 1, 2);
    private static final int PARTITION_KEYS = 24;
    private static final List<String> ROW_KEYS = List.of("a", "b");
    private static final int LARGE_CHARS = 6_000;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** A transaction that gave both entities of a PartitionKey its index. Moments are numbers of commits. */
    private record Write(String partitionKey, int acknowledged) {}

    private final long seed = TestSeed.get();
    private final Random random = new Random(seed);
    private final MemoryRowStore store = new MemoryRowStore();
    private final List<Write> writes = new ArrayList<>();
    private TableService tables;
    private int created;
    private int spread;

    @Test
    void exportOfCheckpointsOfAnyMomentsLosesNothingOrSaysThatItIsNotWhole() {
        live();
        List<RowBatch> commits = store.commits();
        int end = commits.size();
        for (int first = created; first <= end; first++) {
            assertTrue(check(commits, first, first, first), "not whole at the one moment " + first);
            for (int reach : new int[] {4, 30, end}) {
                int bound = Math.min(end, first + reach) + 1;
                check(commits, first, random.nextInt(first, bound), random.nextInt(first, bound));
            }
        }
        assertFalse(check(commits, created, spread, created), "ranges have left group 1 for groups that were frozen before");
    }

    private void live() {
        OneNodeCluster cluster = new OneNodeCluster("""
                lazuli.partition.table { report-interval = 100ms, tick-interval = 10ms, page-rows = 3 }
                lazuli.partition.table-directory { check-interval = 10ms, split-bytes = 64 KiB, merge-after = 300ms,
                  move-again-after = 300ms, split-operations-per-second = 1000000 }
                """);
        try {
            cluster.leaders.lead(2, Cluster.get(cluster.kit.system()).selfMember().address());
            tables = cluster.services(store, new MemoryChunkStore(), Clock.system()).tables();
            // The table has to begin in group 1. An account's tables take the groups in turn.
            now(tables.createTable(ACCOUNT, TABLE));
            while (PartitionId.parse(now(tables.ranges(ACCOUNT, TABLE)).getFirst().partition()).group() != 1) {
                now(tables.deleteTable(ACCOUNT, TABLE));
                now(tables.createTable(ACCOUNT, TABLE));
            }
            created = store.commits().size();
            writeUntil(cluster, LARGE_CHARS, ranges ->
                    ranges.stream().map(range -> PartitionId.parse(range.partition()).group()).distinct().count() == GROUPS.size()
                            && ranges.stream().allMatch(range -> range.state().equals("live") && range.bytes() <= 64 << 10));
            spread = store.commits().size();
            int ranges = now(tables.ranges(ACCOUNT, TABLE)).size();
            writeUntil(cluster, 0, left -> left.size() < ranges);
        } finally {
            cluster.kit.shutdownTestKit();
        }
    }

    private void writeUntil(OneNodeCluster cluster, int chars, Predicate<List<TableService.RangeInfo>> reached) {
        for (int key = 0; key < PARTITION_KEYS; key++) {
            write(key, chars);
        }
        cluster.kit.createTestProbe().awaitAssert(PATIENCE, Duration.ofMillis(20), () -> {
            write(random.nextInt(PARTITION_KEYS), chars);
            List<TableService.RangeInfo> ranges = now(tables.ranges(ACCOUNT, TABLE));
            assertTrue(reached.test(ranges), ranges::toString);
            return null;
        });
    }

    private void write(int key, int chars) {
        byte[] properties = EntityProperties.encode(
                Map.of("write", new EdmValue.OfInt32(writes.size()), "text", new EdmValue.OfString("x".repeat(chars))));
        now(tables.write(ACCOUNT, TABLE, ROW_KEYS.stream().map(row -> new EntityWrite(
                EntityWrite.Kind.UPSERT_REPLACE, new EntityKey("p" + key, row), properties, EntityWrite.ANY_VERSION)).toList()));
        writes.add(new Write("p" + key, store.commits().size()));
    }

    /** Whether it was whole. @param moments of each group */
    private boolean check(List<RowBatch> commits, int... moments) {
        RangeExport export = new RangeExport(DirectoryKind.TABLES, frozen(commits, moments), GROUPS);
        if (!export.isWhole(ACCOUNT)) {
            return false;
        }
        String context = "seed " + seed + ", moments " + Arrays.toString(moments);
        Map<String, List<Integer>> exported = read(export);
        exported.forEach((key, found) -> assertEquals(List.of(found.getFirst(), found.getFirst()), found, key + ", " + context));
        for (int i = 0; i < writes.size(); i++) {
            Write write = writes.get(i);
            int found = exported.getOrDefault(write.partitionKey(), List.of(-1)).getFirst();
            assertTrue(write.acknowledged() > moments[0] || found >= i, () -> write + " is lost, " + context);
        }
        return true;
    }

    /** Of each PartitionKey, the writes that its entities come from. */
    private static Map<String, List<Integer>> read(RangeExport export) {
        Map<String, List<Integer>> found = new HashMap<>();
        Optional<Slice> slice = Optional.of(export.first(ACCOUNT, export.list(ACCOUNT, "").entries().getFirst().number()));
        while (slice.isPresent()) {
            Slice rest = Slice.parse(slice.get().text());
            RowPage page = export.scan(rest, rest.begin(RangeRows.INDEX), 3);
            for (Row row : page.rows()) {
                EdmValue write = EntityProperties.decode(RangeRows.properties(row.value())).get("write");
                found.computeIfAbsent(EntityKey.decode(RangeRows.keyOf(row.key())).partitionKey(), key -> new ArrayList<>())
                        .add(((EdmValue.OfInt32) write).value());
            }
            slice = page.more() ? Optional.of(rest.from(RangeRows.keyOf(page.next()))) : export.next(rest);
        }
        return found;
    }

    private static RowStore frozen(List<RowBatch> commits, int... moments) {
        MemoryRowStore frozen = new MemoryRowStore();
        for (int i = 0; i < commits.size(); i++) {
            RowBatch batch = commits.get(i);
            if (i < moments[batch.partition().group()]) {
                now(frozen.commit(new RowBatch(batch.partition(), now(frozen.claim(batch.partition())).epoch(), batch.ops())));
            }
        }
        return frozen;
    }

    private static <T> T now(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
