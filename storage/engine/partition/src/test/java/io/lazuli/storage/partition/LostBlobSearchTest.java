package io.lazuli.storage.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.SlotStatus;
import io.lazuli.storage.chunk.placement.ChunkPlacement;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.AccountRules;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobCommand.Delete.DeleteSnapshots;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobDraft;
import io.lazuli.storage.partition.blob.BlobHeaders;
import io.lazuli.storage.partition.blob.BlobReply;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.BlockRef;
import io.lazuli.storage.partition.blob.ContainerCommand;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.storage.partition.blob.SystemBlobs;
import io.lazuli.storage.partition.blob.service.LostBlob;
import io.lazuli.storage.partition.blob.service.LostBlobSearch;
import io.lazuli.storage.partition.blob.service.MemoryChunkStore;
import io.lazuli.storage.partition.blob.service.UpkeepSettings;
import io.lazuli.storage.store.MemoryRowStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The real blob service writes the rows. They name runs without bytes, and the test decides which chunks the nodes hold. */
class LostBlobSearchTest {

    private static final BlobDraft DRAFT = new BlobDraft(BlobHeaders.NONE, Map.of(), null, null, null, false);
    private static final NodeId NODE = new NodeId("node-1");
    private static final int MIB = ChunkRun.CHUNK_BYTES;
    private static final int PAGE_ROWS = 3;
    private static final AtomicLong NUMBERS = new AtomicLong();
    private static final MemoryRowStore STORE = new MemoryRowStore();

    private static OneNodeCluster cluster;
    private static Partitions.Services services;

    private final ManualClock clock = new ManualClock(0);
    private final Set<ChunkId> missing = new HashSet<>();
    private final Set<String> unread = new TreeSet<>();
    private final Set<String> away = new TreeSet<>();
    private String account = "account" + NUMBERS.incrementAndGet();
    private Set<NodeId> silent = Set.of();
    private DiskStatus.State diskState = DiskStatus.State.IN_USE;
    private IntPredicate hasLeader = group -> true;
    private Runnable afterFirstMiss = () -> { };

    private final class Nodes implements ChunkPlacement {

        @Override
        public Optional<SlotTable> table() {
            return Optional.of(SlotTable.empty(new UUID(0, 0)));
        }

        @Override
        public CompletionStage<Optional<Report>> report() {
            SlotStatus.Progress none = SlotStatus.Progress.NONE;
            SlotStatus status = new SlotStatus(List.of(new DiskStatus("/d", diskState, "", "", 0, 0, 0, 0)), 1, none, none, none);
            return CompletableFuture.completedStage(table().map(table -> new Report(table, new TreeMap<>(Map.of(NODE, status)))));
        }

        /** It takes so long that each batch ends a page. */
        @Override
        public CompletionStage<Locations> locate(List<ChunkId> ids) {
            assertTrue(ids.size() <= MAX_LOCATED_IDS);
            clock.advanceMillis(60_000);
            Map<ChunkId, Set<NodeId>> copies = new HashMap<>();
            ids.forEach(id -> copies.put(id, missing.contains(id) ? Set.of() : Set.of(NODE)));
            if (ids.stream().anyMatch(missing::contains)) {
                Runnable once = afterFirstMiss;
                afterFirstMiss = () -> { };
                once.run();
            }
            return CompletableFuture.completedStage(new Locations(copies, Set.of(NODE), silent));
        }

        @Override
        public long failedReads() {
            return 0;
        }
    }

    @BeforeAll
    static void start() {
        cluster = new OneNodeCluster("""
                lazuli.partition.blob { report-interval = 100ms, tick-interval = 20ms }
                lazuli.partition.container-directory { check-interval = 20ms, split-bytes = 64 KiB }
                """);
        services = cluster.services(STORE, new MemoryChunkStore(), Clock.system());
    }

    @AfterAll
    static void stop() {
        cluster.kit.shutdownTestKit();
    }

    @BeforeEach
    void createContainer() {
        changeContainer(new ContainerCommand.Create(Map.of(), ContainerState.PublicAccess.NONE));
    }

