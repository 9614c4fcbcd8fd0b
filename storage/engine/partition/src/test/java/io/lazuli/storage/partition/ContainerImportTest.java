package io.lazuli.storage.partition;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.ChunkNodeStatus;
import io.lazuli.storage.chunk.ChunkUpkeep;
import io.lazuli.storage.chunk.NamedRuns;
import io.lazuli.storage.chunk.SweepReport;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.partition.blob.AccountRules;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobContent;
import io.lazuli.storage.partition.blob.BlobDraft;
import io.lazuli.storage.partition.blob.BlobHeaders;
import io.lazuli.storage.partition.blob.BlobPart;
import io.lazuli.storage.partition.blob.BlobPart.Role;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.BlockRef;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.blob.LeaseState;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.storage.partition.blob.service.MemoryChunkStore;
import io.lazuli.storage.partition.directory.DirectoryKind;
import io.lazuli.storage.partition.format.Ticks;
import io.lazuli.storage.partition.properties.BlobKind;
import io.lazuli.storage.partition.transfer.ContainerExport;
import io.lazuli.storage.partition.transfer.ContainerImport;
import io.lazuli.storage.partition.transfer.RangeExport;
import io.lazuli.storage.partition.transfer.RangeImport.Staged;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.store.RowBatch;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.SynchronousQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Imports of containers beside upkeep, and exports of them, on one node with two groups and ranges that split early. */
@Timeout(300)
class ContainerImportTest {

    private static final String ACCOUNT = "account";
    private static final List<Integer> GROUPS = List.of(0, 1);
    private static final long MAX_UNNAMED_MILLIS = Duration.ofHours(12).toMillis();
    /** Later than any clock of a test. */
    private static final long TICKS = Ticks.ofEpochMillis(7_000_000_000_000L);
    private static final MemoryRowStore STORE = new MemoryRowStore();
    private static final MemoryChunkStore CHUNKS = new MemoryChunkStore();
    /** What a sweep keeps, if a test waits for it. */
    private static final SynchronousQueue<NamedRuns> SWEEPS = new SynchronousQueue<>();

    private static OneNodeCluster cluster;
    private static BlobService blobs;
    private static ContainerImport imports;

    private static final class Sweeping implements ChunkUpkeep {

        @Override
        public CompletionStage<SweepReport> sweep(NamedRuns named, long begunBeforeMillis) {
            SWEEPS.offer(named);
            return CompletableFuture.completedStage(new SweepReport(0, 0, new TreeSet<>()));
        }

        @Override
        public CompletionStage<SortedMap<NodeId, Optional<ChunkNodeStatus>>> status() {
            return CompletableFuture.completedStage(new TreeMap<>());
        }
    }

    @BeforeAll
    static void start() {
        cluster = new OneNodeCluster("""
                lazuli.partition.blob { report-interval = 100ms, tick-interval = 20ms }
                lazuli.partition.container-directory { check-interval = 20ms, split-bytes = 512 KiB, merge-after = 1 h }
                lazuli.partition.blob-upkeep { interval = 50ms, rows-per-second = 1000000 }
                """);
        Partitions.Services services = cluster.services(STORE, CHUNKS, Clock.system());
        blobs = services.blobs();
        services.blobUpkeep().start(new Sweeping());
        imports = new ContainerImport(
                new ContainerImport.Needs(services.containerImport(), STORE, CHUNKS, cluster.leaders, Runnable::run,
                        Clock.system()),
                Duration.ofMinutes(1), MAX_UNNAMED_MILLIS);
    }

    @AfterAll
    static void stop() {
        cluster.kit.shutdownTestKit();
    }

    @Test
    void upkeepLeavesAHalfWrittenBlobAloneAndKeepsItsRuns() throws Exception {
        Staged staged = imports.begin(ACCOUNT, "half", null);
        ChunkRun run = upload(new byte[] {1, 2, 3});
        imports.write(staged, List.of(
                new BlobPart.Segment("b", TICKS, 0, List.of(new BlockRef(new byte[0], run)))), 0);
        SWEEPS.take();
        NamedRuns kept = SWEEPS.take();
        assertTrue(kept.mayContain(run.group(), run.createdMillis(), run.nonce()));
        imports.write(staged, List.of(new BlobPart.State(
                Role.CURRENT, state("b", new BlobContent.Blocks(TICKS, 3, 1, List.of(), List.of(0L))))), 0);
        imports.finish(staged, container("half"), 0, false);
        BlobService.OpenBlob open = now(blobs.open(ACCOUNT, "half", new BlobTarget("b"))).orElseThrow();
        assertArrayEquals(new byte[] {1, 2, 3}, MemoryChunkStore.bytesOf(open.download(0, 3)));
    }

