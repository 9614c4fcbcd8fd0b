package io.lazuli.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.ActorRole;
import io.lazuli.role.EntityContext;
import io.lazuli.role.EntityException;
import io.lazuli.role.EntityException.Reason;
import io.lazuli.role.EntityRef;
import io.lazuli.role.EntityRole;
import io.lazuli.role.RoleContext;
import io.lazuli.support.entity.KeyProxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.apache.pekko.persistence.typed.state.javadsl.EffectBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EntitiesTest {

    private static final Duration SOON = Duration.ofSeconds(5);

    sealed interface Command {}

    record Note(String text) implements Command {}

    record Read(ActorRef<List<Noted>> replyTo) implements Command {}

    record Check(boolean pass, ActorRef<StatusReply<Done>> replyTo) implements Command {}

    record Remind(String text, Duration delay) implements Command {}

    record Forward(EntityRef<Command> to, ActorRef<List<Noted>> replyTo) implements Command {}

    record Ignore(ActorRef<Done> replyTo) implements Command {}

    enum Cancel implements Command { NOW }

    record Noted(String text, EntityRef<Command> by) {}

    static class Book implements EntityRole<Command> {
        @Override
        public Behavior<Command> behavior(EntityContext<Command> context) {
            return new EventSourcedBehavior<Command, Noted, List<Noted>>(
                    context.key().equals("stray") ? PersistenceId.ofUniqueId("other") : context.persistenceId()) {
                @Override
                public List<Noted> emptyState() {
                    return List.of();
                }

                @Override
                public CommandHandler<Command, Noted, List<Noted>> commandHandler() {
                    return (notes, command) -> switch (command) {
                        case Note note when note.text().equals("throw") -> throw new IllegalStateException("torn page");
                        case Note note -> Effect().persist(new Noted(note.text(), context.self()));
                        case Read read -> Effect().reply(read.replyTo(), notes);
                        case Check check ->
                                Effect().reply(check.replyTo(), check.pass() ? StatusReply.ack() : StatusReply.error("no"));
                        case Remind remind ->
                                Effect().none().thenRun(() -> context.remind("r", new Note(remind.text()), remind.delay()));
                        case Cancel cancel -> Effect().none().thenRun(() -> context.cancelReminder("r"));
                        case Forward forward -> Effect().none().thenRun(() -> forward.to().tell(new Read(forward.replyTo())));
                        case Ignore ignore -> Effect().none();
                    };
                }

                @Override
                public EventHandler<List<Noted>, Noted> eventHandler() {
                    return (notes, noted) -> Stream.concat(notes.stream(), Stream.of(noted)).toList();
                }
            };
        }
    }

    record Supervised(SupervisorStrategy strategy) implements EntityRole<Command> {
        @Override
        public Behavior<Command> behavior(EntityContext<Command> context) {
            return Behaviors.supervise(new Book().behavior(context)).onFailure(strategy);
        }
    }

    /** @param by 0 to delete */
    record Count(int by, ActorRef<Integer> replyTo) {}

    static final class Counter implements EntityRole<Count> {
        @Override
        public Behavior<Count> behavior(EntityContext<Count> context) {
            return new DurableStateBehavior<Count, Integer>(context.persistenceId()) {
                @Override
                public Integer emptyState() {
                    return 0;
                }

                @Override
                public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Count, Integer> commandHandler() {
                    return (sum, count) -> (count.by() == 0 ? delete() : Effect().persist(sum + count.by()))
                            .thenReply(count.replyTo(), now -> now);
                }
            };
        }
    }

    /** Only Pekko's Scala API has it. */
    @SuppressWarnings("unchecked")
    private static EffectBuilder<Integer> delete() {
        return (EffectBuilder<Integer>) org.apache.pekko.persistence.typed.state.scaladsl.Effect.<Integer>delete();
    }

    static final class Indexed implements ActorRole<Count> {
        @Override
        public Behavior<Count> behavior(RoleContext context) {
            return Behaviors.receiveMessage(count -> {
                count.replyTo().tell(context.index() + count.by());
                return Behaviors.same();
            });
        }
    }

    private final TestCloud cloud = new TestCloud();
    private final TestEntities<Command> books = cloud.role("book").queue("books").maxAttempts(1).startEntities(Book::new);
    private final EntityRef<Command> book = books.ref("a/ä 😀");

    @AfterEach
    void close() {
        cloud.close();
    }

    @Test
    void commandsKeepTheirOrderAndOnlyTheOneThatThrowsFails() {
        List<String> texts = IntStream.range(0, 60).mapToObj(n -> n % 20 == 7 ? "throw" : "n" + n).toList();
        List<CompletionStage<Void>> sent = texts.stream().map(text -> book.tell(new Note(text))).toList();
        assertEquals(texts.stream().filter(text -> !text.equals("throw")).toList(), texts(book));
        assertFails(Reason.FAILED, "torn page", sent.get(27));
    }

    @Test
    void aCommandWithoutAnAnswerIsDoneOnlyWhenItsEventIsStored() {
        books.journal(book.key()).failBeforeNextWrite();
        assertFails(Reason.OUTCOME_UNKNOWN, "a write has failed", book.tell(new Note("lost")));
        books.journal(book.key()).failAfterNextWrite();
        assertFails(Reason.OUTCOME_UNKNOWN, "a write has failed", book.tell(new Note("kept")));
        assertEquals(List.of("kept"), texts(book));
    }

    @Test
    void aFailureThatTheEntitysOwnSupervisorCatchesIsStillAFailure() {
        Duration second = Duration.ofSeconds(1);
        for (var strategy : List.of(SupervisorStrategy.restart(), SupervisorStrategy.restartWithBackoff(second, second, 0))) {
            TestEntities<Command> role = cloud.role("supervised").startEntities(() -> new Supervised(strategy));
            EntityRef<Command> entity = role.ref(strategy.getClass().getName());
            assertFails(Reason.FAILED, "restarted", entity.tell(new Note("throw")));
            entity.tell(new Note("after"));
            cloud.advance(second);
            assertEquals(List.of("after"), texts(entity));
            role.journal("old").add("gone.Event", "{}");
            assertFails(Reason.FAILED, "event 1 (gone.Event)", role.ref("old").tell(Cancel.NOW));
            role.stop();
        }
    }

    @Test
    void refusalsTimeOutsAndLostAnswersAreToldApart() {
        assertEquals(Done.getInstance(), book.<Done>callWithStatus(replyTo -> new Check(true, replyTo), SOON));
        assertFails(Reason.REFUSED, "no", book.<Done>askWithStatus(replyTo -> new Check(false, replyTo), SOON));
        CompletionStage<Done> ignored = book.ask(Ignore::new, SOON);
        CompletionStage<Done> patient = book.ask(Ignore::new, Duration.ofMinutes(1));
        cloud.advance(SOON);
        assertFails(Reason.TIMED_OUT, "", ignored);
        books.restart(book.key());
        assertFails(Reason.OUTCOME_UNKNOWN, "", patient);
        assertFails(Reason.NOT_FOUND, "nobody", books.context().entity("nobody", "1").tell(Cancel.NOW));
        assertFails(Reason.INVALID, "Note", books.context().entity("book", "1").tell("text"));
        assertThrows(IllegalArgumentException.class, () -> books.ref("x".repeat(513)));
    }

    @Test
    void aFullMailboxRefusesAtOnce() {
        IntStream.range(0, KeyProxy.MAX_COMMANDS).forEach(n -> book.ask(Ignore::new, SOON));
        assertFails(Reason.BUSY, "full", book.tell(new Note("too much")));
    }

    @Test
    void aRecoveryThatFailsNamesItsEventAndOtherIdsAreRefused() {
        books.journal("old").add(Noted.class.getName(), "{\"text\": {}}");
        assertFails(Reason.FAILED, "event 1 (" + Noted.class.getName() + "): 'text'", books.ref("old").tell(Cancel.NOW));
        assertFails(Reason.FAILED, "context.persistenceId()", books.ref("stray").tell(Cancel.NOW));
    }

    @Test
    void aReminderWakesItsKeyAfterACrashAndComesAgainUntilItIsHandled() {
        book.tell(new Remind("replaced", Duration.ofDays(1)));
        book.tell(new Remind("due", Duration.ofDays(30)));
        books.ref("other").tell(new Remind("never", Duration.ofDays(1)));
        books.ref("other").tell(Cancel.NOW);
        cloud.advance(Duration.ofMinutes(2));
        assertFalse(books.isLive(book.key()));
        books.crash();
        TestEntities<Command> next = cloud.role("book").startEntities(Book::new);
        next.journal(book.key()).failBeforeNextWrite();
        cloud.advance(Duration.ofDays(31));
        assertEquals(List.of("due"), texts(book));
        assertEquals(Map.of(), next.reminders(book.key()));
        assertEquals(List.of(), texts(next.ref("other")));
    }

    @Test
    void referencesTravelInCommandsEventsAndAnswers() {
        book.tell(new Note("mine"));
        cloud.settle();
        books.restart(book.key());
        assertEquals(List.of(new Noted("mine", book)),
                books.context().entity(Book.class, "other").<List<Noted>>call(replyTo -> new Forward(book, replyTo), SOON));
    }

    @Test
    void aQueuesMessageIsDeletedOnceItIsAnswered() {
        String keyless = "{\"type\": \"Note\"}";
        Stream.of("{\"key\": 7, \"type\": \"Note\", \"text\": \"queued\"}", "{\"key\": \"7\", \"type\": \"Check\"}", keyless)
                .forEach(cloud.queue("books")::put);
        cloud.settle();
        assertEquals(List.of("queued"), texts(books.ref("7")));
        assertEquals(List.of(), cloud.queue("books").texts());
        assertEquals(1, cloud.queue("books-poison").texts().size());
    }

    @Test
    void aDurableStateLastsAndItsDeletionIsAnsweredOnlyWhenStored() {
        TestEntities<Count> counters = cloud.role("counter").startEntities(Counter::new);
        EntityRef<Count> counter = counters.ref("1");
        assertEquals(2, count(counter, 2));
        counters.journal("1").failBeforeNextWrite();
        assertFails(Reason.OUTCOME_UNKNOWN, "", counter.<Integer>ask(replyTo -> new Count(0, replyTo), SOON));
        assertEquals(5, count(counter, 3));
        count(counter, 0);
        counters.restart("1");
        assertEquals(1, count(counter, 1));
    }

    @Test
    void actorsAreReachedByTheirIndex() {
        cloud.role("indexed").start(new Indexed());
        cloud.role("indexed").start(new Indexed());
        assertEquals(11, count(books.context().actor("indexed", 1), 10));
    }

    private static int count(EntityRef<Count> counter, int by) {
        return counter.<Integer>call(replyTo -> new Count(by, replyTo), SOON);
    }

    private static List<String> texts(EntityRef<Command> of) {
        return of.call(Read::new, SOON).stream().map(Noted::text).toList();
    }

    private static void assertFails(Reason reason, String words, CompletionStage<?> sent) {
        EntityException failure =
                (EntityException) assertThrows(CompletionException.class, sent.toCompletableFuture()::join).getCause();
        assertEquals(reason, failure.reason(), failure.getMessage());
        assertTrue(failure.getMessage().contains(words), failure.getMessage());
    }
}
