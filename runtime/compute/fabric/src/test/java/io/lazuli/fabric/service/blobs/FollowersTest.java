package io.lazuli.fabric.service.blobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.service.blobs.ContainerSteps.Step;
import io.lazuli.kernel.ManualClock;
import io.lazuli.role.BlobChange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FollowersTest {

    private static final List<BlobChange> ONE = List.of(new BlobChange("old", "a", BlobChange.Kind.DELETED, "", 0));

    private final ManualClock clock = new ManualClock(0);
    private final Map<String, CompletableFuture<Step>> asked = new TreeMap<>();
    private final SortedMap<String, Long> containers = new TreeMap<>(Map.of("old", 1L));
    private final Followers followers = new Followers((container, at) -> {
        asked.put(container, new CompletableFuture<>());
        return asked.get(container);
    }, 1_000, clock, Map.of("old", at("0")));

    @Test
    void aCursorIsStoredWithItsMessagesAndNowAndThenWithout() throws InterruptedException {
        search();
        assertEquals(Optional.of(at("1")), answer("old", new Step(ONE, at("1"), true)));
        assertEquals(Optional.empty(), answer("old", new Step(List.of(), at("2"), true)));
        assertEquals(Optional.of(at("3")), answer("old", new Step(ONE, at("3"), true)));
        clock.advanceMillis(Duration.ofNanos(Followers.STORE_AFTER_NANOS).toMillis());
        assertEquals(Optional.of(at("4")), answer("old", new Step(List.of(), at("4"), false)));
    }

    @Test
    void aServiceThatDoesNotWaitIsNotAskedAgainBeforeTheNextSearch() throws InterruptedException {
        search();
        answer("old", new Step(List.of(), at("0"), false));
        assertFalse(asked.containsKey("old"));
        search();
        assertTrue(asked.containsKey("old"));
    }

    @Test
    void manyContainersAreListedInTurnsAndOneThatFailsIsNamed() throws InterruptedException {
        IntStream.range(100, 600).forEach(i -> containers.put("new-" + i, 1L));
        search();
        asked.remove("old").completeExceptionally(new IllegalStateException("no range"));
        assertEquals(Optional.empty(), followers.next(0));
        for (int i = 100; i < 600; i++) {
            assertEquals(Followers.MAX_LISTING_AT_ONCE, asked.size());
            answer("new-" + i, new Step(ONE, new Position("1", Optional.of("next page")), true));
            followers.next(0);
        }
        assertEquals(new FeedRows.Status(501, 500, ""), followers.status());
        clock.advanceMillis(Duration.ofNanos(Followers.PROBLEM_AFTER_NANOS).toMillis());
        assertTrue(followers.status().problem().matches("the container old cannot be read: .*no range"));
        search();
        answer("old", new Step(ONE, at("1"), true));
        assertEquals("", followers.status().problem());
    }

    @Test
    void aContainerThatIsMadeAgainBeginsAnew() throws InterruptedException {
        search();
        CompletableFuture<Step> wait = asked.get("old");
        containers.put("old", 2L);
        assertEquals(List.of("old"), search());
        assertTrue(wait.isCancelled());
        assertEquals(new FeedRows.Status(1, 1, ""), followers.status());
    }

    @Test
    void aPositionKeepsItsStoredForm() {
        Map.of(" ", Position.START, "c", at("c"), "c a b", new Position("c", Optional.of("a b"))).forEach((text, position) -> {
            assertEquals(text, position.toText());
            assertEquals(position, Position.parse(text));
        });
    }

    private List<String> search() throws InterruptedException {
        List<String> gone = followers.follow(new TreeMap<>(containers));
        followers.next(0);
        return gone;
    }

    private Optional<Position> answer(String container, Step step) throws InterruptedException {
        asked.remove(container).complete(step);
        return followers.advance(followers.next(0).orElseThrow());
    }

    private static Position at(String cursor) {
        return new Position(cursor, Optional.empty());
    }
}
