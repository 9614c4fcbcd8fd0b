package io.lazuli.storage.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.ManualClock;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.directory.queues.AccountCommand;
import io.lazuli.storage.partition.directory.queues.AccountPartition;
import io.lazuli.storage.partition.directory.queues.AccountReply;
import io.lazuli.storage.partition.directory.queues.AccountRequest;
import io.lazuli.storage.partition.directory.queues.Directory;
import io.lazuli.storage.partition.directory.queues.DirectoryEntry;
import io.lazuli.storage.partition.directory.queues.QueueSpreader;
import io.lazuli.storage.partition.queue.ExportedMessage;
import io.lazuli.storage.partition.queue.MessageExport;
import io.lazuli.storage.partition.queue.QueueClock;
import io.lazuli.storage.partition.queue.QueueCommand;
import io.lazuli.storage.partition.queue.QueueLength;
import io.lazuli.storage.partition.queue.QueuePartition;
import io.lazuli.storage.partition.queue.QueueRequest;
import io.lazuli.storage.partition.queue.QueueService.MessageDraft;
import io.lazuli.storage.partition.queue.QueueService.QueueMessage;
import io.lazuli.storage.partition.queue.service.PartitionedQueueService;
import io.lazuli.storage.partition.queue.service.QueueExport;
import io.lazuli.storage.partition.queue.service.QueueImport;
import io.lazuli.storage.partition.routing.PartitionCaller;
import io.lazuli.storage.partition.routing.StorageNodes;
import io.lazuli.storage.partition.writer.PartitionRequest;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.store.StoreUnavailableException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Queues that move to other groups while clients use them, or out of and into backups: real actors of queues and their account,
 * over rows in memory.
 */
class MovingQueuesTest extends ActorTest {

    private static final String ACCOUNT = "account";
    private static final PartitionId DIRECTORY = PartitionId.parse("0.a." + ACCOUNT);
    /** Begin, write, complete, give the name, destroy what had it, note that. */
    private static final int COMMITS_OF_IMPORT = 6;
    /** A cursor of {@link MessageExport}. */
    private static final String FIRST_MESSAGE = "6d";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final PartitionSettings SETTINGS = PartitionSettings.of(ConfigFactory.parseString("""
            lazuli.partition { request-timeout = 60s
              queue { min-restart-backoff = 10ms, max-restart-backoff = 20ms }
              account { min-restart-backoff = 10ms, max-restart-backoff = 20ms, partition-timeout = 2s } }
            """).withFallback(ConfigFactory.load()));

    private final MemoryRowStore store = new MemoryRowStore();
    private final Directory directory = new Directory(store, account -> { });
    private final Map<String, ActorRef<AccountCommand>> accountActors = new ConcurrentHashMap<>();
    private final AtomicInteger lostRequests = new AtomicInteger();
    /** Requests to queues' partitions that do not arrive. */
    private volatile Predicate<QueueRequest> lost = request -> false;
    private volatile SortedSet<Integer> groups = new TreeSet<>(Set.of(0));
    private ActorRef<AccountRequest> accounts;
    private PartitionedQueueService queues;

    @BeforeEach
    void start() {
        Random random = new Random(1);
        QueuePartition.Needs needs = new QueuePartition.Needs(store, SETTINGS.queue(), Clock.system(), random::nextLong);
        ActorRef<QueueRequest> serving = kit.spawn(MovingQueuesTest.<QueueRequest, QueueCommand>router(
                new HashMap<>(), id -> QueuePartition.create(id, needs, Optional.empty())));
        ActorRef<QueueRequest> partitions = kit.spawn(Behaviors.receiveMessage(request -> {
            if (lost.test(request)) {
                lostRequests.incrementAndGet();
            } else {
                serving.tell(request);
            }
            return Behaviors.same();
        }));
        AccountPartition.Needs needsOfAccount = new AccountPartition.Needs(store, partitions, () -> groups, SETTINGS.account());
        accounts = kit.spawn(MovingQueuesTest.<AccountRequest, AccountCommand>router(
                accountActors, id -> AccountPartition.create(id, needsOfAccount, Optional.empty())));
        queues = new PartitionedQueueService(store, partitions, accounts,
                new PartitionCaller(kit.system(), Map::of, () -> StorageNodes.NONE, 1), PATIENCE, 100);
    }

    /** As cluster sharding does: starts the actor of a partition when it is asked for. */
    private static <R extends PartitionRequest, C> Behavior<R> router(
            Map<String, ActorRef<C>> actors, Function<PartitionId, Behavior<C>> partitions) {
        return Behaviors.setup(context -> Behaviors.receiveMessage(request -> {
            @SuppressWarnings("unchecked")
            C command = (C) request;
            actors.computeIfAbsent(request.entityId(), id -> context.spawnAnonymous(partitions.apply(PartitionId.parse(id))))
                    .tell(command);
            return Behaviors.same();
        }));
    }

