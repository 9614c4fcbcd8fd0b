package io.lazuli.storage.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.ChunkNodeStatus;
import io.lazuli.storage.chunk.ChunkUpkeep;
import io.lazuli.storage.chunk.NamedRuns;
import io.lazuli.storage.chunk.SweepReport;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.AccountRules;
import io.lazuli.storage.partition.blob.BlobChange;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobDraft;
import io.lazuli.storage.partition.blob.BlobHeaders;
import io.lazuli.storage.partition.blob.BlobLimits;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.ChangePage;
import io.lazuli.storage.partition.blob.ChangeQuery;
import io.lazuli.storage.partition.blob.ChangeRows;
import io.lazuli.storage.partition.blob.ContainerCommand;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.storage.partition.blob.service.MemoryChunkStore;
import io.lazuli.storage.partition.table.TableService;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.testsupport.TestSeed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The changes of containers on a cluster of one node with two groups, whose ranges split, move and merge early. */
class ChangeLogTest {

    private static final String ACCOUNT = "devstoreaccount1";
    private static final long SEED = TestSeed.get();
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final BlobDraft DRAFT = new BlobDraft(BlobHeaders.NONE, Map.of(), null, null, null, false);
    private static final int NAMES = 120;
    private static final MemoryRowStore STORE = new MemoryRowStore();
    private static final AtomicLong CLOCK_BEHIND_MILLIS = new AtomicLong();

    private static OneNodeCluster cluster;
    private static TestProbe<Object> probe;
    private static Partitions.Services services;
    private static BlobService blobs;
    /** As another node's, with routes of its own. */
    private static BlobService reader;

    private static final class NoSweeps implements ChunkUpkeep {