    @Test
    void eachBlobIsListedOnceWithThePartsThatLackBytes() {
        AccountRules versioning = new AccountRules(true, 0);
        put("a\n\u00e4", lostRun(), AccountRules.NONE);
        IntStream.range(0, 3 * PAGE_ROWS).forEach(i -> snapshot("a\n\u00e4"));
        put("deleted", lostRun(), AccountRules.NONE);
        delete(new BlobTarget("deleted"), new AccountRules(false, 7));
        put("sound", run(MIB), AccountRules.NONE);
        change(new BlobCommand.PutBlock("staged", new BlockRef(new byte[] {1}, lostRun()), BlobConditions.NONE));
        put("versioned", lostRun(), versioning);
        put("versioned", run(1), versioning);
        account = SystemBlobs.ACCOUNT;
        createContainer();
        put("package", lostRun(), AccountRules.NONE);

        assertEquals(List.of("a\n\u00e4 [CURRENT, SNAPSHOT]", "deleted [DELETED]", "staged [UNCOMMITTED]", "versioned [VERSION]",
                "package [CURRENT]"), found());
        missing.clear();
        assertEquals(List.of(), found());
    }

    @Test
    void everyChunkOfABlobThatFillsSeveralBatchesIsChecked() {
        int batch = ChunkPlacement.MAX_LOCATED_IDS;
        ChunkRun run = run((2L * batch + 1) * MIB);
        put("large", run, AccountRules.NONE);

        for (int index : List.of(0, batch - 1, batch, 2 * batch)) {
            missing.clear();
            missing.add(ChunkId.of(run, index));
            assertEquals(List.of("large [CURRENT]"), found(), "chunk " + index);
        }
        delete(new BlobTarget("large"), AccountRules.NONE);
    }

    @Test
    void blocksCountOnlyForTheStatesThatHaveThem() {
        change(new BlobCommand.PutAppendBlob("log", DRAFT, BlobConditions.NONE, AccountRules.NONE));
        IntStream.range(0, 20).forEach(i -> append(run(1)));
        snapshot("log");
        append(lostRun());
        IntStream.range(0, 40).forEach(i -> append(run(1)));
        assertEquals(List.of("log [CURRENT]"), found());

        change(new BlobCommand.PutAppendBlob("log", DRAFT, BlobConditions.NONE, AccountRules.NONE));
        assertEquals(List.of(), found());
    }

    @Test
    void pagesCountOnlyForTheStatesThatSeeThem() {
        change(new BlobCommand.PutPageBlob("disk", DRAFT, 2 * MIB, 0, BlobConditions.NONE, AccountRules.NONE));
        ChunkRun run = run(2 * MIB);
        missing.add(ChunkId.of(run, 1));
        writePages(0, run);
        assertEquals(List.of("disk [CURRENT]"), found());

        long snapshotTicks = snapshot("disk");
        writePages(MIB, run(MIB));
        assertEquals(List.of("disk [SNAPSHOT]"), found());

        delete(new BlobTarget("disk", snapshotTicks, 0), AccountRules.NONE);
        assertEquals(List.of(), found());
    }

    @Test
    void aSoftDeletedContainerIsSearchedBesideItsSuccessor() {
        put("old", lostRun(), AccountRules.NONE);
        changeContainer(new ContainerCommand.Delete(BlobConditions.NONE, 7));
        createContainer();
        put("new", lostRun(), AccountRules.NONE);

        assertEquals(List.of("new [CURRENT]", "old [DELETED]"), found());
    }

    @Test
    void aChunkThatAMoveHidesOnceIsNotLost() {
        put("moving", lostRun(), AccountRules.NONE);
        afterFirstMiss = missing::clear;

        assertEquals(List.of(), found());
    }

    @Test
    void whatIsDeletedDuringTheSearchIsNotLost() {
        put("kept", lostRun(), AccountRules.NONE);
        put("swept", lostRun(), AccountRules.NONE);
        afterFirstMiss = () -> delete(new BlobTarget("swept"), AccountRules.NONE);
        assertEquals(List.of("kept [CURRENT]"), found());

        afterFirstMiss = () -> {
            changeContainer(new ContainerCommand.Delete(BlobConditions.NONE, 0));
            throw new StorageException(StorageErrorCode.SERVER_BUSY);
        };
        assertEquals(List.of(), found());
    }