    @Test
    void queuesSpreadOverNewGroupsAndNoClientNotices() throws Exception {
        List<String> names = List.of("a", "b", "c", "d", "e", "f");
        names.forEach(name -> now(queues.createQueue(ACCOUNT, name, Map.of("name", name))));
        AtomicBoolean enough = new AtomicBoolean();
        List<CompletableFuture<Integer>> clients = names.stream().map(name -> CompletableFuture.supplyAsync(
                () -> use(name, enough), run -> Thread.ofPlatform().daemon().start(run))).toList();
        groups = new TreeSet<>(Set.of(0, 1, 2));
        spread();
        await(() -> assertEquals(Map.of(0, 2, 1, 2, 2, 2), queuesOfGroups(names)));
        enough.set(true);
        for (CompletableFuture<Integer> client : clients) {
            assertTrue(client.get() > 0);
        }
    }

    /** Each message comes once, in its order. */
    private int use(String queue, AtomicBoolean enough) {
        int rounds = 0;
        while (!enough.get()) {
            String text = queue + rounds;
            now(queues.put(ACCOUNT, queue, draft(text)));
            assertEquals(1, now(queues.getProperties(ACCOUNT, queue)).approximateMessageCount());
            assertEquals(queue, now(queues.getProperties(ACCOUNT, queue)).metadata().get("name"));
            assertEquals(text, textOf(now(queues.peek(ACCOUNT, queue, 32)).getFirst()));
            List<QueueMessage> received = now(queues.receive(ACCOUNT, queue, 32, 60_000));
            assertEquals(List.of(text), received.stream().map(MovingQueuesTest::textOf).toList());
            QueueMessage message = received.getFirst();
            var updated = now(queues.update(ACCOUNT, queue, message.messageId(), message.popReceipt(), null, 60_000));
            now(queues.setMetadata(ACCOUNT, queue, Map.of("name", queue, "round", text)));
            assertEquals(6, now(queues.listQueues(ACCOUNT, "", "", 100, false)).queues().size());
            assertEquals(List.of(), now(queues.getAccessPolicies(ACCOUNT, queue)));
            now(queues.delete(ACCOUNT, queue, message.messageId(), updated.popReceipt()));
            rounds++;
        }
        return rounds;
    }

    /** Whatever commit fails, whether it is applied or not: the queue is at one place, with all it had. */
    @Test
    void aMoveThatIsInterruptedAtAnyCommitLosesNothing() {
        groups = new TreeSet<>(Set.of(0, 1));
        int moved = 0;
        for (int commit = 0; commit < 8; commit++) {
            for (boolean applied : List.of(true, false)) {
                String queue = "q" + commit + applied;
                now(queues.createQueue(ACCOUNT, queue, Map.of()));
                List.of("a", "b", "c").forEach(text -> now(queues.put(ACCOUNT, queue, draft(text))));
                QueueMessage a = now(queues.receive(ACCOUNT, queue, 1, 60_000)).getFirst();
                PartitionId from = entry(queue).partition();

                store.failCommitAfter(commit, applied);
                move(queue, from, 1 - from.group());
                now(queues.put(ACCOUNT, queue, draft("d")));
                now(queues.setMetadata(ACCOUNT, queue, Map.of("moved", "perhaps")));
                store.failCommitAfter(-1, false);

                assertEquals(DirectoryEntry.State.LIVE, entry(queue).state());
                moved += entry(queue).partition().equals(from) ? 0 : 1;
                now(queues.delete(ACCOUNT, queue, a.messageId(), a.popReceipt()));
                assertEquals(List.of("b", "c", "d"),
                        now(queues.receive(ACCOUNT, queue, 32, 60_000)).stream().map(MovingQueuesTest::textOf).toList());
                assertEquals(3, now(queues.getProperties(ACCOUNT, queue)).approximateMessageCount());
            }
        }
        assertTrue(moved > 8, moved + " have moved");
    }

