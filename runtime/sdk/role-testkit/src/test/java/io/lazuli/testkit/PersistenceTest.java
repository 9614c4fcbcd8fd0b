package io.lazuli.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.lazuli.role.ActorRole;
import io.lazuli.role.EntityContext;
import io.lazuli.role.EntityException;
import io.lazuli.role.EntityRef;
import io.lazuli.role.EntityRole;
import io.lazuli.role.EventUpgrade;
import io.lazuli.role.RoleContext;
import io.lazuli.role.StoredEvent;
import io.lazuli.support.persistence.PersistenceFailures;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.japi.Procedure;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PersistenceTest {

    sealed interface Payment {}

    record Cash(BigDecimal amount) implements Payment {}

    enum Gift implements Payment { VOUCHER }

    record Paid(List<Payment> payments, Optional<String> note, ZonedDateTime at, Map<UUID, Duration> waits, double share) {}

    record Added(@JsonAlias("thing") String item, int count, List<String> tags) {}

    record Unreadable(Runnable code) {}

    record Box<T>(T content) {}

    sealed interface Remark {}

    record Loose(Number amount, Remark next) implements Remark {}

    record Noted(Object detail, Map<String, List<?>> extras, Box<Object> loose, Box<String> exact, Remark remark,
            @JsonIgnore Object cache, EntityRef<?> sender) {}

    static final class Annotated {
        private final String text;

        @JsonCreator
        Annotated(@JsonProperty("text") String text) {
            this.text = text;
        }
    }

    /** @param event null to store nothing */
    record Store(Object event, ActorRef<List<Object>> replyTo) {}

    static class Diary implements ActorRole<Store> {
        @Override
        public Behavior<Store> behavior(RoleContext context) {
            return new EventSourcedBehavior<Store, Object, List<Object>>(PersistenceId.ofUniqueId("diary")) {
                @Override
                public List<Object> emptyState() {
                    return List.of();
                }

                @Override
                public CommandHandler<Store, Object, List<Object>> commandHandler() {
                    return (state, store) -> Effect().persist(Stream.ofNullable(store.event()).toList())
                            .thenReply(store.replyTo(), all -> all);
                }

                @Override
                public EventHandler<List<Object>, Object> eventHandler() {
                    return (state, event) -> Stream.concat(state.stream(), Stream.of(event)).toList();
                }
            };
        }
    }

    static final class UpgradedDiary extends Diary implements EventUpgrade {
        @Override
        public StoredEvent upgrade(StoredEvent event) {
            return event.type().equals("shop.Put") ? event.as(Added.class).renamed("what", "item").with("count", 1) : event;
        }
    }

    public static final class Classic extends AbstractPersistentActor {
        private final List<Object> seen = new ArrayList<>();

        @Override
        public String persistenceId() {
            return "diary";
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder().build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Store.class, store -> {
                ((List<?>) store.event()).forEach(event -> persistAsync((Object) event, (Procedure<Object>) seen::add));
                deferAsync("end", (Procedure<String>) end -> store.replyTo().tell(List.copyOf(seen)));
            }).build();
        }
    }

    static class Price {
        long cents = 100;
    }

    static final class Discounted extends Price {
        long off = 30;
    }

    record Ordered(Price price) {}

    /** Its events are sound, but its state holds a subclass. It deletes the events behind each snapshot. */
    static final class Till implements EntityRole<Store> {
        @Override
        public Behavior<Store> behavior(EntityContext<Store> context) {
            return new EventSourcedBehavior<Store, String, Ordered>(context.persistenceId()) {
                @Override
                public Ordered emptyState() {
                    return new Ordered(new Discounted());
                }

                @Override
                public CommandHandler<Store, String, Ordered> commandHandler() {
                    return (state, store) -> Effect().persist(Stream.ofNullable(store.event()).map(String::valueOf).toList())
                            .thenReply(store.replyTo(), next -> List.of(next.price().getClass().getSimpleName()));
                }

                @Override
                public EventHandler<Ordered, String> eventHandler() {
                    return (state, event) -> state;
                }

                @Override
                public RetentionCriteria retentionCriteria() {
                    return RetentionCriteria.snapshotEvery(1, 1).withDeleteEventsOnSnapshot();
                }
            };
        }
    }

    static final class Latest implements EntityRole<Store> {
        @Override
        public Behavior<Store> behavior(EntityContext<Store> context) {
            return new DurableStateBehavior<Store, Object>(context.persistenceId()) {
                @Override
                public Object emptyState() {
                    return "";
                }

                @Override
                public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Store, Object> commandHandler() {
                    return (state, store) -> Effect().persist(new Ordered(new Discounted()))
                            .thenReply(store.replyTo(), next -> List.of());
                }
            };
        }
    }

    private static final String LOST_SUBCLASS =
            "Ordered.price holds Discounted but comes back as Price; declare the exact class, or a sealed interface";

    private final TestCloud cloud = new TestCloud();

    @AfterEach
    void close() {
        cloud.close();
    }

    @Test
    void eventsComeBackAsTheyWereStored() {
        List<Object> events = List.of("plain", 7L, Gift.VOUCHER, List.of("a"), new Paid(
                List.of(new Cash(new BigDecimal("0.10")), Gift.VOUCHER), Optional.of("größer 😀"),
                ZonedDateTime.parse("2030-03-31T03:00+02:00[Europe/Berlin]"), Map.of(new UUID(1, 2), Duration.ofNanos(1)), 0.1));
        TestActor<Store> first = cloud.role("diary").start(new Diary());
        events.forEach(event -> store(first, event));
        store(first, new Annotated("private"));
        first.crash();
        List<Object> recovered = store(cloud.role("diary").start(new Diary()), null);
        assertEquals(events, recovered.subList(0, events.size()));
        assertEquals("private", ((Annotated) recovered.getLast()).text);
        assertEquals(Paid.class.getName() + """
                 {"payments":[{"type":"Cash","amount":0.10},["Gift","VOUCHER"]],"note":"größer \\uD83D\\uDE00",\
                "at":"2030-03-31T03:00:00+02:00[Europe/Berlin]",\
                "waits":{"00000000-0000-0001-0000-000000000002":"PT0.000000001S"},"share":0.1}""",
                cloud.journal("diary").events().get(4));
    }

    @Test
    void componentsThatComeBackAsAnotherTypeAreWarnedOfOnce() {
        TestActor<Store> diary = cloud.role("diary").start(new Diary());
        Noted noted = new Noted(new Cash(BigDecimal.ONE), Map.of(), null, null, null, null, null);
        store(diary, new Paid(List.of(Gift.VOUCHER), Optional.empty(), null, Map.of(), 0));
        store(diary, noted);
        store(diary, noted);

        assertEquals(1, diary.logs().size(), diary.logs().toString());
        assertTrue(diary.logs().getFirst().startsWith(Noted.class.getName() + " may come back changed after a recovery, because "
                + "Loose.amount, Noted.detail, Noted.extras, Noted.loose is declared with Object"), diary.logs().getFirst());
        diary.crash();
        Noted recovered = (Noted) store(cloud.role("diary").start(new Diary()), null).getLast();
        assertEquals(Map.of("amount", 1), recovered.detail());
    }

    @Test
    void aLostSubclassIsWarnedOfOnceAndStoredAsEver() {
        TestActor<Store> diary = cloud.role("diary").start(new Diary());
        store(diary, new Ordered(new Price()));
        assertEquals(List.of(), diary.logs());
        store(diary, new Ordered(new Discounted()));
        store(diary, new Ordered(new Discounted()));

        assertEquals(List.of(Ordered.class.getName() + " changes in a recovery: " + LOST_SUBCLASS), diary.logs());
        assertEquals(Ordered.class.getName() + " {\"price\":{\"cents\":100,\"off\":30}}",
                cloud.journal("diary").events().getLast());
    }

    @Test
    void aRoleThatRejectsChangedValuesStoresNoEventOfThatWrite() {
        TestActor<Store> diary = cloud.role("diary").rejectChangedValues().start(new Diary());
        store(diary, new Ordered(new Price()));
        diary.tell(new Store(new Ordered(new Discounted()), null));

        assertFails(diary, "cannot be stored as JSON: " + LOST_SUBCLASS);
        assertEquals(1, cloud.journal("diary").events().size());
    }

    @Test
    void aRejectedSnapshotLeavesTheEntityRunningAndItsEventsInPlace() {
        TestEntities<Store> tills = cloud.role("till").rejectChangedValues().startEntities(Till::new);
        List.of(1L, 2L, 3L).forEach(event -> store(tills.ref("k"), event));
        tills.restart("k");

        assertEquals(List.of("Discounted"), store(tills.ref("k"), null));
        assertEquals(3, tills.journal("k").events().size());
        assertEquals(List.of(Ordered.class.getName() + " is not stored: " + LOST_SUBCLASS), tills.logs());
    }

    @Test
    void allKeysOfAnInstanceShareOneWarningOfTheirSnapshots() {
        TestEntities<Store> tills = cloud.role("till").startEntities(Till::new);
        List.of("a", "b").forEach(key -> store(tills.ref(key), 1L));
        tills.restart("a");

        assertEquals(List.of("Price"), store(tills.ref("a"), null));
        assertEquals(List.of(Ordered.class.getName() + " changes in a recovery: " + LOST_SUBCLASS), tills.logs());
    }

    @Test
    void aDurableStateThatWouldChangeIsWarnedOfOrRejected() {
        TestEntities<Store> warning = cloud.role("warning").startEntities(Latest::new);
        store(warning.ref("k"), null);
        assertEquals(List.of(Ordered.class.getName() + " changes in a recovery: " + LOST_SUBCLASS), warning.logs());

        TestEntities<Store> rejecting = cloud.role("rejecting").rejectChangedValues().startEntities(Latest::new);
        String message = assertThrows(EntityException.class, () -> store(rejecting.ref("k"), null)).getMessage();
        assertTrue(message.contains(LOST_SUBCLASS), message);
        assertEquals(List.of(), rejecting.journal("k").events());
    }

    @Test
    void newCodeReadsWhatOldCodeWrote() {
        cloud.journal("diary").add(Added.class.getName(), "{\"thing\": \"pen\", \"colour\": \"red\"}")
                .add("shop.Put", "{\"what\": \"book\"}");
        assertEquals(List.of(new Added("pen", 0, List.of()), new Added("book", 1, List.of())),
                store(cloud.role("diary").start(new UpgradedDiary()), null));
        assertFails(cloud.role("diary").start(new Diary()), "cannot read event 2 (shop.Put): the package has no class shop.Put");
    }

    @Test
    void whatCouldNotBeRecoveredIsNotStored() {
        for (Object event : List.of(new Unreadable(() -> {}), List.of(new Cash(BigDecimal.ONE)), "x".repeat(1 << 20))) {
            TestActor<Store> diary = cloud.role("diary").start(new Diary());
            diary.tell(new Store(event, null));
            assertFails(diary, "cannot be stored");
        }
        assertEquals(List.of(), cloud.journal("diary").events());
    }

    @Test
    void aClassicChildGoesOnAfterARejectedEventAndWritesMoreThanOneBatch() {
        ActorRole<Store> parent = role -> Behaviors.setup(context -> {
            ActorRef<Store> child = Adapter.toTyped(Adapter.actorOf(context, Props.create(Classic.class)));
            return Behaviors.receiveMessage(store -> {
                child.tell(store);
                return Behaviors.same();
            });
        });
        TestActor<Store> diary = cloud.role("diary").start(parent);
        String large = "x".repeat(900_000);
        store(diary, List.of(large, large, new Unreadable(() -> {}), large));
        List<String> expected = List.of(large, large, large, "last");
        assertTrue(expected.equals(store(diary, List.of("last"))));
        assertTrue(expected.equals(cloud.journal("diary").events()));
    }

    private static List<Object> store(TestActor<Store> diary, Object event) {
        return diary.ask(replyTo -> new Store(event, replyTo));
    }

    private static List<Object> store(EntityRef<Store> key, Object event) {
        return key.call(replyTo -> new Store(event, replyTo), Duration.ofSeconds(15));
    }

    private void assertFails(TestActor<Store> diary, String reason) {
        cloud.await(() -> !diary.isRunning());
        String message = PersistenceFailures.describe(diary.failure().orElseThrow());
        assertTrue(message.contains(reason), message);
    }
}
