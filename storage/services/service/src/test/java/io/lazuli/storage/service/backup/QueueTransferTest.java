package io.lazuli.storage.service.backup;

import static io.lazuli.kernel.Blocking.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.kernel.ManualClock;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.StorageStack;
import io.lazuli.storage.partition.properties.AccessPolicy;
import io.lazuli.storage.partition.queue.QueueService;
import io.lazuli.storage.partition.queue.QueueService.EnqueuedMessage;
import io.lazuli.storage.partition.queue.QueueService.MessageDraft;
import io.lazuli.storage.partition.queue.QueueService.QueueMessage;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowCheckpoint;
import io.lazuli.storage.store.RowRange;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Queues out of a checkpoint and back, on the real storage layers of one node. Each test has an account of its own. */
class QueueTransferTest {

    private static final String QUEUE = "orders";
    private static final long MINUTE_MILLIS = 60_000;
    private static final long MONTH_MILLIS = Duration.ofDays(30).toMillis();
    private static final ManualClock CLOCK = new ManualClock(Instant.parse("2030-01-01T00:00:00Z").toEpochMilli());

    private static StorageStack stack;
    private static QueueService queues;
    private static QueueTransfer transfer;

    private record Backup(Item item, List<List<Entry>> pages, Instant time) {

        RestoreOptions options(boolean replace) {
            return new RestoreOptions("id", time, replace);
        }

        List<Entry> entries() {
            return pages.stream().flatMap(List::stream).toList();
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        stack = new StorageStack(directory.resolve("node-1"), CLOCK, Optional.empty());
        queues = stack.queues;
        transfer = new QueueTransfer(stack.services.queueImport());
    }

    @AfterAll
    static void stop() throws Exception {
        stack.close();
    }

    @Test
    void aQueueGoesOnAsIfNoTimeHadPassedAlsoAfterASecondBackup() {
        String account = "paused";
        List<AccessPolicy> policies = List.of(new AccessPolicy("readers", null, "2040-01-01T00:00:00Z", "r"));
        await(queues.createQueue(account, QUEUE, Map.of("Owner", "shop")));
        await(queues.setAccessPolicies(account, QUEUE, policies));
        put(account, "due again", -1, 0);
        await(queues.receive(account, QUEUE, 1, 1_000));
        put(account, "held", -1, 0);
        QueueMessage held = await(queues.receive(account, QUEUE, 1, 60 * MINUTE_MILLIS)).getFirst();
        put(account, "before", -1, 0);
        CLOCK.advanceMillis(2_000);
        await(queues.put(account, QUEUE, new MessageDraft(new byte[] {(byte) 0xff}, -1, 0, "it failed")));
        put(account, "short-lived", 10 * MINUTE_MILLIS, 0);
        put(account, "delayed", -1, 5 * MINUTE_MILLIS);
        EnqueuedMessage unwanted = put(account, "unwanted", -1, 0);
        List<String> visible = peek(account);
        assertEquals(List.of("before 0", "due again 1", "ÿ 0 it failed", "short-lived 0", "unwanted 0"), visible);

        for (int round = 0; round < 2; round++) {
            CLOCK.advanceMillis(MINUTE_MILLIS);
            Backup backup = backup(account);
            await(queues.deleteQueue(account, QUEUE));
            CLOCK.advanceMillis(MONTH_MILLIS);
            restore(backup, false);
            assertEquals(visible, peek(account));
        }

        assertEquals(new QueueService.QueueProperties(Map.of("Owner", "shop"), 7), await(queues.getProperties(account, QUEUE)));
        assertEquals(policies, await(queues.getAccessPolicies(account, QUEUE)));
        await(queues.delete(account, QUEUE, held.messageId(), held.popReceipt()));
        await(queues.delete(account, QUEUE, unwanted.messageId(), unwanted.popReceipt()));
        put(account, "new", -1, 0);
        CLOCK.advanceMillis(3 * MINUTE_MILLIS - 1);
        assertEquals(List.of("before 0", "due again 1", "ÿ 0 it failed", "short-lived 0", "new 0"), peek(account));
        CLOCK.advanceMillis(1);
        assertEquals("delayed 0", peek(account).getLast());
        CLOCK.advanceMillis(5 * MINUTE_MILLIS);
        assertEquals(List.of("before 0", "due again 1", "ÿ 0 it failed", "new 0", "delayed 0"), peek(account));
    }

    @Test
    void aLongQueueComesBackWithTheSameEntries() {
        String account = "long";
        int count = Integer.getInteger("lazuli.messages", 2_500);
        await(queues.createQueue(account, QUEUE, Map.of()));
        for (int from = 0; from < count; from += 500) {
            IntStream.range(from, from + 500)
                    .mapToObj(i -> queues.put(account, QUEUE, draft(i < 40 ? "ü".repeat(60_000) : "text " + i, -1, 0)))
                    .toList().forEach(put -> await(put));
        }
        for (int i = 0; i < 12; i++) {
            await(queues.receive(account, QUEUE, 32, MINUTE_MILLIS));
        }
        Backup first = backup(account);
        assertEquals(count, first.entries().stream().map(Entry::key).distinct().count());
        restore(first, true);
        assertEquals(count, await(queues.getProperties(account, QUEUE)).approximateMessageCount());
        CLOCK.advanceMillis(1_000);
        put(account, "one more", -1, 0);
        List<Entry> second = backup(account).entries();
        assertEquals(first.entries(), second.subList(0, count));
        assertEquals(count + 1, second.size());
    }

