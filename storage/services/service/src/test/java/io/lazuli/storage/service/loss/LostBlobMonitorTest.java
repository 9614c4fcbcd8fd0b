package io.lazuli.storage.service.loss;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.service.documents.Documents;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.service.LostBlob;
import io.lazuli.storage.partition.blob.service.LostBlobSearch.Page;
import io.lazuli.testsupport.TestSeed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class LostBlobMonitorTest {

    private static final LossConditions CALM = conditions(1, "");
    private static final Page CLEAN = new Page(List.of(), List.of(), List.of(), 1, "");
    private static final Page UNREAD = new Page(List.of(), List.of("shop/files"), List.of(), 0, "");

    private final Map<String, String> stored = new HashMap<>();
    private final Documents documents = new MemoryDocuments();
    private final ManualClock clock = new ManualClock(0);
    private final NodeWarnings warnings = new NodeWarnings();
    private final List<String> markers = new ArrayList<>();
    private final LostBlobMonitor monitor = new LostBlobMonitor(this::search, documents, warnings, clock);
    /** Null if the search fails. */
    private Page page = CLEAN;

    private final class MemoryDocuments implements Documents {

        @Override
        public CompletionStage<Optional<String>> read(String name) {
            return CompletableFuture.completedStage(Optional.ofNullable(stored.get(name)));
        }

        @Override
        public CompletionStage<String> update(String name, Function<Optional<String>, String> change) {
            return read(name).thenApply(text -> stored.compute(name, (same, former) -> change.apply(text)));
        }
    }

    @Test
    void aCalmCloudIsSearchedOnceADayAndStoresNothing() {
        monitor.run(CALM);
        runAfter(LostBlobMonitor.ROUTINE_INTERVAL.minusSeconds(1), CALM);
        assertEquals(1, markers.size());

        runAfter(Duration.ofSeconds(1), CALM);
        assertEquals(2, markers.size());
        assertEquals(List.of(), warnings.current());
        assertEquals(Map.of(), stored);
    }

    @Test
    void aRestartAnAbsenceAndARemovedDiskEachLeadToOneSearch() {
        for (LossConditions now : List.of(CALM, conditions(2, ""), conditions(2, "", "node-2"),
                new LossConditions(Set.of(2L), Set.of(), List.of("node-2"), ""))) {
            markers.clear();
            monitor.run(now);
            runAfter(Duration.ofHours(1), now);
            assertEquals(List.of(""), markers);
        }
    }

    @Test
    void newSymptomsOnAnyNodeLeadToOneSearch() {
        AtomicLong failedReads = new AtomicLong();
        LossSearchRequests onEdge = new LossSearchRequests(documents, failedReads::get);
        LossSearchRequests onLeader = new LossSearchRequests(documents, () -> 0);
        List<Integer> searches = new ArrayList<>();
        for (int count : List.of(0, 0, 5, 5, 6)) {
            failedReads.set(count);
            onEdge.reportNewSymptoms();
            runAfter(LostBlobMonitor.RECHECK_INTERVAL, conditions(1, onLeader.newest()));
            searches.add(markers.size());
        }
        assertEquals(List.of(1, 1, 2, 2, 3), searches);
    }

    @Test
    void theWarningEndsWhenTheBlobsAreDeleted() {
        page = lost(true, "");
        monitor.run(CALM);
        assertWarns("all copies of some bytes are gone in 1 blob;");

        page = CLEAN;
        runAfter(LostBlobMonitor.RECHECK_INTERVAL, CALM);
        assertEquals(List.of(), warnings.current());
    }

    @Test
    void aLongSearchWarnsEarlyAndBeginsAgainWhenNodesReturn() {
        page = lost(false, "more");
        monitor.run(conditions(1, "", "node-2", "node-3"));
        assertWarns("all copies of some bytes are unreachable in at least 1 blob, while node-2, node-3 are away;");
        monitor.run(conditions(1, "", "node-2", "node-3"));

        page = CLEAN;
        monitor.run(conditions(1, "", "node-2"));
        assertEquals(List.of("", "more", ""), markers);
        assertEquals(List.of(), warnings.current());
    }

    @Test
    void unreadRowsWarnFromTheSecondSearchOn() {
        page = UNREAD;
        monitor.run(CALM);
        assertEquals(List.of(), warnings.current());

        runAfter(LostBlobMonitor.RECHECK_INTERVAL, CALM);
        assertWarns("the search for lost bytes cannot read");
    }

    @Test
    void aNewLeaderShowsTheLastResultAndAFailingSearchIsNotClean() {
        page = lost(true, "");
        monitor.run(CALM);
        monitor.resign();
        assertEquals(List.of(), warnings.current());

        page = null;
        LostBlobMonitor next = new LostBlobMonitor(this::search, documents, warnings, clock);
        for (int attempt = 1; attempt <= LostBlobMonitor.MAX_PAGE_ATTEMPTS; attempt++) {
            assertThrows(StorageException.class, () -> next.run(CALM));
            assertWarns("all copies");
        }
        assertWarns("all copies of some bytes are gone in at least 1 blob;");
    }

    @Test
    void aStoredSummaryIsReadBackAndATruncatedOneIsIncomplete() {
        Random random = new Random(TestSeed.get());
        for (int i = 0; i < 100; i++) {
            LossSummary summary = new LossSummary(random.nextLong(1L << 50), random.nextInt(3), random.nextBoolean());
            String text = summary.stored();
            assertEquals(summary, LossSummary.parse(text));
            assertFalse(LossSummary.parse(text.substring(0, random.nextInt(text.length()))).complete());
        }
    }

    private Page search(String marker) {
        markers.add(marker);
        if (page == null) {
            throw new StorageException(StorageErrorCode.SERVER_BUSY);
        }
        if (!page.nextMarker().isEmpty()) {
            clock.advanceMillis(LostBlobMonitor.MAX_RUN_TIME.toMillis());
        }
        return page;
    }

    private void runAfter(Duration time, LossConditions now) {
        clock.advanceMillis(time.toMillis());
        monitor.run(now);
    }

    private void assertWarns(String start) {
        assertTrue(String.join("", warnings.current()).startsWith(start), warnings.current()::toString);
    }

    private static LossConditions conditions(long incarnation, String request, String... away) {
        return new LossConditions(Set.of(incarnation), Set.of("node-1:/chunks"), List.of(away), request);
    }

    private static Page lost(boolean gone, String nextMarker) {
        LostBlob blob = new LostBlob("shop", "files", "a", gone, Set.of(LostBlob.Part.CURRENT));
        return new Page(List.of(blob), List.of(), List.of(), 1, nextMarker);
    }
}
