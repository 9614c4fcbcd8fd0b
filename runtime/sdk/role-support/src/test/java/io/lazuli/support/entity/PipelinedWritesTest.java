package io.lazuli.support.entity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.role.EntityContext;
import io.lazuli.role.EntityException.Reason;
import io.lazuli.role.EntityRef;
import io.lazuli.role.EntityRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleQueue;
import io.lazuli.support.jackson.JacksonJson;
import io.lazuli.support.json.Json;
import io.lazuli.support.link.CopyRequest;
import io.lazuli.support.link.EntityRequest;
import io.lazuli.support.link.JournalEntry;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.Request;
import io.lazuli.support.link.RequestException;
import io.lazuli.support.persistence.PersistenceScopes;
import io.lazuli.support.persistence.TypeWarnings;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A real behavior with {@code writes = pipelined}. The test plays its node, and decides when a commit is durable. */
@Timeout(60)
class PipelinedWritesTest {

    private static final long COPY = 1;
    private static final int EVENTS_PER_SNAPSHOT = 4;
    private static ActorSystem<Void> system;

    sealed interface Command {}

    /** Stores an event, and does what {@code then} names in {@code thenRun}. */
    record Add(String then, EntityRef<Command> to, ActorRef<Integer> replyTo) implements Command {}

    record Get(ActorRef<Integer> replyTo) implements Command {}

    /** A set comes back as a list. */
    record Tagged(Collection<String> tags) {}

    private record Asked(String text, CompletableFuture<Reply> reply) {}

    private final BlockingQueue<Asked> asked = new LinkedBlockingQueue<>();
    private final Semaphore handled = new Semaphore(0);
    private final BlockingQueue<Thread> helpers = new LinkedBlockingQueue<>();
    private final Json json = new JacksonJson(getClass().getClassLoader(), (role, key) -> client().ref(role, key));
    private final EntityClient client = new EntityClient(this::ask, () -> json, Runnable::run, Duration.ofMinutes(5));
    private EntityHost host;
    private CompletableFuture<Reply> ended;

    final class Counter implements EntityRole<Command> {
        @Override
        public Behavior<Command> behavior(EntityContext<Command> context) {
            return new EventSourcedBehavior<Command, Object, Integer>(context.persistenceId()) {
                @Override
                public Integer emptyState() {
                    return 0;
                }

                @Override
                public CommandHandler<Command, Object, Integer> commandHandler() {
                    return (count, command) -> switch (command) {
                        case Add add when add.then().equals("change") ->
                                Effect().persist(new Tagged(Set.of("a"))).thenReply(add.replyTo(), now -> now);
                        case Add add -> Effect().persist("added").thenRun(() -> after(add, context))
                                .thenReply(add.replyTo(), now -> now);
                        case Get get -> Effect().none().thenRun(() -> handled.release()).thenReply(get.replyTo(), now -> now);
                    };
                }

                @Override
                public EventHandler<Integer, Object> eventHandler() {
                    return (count, event) -> count + 1;
                }

                @Override
                public RetentionCriteria retentionCriteria() {
                    return RetentionCriteria.snapshotEvery(EVENTS_PER_SNAPSHOT, 1);
                }
            };
        }
    }

    @BeforeAll
    static void startActors() {
        system = ActorSystem.create(Behaviors.empty(), "roles", ConfigFactory.parseString(PersistenceScopes.SETTINGS));
    }

    @AfterAll
    static void stopActors() {
        system.terminate();
    }

    @BeforeEach
    void activate() throws InterruptedException {
        host = new EntityHost(new EntityHost.Needs(Counter::new, Commands.of(Counter.class), json, instance(), this::ask,
                behavior -> behavior, problem -> {}, () -> 0, true,
                new TypeWarnings(System.getLogger("counter"), status -> {}, true)));
        system.systemActorOf(host.behavior(), UUID.randomUUID().toString(), Props.empty());
        ended = host.ask(new CopyRequest.Activate(COPY, "k")).toCompletableFuture();
        expect("LoadSnapshot").complete(new Reply.Snapshot(Optional.empty()));
        expect("ReadEvents").complete(new Reply.Events(0, List.of(), false));
    }

    @AfterEach
    void nothingElseWasAsked() {
        host.stop();
        host.stopped().join();
        assertEquals(List.of(), asked.stream().map(Asked::text).toList());
    }

