package io.lazuli.monitor.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.Clock;
import io.lazuli.monitor.events.EventLog.Event;
import io.lazuli.monitor.events.EventLog.Kind;
import io.lazuli.monitor.events.EventLog.Severity;
import io.lazuli.service.FailureHistory;
import io.lazuli.storage.partition.StorageStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventFailureHistoryTest {

    private static final long MINUTE_MILLIS = 60_000;

    @TempDir
    private static Path directory;
    @AutoClose
    private StorageStack stack;
    private StoredEvents events;
    private FailureHistory history;
    private Picture picture = Picture.EMPTY;

    @BeforeEach
    void start() throws IOException {
        stack = new StorageStack(
                Files.createTempDirectory(directory, "test").resolve("node-1"), Clock.system(), Optional.empty());
        events = new StoredEvents(stack.stores.rowStore());
        history = new EventFailureHistory(events);
    }

    @Test
    void anInstanceFailsFromItsFailureUntilItsRecovery() {
        failing(1, false, "shop/web/1", "shop/web/10");
        failing(3, false, "shop/web/10", "shop/work/0");

        assertEquals(Set.of(), history.failingAt(MINUTE_MILLIS));
        assertEquals(Set.of("shop/web/1", "shop/web/10"), history.failingAt(2 * MINUTE_MILLIS));
        assertEquals(Set.of("shop/web/10", "shop/work/0"), history.failingAt(4 * MINUTE_MILLIS));
    }

    @Test
    void aRoleWithARuleRecoversAsAWhole() {
        failing(1, true, "shop/web/0");
        failing(3, true);

        assertEquals(Set.of("shop/web/0"), history.failingAt(2 * MINUTE_MILLIS));
        assertEquals(Set.of(), history.failingAt(4 * MINUTE_MILLIS));
    }

    @Test
    void anUpdateOrARecentRestartMayHaveEndedAFailure() {
        failing(1, false, "shop/web/0");
        add(2, Kind.NODE, "restarted", "a");
        add(3, Kind.DEPLOYMENT, "update-failed", "shop");
        add(6, Kind.DEPLOYMENT, "updated", "shop");

        assertEquals(Set.of(), history.failingAt(3 * MINUTE_MILLIS));
        assertEquals(Set.of("shop/web/0"), history.failingAt(5 * MINUTE_MILLIS));
        assertEquals(Set.of(), history.failingAt(7 * MINUTE_MILLIS));
    }

    private void failing(int minute, boolean hasRule, String... keys) {
        Picture.Deployment shop = new Picture.Deployment(
                1, false, Map.of(), Picture.Past.NONE, hasRule ? Map.of("web", false) : Map.of(), false, 0);
        Picture next = new Picture(Map.of(), Map.of(), Map.of("shop", shop),
                Stream.of(keys).collect(Collectors.toMap(key -> key, key -> new Picture.Failure("shop", "crash"))), Map.of());
        events.add(Changes.between(picture, next, Map.of(), minute * MINUTE_MILLIS));
        picture = next;
    }

    private void add(int minute, Kind kind, String action, String subject) {
        events.add(List.of(new Event(minute * MINUTE_MILLIS, Severity.INFO, kind, action, subject, "")));
    }
}
