package io.lazuli.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.ActorRole;
import io.lazuli.role.EntityContext;
import io.lazuli.role.EntityRole;
import io.lazuli.role.RoleContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What becomes of the messages of an actor role's queue. */
class ActorQueueTest {

    private static final String NOTE = "{\"type\": \"Note\", \"text\": \"a\"}";
    private static final String THROW = "{\"type\": \"Throw\"}";

    sealed interface Command {}

    record Note(String text) implements Command {}

    record Throw() implements Command {}

    record Quit() implements Command {}

    /** Its answer has no JSON. */
    record Slow(int seconds, ActorRef<Object> replyTo) implements Command {}

    record Refuse(ActorRef<StatusReply<String>> replyTo) implements Command {}

    private final TestCloud cloud = new TestCloud();
    private final TestQueue queue = cloud.queue("orders");
    private final List<String> seen = new CopyOnWriteArrayList<>();

    private final class Desk implements ActorRole<Command> {
        private final UnaryOperator<Behavior<Command>> supervision;

        Desk(UnaryOperator<Behavior<Command>> supervision) {
            this.supervision = supervision;
        }

        @Override
        public Behavior<Command> behavior(RoleContext context) {
            return supervision.apply(Behaviors.receive((actor, command) -> {
                seen.add(command.getClass().getSimpleName() + context.index());
                switch (command) {
                    case Throw failing -> throw new IllegalStateException("out of paper");
                    case Slow slow -> actor.scheduleOnce(Duration.ofSeconds(slow.seconds()), slow.replyTo(), actor.getSelf());
                    case Refuse refuse -> refuse.replyTo().tell(StatusReply.error("out of stock"));
                    default -> { }
                }
                return command instanceof Quit ? Behaviors.stopped() : Behaviors.same();
            }));
        }

        @Override
        public Command stopMessage() {
            return new Quit();
        }
    }

    private static final class Diary implements ActorRole<Note> {
        @Override
        public Behavior<Note> behavior(RoleContext context) {
            return new EventSourcedBehavior<Note, Note, String>(PersistenceId.ofUniqueId("diary")) {
                @Override
                public String emptyState() {
                    return "";
                }

                @Override
                public CommandHandler<Note, Note, String> commandHandler() {
                    return (state, note) -> Effect().persist(note);
                }

                @Override
                public EventHandler<String, Note> eventHandler() {
                    return (state, note) -> state + note.text();
                }
            };
        }
    }

    private static final class Key implements EntityRole<Note> {
        @Override
        public Behavior<Note> behavior(EntityContext<Note> context) {
            return Behaviors.ignore();
        }
    }

    @AfterEach
    void close() {
        cloud.close();
    }

    private TestRole role() {
        return cloud.role("desk").queue("orders").concurrency(16).maxAttempts(1);
    }

    private Desk desk() {
        return new Desk(UnaryOperator.identity());
    }

    private static String slow(int seconds) {
        return "{\"type\": \"Slow\", \"seconds\": " + seconds + "}";
    }

    private void assertOnlyPoison(String text, String error) {
        assertEquals(List.of(text), queue.poison().stream().map(TestQueue.Poisoned::text).toList());
        assertTrue(queue.poison().getFirst().error().contains(error), queue.poison().toString());
    }

    @Test
    void aMessageIsDeletedAtItsAnswerWhichMayTakeFiveMinutes() {
        role().start(desk());
        queue.put(slow(299));
        queue.put(slow(301));
        cloud.advance(Duration.ofSeconds(298));
        assertEquals(List.of(slow(299), slow(301)), queue.texts());
        cloud.advance(Duration.ofSeconds(1));
        assertEquals(List.of(slow(301)), queue.texts());
        cloud.advance(Duration.ofSeconds(1));
        assertOnlyPoison(slow(301), "no answer came in time");
    }

    @Test
    void aCommandWithoutAnAnswerIsDeletedOnlyWhenItsEventIsStored() {
        TestActor<Note> first = role().maxAttempts(2).start(new Diary());
        cloud.journal("diary").failBeforeNextWrite();
        queue.put(NOTE);
        cloud.settle();
        assertTrue(first.failure().isPresent());
        assertEquals(List.of(NOTE), queue.texts());

        role().maxAttempts(2).start(new Diary());
        cloud.advance(Duration.ofSeconds(1));
        assertEquals(List.of(), queue.texts());
        assertEquals(1, cloud.journal("diary").events().size());
    }

    @Test
    void anErrorReplyIsAFailedAttempt() {
        TestActor<Command> actor = role().maxAttempts(3).start(desk());
        queue.put("{\"type\": \"Refuse\"}");
        cloud.advance(Duration.ofMinutes(1));
        assertEquals(List.of("Refuse0", "Refuse0", "Refuse0"), seen);
        assertOnlyPoison("{\"type\": \"Refuse\"}", "out of stock");
        assertTrue(actor.isRunning());
    }