    @Test
    void theBehaviorGoesOnButEachAnswerWaitsForTheCommitOfWhatItHasSeen() throws InterruptedException {
        List<CompletableFuture<Reply>> answers = List.of(add(""), add(""), add(""), deliver("{\"type\":\"Get\"}"));
        handled.acquire(answers.size());
        assertFalse(answers.stream().anyMatch(CompletableFuture::isDone));

        expect("events 1-1").complete(Reply.DONE);
        assertEquals("1", text(answers.getFirst()));
        CompletableFuture<Reply> gathered = expect("events 2-3");
        assertFalse(answers.stream().skip(1).anyMatch(CompletableFuture::isDone));
        gathered.complete(Reply.DONE);
        assertEquals(List.of("1", "2", "3", "3"), answers.stream().map(PipelinedWritesTest::text).toList());
    }

    @Test
    void aChangedValueIsRejectedBeforeItIsAcknowledgedAndEarlierWritesStillCommit() throws InterruptedException {
        CompletableFuture<Reply> sound = add("");
        handled.acquire();
        CompletableFuture<Reply> changed = add("change");
        expect("events 1-1").complete(Reply.DONE);
        expect("no events").complete(Reply.DONE);
        assertEquals("1", text(sound));
        assertTrue(text(changed).contains("Tagged.tags holds"), text(changed));
        assertTrue(((Reply.Ended) ended.join()).error().contains("changed-values = reject"));
    }

    @Test
    void tellsLeaveAfterTheCommitInTheirOrderAndBeforeTheAnswer() throws InterruptedException {
        CompletableFuture<Integer> toldAtAnswer = add("tell").thenApply(answer -> asked.size());
        handled.acquire();
        CompletableFuture<Reply> commit = expect("events 1-1");
        assertTrue(asked.isEmpty());

        commit.complete(Reply.DONE);
        assertEquals(4, toldAtAnswer.join());
        for (String key : List.of("of-context", "of-command", "of-context", "of-command")) {
            expect("call " + key);
        }
    }

    @Test
    void aPutFromAnotherThreadWaitsForTheCommit() throws InterruptedException {
        add("put");
        Thread putting = helpers.take();
        awaitParked(putting);
        assertTrue(Stream.of(putting.getStackTrace()).anyMatch(KeyCallObserver::awaitsCommit), "it is not taken for blocked");
        CompletableFuture<Reply> commit = expect("events 1-1");
        assertTrue(asked.isEmpty());
        commit.complete(Reply.DONE);
        expect("put");
    }

    @Test
    void remindersAndSnapshotsAreStoredInTheirPlaceAmongTheEvents() throws InterruptedException {
        List.of("remind", "", "").forEach(this::add);
        handled.acquire(3);
        for (String request : List.of("events 1-1", "Remind", "events 2-3")) {
            expect(request).complete(Reply.DONE);
        }
        add("");
        CompletableFuture<Reply> afterSnapshot = add("");
        for (String request : List.of("events 4-4", "SaveSnapshot", "events 5-5")) {
            expect(request).complete(Reply.DONE);
        }
        assertEquals("5", text(afterSnapshot));
    }

    @Test
    void aFailedWriteEndsTheCopyAndNothingBehindItIsStoredSentOrAnswered() throws InterruptedException {
        List<CompletableFuture<Reply>> answers = List.of(add("tell"), add("remind"), add("put"));
        handled.acquire(answers.size());
        expect("events 1-1").completeExceptionally(new RequestException("the disks are full"));

        assertEquals("a write has failed: the disks are full", ((Reply.Ended) ended.join()).error());
        helpers.take().join();
        answers.forEach(answer -> assertEquals(Optional.of(Reason.OUTCOME_UNKNOWN), ((Reply.Result) answer.join()).failure()));
    }

    @Test
    void aCopyThatGoesToSleepEndsOnlyAfterItsCommits() throws InterruptedException {
        add("");
        handled.acquire();
        host.ask(new CopyRequest.Passivate(COPY, false));
        CompletableFuture<Reply> commit = expect("events 1-1");
        // A copy that has terminated skips commands.
        for (CompletableFuture<Reply> probe = null; probe == null || !(probe.getNow(null) instanceof Reply.Skipped); ) {
            probe = host.ask(new CopyRequest.Expire(COPY)).toCompletableFuture();
            Thread.yield();
        }
        assertFalse(ended.isDone());
        commit.completeExceptionally(new RequestException("fenced"));
        assertEquals("a write has failed: fenced", ((Reply.Ended) ended.join()).error());
    }