    @Test
    void runsGoToAllGroupsAndAreNamedOnlyWhileTheyAreYoung() throws IOException {
        assertEquals(1, upload(new byte[1]).group() + upload(new byte[1]).group());
        assertEquals(0, CHUNKS.buffersOut.get());
        ChunkRun old = new ChunkRun(0, System.currentTimeMillis() - MAX_UNNAMED_MILLIS - 60_000, 1, 1);
        Staged staged = imports.begin(ACCOUNT, "old", null);
        List<BlobPart> parts = List.of(new BlobPart.UncommittedBlock("b", TICKS, new BlockRef(new byte[1], old)));
        assertThrows(ContainerImport.RunTooOldException.class, () -> imports.write(staged, parts, 0));
    }

    @Test
    void exportGivesThePartsOfEachBlobTogetherAcrossPagesAndRanges() {
        List<BlobPart> parts = new ArrayList<>();
        for (int i = 1_000; i < 2_400; i++) {
            String blob = "b" + i;
            parts.add(new BlobPart.State(Role.CURRENT, state(blob, new BlobContent.Inline(TICKS, 400))));
            // Two blobs have more rows than a page, one in each span.
            for (int more = i == 1_001 ? 600 : 0; more > 0; more--) {
                parts.add(new BlobPart.Segment(blob, TICKS, 600L - more, List.of()));
            }
            for (int more = i == 1_002 ? 600 : i % 3; more > 0; more--) {
                parts.add(new BlobPart.InlineBytes(blob, TICKS + 1 - more, new byte[400]));
            }
        }
        Staged staged = imports.begin(ACCOUNT, "many", null);
        imports.write(staged, parts, Long.MAX_VALUE);
        MemoryRowStore frozen = cluster.kit.createTestProbe().awaitAssert(Duration.ofMinutes(2), () -> {
            MemoryRowStore copy = frozen();
            assertFalse(new RangeExport(DirectoryKind.CONTAINERS, copy, GROUPS).first(ACCOUNT, staged.number()).isLast());
            return copy;
        });
        ContainerExport export = new ContainerExport(frozen, GROUPS);
        List<BlobPart> exported = new ArrayList<>();
        String cursor = "";
        do {
            ContainerExport.Parts page = export.parts(ACCOUNT, staged.number(), cursor);
            assertTrue(page.parts().size() <= 1_000);
            exported.addAll(page.parts());
            cursor = page.next();
        } while (!cursor.isEmpty());
        assertEquals(rowsOf(parts), rowsOf(exported));
        imports.abort(staged);
    }

    @Test
    void laterWritesGetHigherNumbers() {
        Staged staged = imports.begin(ACCOUNT, "numbers", null);
        imports.write(staged, List.of(new BlobPart.State(Role.CURRENT, state("b", new BlobContent.Inline(TICKS, 0)))), 0);
        imports.finish(staged, container("numbers"), 0, false);
        BlobDraft draft = new BlobDraft(BlobHeaders.NONE, Map.of(), null, null, null, false);
        BlobCommand put = new BlobCommand.PutBlockBlob(
                "other", draft, new NewContent.Inline(new byte[1]), BlobConditions.NONE, new AccountRules(true, 0));
        assertTrue(now(blobs.change(ACCOUNT, "numbers", put)).versionTicks() > TICKS);
    }

    /** All groups as of one moment. */
    private static MemoryRowStore frozen() {
        MemoryRowStore copy = new MemoryRowStore();
        for (RowBatch batch : STORE.commits()) {
            now(copy.commit(new RowBatch(batch.partition(), now(copy.claim(batch.partition())).epoch(), batch.ops())));
        }
        return copy;
    }

    private static List<String> rowsOf(List<BlobPart> parts) {
        return parts.stream().map(BlobPart::row).map(row -> Arrays.toString(row.key()) + Arrays.hashCode(row.value())).toList();
    }

    private static ChunkRun upload(byte[] bytes) throws IOException {
        return imports.upload(bytes.length, new ByteArrayInputStream(bytes));
    }

    private static BlobState state(String blob, BlobContent content) {
        return new BlobState(blob, BlobKind.BLOCK, TICKS, 0, 0, false, TICKS, TICKS, "\"0x1\"", BlobHeaders.NONE, Map.of(),
                Map.of(), LeaseState.NONE, 0, false, null, false, 0, null, null, null, false, null, 0, false, false,
                content, null, null);
    }

    private static ContainerState container(String name) {
        return new ContainerState(
                name, 0, TICKS, "\"0x1\"", ContainerState.PublicAccess.NONE, Map.of(), List.of(), LeaseState.NONE, false, 0, 0,
                null);
    }

    private static <T> T now(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