    @Test
    void bytesAreGoneOnlyIfAllNodesAndDisksHaveAnswered() {
        put("blob", lostRun(), AccountRules.NONE);
        assertEquals(List.of(new LostBlob(account, "files", "blob", true, Set.of(LostBlob.Part.CURRENT))), search());

        silent = Set.of(new NodeId("node-2"));
        assertFalse(search().getFirst().gone());
        silent = Set.of();
        diskState = DiskStatus.State.OFFLINE;
        assertFalse(search().getFirst().gone());
        assertEquals(Set.of("node-2", "a disk of node-1"), away);
    }

    @Test
    void rowsThatCannotBeReadAreReportedAndTheOtherRangesAreSearched() {
        List<String> names = IntStream.range(100, 200).mapToObj(i -> i + "x".repeat(1_000)).toList();
        names.forEach(name -> put(name, lostRun(), AccountRules.NONE));
        cluster.kit.createTestProbe().awaitAssert(Duration.ofMinutes(2), () -> {
            assertTrue(Blocking.await(services.containerRanges().of(account, "files")).size() > 1);
            return null;
        });
        assertEquals(names, search().stream().map(LostBlob::name).toList());

        afterFirstMiss = () -> {
            throw new StorageException(StorageErrorCode.SERVER_BUSY);
        };
        assertEquals(names.getLast(), search().getLast().name());
        assertEquals(Set.of(account + "/files"), unread);

        hasLeader = group -> false;
        assertEquals(List.of(), search());
        assertTrue(unread.contains(account + "/files"));
        changeContainer(new ContainerCommand.Delete(BlobConditions.NONE, 0));
    }

    private List<String> found() {
        List<String> found = search().stream().map(blob -> blob.name() + " " + blob.parts()).toList();
        assertEquals(Set.of(), unread);
        return found;
    }

    private List<LostBlob> search() {
        UpkeepSettings pace = new UpkeepSettings(1, Integer.MAX_VALUE, PAGE_ROWS, 1, 1, 1, 1);
        List<LostBlob> blobs = new ArrayList<>();
        unread.clear();
        String marker = "";
        do {
            LostBlobSearch.Page page = new LostBlobSearch(STORE, hasLeader, new Nodes(), pace, clock).page(marker);
            blobs.addAll(page.blobs());
            unread.addAll(page.unread());
            away.addAll(page.away());
            marker = page.nextMarker();
        } while (!marker.isEmpty());
        return blobs;
    }

    private static ChunkRun run(long lengthBytes) {
        return new ChunkRun(0, System.currentTimeMillis(), NUMBERS.incrementAndGet(), lengthBytes);
    }

    private ChunkRun lostRun() {
        ChunkRun run = run(3 * MIB);
        missing.add(ChunkId.of(run, 1));
        return run;
    }

    private void put(String blob, ChunkRun run, AccountRules rules) {
        change(new BlobCommand.PutBlockBlob(blob, DRAFT, new NewContent.Stored(run), BlobConditions.NONE, rules));
    }

    private void append(ChunkRun run) {
        change(new BlobCommand.AppendBlock("log", run, null, null, BlobConditions.NONE));
    }

    private void writePages(long offset, ChunkRun run) {
        change(new BlobCommand.WritePages("disk", offset, run.lengthBytes(), run,
                new BlobCommand.SequenceCondition(null, null, null), BlobConditions.NONE));
    }

    private long snapshot(String blob) {
        return change(new BlobCommand.Snapshot(blob, null, BlobConditions.NONE, AccountRules.NONE)).snapshotTicks();
    }

    private void delete(BlobTarget target, AccountRules rules) {
        Blocking.await(
                services.blobs().delete(account, "files", target, DeleteSnapshots.NONE, false, BlobConditions.NONE, rules));
    }

    private BlobReply.Done change(BlobCommand command) {
        return Blocking.await(services.blobs().change(account, "files", command));
    }

    private void changeContainer(ContainerCommand command) {
        Blocking.await(services.blobs().changeContainer(account, "files", command));
    }
}