    @Test
    void aQueueWhoseAccountDiesBeforeTheTargetServesIsServedWhenAClientComes() {
        groups = new TreeSet<>(Set.of(0, 1));
        now(queues.createQueue(ACCOUNT, "queue", Map.of()));
        now(queues.put(ACCOUNT, "queue", draft("a")));
        PartitionId from = moveWithoutEnd("queue");
        String target = entry("queue").target().orElseThrow().toString();
        AtomicBoolean clientAtTarget = new AtomicBoolean();
        lost = request -> {
            clientAtTarget.compareAndSet(false, request instanceof QueueRequest.Put && request.entityId().equals(target));
            return request instanceof QueueRequest.Initialize;
        };
        CompletionStage<?> early = queues.put(ACCOUNT, "queue", draft("b"));
        await(() -> assertTrue(clientAtTarget.get()));
        accountActors.remove(DIRECTORY.toString()).tell(AccountCommand.Stop.STOP);
        lost = request -> false;
        now(queues.put(ACCOUNT, "queue", draft("c")));
        now(early);
        assertEquals(3, now(queues.getProperties(ACCOUNT, "queue")).approximateMessageCount());
        await(() -> assertEquals(1 - from.group(), entry("queue").partition().group()));
    }

    @Test
    void aMoveThatWasInterruptedEndsThoughNobodyUsesTheQueue() {
        groups = new TreeSet<>(Set.of(0, 1));
        now(queues.createQueue(ACCOUNT, "queue", Map.of()));
        PartitionId from = moveWithoutEnd("queue");
        accountActors.remove(DIRECTORY.toString()).tell(AccountCommand.Stop.STOP);
        lost = request -> false;
        groups = new TreeSet<>(Set.of(0));
        spread();
        await(() -> assertEquals(DirectoryEntry.State.LIVE, entry("queue").state()));
        assertEquals(1 - from.group(), entry("queue").partition().group());
    }

    @Test
    void aLongQueueStaysAndMovesWhenItIsShorter() {
        groups = new TreeSet<>(Set.of(0, 1));
        now(queues.createQueue(ACCOUNT, "long", Map.of()));
        List<CompletionStage<?>> puts = new ArrayList<>();
        for (int i = 0; i < 2_100; i++) {
            puts.add(queues.put(ACCOUNT, "long", draft("text")));
        }
        puts.forEach(MovingQueuesTest::now);
        PartitionId from = entry("long").partition();
        assertEquals(new AccountReply.Outdated(), move("long", from, 1 - from.group()));
        assertEquals(from, entry("long").partition());
        assertEquals(2_100, now(queues.getProperties(ACCOUNT, "long")).approximateMessageCount());
        assertTrue(now(QueueLength.isTooLongToMove(store, from)));
        now(queues.clear(ACCOUNT, "long"));
        assertFalse(now(QueueLength.isTooLongToMove(store, from)));
        assertEquals(new AccountReply.Done(), move("long", from, 1 - from.group()));
        assertEquals(1 - from.group(), entry("long").partition().group());
        await(() -> assertEquals(2, store.rowCount(from), "the former partition leaves its header and progress"));
    }

    @Test
    void anExportFindsTheCopyOfAMovingQueueOnlyWhereItServes() {
        groups = new TreeSet<>(Set.of(0, 1));
        now(queues.createQueue(ACCOUNT, "queue", Map.of()));
        PartitionId from = moveWithoutEnd("queue");
        PartitionId target = entry("queue").target().orElseThrow();
        assertEquals(Optional.empty(), exported(List.of(0, 1)));
        store.holdCommits(DIRECTORY);
        lost = request -> false;
        await(() -> assertEquals(Optional.of(target), exported(List.of(0, 1))));
        assertEquals(DirectoryEntry.State.MOVING, entry("queue").state());
        assertEquals(Optional.empty(), exported(List.of(from.group())), "its group is newer than the checkpoint");
        store.releaseHeld();
    }

    private Optional<PartitionId> exported(List<Integer> known) {
        return new QueueExport(store, known).page(ACCOUNT, "").queues().getFirst().copy().map(QueueExport.Copy::partition);
    }

    @Test
    void anImportReplacesAQueueWhicheverCommitFails() {
        QueueImport imports = imports();
        for (int failing = 0; failing < 2 * COMMITS_OF_IMPORT; failing++) {
            String queue = "queue" + failing;
            List<ExportedMessage> saved = queueWithMessage(queue);
            now(queues.put(ACCOUNT, queue, draft("replaced")));
            PartitionId old = entry(queue).partition();
            store.failCommitAfter(failing / 2, failing % 2 == 0);
            QueueImport.Handle handle = repeated(() -> imports.begin(ACCOUNT, queue, 0));
            assertTrue(repeated(() -> imports.write(handle, saved)));
            assertTrue(repeated(() -> imports.finish(handle, Map.of(), List.of(), new QueueClock(0, 0), true)));
            assertEquals(2, store.rowCount(old), "the former partition leaves its header and progress");
            assertEquals(List.of("saved"), now(queues.peek(ACCOUNT, queue, 32)).stream().map(MovingQueuesTest::textOf).toList());
            assertEquals(1, now(queues.getProperties(ACCOUNT, queue)).approximateMessageCount());
        }
    }