    static Stream<SupervisorStrategy> strategies() {
        return Stream.of(SupervisorStrategy.resume(), SupervisorStrategy.restart(),
                SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofSeconds(1), 0));
    }

    @ParameterizedTest
    @MethodSource("strategies")
    void aFailureThatTheRolesOwnSupervisorCatchesIsAFailedAttempt(SupervisorStrategy strategy) {
        TestActor<Command> actor = role().start(new Desk(behavior -> Behaviors.supervise(behavior).onFailure(strategy)));
        queue.put(THROW);
        cloud.settle();
        queue.put(NOTE);
        cloud.advance(Duration.ofSeconds(1));
        assertOnlyPoison(THROW, "out of paper");
        assertEquals(List.of("Throw0", "Note0"), seen);
        assertEquals(List.of(), queue.texts());
        assertTrue(actor.isRunning());
    }

    private static final class Stasher implements ActorRole<Command> {
        @Override
        public Behavior<Command> behavior(RoleContext context) {
            Behavior<Command> stashing = Behaviors.withStash(1, stash -> Behaviors.receiveMessage(command -> switch (command) {
                case Note note when note.text().equals("a") -> stash.stash(new Note("b")).unstashAll(Behaviors.same());
                case Note note -> Behaviors.same();
                case Throw failing -> throw new IllegalStateException("out of paper");
                default -> Behaviors.unhandled();
            }));
            return Behaviors.supervise(stashing).onFailure(SupervisorStrategy.resume());
        }
    }

    @Test
    void failuresAreStillSeenAfterAnUnstashIntoTheSameBehavior() {
        role().concurrency(1).start(new Stasher());
        String unhandled = "{\"type\": \"Quit\"}";
        Stream.of(NOTE, THROW, unhandled).forEach(queue::put);
        cloud.settle();
        assertEquals(List.of(THROW, unhandled), queue.poison().stream().map(TestQueue.Poisoned::text).toList());
    }

    @Test
    void anExceptionEndsTheInstanceAndUsesAnAttempt() {
        TestActor<Command> actor = role().start(desk());
        queue.put(THROW);
        cloud.settle();
        assertEquals("out of paper", actor.failure().orElseThrow().getMessage());
        assertOnlyPoison(THROW, "out of paper");
    }

    /** Its actor begins nothing for an hour. */
    private TestActor<Command> startBusy() {
        SupervisorStrategy pause = SupervisorStrategy.restartWithBackoff(Duration.ofHours(1), Duration.ofHours(1), 0);
        TestActor<Command> busy =
                role().concurrency(2).start(new Desk(behavior -> Behaviors.supervise(behavior).onFailure(pause)));
        busy.tell(new Throw());
        cloud.settle();
        seen.clear();
        return busy;
    }

    @Test
    void messagesThatABusyActorHasNotBegunGoToAnotherInstanceWithAllTheirAttempts() {
        startBusy();
        queue.put(NOTE);
        queue.put(NOTE);
        cloud.settle();
        role().start(desk());
        cloud.advance(Duration.ofSeconds(4));
        assertEquals(List.of(), seen);
        cloud.advance(Duration.ofSeconds(1));
        assertEquals(List.of("Note1", "Note1"), seen);

        cloud.advance(Duration.ofHours(2));
        assertEquals(List.of("Note1", "Note1"), seen);
        assertEquals(List.of(), queue.poison());
    }

    @Test
    void anActorThatWasBusyTakesTheMessagesAgain() {
        startBusy();
        queue.put(NOTE);
        cloud.advance(Duration.ofHours(1));
        assertEquals(List.of("Note0"), seen);
        assertEquals(List.of(), queue.texts());
        assertEquals(List.of(), queue.poison());
    }

    @Test
    void anInstanceHoldsNoMoreMessagesThanItsConcurrency() {
        role().concurrency(2).start(desk());
        Stream.generate(() -> slow(10)).limit(5).forEach(queue::put);
        cloud.advance(Duration.ofSeconds(9));
        assertEquals(2, seen.size());
        cloud.advance(Duration.ofSeconds(1));
        assertEquals(4, seen.size());
    }

    @Test
    void theStopMessageComesAfterTheAnswers() {
        TestActor<Command> actor = role().start(desk());
        queue.put(slow(3));
        cloud.settle();
        ((TestContext) actor.context()).stop();
        cloud.advance(Duration.ofSeconds(2));
        assertEquals(List.of("Slow0"), seen);
        cloud.advance(Duration.ofSeconds(1));
        assertEquals(List.of("Slow0", "Quit0"), seen);
        assertEquals(List.of(), queue.texts());
        assertFalse(actor.isRunning());
    }

    @Test
    void theErrorForBase64OfJsonNamesTheEncoding() {
        String encoded = Base64.getEncoder().encodeToString(NOTE.getBytes(StandardCharsets.UTF_8));
        role().start(desk());
        cloud.role("keys").queue("keyed").maxAttempts(1).startEntities(Key::new);
        for (TestQueue each : List.of(queue, cloud.queue("keyed"))) {
            each.put(encoded);
            cloud.settle();
            each.put("test");
            cloud.settle();
            assertEquals(List.of(true, false),
                    each.poison().stream().map(one -> one.error().contains("encoding = base64")).toList());
        }
        cloud.role("decoding").queue("encoded").base64().start(desk());
        cloud.queue("encoded").put(encoded);
        cloud.settle();
        assertEquals(List.of("Note0"), seen);
    }
}
