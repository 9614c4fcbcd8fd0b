package io.lazuli.entity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.api.entity.EntityApi;
import io.lazuli.api.entity.EntityApi.Content;
import io.lazuli.fabric.state.JournalRequests;
import io.lazuli.fabric.state.StoredKey;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ManualClock;
import io.lazuli.storage.journal.RoleJournals;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.StorageStack;
import io.lazuli.storage.store.StoreLimits;
import io.lazuli.support.link.Endpoint;
import io.lazuli.support.link.EntityRequest;
import io.lazuli.support.link.JournalEntry;
import io.lazuli.support.link.JournalEntry.Payload;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Request;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a shard has written into a real store, as the management API shows it. */
@Timeout(180)
class StoredKeysTest {

    private static final String KEY = "a/b <ä>";
    private static final JournalRequest.JournalId JOURNAL = new JournalRequest.JournalId("", 1);
    private static final long NOW_MILLIS = 1_000;
    private static StorageStack storage;

    private final String role = UUID.randomUUID().toString();
    private final Executor executor = storage.kit.system().executionContext();
    private final RoleJournals journals = new RoleJournals(new RoleJournals.Needs(storage.stores.rowStore(), () -> List.of(0),
            () -> FormatLevel.ROLE_STATE, 0, new Random(), executor), ConfigFactory.load());

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        storage = new StorageStack(directory.resolve("storage"), Clock.system(), Optional.empty());
    }

    @AfterAll
    static void stop() throws Exception {
        storage.close();
    }

    @Test
    void aRoleThatHasStoredNothingIsEmptyAndGetsNoLocation() {
        List<PartitionId> before = partitions();
        assertEquals(new EntityApi.Stored(List.of(), false, List.of(), false), read(KEY, Long.MAX_VALUE, 20));
        assertEquals(before, partitions());
    }

    @Test
    void readingDoesNotFenceTheLiveShard() {
        Endpoint copy = copyOf(claim(), KEY);
        persist(copy, 1, json("{}"));
        assertEquals(List.of(1L), numbers(read(KEY, Long.MAX_VALUE, 20)));
        persist(copy, 2, json("{\"price\":0.10}"));
        assertEquals(new EntityApi.Event(2, NOW_MILLIS + 2, "Added", false, new Content("json", "{\"price\":0.10}", 14, false)),
                read(KEY, Long.MAX_VALUE, 20).events().getFirst());
    }

    @Test
    void eventsComeInPagesFromTheNewestWithoutThoseThatWereDeleted() {
        Endpoint copy = copyOf(claim(), KEY);
        IntStream.rangeClosed(1, 5).forEach(number -> persist(copy, number, json("{}")));
        ask(copy, new JournalRequest.DeleteEvents(JOURNAL, 1));
        EntityApi.Stored newest = read(KEY, Long.MAX_VALUE, 2);
        assertEquals(List.of(5L, 4L), numbers(newest));
        assertTrue(newest.moreEvents());
        EntityApi.Stored oldest = read(KEY, 4, 2);
        assertEquals(List.of(3L, 2L), numbers(oldest));
        assertFalse(oldest.moreEvents());
        assertEquals(List.of(), numbers(read(KEY, Long.MAX_VALUE, 0)));
    }

    @Test
    void aKeyShowsNothingOfAnotherKeyInItsShard() {
        String longer = IntStream.iterate(0, n -> n + 1).mapToObj(n -> KEY + n)
                .filter(key -> ShardId.ofKey("shop", role, key).equals(ShardId.ofKey("shop", role, KEY)))
                .findFirst().orElseThrow();
        Endpoint copy = copyOf(claim(), longer);
        persist(copy, 1, json("{}"));
        remind(copy, "pay", 5);
        assertEquals(new EntityApi.Stored(List.of(), false, List.of(), false), read(KEY, Long.MAX_VALUE, 20));
        assertEquals(1, read(longer, Long.MAX_VALUE, 20).reminders().size());
    }

    @Test
    void pendingRemindersComeByTheirTimeWithTheirAttempts() {
        ShardRows shard = claim();
        Endpoint copy = copyOf(shard, KEY);
        remind(copy, "again", 0);
        remind(copy, "cancelled", 5);
        remind(copy, "🎉", 7);
        ask(copy, new EntityRequest.CancelReminder(1, "cancelled"));
        shard.reminders().takeDue(NOW_MILLIS, 1).toCompletableFuture().join();
        Content command = new Content("json", "{}", 2, false);
        assertEquals(List.of(new EntityApi.Reminder("🎉", NOW_MILLIS + 7, 0, command),
                new EntityApi.Reminder("again", NOW_MILLIS + 15_000, 1, command)), read(KEY, Long.MAX_VALUE, 0).reminders());
    }

    @Test
    void remindersBeyondTheLimitAreSaidToBeLeftOut() {
        Endpoint copy = copyOf(claim(), KEY);
        IntStream.rangeClosed(0, StoredKey.MAX_REMINDERS).forEach(number -> remind(copy, "r" + number, number));
        EntityApi.Stored stored = read(KEY, Long.MAX_VALUE, 0);
        assertEquals(StoredKey.MAX_REMINDERS, stored.reminders().size());
        assertTrue(stored.moreReminders());
    }

    @Test
    void aLargeEventIsCutBetweenCharactersAndSaysSo() {
        Endpoint copy = copyOf(claim(), KEY);
        String start = "\"" + "x".repeat(StoredKeyReply.MAX_SHOWN_BYTES - 2);
        persist(copy, 1, json(start + "€\""));
        persist(copy, 2, ofPekko(new byte[StoredKeyReply.MAX_SHOWN_BYTES + 1]));
        assertEquals(List.of(
                        new Content("hex", "00".repeat(StoredKeyReply.MAX_SHOWN_BYTES), StoredKeyReply.MAX_SHOWN_BYTES + 1, true),
                        new Content("json", start, start.length() + 4, true)),
                read(KEY, Long.MAX_VALUE, 20).events().stream().map(EntityApi.Event::data).toList());
    }

    @Test
    void whatPekkoHasSerializedIsReadable() {
        Endpoint copy = copyOf(claim(), KEY);
        List<Payload> payloads = List.of(ofPekko("wörd"), ofPekko(-5_000_000_000L), ofPekko(258), ofPekko(true), ofPekko(false),
                ofPekko(new byte[] {1, -1}), new Payload(77, "M", new byte[] {2}), new Payload(18, "", new byte[] {3}));
        IntStream.range(0, payloads.size()).forEach(index -> persist(copy, index + 1, payloads.get(index)));
        assertEquals(List.of("String text wörd", "Long json -5000000000", "Integer json 258", "Boolean json true",
                        "Boolean json false", "byte[] hex 01ff", "serializer 77 M hex 02", "Long hex 03"),
                read(KEY, Long.MAX_VALUE, 20).events().reversed().stream()
                        .map(event -> event.type() + " " + event.data().format() + " " + event.data().text()).toList());
    }

    @Test
    void aDurableStateIsShownWithItsRevision() {
        Endpoint copy = copyOf(claim(), KEY);
        for (int revision = 1; revision <= 2; revision++) {
            ask(copy, new JournalRequest.WriteEvents(JOURNAL, revision, revision,
                    List.of(JournalEntry.ofState(revision, NOW_MILLIS, json("{}"), Optional.empty())), true));
        }
        assertEquals(List.of(new EntityApi.Event(2, NOW_MILLIS, "Added", true, new Content("json", "{}", 2, false))),
                read(KEY, Long.MAX_VALUE, 20).events());
    }

    private EntityApi.Stored read(String key, long beforeSequenceNr, int maxEvents) {
        return StoredKeyReply.of(
                new StoredKeys(journals).read("shop", role, key, beforeSequenceNr, maxEvents).toCompletableFuture().join());
    }

    private ShardRows claim() {
        JournalRequests requests = new JournalRequests(group -> true, () -> FormatLevel.ROLE_STATE);
        return ShardRows.claim(ShardId.ofKey("shop", role, KEY),
                new ShardRows.Needs(journals, requests, new ManualClock(NOW_MILLIS), executor)).toCompletableFuture().join();
    }

    private static Endpoint copyOf(ShardRows shard, String key) {
        return shard.forCopy(key, CompletableFuture::completedFuture);
    }

    private static void persist(Endpoint copy, long sequenceNr, Payload payload) {
        ask(copy, new JournalRequest.WriteEvents(JOURNAL, sequenceNr, sequenceNr, List.of(new JournalEntry(
                sequenceNr, NOW_MILLIS + sequenceNr, "writer", "", List.of(), payload, Optional.empty())), false));
    }

    private static void remind(Endpoint copy, String name, long delayMillis) {
        ask(copy, new EntityRequest.Remind(1, name, "{}".getBytes(UTF_8), delayMillis));
    }

    private static void ask(Endpoint copy, Request request) {
        copy.ask(request).toCompletableFuture().join();
    }

    private static Payload json(String text) {
        return new Payload(Payload.JSON, "shop.Cart$Added", text.getBytes(UTF_8));
    }

    private static Payload ofPekko(Object value) {
        Serializer serializer = SerializationExtension.get(storage.kit.system()).findSerializerFor(value);
        return new Payload(serializer.identifier(), "", serializer.toBinary(value));
    }

    private static List<Long> numbers(EntityApi.Stored stored) {
        return stored.events().stream().map(EntityApi.Event::sequenceNr).toList();
    }

    private static List<PartitionId> partitions() {
        return storage.stores.rowStore().partitions(0, PartitionKind.JOURNAL, "", StoreLimits.MAX_PAGE_PARTITIONS)
                .toCompletableFuture().join();
    }
}
