package io.lazuli.storage.workflow.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.monitor.HubFacts;
import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.EntityFault;
import io.lazuli.storage.workflow.proto.EntityHead;
import io.lazuli.storage.workflow.proto.Parent;
import io.lazuli.storage.workflow.proto.QueuedOperation;
import io.lazuli.storage.workflow.rows.EntityKeys;
import io.lazuli.storage.workflow.rows.EntityQueue;
import io.lazuli.storage.workflow.rows.HubReader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StuckEntitiesTest {

    private static final PartitionId PARTITION = new PartitionId(0, PartitionKind.MAP, "hub shop/bank/1");
    private static final long NOW_MILLIS = StuckEntities.LONG_LOCK.toMillis();
    private static final Parent HOLDER = Parent.newBuilder().setId("transfer").build();
    private static final EntityFault FAULT = EntityFault.newBuilder().setMessage("Bug").setMillis(NOW_MILLIS).build();

    private final MemoryRowStore store = new MemoryRowStore();

    @Test
    void aLockIsStuckIfItIsOldAndOthersWaitButAPauseDoesNotCount() {
        put(head("@a@alone").setHolder(HOLDER), 0, 0);
        put(head("@a@young").setHolder(HOLDER).setLockedMillis(1), 1, 0);
        put(head("@a@signaled").setHolder(HOLDER), 2, 0);
        put(head("@a@wanted").setHolder(HOLDER).setLockRequests(1), 0, 0);

        assertEquals(List.of(new HubFacts.StuckEntity("@a@signaled", 2, 0, "transfer", 15, "", false),
                new HubFacts.StuckEntity("@a@wanted", 0, 1, "transfer", 15, "", false)), find(0));
        assertEquals(List.of(), find(1));
    }

    @Test
    void aBatchThatKeepsFailingIsFoundBehindAFullInbox() {
        put(head("@a@"), WorkflowLimits.MAX_ENTITY_INBOX_OPERATIONS, 0);
        put(head("@a@failing").setLastFault(FAULT), 1, 0);
        put(head("@a@mended").setLastFault(FAULT).setModifiedMillis(NOW_MILLIS), 1, 0);
        put(head("@a@once").setLastFault(FAULT), 1, NOW_MILLIS - StuckEntities.LONG_FAILURE.toMillis() + 1);

        assertEquals(List.of(new HubFacts.StuckEntity("@a@", WorkflowLimits.MAX_ENTITY_INBOX_OPERATIONS, 0, "", 0, "", true),
                new HubFacts.StuckEntity("@a@failing", 1, 0, "", 0, "Bug", false)), find(0));
    }

    private static EntityHead.Builder head(String id) {
        return EntityHead.newBuilder().setId(id);
    }

    private void put(EntityHead.Builder head, int operations, long arrivedMillis) {
        String id = head.getId();
        head.getInboxBuilder().setTo(operations);
        byte[] operation = QueuedOperation.newBuilder().setMillis(arrivedMillis).build().toByteArray();
        List<RowOp> rows = new ArrayList<>(List.of(new RowOp.Put(EntityKeys.head(id), head.build().toByteArray())));
        IntStream.range(0, operations).forEach(number -> rows.add(new RowOp.Put(EntityQueue.INBOX.key(id, number), operation)));
        IntStream.range(0, head.getLockRequests())
                .forEach(number -> rows.add(new RowOp.Put(EntityKeys.lockRequest(id, number), new byte[0])));
        Blocking.await(store.commit(new RowBatch(PARTITION, Blocking.await(store.claim(PARTITION)).epoch(), rows)));
    }

    private List<HubFacts.StuckEntity> find(long resumedMillis) {
        HubReader rows = new HubReader(store, PARTITION, ReadPoint.latest(), Runnable::run);
        return Blocking.await(new StuckEntities(rows, resumedMillis, NOW_MILLIS).find(9));
    }
}
