package io.lazuli.monitor.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.HistoryEntry.Outcome;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.monitor.events.EventLog.Entry;
import io.lazuli.monitor.events.EventLog.Event;
import io.lazuli.monitor.events.EventLog.EventPage;
import io.lazuli.monitor.events.EventLog.Filter;
import io.lazuli.monitor.events.EventLog.Kind;
import io.lazuli.monitor.events.EventLog.Severity;
import io.lazuli.storage.partition.StorageStack;
import io.lazuli.storage.store.FencedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On the real store of one node. */
class StoredEventsTest {

    private static final int KEPT = 600;
    private static final Filter ALL = new Filter(Optional.empty(), Severity.INFO, "", "");
    private static final Picture PICTURE = new Picture(
            Map.of("a", new Picture.Node(Picture.Presence.LOST, 1)), Map.of("a|1", new Picture.Warning("a", "full")),
            Map.of("shop", new Picture.Deployment(2, true, Map.of("web", 3), new Picture.Past(
                    List.of(new Picture.Version(1, Cause.SET, Outcome.FAILED, "ü")),
                            List.of(new Picture.FailedRun("r", 1, 2, ""))), Map.of("web", false), true, 7),
                    "plain", new Picture.Deployment(3, false, Map.of(), Picture.Past.NONE)),
            Map.of("shop/web/0", new Picture.Failure("shop", "crash")), Map.of("photos", 4L),
            Map.of("account/photos", "red"), "shop/web/0@5",
            Map.of("shop", new Picture.Database("1f", "red", new Picture.Primary("a", 3, 1), true, false, false, false)),
            Map.of());

    @TempDir
    private static Path directory;
    @AutoClose
    private StorageStack stack;
    private StoredEvents log;

    @BeforeEach
    void start() throws IOException {
        stack = new StorageStack(Files.createTempDirectory(directory, "test").resolve("node-1"), Clock.system(),
                Optional.empty());
        log = new StoredEvents(stack.stores.rowStore(), KEPT);
    }

    @Test
    void theRecorderGoesOnAfterAddedEventsButNotAfterAnotherRecorder() {
        StoredEvents.Writer recorder = log.claim();
        log.add(events(1, 1));
        log.appendAfterOthers(recorder, events(2, 2), PICTURE);

        assertThrows(FencedException.class, () -> log.appendAfterOthers(recorder, events(2, 2), PICTURE));
        assertEquals(events(1, 2).reversed(),
                Blocking.await(log.read(ALL, Long.MAX_VALUE, 10)).entries().stream().map(Entry::event).toList());
    }

    @Test
    void aSuccessorGoesOnFromThePictureAndOnlyTheNewestEventsStay() {
        StoredEvents.Writer first = log.append(log.claim(), events(1, 500), PICTURE);
        StoredEvents.Writer second = log.claim();

        assertEquals(first.head(), second.head());
        assertThrows(FencedException.class, () -> log.append(first, events(1, 1), Picture.EMPTY));

        log.append(second, events(501, 1_000), PICTURE);
        List<Entry> all = Blocking.await(log.read(ALL, Long.MAX_VALUE, 1_000)).entries();

        assertEquals(events(401, 1_000).reversed(), all.stream().map(Entry::event).toList());

        Filter errors = new Filter(Optional.of(Kind.NODE), Severity.WARNING, "a", "EVENT");
        EventPage page = Blocking.await(log.read(errors, Long.MAX_VALUE, 2));
        EventPage last = Blocking.await(log.read(errors, page.nextId().orElseThrow(), 2));

        assertEquals(List.of(1_000L, 800L), page.entries().stream().map(Entry::id).toList());
        assertEquals(List.of(600L), last.entries().stream().map(Entry::id).toList());
        assertEquals(OptionalLong.empty(), last.nextId());

        EventPage few = Blocking.await(log.only(event -> event.atMillis() % 300 == 0).read(ALL, Long.MAX_VALUE, 1));

        assertEquals(List.of(900L), few.entries().stream().map(Entry::id).toList());
        assertEquals(OptionalLong.of(600), few.nextId());

        Filter news = new Filter(Optional.empty(), Severity.INFO, "", "", 500);
        assertEquals(all.subList(0, 500), Blocking.await(log.read(news, Long.MAX_VALUE, 1_000)).entries());
        assertEquals(List.of(), Blocking.await(log.read(news, 499, 1_000)).entries());
    }

    private static List<Event> events(int from, int to) {
        return IntStream.rangeClosed(from, to)
                .mapToObj(i -> new Event(i, i % 200 == 0 ? Severity.ERROR : Severity.INFO, Kind.NODE, "lost", "a", "Event " + i)
                        .in(i % 2 == 0 ? "red" : null))
                        .toList();
    }
}
