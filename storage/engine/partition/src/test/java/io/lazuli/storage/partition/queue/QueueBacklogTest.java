package io.lazuli.storage.partition.queue;

import static io.lazuli.storage.partition.queue.QueueDriver.at;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.queue.QueueService.MessageDraft;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import java.util.Random;
import org.junit.jupiter.api.Test;

class QueueBacklogTest {

    private static final long NOW = 1_000_000;
    private static final long LIFE_MILLIS = 60_000;
    private static final PartitionId PARTITION = new PartitionId(0, PartitionKind.QUEUE, "pictures");

    private final QueueDriver queue =
            new QueueDriver(new QueueLimits(1024, 5 << 20, 1024, 4096, 32 << 20, 200, 60_000), new Random(7)::nextLong);

    @Test
    void waitingReceivedAndDelayedMessagesCountUntilTheyExpire() {
        assertEquals(0, count(NOW));
        put(LIFE_MILLIS, 0);
        put(LIFE_MILLIS, 0);
        put(LIFE_MILLIS, 30_000);
        put(-1, 0);
        queue.ask(() -> queue.state.receive(1, 30_000, at(NOW)), at(NOW));

        assertEquals(4, count(NOW + LIFE_MILLIS - 1));
        assertEquals(1, count(NOW + LIFE_MILLIS));
    }

    @Test
    void aLongQueueOfExpiredMessagesCountsUntilAReceiverHasMetThem() {
        for (int i = 0; i < 300; i++) {
            put(LIFE_MILLIS, 0);
        }
        long later = NOW + LIFE_MILLIS;
        assertEquals(300, count(later));

        queue.ask(() -> queue.state.receive(1, 30_000, at(later)), at(later));
        assertEquals(0, count(later));
    }

    private void put(long lifeMillis, long delayMillis) {
        queue.ask(() -> queue.state.put(new MessageDraft(new byte[1], lifeMillis, delayMillis), at(NOW)), at(NOW));
    }

    private long count(long nowMillis) {
        queue.sealAndMakeDurable();
        MemoryRowStore store = new MemoryRowStore();
        Blocking.await(store.commit(new RowBatch(PARTITION, Blocking.await(store.claim(PARTITION)).epoch(),
                queue.rows.entrySet().stream().<RowOp>map(row -> new RowOp.Put(row.getKey(), row.getValue())).toList())));
        return Blocking.await(QueueBacklog.countLive(store, PARTITION, nowMillis));
    }
}