        @Override
        public CompletionStage<SweepReport> sweep(NamedRuns named, long begunBeforeMillis) {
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
                lazuli.partition.blob { report-interval = 100ms, tick-interval = 20ms, min-restart-backoff = 10ms }
                lazuli.partition.container-directory { check-interval = 20ms, reads-interval = 50ms, split-bytes = 64 KiB,
                  load-window = 100ms, merge-after = 100ms, move-again-after = 100ms }
                lazuli.partition.blob-upkeep { interval = 200ms, page-rows = 20 }
                """);
        probe = cluster.kit.createTestProbe();
        MemoryChunkStore chunks = new MemoryChunkStore();
        services = cluster.services(STORE, chunks, new Clock() {
            @Override
            public long epochMillis() {
                return Clock.system().epochMillis() - CLOCK_BEHIND_MILLIS.get();
            }

            @Override
            public long nanos() {
                return Clock.system().nanos();
            }
        });
        blobs = services.blobs();
        reader = cluster.services(STORE, chunks, Clock.system()).blobs();
        services.blobUpkeep().start(new NoSweeps());
    }

    @AfterAll
    static void stop() {
        cluster.kit.shutdownTestKit();
    }

    @Test
    void noChangeIsMissedOrOutOfOrderWhileRangesSplitMoveMergeAndRestart() {
        String first = created("busy");
        Random random = new Random(SEED);
        Map<String, List<String>> made = new TreeMap<>();
        CompletableFuture<Map<String, List<String>>> followed =
                CompletableFuture.supplyAsync(() -> follow("busy", first, 1_000),
                        task -> Thread.ofPlatform().daemon().start(task));
        for (int round = 0; round < 2; round++) {
            writeUntil(made, random, 2_500, ranges -> ranges.size() >= 4
                    && ranges.stream().map(range -> PartitionId.parse(range.partition()).group()).distinct().count() == 2);
            for (int name = 0; name < NAMES; name++) {
                note(made, "b" + name, put("busy", "b" + name, 0));
                note(made, "b" + name, delete("busy", "b" + name));
            }
            int before = ranges("busy").size();
            writeUntil(made, random, 0, ranges -> ranges.size() < before || ranges.size() == 1);
        }
        note(made, "end", put("busy", "end", 0));
        assertEquals(made, followed.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join());
        assertEquals(made, follow("busy", first, 7));
    }

    /** Writes that make nothing grow go to one name, so that the other ranges are calm and merge. */
    private static void writeUntil(
            Map<String, List<String>> made, Random random, int bytes, Predicate<List<TableService.RangeInfo>> enough) {
        probe.awaitAssert(PATIENCE, Duration.ofMillis(10), () -> {
            if (random.nextInt(10) == 0) {
                STORE.failCommitAfter(random.nextInt(3), false);
            }
            for (int i = 0; i < (bytes == 0 ? 1 : 20); i++) {
                String name = "b" + (bytes == 0 ? NAMES / 2 : random.nextInt(NAMES));
                note(made, name, put("busy", name, bytes));
            }
            assertTrue(enough.test(ranges("busy")));
            return null;
        });
    }

    private static void note(Map<String, List<String>> changes, String name, String etag) {
        changes.computeIfAbsent(name, first -> new ArrayList<>()).add(etag);
    }

    /** Reads until it has the last blob and nothing more is known. */
    private static Map<String, List<String>> follow(String container, String from, int maxResults) {
        Map<String, List<String>> seen = new TreeMap<>();
        ChangePage page = new ChangePage(List.of(), from, true);
        while (page.more() || !seen.containsKey("end")) {
            page = now(reader.changes(ACCOUNT, container, new ChangeQuery("", page.cursor(), maxResults, PATIENCE, false)));
            page.changes().forEach(change -> note(seen, change.name(), change.etag()));
        }
        now(read(container, "", page.cursor(), Duration.ZERO)).changes()
                .forEach(change -> note(seen, change.name(), change.etag()));
        return seen;
    }

    @Test
    void waitingQueryEndsWithTheFirstChangeUnderItsPrefix() {
        String cursor = created("waiting");
        CompletionStage<ChangePage> waiting = read("waiting", "mine/", cursor, PATIENCE);
        put("waiting", "other/a", 1);
        String etag = put("waiting", "mine/a", 3);
        ChangePage page = now(waiting);
        assertEquals(List.of(new BlobChange("mine/a", BlobChange.Kind.WRITTEN, etag, 3, page.changes().getFirst().dateMillis())),
                page.changes());
        assertEquals(new ChangePage(List.of(), page.cursor(), false),
                now(read("waiting", "", page.cursor(), Duration.ofMillis(30))));
    }

    @Test
    void containerRecordsNothingUntilItIsSwitchedOn() {
        create("quiet");
        put("quiet", "before", 1);
        assertRefused(StorageErrorCode.CHANGES_NOT_RECORDED, read("quiet", "", null, Duration.ZERO));
        assertTrue(STORE.rowsOf(PartitionId.parse(ranges("quiet").getFirst().partition())).stream()
                .noneMatch(row -> row.key()[0] == ChangeRows.HEADS || row.key()[0] == ChangeRows.ENTRIES));
        String cursor = cursor("quiet");
        put("quiet", "after", 1);
        assertEquals(List.of("after"), names(read("quiet", "", cursor, Duration.ZERO)));
    }

    @Test
    void containerThatIsCreatedAgainHasAnotherHistory() {
        String cursor = created("again");
        CompletionStage<ChangePage> waiting = read("again", "", cursor, PATIENCE);
        now(blobs.changeContainer(ACCOUNT, "again", new ContainerCommand.Delete(BlobConditions.NONE, 0)));
        assertRefused(StorageErrorCode.CONTAINER_NOT_FOUND, waiting);
        create("again");
        assertRefused(StorageErrorCode.CURSOR_OF_OTHER_HISTORY, read("again", "", cursor, Duration.ZERO));
        cursor("again");
        assertRefused(StorageErrorCode.CURSOR_OF_OTHER_HISTORY, read("again", "", cursor, Duration.ZERO));
    }

    @Test
    void cursorExpiresOnlyIfChangesBehindItWereRemoved() {
        String old = created("aging");
        CLOCK_BEHIND_MILLIS.set(Duration.ofDays(8).toMillis());
        try {
            put("aging", "old", 1);
            put("aging", "old", 2);
        } finally {
            CLOCK_BEHIND_MILLIS.set(0);
        }
        String current = cursor("aging");
        put("aging", "young", 1);
        probe.awaitAssert(PATIENCE, () -> {
            assertRefused(StorageErrorCode.CURSOR_EXPIRED, read("aging", "", old, Duration.ZERO));
            return null;
        });
        assertEquals(List.of("young"), names(read("aging", "", current, Duration.ZERO)));
    }

    @Test
    void versionsAreKeptOnlyAfterThatWasAskedFor() {
        created("kept");
        put("kept", "a", 1);
        put("kept", "a", 2);
        now(reader.keepVersions(ACCOUNT, "kept"));
        put("kept", "a", 3);
        delete("kept", "a");
        assertEquals(List.of(2L, 3L), lengthsOfVersions("kept"));
    }

    @Test
    void expiredVersionsGoAlsoOfABlobThatIsSavedAllTheTime() {
        create("hot");
        now(blobs.keepVersions(ACCOUNT, "hot"));
        CLOCK_BEHIND_MILLIS.set(Duration.ofDays(BlobLimits.KEPT_VERSION_DAYS + 1).toMillis());
        try {
            IntStream.range(0, 50).forEach(i -> put("hot", "a", 1));
        } finally {
            CLOCK_BEHIND_MILLIS.set(0);
        }
        probe.awaitAssert(PATIENCE, Duration.ofMillis(1), () -> {
            put("hot", "a", 2);
            assertEquals(1, lengthsOfVersions("hot").stream().filter(length -> length == 1).count());
            return null;
        });
    }

    private static List<Long> lengthsOfVersions(String container) {
        BlobService.BlobListing listing = now(reader.list(ACCOUNT, container,
                new BlobService.BlobQuery("", null, null, null, 100, new BlobService.Include(false, true, false, false))));
        return listing.items().stream().map(item -> item.state().lengthBytes()).toList();
    }

    private static void create(String container) {
        now(blobs.changeContainer(ACCOUNT, container, new ContainerCommand.Create(Map.of(), ContainerState.PublicAccess.NONE)));
    }

    /** Creates the container, and returns its first cursor. */
    private static String created(String container) {
        create(container);
        return cursor(container);
    }

    private static String cursor(String container) {
        return now(reader.changes(ACCOUNT, container, new ChangeQuery("", null, 1, Duration.ZERO, true))).cursor();
    }

    private static CompletionStage<ChangePage> read(String container, String prefix, String cursor, Duration wait) {
        return reader.changes(ACCOUNT, container, new ChangeQuery(prefix, cursor, ChangeQuery.MAX_RESULTS, wait, false));
    }

    private static List<String> names(CompletionStage<ChangePage> page) {
        return now(page).changes().stream().map(BlobChange::name).toList();
    }

    private static String put(String container, String blob, int bytes) {
        return now(blobs.change(ACCOUNT, container, new BlobCommand.PutBlockBlob(
                blob, DRAFT, new NewContent.Inline(new byte[bytes]), BlobConditions.NONE, AccountRules.NONE))).state().etag();
    }

    /** The ETag of a deletion is empty. */
    private static String delete(String container, String blob) {
        now(blobs.delete(ACCOUNT, container, new BlobTarget(blob), BlobCommand.Delete.DeleteSnapshots.NONE, false,
                BlobConditions.NONE, AccountRules.NONE));
        return "";
    }

    private static List<TableService.RangeInfo> ranges(String container) {
        return now(services.containerRanges().of(ACCOUNT, container));
    }

    private static void assertRefused(StorageErrorCode error, CompletionStage<?> stage) {
        CompletionException failure = assertThrows(CompletionException.class, () -> now(stage));
        assertEquals(error, ((StorageException) failure.getCause()).error());
    }

    private static <T> T now(CompletionStage<T> stage) {
        return stage.toCompletableFuture().copy().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }
}