    @Test
    void beyondThePendingBytesAWriteWaitsAndNoCommitIsTooLarge() throws InterruptedException {
        AtomicLong pendingBytes = new AtomicLong();
        WritePipeline pipeline = new WritePipeline(this::ask, commit -> {}, pendingBytes);
        int bytes = (int) (WritePipeline.MAX_PENDING_BYTES / 5);
        List<CompletableFuture<Reply>> acknowledged = Stream.of(1, 2, 3, 4, 5)
                .map(number -> pipeline.write(write(number, bytes, false)).toCompletableFuture()).toList();
        assertEquals(List.of(true, true, true, true, false), acknowledged.stream().map(CompletableFuture::isDone).toList());
        assertTrue(pipeline.durable(WritePipeline.MAX_PENDING_WITH_COMMANDS_BYTES).isCompletedExceptionally());

        for (String request : List.of("events 1-1", "events 2-3", "events 4-5")) {
            expect(request).complete(Reply.DONE);
        }
        assertTrue(acknowledged.getLast().isDone());
        assertEquals(0, pendingBytes.get());
    }

    @Test
    void ofDurableStatesThatWaitOnlyTheLastIsStored() throws InterruptedException {
        WritePipeline pipeline = new WritePipeline(this::ask, commit -> {}, new AtomicLong());
        Stream.of(1, 2, 3, 4).forEach(revision -> pipeline.write(write(revision, 1, true)));
        expect("state 1-1 [1]").complete(Reply.DONE);
        expect("state 2-4 [4]").complete(Reply.DONE);
    }

    private void after(Add add, EntityContext<Command> context) {
        Runnable tells = () -> Stream.of(context.instance().<Command>entity("counter", "of-context"), add.to())
                .forEach(ref -> ref.tell(new Add("", null, null)));
        switch (add.then()) {
            case "tell" -> {
                tells.run();
                CompletableFuture.runAsync(tells, Thread::startVirtualThread).join();
            }
            case "put" -> helpers.add(Thread.ofPlatform().uncaughtExceptionHandler((thread, refused) -> {})
                    .start(() -> context.instance().queue("mail").put("text")));
            case "remind" -> context.remind("later", new Add("", null, null), Duration.ofDays(1));
            default -> { }
        }
        handled.release();
    }

    private static void awaitParked(Thread thread) {
        while (thread.getState() != Thread.State.WAITING) {
            assertTrue(thread.isAlive());
            Thread.yield();
        }
    }

    private static JournalRequest write(long number, int bytes, boolean state) {
        JournalEntry entry = JournalEntry.ofState(number, 0, new JournalEntry.Payload(1, "", new byte[bytes]), Optional.empty());
        return new JournalRequest.WriteEvents(new JournalRequest.JournalId("", COPY), number, number, List.of(entry), state);
    }

    private CompletableFuture<Reply> add(String then) {
        return deliver("{\"type\":\"Add\",\"then\":\"" + then + "\",\"to\":\"counter/of-command\"}");
    }

    private CompletableFuture<Reply> deliver(String command) {
        return host.ask(new CopyRequest.Deliver(COPY, command.getBytes(StandardCharsets.UTF_8), 120_000)).toCompletableFuture();
    }

    private static String text(CompletableFuture<Reply> answer) {
        return ((Reply.Result) answer.join()).text();
    }

    private CompletableFuture<Reply> expect(String text) throws InterruptedException {
        Asked next = asked.take();
        assertEquals(text, next.text());
        return next.reply();
    }

    private CompletionStage<Reply> ask(Request request) {
        return note(switch (request) {
            case JournalRequest.WriteEvents write when write.events().isEmpty() && !write.replace() -> "no events";
            case JournalRequest.WriteEvents write -> (write.replace() ? "state " : "events ") + write.firstSequenceNr() + "-"
                    + write.lastSequenceNr()
                    + (write.replace() ? " " + write.events().stream().map(JournalEntry::sequenceNr).toList() : "");
            case EntityRequest.Call call -> "call " + call.key();
            default -> request.getClass().getSimpleName();
        });
    }

    private CompletableFuture<Reply> note(String text) {
        Asked one = new Asked(text, new CompletableFuture<>());
        asked.add(one);
        return one.reply();
    }

    private EntityClient client() {
        return client;
    }

    private RoleContext instance() {
        return fake(RoleContext.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "role" -> "counter";
            case "logger" -> System.getLogger("counter");
            case "entity" -> client.ref((String) arguments[0], (String) arguments[1]);
            case "queue" -> fake(RoleQueue.class, (queue, called, texts) -> note(called.getName()));
            default -> throw new UnsupportedOperationException(method.getName());
        });
    }

    private static <T> T fake(Class<T> type, InvocationHandler behavior) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, behavior));
    }
}