    @Test
    void aQueueAppearsWholeAndReplacesAnotherOnlyIfThatIsWanted() {
        String account = "replaced";
        Backup backup = backupOfOneMessage(account);
        await(queues.deleteQueue(account, QUEUE));
        String handle = transfer.begin(backup.item, backup.options(false));
        transfer.write(handle, backup.entries());
        transfer.write(handle, backup.entries());
        assertFalse(transfer.exists(backup.item));
        assertTrue(await(queues.createQueue(account, QUEUE, Map.of())));
        put(account, "other", -1, 0);

        assertFails(Reason.EXISTS, () -> transfer.finish(handle, backup.item, backup.options(false)));
        assertEquals(List.of("other 0"), peek(account));
        transfer.finish(handle, backup.item, backup.options(true));
        put(account, "later", -1, 0);
        transfer.abort(handle);
        transfer.finish(handle, backup.item, backup.options(false));
        assertFails(Reason.GONE, () -> transfer.write(handle, backup.entries()));
        assertEquals(List.of("saved 0", "later 0"), peek(account));
        assertEquals(2, await(queues.getProperties(account, QUEUE)).approximateMessageCount());
    }

    @Test
    void anImportThatHasOnlyHiddenMessagesSoFarIsDiscarded() {
        String account = "hidden";
        await(queues.createQueue(account, QUEUE, Map.of()));
        put(account, "delayed", -1, MINUTE_MILLIS);
        Backup backup = backup(account);
        String handle = transfer.begin(backup.item, backup.options(true));
        transfer.write(handle, backup.entries());

        transfer.abort(handle);

        PartitionId partition = PartitionId.parse(handle.split("/")[2]);
        RowRange all = RowRange.ascending(new byte[0], null, 10);
        assertTrue(await(stack.stores.rowStore().scan(partition, all, ReadPoint.latest())).rows().size() <= 2,
                "only its header and its progress are left");
    }

    @Test
    void whatCannotBeReadIsRefusedWithItsCause() {
        Backup backup = backupOfOneMessage("damaged");
        String handle = transfer.begin(backup.item, backup.options(true));
        for (String name : List.of("id", "popReceipt", "insertedAt")) {
            ObjectNode value = backup.entries().getFirst().value().deepCopy().put(name, "nonsense");
            assertFails(Reason.FAILED, () -> transfer.write(handle, List.of(new Entry("key", value))));
        }
        assertFails(Reason.FAILED, () -> transfer.abort("nonsense"));
        transfer.abort(handle);
        assertFails(Reason.GONE, () -> transfer.finish(handle, backup.item, backup.options(true)));
    }

    private static Backup backupOfOneMessage(String account) {
        await(queues.createQueue(account, QUEUE, Map.of()));
        put(account, "saved", -1, 0);
        return backup(account);
    }

    private static Backup backup(String account) {
        try (RowCheckpoint checkpoint = await(stack.stores.checkpoint())) {
            FrozenRows rows = new FrozenRows(checkpoint.rows(), checkpoint.groups(), CLOCK.epochMillis());
            assertTrue(transfer.isWhole(rows, account));
            Item item = transfer.items(rows, account, "").values().getFirst();
            List<List<Entry>> pages = new ArrayList<>();
            String cursor = "";
            do {
                Page<Entry> page = transfer.entries(rows, item, cursor);
                pages.add(page.values());
                cursor = page.next();
            } while (!cursor.isEmpty());
            return new Backup(item, pages, Instant.ofEpochMilli(rows.epochMillis()));
        }
    }

    private static void restore(Backup backup, boolean replace) {
        String handle = transfer.begin(backup.item, backup.options(replace));
        backup.pages.forEach(page -> transfer.write(handle, page));
        transfer.finish(handle, backup.item, backup.options(replace));
    }

    private static EnqueuedMessage put(String account, String text, long timeToLiveMillis, long delayMillis) {
        return await(queues.put(account, QUEUE, draft(text, timeToLiveMillis, delayMillis)));
    }

    private static MessageDraft draft(String text, long timeToLiveMillis, long delayMillis) {
        return new MessageDraft(text.getBytes(StandardCharsets.ISO_8859_1), timeToLiveMillis, delayMillis);
    }

    /** Text, dequeue count and error. */
    private static List<String> peek(String account) {
        return await(queues.peek(account, QUEUE, 32)).stream().map(message -> String.join(" ",
                new String(message.text(), StandardCharsets.ISO_8859_1), Integer.toString(message.dequeueCount()),
                message.error()).strip())
                .toList();
    }

    private static void assertFails(Reason reason, Executable call) {
        assertEquals(reason, assertThrows(BackupException.class, call).reason());
    }
}
