package io.lazuli.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiException;
import io.lazuli.api.audit.AuditApi;
import io.lazuli.api.audit.AuditApi.Entry;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.service.audit.AuditEntry;
import io.lazuli.service.audit.AuditEntry.Kind;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.store.StoreUnavailableException;
import io.lazuli.testsupport.TestSeed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Writers, readers, retention and backups on a store in memory. A writer's thread runs when the test says so. */
class AuditLogTest {

    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    private final ManualClock clock = new ManualClock(Instant.parse("2030-01-01T00:00:00Z").toEpochMilli());
    private final MemoryRowStore store = new MemoryRowStore();
    private final NodeWarnings warnings = new NodeWarnings();
    private final List<Runnable> threads = new ArrayList<>();
    private final AuditWriter writer = writerOf("one");
    private boolean hasRoom = true;

    @Test
    void changesAreAnsweredWhenStoredAndShareACommit() {
        CompletableFuture<Void> first = record(writer, Kind.CHANGE, "a");
        CompletableFuture<Void> second = record(writer, Kind.DISCLOSURE, "b");
        assertEquals(List.of(), store.commits());

        threads.forEach(Runnable::run);

        assertTrue(first.isDone() && second.isDone());
        assertEquals(1, store.commits().size());
        assertEquals(List.of("b", "a"), targets(store));
    }

    @Test
    void pagesOfSeveralNodesHaveEachEntryOnceInTheOrderOfTime() {
        Random random = new Random(TestSeed.get());
        List<AuditWriter> writers = List.of(writer, writerOf("two"), writerOf("three"));
        List<String> all = IntStream.range(0, 2_000).mapToObj(String::valueOf).toList();
        for (String target : all) {
            clock.advanceMillis(1);
            record(writers.get(random.nextInt(writers.size())), Kind.CHANGE, target);
        }
        writers.forEach(AuditWriter::tick);

        List<String> found = new ArrayList<>();
        String marker = null;
        do {
            AuditApi.Entries page = new AuditSearch(store, 1 + random.nextInt(900))
                    .find(query(marker, 1 + random.nextInt(900)), entry -> !entry.request().target().endsWith("7"));
            page.entries().forEach(entry -> found.add(entry.target()));
            marker = page.nextMarker();
        } while (marker != null);

        assertEquals(all.reversed().stream().filter(target -> !target.endsWith("7")).toList(), found);
        assertThrows(ApiException.class, () -> new AuditSearch(store, 1).find(query("no marker", 1), entry -> true));
    }

    @Test
    void aCommitWhoseAnswerWasLostIsNotDoubledAndNobodyWaitsMeanwhile() {
        store.failCommitAfter(0, true);
        record(writer, Kind.CHANGE, "a");
        threads.forEach(Runnable::run);

        assertTrue(record(writer, Kind.CHANGE, "b").isDone());
        writer.tick();

        assertEquals(List.of("b", "a"), targets(store));
    }

    @Test
    void whatAFullBacklogDropsIsCountedInAGap() {
        store.refuse(batch -> true, new StoreUnavailableException("no majority", true));
        IntStream.range(0, Lane.CHANGES.maxWaiting + 5).forEach(number -> record(writer, Kind.CHANGE, "a"));
        assertThrows(StoreUnavailableException.class, writer::tick);
        assertEquals(1, warnings.current().size());

        store.refuseNothing();
        writer.tick();

        Entry newest = entries(store).getFirst();
        assertEquals("gap 5", newest.kind() + " " + newest.count());
        assertEquals(Lane.CHANGES.maxWaiting + 1, store.rowCount(Lane.CHANGES.ofNode("one")));
        assertEquals(List.of(), warnings.current());
    }

    @Test
    void aFullDiskGetsEntriesOnlyWhenTheNodeStops() {
        hasRoom = false;
        assertTrue(record(writer, Kind.CHANGE, "a").isDone());
        record(writer, Kind.DATA, "b");
        writer.tick();
        assertEquals(List.of(), targets(store));

        writer.stop();
        threads.forEach(Runnable::run);

        assertEquals(List.of("b", "a"), targets(store));
    }

    @Test
    void nothingIsWrittenBeforeTheUpgradeIsFinished() {
        FormatLevel earlier = FormatLevel.at(FormatLevel.WORKFLOWS);
        MemoryRowStore mixed = new MemoryRowStore() {
            @Override
            public FormatLevel formatLevel() {
                return earlier;
            }
        };
        AuditWriter waiting = new AuditWriter("one", new Backlog("one", 1, clock),
                new AuditWriter.Needs(mixed, () -> true, UnaryOperator.identity(), warnings, Runnable::run));

        assertTrue(record(waiting, Kind.CHANGE, "a").isDone());
        waiting.tick();
        waiting.stop();

        assertEquals(List.of(), mixed.commits());
    }

    @Test
    void theLongCommandOfAShellIsKeptWholeInSeveralEntries() {
        String command = "echo " + Character.toString(0x1F600).repeat(3_000) + " end";
        writer.record(new AuditEntry(Kind.CHANGE, "ann", "", "GET", "exec", "", "", command, 101, ""));
        writer.tick();

        assertEquals(command, String.join("", entries(store).reversed().stream()
                .map(entry -> entry.detail().replaceFirst("^part \\d+/11: ", "")).toList()));
    }

