package io.lazuli.entity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.fabric.state.JournalRequests;
import io.lazuli.fabric.state.ReminderRows;
import io.lazuli.fabric.state.ShardKeys;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ManualClock;
import io.lazuli.role.EntityException.Reason;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.storage.journal.RoleJournals;
import io.lazuli.storage.partition.StorageStack;
import io.lazuli.support.entity.Call;
import io.lazuli.support.link.CopyRequest;
import io.lazuli.support.link.EntityRequest;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.Request;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Shards on a real store. The test stands for the role's code and for the shard's thread. */
@Timeout(180)
class EntityShardTest {

    private static final byte[] COMMAND = {'c'};
    private static StorageStack storage;

    private record Asked(Request request, CompletableFuture<Reply> reply) {}

    private final ShardId id = new ShardId("shop", UUID.randomUUID().toString(), 0);
    private final ManualClock clock = new ManualClock(1_000);
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final Queue<Asked> deliveries = new ArrayDeque<>();
    private final HostedInstance instance = new HostedInstance(
            new InstanceSpec(InstanceKey.parse("shop/cart/0"), 1, "", RoleKind.ENTITY, "", Isolation.SERVICE, Map.of(), 0, 64),
            request -> {
                Asked asked = new Asked(request, new CompletableFuture<>());
                if (request instanceof CopyRequest.Deliver) {
                    deliveries.add(asked);
                }
                return asked.reply();
            }, CompletableFuture::completedFuture);

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        storage = new StorageStack(directory.resolve("storage"), Clock.system(), Optional.empty());
    }

    @AfterAll
    static void stop() throws Exception {
        storage.close();
    }

    @Test
    void aReplacedShardNeitherAnswersNorStores() throws InterruptedException {
        ShardRows oldRows = claim();
        EntityShard old = serve(oldRows);
        Call before = answer(old);
        runUntil(before.result()::isDone);
        assertTrue(before.result().join().isAnswer());
        claim();
        Call stale = answer(old);
        tasks.take().run();
        oldRows.claim().lost().toCompletableFuture().join();
        assertThrows(CompletionException.class, () -> store(
                new JournalRequest.WriteEvents(new JournalRequest.JournalId("", 1), 1, 1, List.of(), false)));
        old.close("fenced");
        assertEquals(Optional.of(Reason.OUTCOME_UNKNOWN), stale.result().join().failure());
    }

    @Test
    void onlyACommitThatBeganAfterACommandSavesItsConfirmation() throws InterruptedException {
        ShardRows rows = claim();
        EntityShard shard = serve(rows);
        Call writing = Call.of("key", COMMAND, 1_000, clock.nanos());
        shard.call(writing);
        store(new JournalRequest.WriteEvents(new JournalRequest.JournalId("", 1), 1, 1, List.of(), false));
        long proofs = rows.claim().begunProofs();
        claim();
        Call reading = Call.of("key", COMMAND, 1_000, clock.nanos());
        shard.call(reading);

        deliveries.remove().reply().complete(Reply.Result.HANDLED);
        runUntil(writing.result()::isDone);
        assertTrue(writing.result().join().isAnswer());
        assertEquals(proofs, rows.claim().begunProofs());

        deliveries.remove().reply().complete(Reply.Result.HANDLED);
        tasks.take().run();
        rows.claim().lost().toCompletableFuture().join();
        assertFalse(reading.result().isDone());
    }

    @Test
    void remindersOutliveTheirShardAndComeUntilTheyAreHandled() {
        answer(serve(claim()));
        long month = Duration.ofDays(30).toMillis();
        for (String name : List.of("pay", "cancelled", "again")) {
            store(new EntityRequest.Remind(1, name, COMMAND, 5));
            store(new EntityRequest.Remind(1, name, COMMAND, month));
        }
        store(new EntityRequest.CancelReminder(1, "cancelled"));
        ReminderRows rows = claim().reminders();
        long due = clock.epochMillis() + month;
        assertEquals(List.of(), take(rows, due - 1));
        assertFalse(rows.mayHaveDue(due - 1));
        assertEquals(2, take(rows, due).size());
        assertEquals(List.of(), take(rows, due + 1));
        List<ReminderRows.Reminder> repeated = take(rows, due + month);
        assertEquals(List.of("again", "pay"), repeated.stream().map(reminder -> reminder.due().name()).toList());
        rows.set(repeated.getFirst().due(), COMMAND).toCompletableFuture().join();
        repeated.forEach(reminder -> rows.finish(reminder).toCompletableFuture().join());
        assertEquals(List.of("again"),
                take(claim().reminders(), due + 2 * month).stream().map(reminder -> reminder.due().name()).toList());
    }

    @Test
    void keysKeepTheirShardAndRows() {
        // The check value of CRC-32C is 0xE3069283.
        assertEquals(3, ShardId.ofKey("shop", "cart", "123456789").number());
        assertEquals("6b0002c3a4 6e00016b70 74000000000000000500016b70", Stream.of(ShardKeys.journal("ä"),
                        ShardKeys.reminder("k", "p"), ShardKeys.time(new ShardKeys.Due(5, "k", "p")))
                .map(HexFormat.of()::formatHex).collect(Collectors.joining(" ")));
    }

    private ShardRows claim() {
        Executor executor = storage.kit.system().executionContext();
        RoleJournals journals = new RoleJournals(new RoleJournals.Needs(storage.stores.rowStore(), () -> List.of(0),
                () -> FormatLevel.ROLE_STATE, 0, new Random(), executor), ConfigFactory.load());
        JournalRequests requests = new JournalRequests(group -> true, () -> FormatLevel.ROLE_STATE);
        return ShardRows.claim(id, new ShardRows.Needs(journals, requests, clock, executor)).toCompletableFuture().join();
    }

    private EntityShard serve(ShardRows rows) {
        return new EntityShard(instance, rows, tasks::add, clock);
    }

    private Call answer(EntityShard shard) {
        Call call = Call.of("key", COMMAND, 1_000, clock.nanos());
        shard.call(call);
        deliveries.remove().reply().complete(Reply.Result.HANDLED);
        return call;
    }

    private void store(Request request) {
        instance.store(1, request).toCompletableFuture().join();
    }

    private static List<ReminderRows.Reminder> take(ReminderRows rows, long nowMillis) {
        return rows.takeDue(nowMillis, 10).toCompletableFuture().join();
    }

    private void runUntil(BooleanSupplier done) throws InterruptedException {
        while (!done.getAsBoolean()) {
            tasks.take().run();
        }
    }
}