    @Test
    void anImportThatHasFinishedIsRecognisedAfterItsQueueHasMoved() {
        QueueImport imports = imports();
        QueueImport.Handle handle = imports.begin(ACCOUNT, "queue", 0);
        assertTrue(imports.finish(handle, Map.of(), List.of(), new QueueClock(0, 0), false));
        assertEquals(new AccountReply.Done(), move("queue", handle.partition(), 1));
        assertTrue(imports.finish(handle, Map.of(), List.of(), new QueueClock(0, 0), false));
        assertEquals(1, entry("queue").partition().group());
    }

    @Test
    void anAbandonedImportLeavesNoMessages() {
        QueueImport imports = imports();
        List<ExportedMessage> saved = queueWithMessage("queue");
        Clock inTwoDays = new ManualClock(Clock.system().epochMillis() + Duration.ofDays(2).toMillis());
        List<Consumer<QueueImport.Handle>> ends = List.of(imports::abort, handle -> imports.begin(ACCOUNT, "queue", 0),
                handle -> now(imports.abortAll(ACCOUNT)), handle -> spread(inTwoDays));
        for (Consumer<QueueImport.Handle> end : ends) {
            QueueImport.Handle handle = imports.begin(ACCOUNT, "queue", 0);
            assertTrue(imports.write(handle, saved));
            end.accept(handle);
            await(() -> assertEquals(List.of(), new MessageExport(store, handle.partition()).page(FIRST_MESSAGE).messages()));
            assertFalse(imports.write(handle, saved));
            assertFalse(imports.finish(handle, Map.of(), List.of(), new QueueClock(0, 0), true));
        }
        assertEquals(1, now(queues.getProperties(ACCOUNT, "queue")).approximateMessageCount());
    }

    private QueueImport imports() {
        return new QueueImport(queues, store, group -> true, Clock.system(), new Random(1)::nextLong);
    }

    private List<ExportedMessage> queueWithMessage(String queue) {
        now(queues.createQueue(ACCOUNT, queue, Map.of()));
        now(queues.put(ACCOUNT, queue, draft("saved")));
        return new MessageExport(store, entry(queue).partition()).page(FIRST_MESSAGE).messages();
    }

    private static <T> T repeated(Supplier<T> call) {
        try {
            return call.get();
        } catch (StoreUnavailableException e) {
            return call.get();
        }
    }

    private void spread() {
        spread(Clock.system());
    }

    private void spread(Clock clock) {
        kit.spawn(QueueSpreader.create(new QueueSpreader.Needs(
                store, accounts, () -> groups, () -> true, group -> true, clock, new Random(1)::nextInt),
                new QueueSpreader.Pace(20, 20, 20, 5, 10_000)));
    }

    /** Until the target has everything, and is not told that it serves. Returns where the queue was. */
    private PartitionId moveWithoutEnd(String queue) {
        PartitionId from = entry(queue).partition();
        lost = QueueRequest.Initialize.class::isInstance;
        accounts.tell(new AccountRequest.MoveQueue(
                DIRECTORY.toString(), queue, from.toString(), 1 - from.group(), kit.system().ignoreRef()));
        await(() -> assertTrue(lostRequests.get() > 0));
        return from;
    }

    private AccountReply move(String queue, PartitionId from, int group) {
        return Asking.<AccountRequest, AccountReply>ask(accounts,
                replyTo -> new AccountRequest.MoveQueue(DIRECTORY.toString(), queue, from.toString(), group, replyTo),
                PATIENCE, kit.system()).join();
    }

    private DirectoryEntry entry(String queue) {
        return now(directory.find(DIRECTORY, queue)).orElseThrow();
    }

    private Map<Integer, Integer> queuesOfGroups(List<String> names) {
        Map<Integer, Integer> counts = new TreeMap<>();
        Set<DirectoryEntry.State> states = new HashSet<>();
        names.forEach(name -> {
            states.add(entry(name).state());
            counts.merge(entry(name).partition().group(), 1, Integer::sum);
        });
        assertEquals(Set.of(DirectoryEntry.State.LIVE), states);
        return counts;
    }

    private static <T> T now(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static MessageDraft draft(String text) {
        return new MessageDraft(text.getBytes(StandardCharsets.UTF_8), -1, 0);
    }

    private static String textOf(QueueMessage message) {
        return new String(message.text(), StandardCharsets.UTF_8);
    }
}
