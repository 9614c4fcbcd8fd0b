package io.lazuli.storage.partition.blob;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.GoldenFile;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowOp;
import io.lazuli.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Cursors and pages over logs in memory. */
class ChangeCursorTest {

    private static final long SEED = TestSeed.get();

    /** A log with its entries; it is immutable, so an older state can go on in another way. */
    private record Log(LogHead head, List<LogEntry> entries) {

        static Log empty(String anchor) {
            return new Log(LogHead.empty(anchor, anchor.hashCode() + 1_000), List.of());
        }

        Log with(long ticks, String name) {
            List<RowOp> ops = head.append(ticks, new BlobChange(name, BlobChange.Kind.WRITTEN, "e" + ticks, 1, 2));
            RowOp.Put entry = (RowOp.Put) ops.getFirst();
            return new Log(headOf(ops),
                    Stream.concat(entries.stream(), Stream.of(LogEntry.decode(new Row(entry.key(), entry.value())))).toList());
        }

        Log trimmed() {
            return new Log(headOf(head.trim(head.last())), entries);
        }

        private static LogHead headOf(List<RowOp> ops) {
            RowOp.Put put = (RowOp.Put) ops.getLast();
            return LogHead.decode(put.key(), put.value());
        }
    }

    private final Log first = Log.empty(ChangeRows.FIRST_ANCHOR).with(1, "a");

    @Test
    void rowsAndCursorsAreStoredAsEver() {
        List<RowOp> ops = Log.empty("päth").head().append(638_000_000_000_000_000L,
                new BlobChange("päth/a", BlobChange.Kind.PROPERTIES, "\"0x8DB\"", 5_000_000_000L, 1_700_000_000_000L));
        RowOp.Put entry = (RowOp.Put) ops.getFirst();
        RowOp.Put head = (RowOp.Put) ops.getLast();
        new GoldenFile("change-rows.txt").add("entry key", entry.key()).add("entry", entry.value())
                .add("head key", head.key()).add("head", head.value())
                .add("cursor", Base64.getUrlDecoder().decode(end(first).text()))
                .add("entry of a move", LogEntry.encode(1, 2, new BlobChange("a", BlobChange.Kind.DELETED, "", 0, 3,
                        new Attribution("user/ann", null, new MovePeer("b", "\"0x1\"", 4))))).check();
    }

    @Test
    void olderDisksAreAnotherHistoryAlsoAfterTheyHaveCaughtUp() {
        ChangeCursor cursor = end(first.with(2, "lost"));
        assertEquals(StorageErrorCode.CURSOR_OF_OTHER_HISTORY, refusal(cursor, first));
        assertEquals(StorageErrorCode.CURSOR_OF_OTHER_HISTORY, refusal(cursor, first.with(2, "other")));
        assertNotEquals(cursor.positionIn(first.head()), first.with(2, "other").with(3, "more").entries().getLast().before());
        assertEquals(StorageErrorCode.CURSOR_OF_OTHER_HISTORY, refusal(end(first, Log.empty("m").with(2, "m")), first));
    }

    @Test
    void logThatBeganAndWasTrimmedUnseenExpiresTheCursor() {
        assertEquals(StorageErrorCode.CURSOR_EXPIRED, refusal(end(first), first, Log.empty("m").with(2, "m").trimmed()));
    }

    @Test
    void emptyLogsTakeNoRoomInACursorAndStillCount() {
        Log dormant = Log.empty("m").with(2, "m").trimmed();
        ChangeCursor cursor = end(first, dormant);
        assertEquals(end(first).text().length(), cursor.text().length());
        Log revived = dormant.with(3, "n");
        cursor.check(List.of(first.head(), revived.head()));
        assertEquals(revived.entries().getLast().before(), cursor.positionIn(revived.head()));
        assertEquals(StorageErrorCode.CURSOR_EXPIRED, refusal(cursor, first, revived.trimmed()));
    }

    @Test
    void textThatWasCutOrAlteredIsNoCursor() {
        Random random = new Random(SEED);
        ChangeCursor cursor = end(first, Log.empty("m").with(2, "m"), Log.empty("x").with(3, "x"));
        String text = cursor.text();
        assertEquals(cursor, ChangeCursor.parse(text));
        for (int i = 0; i < 2_000; i++) {
            int at = random.nextInt(text.length() - 1);
            char other = (char) (text.charAt(at) ^ (1 + random.nextInt(255)));
            String damaged = text.substring(0, at) + (random.nextBoolean() ? "" : other + text.substring(at + 1));
            assertEquals(StorageErrorCode.INVALID_CURSOR,
                    assertThrows(StorageException.class, () -> ChangeCursor.parse(damaged), "seed " + SEED).error());
        }
    }

    @Test
    void pagesKeepTheOrderOfEachNameWhereverStretchesAreCut() {
        Random random = new Random(SEED);
        for (int run = 0; run < 200; run++) {
            List<Log> logs = new ArrayList<>(Stream.of("", "g", "p").map(Log::empty).toList());
            ChangePage page = new ChangePage(List.of(), end(logs.getFirst()).text(), true);
            List<String> made = new ArrayList<>();
            for (int ticks = 1; ticks < 40; ticks++) {
                int log = random.nextInt(logs.size());
                String name = random.nextBoolean() ? "wanted" : "other";
                logs.set(log, logs.get(log).with(ticks, name));
                made.add(name + " e" + ticks);
            }
            List<String> read = new ArrayList<>();
            while (page.more()) {
                page = next(logs, ChangeCursor.parse(page.cursor()), random);
                page.changes().forEach(change -> read.add(change.name() + " " + change.etag()));
            }
            assertEquals(made.stream().filter(change -> change.startsWith("want")).toList(), read, "seed " + SEED);
        }
    }

    private static ChangePage next(List<Log> logs, ChangeCursor cursor, Random random) {
        List<LogHead> heads = logs.stream().map(Log::head).toList();
        cursor.check(heads);
        List<ChangeMerge.Stretch> stretches = logs.stream()
                .map(log -> new ChangeMerge.Stretch(log.head(), log.entries().stream()
                        .skip(cursor.positionIn(log.head()).sequence()).limit(1 + random.nextInt(6)).toList()))
                .filter(stretch -> !stretch.entries().isEmpty()).toList();
        return ChangeMerge.page(cursor, heads, stretches, "want", 1 + random.nextInt(8));
    }

    private static ChangeCursor end(Log... logs) {
        return ChangeCursor.atEndOf(Stream.of(logs).map(Log::head).toList());
    }

    private static StorageErrorCode refusal(ChangeCursor cursor, Log... logs) {
        return assertThrows(StorageException.class, () -> cursor.check(Stream.of(logs).map(Log::head).toList())).error();
    }
}