    @Test
    void aFloodOfRefusalsTakesFewRowsAndIsCountedWhole() {
        for (int number = 0; number < 20_000; number++) {
            writer.record(new AuditEntry(Kind.REFUSAL, "", "address " + number / 100, "GET", "x".repeat(5_000), "", "", "",
                    401, "Unauthorized"));
        }
        record(writer, Kind.CHANGE, "kept");
        clock.advanceMillis(60_000);
        writer.tick();

        List<Entry> all = entries(store);
        assertEquals(Backlog.MAX_SINGLE_REFUSALS + Backlog.MAX_SHARED_REFUSALS + 2, all.size());
        assertEquals(20_001, all.stream().mapToLong(Entry::count).sum());
        assertEquals(LogEntry.Request.MAX_TEXT_CHARS, all.getLast().target().length());

        new Retention(store, clock, DAY_MILLIS, 10).sweep();
        assertEquals(11, entries(store).size());
        assertEquals("kept", targets(store).getFirst());
    }

    @Test
    void writesOfDataShareAnEntryAndTextsArePrintable() {
        IntStream.range(0, 50).forEach(number -> assertTrue(record(writer, Kind.DATA, "a\033[2J\nb" + number).isDone()));
        clock.advanceMillis(60_000);
        writer.tick();

        assertEquals(List.of("50 a?[2J?b0"), entries(store).stream().map(entry -> entry.count() + " " + entry.target()).toList());
    }

    @Test
    void oldEntriesGoAlsoOfNodesThatAreGoneButNotByADateThatHasJumped() {
        AuditWriter gone = writerOf("gone");
        record(gone, Kind.CHANGE, "oldest");
        gone.tick();
        record(writer, Kind.CHANGE, "old");
        clock.advanceMillis(89 * DAY_MILLIS);
        record(writer, Kind.CHANGE, "young");
        writer.tick();
        Retention retention = new Retention(store, clock, 90 * DAY_MILLIS, 10);
        long trueMillis = clock.epochMillis();

        clock.jumpAndHold(trueMillis + 1_000 * DAY_MILLIS);
        retention.sweep();
        assertEquals(3, entries(store).size());

        clock.jumpTo(trueMillis + 2 * DAY_MILLIS);
        clock.settle();
        retention.sweep();
        record(writer, Kind.CHANGE, "after the fence");
        writer.tick();
        assertEquals(List.of("after the fence", "young"), targets(store));
    }

    @Test
    void aRestoreAddsOnlyWhatIsMissingAndItsTimeInTheBackupDoesNotCount() {
        IntStream.range(0, 1_500).forEach(number -> record(writer, number == 7 ? Kind.REFUSAL : Kind.CHANGE, "t" + number));
        writer.tick();
        Instant backupTime = Instant.ofEpochMilli(clock.epochMillis());
        clock.advanceMillis(365 * DAY_MILLIS);
        MemoryRowStore other = new MemoryRowStore();

        restore(other, backupTime);
        int commits = other.commits().size() + store.commits().size();
        restore(other, backupTime);
        restore(store, backupTime);
        new Retention(other, clock, 90 * DAY_MILLIS, 10).sweep();

        assertEquals(commits, other.commits().size() + store.commits().size());
        assertEquals(1_500, entries(other).size());
        assertEquals(entries(store), entries(other));
    }

    private void restore(MemoryRowStore into, Instant backupTime) {
        FrozenRows rows = new FrozenRows(store, List.of(0), 0);
        AuditTransfer transfer = new AuditTransfer(into, clock);
        var item = transfer.items(rows, "", "").values().getFirst();
        String handle = transfer.begin(item, new RestoreOptions("id", backupTime, true));
        String cursor = "";
        do {
            Page<io.lazuli.api.backup.Entry> page = transfer.entries(rows, item, cursor);
            transfer.write(handle, page.values());
            cursor = page.next();
        } while (!cursor.isEmpty());
    }

    private AuditWriter writerOf(String node) {
        return new AuditWriter(node, new Backlog(node, node.hashCode(), clock),
                new AuditWriter.Needs(store, () -> hasRoom, UnaryOperator.identity(), warnings, threads::add));
    }

    private static CompletableFuture<Void> record(AuditWriter to, Kind kind, String target) {
        return to.record(new AuditEntry(kind, "admin", "127.0.0.1", "PUT /x", target, "cloud", "", "", 200, ""))
                .toCompletableFuture();
    }

    private static AuditApi.ListEntries query(String marker, int maxResults) {
        return new AuditApi.ListEntries(null, null, null, null, null, null, marker, maxResults);
    }

    private static List<Entry> entries(MemoryRowStore in) {
        return new AuditSearch(in, 20_000).find(query(null, 20_000), entry -> true).entries();
    }

    private static List<String> targets(MemoryRowStore in) {
        return entries(in).stream().map(Entry::target).toList();
    }
}
