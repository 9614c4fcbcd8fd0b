package io.lazuli.meter.usage;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.model.RowWriter;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.Increment;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Commits one node's sums to the counters of a group, none of them twice. Each batch writes its epoch and number into the
 * writer's only row there. After a failure a new claim settles the batch's fate, and the row tells it. One thread; blocks.
 */
final class CounterWriter {

    /** The name of a node follows each of these. */
    static final String PREFIX = "usage-of-";
    static final String DEMAND_PREFIX = "demand-of-";

    /** Counters that wait for the store. Amounts for further ones are dropped. */
    private static final int MAX_WAITING = 100_000;
    private static final int MAX_BATCH_COUNTERS = 5_000;
    private static final byte VERSION = 1;
    private static final byte[] LAST_BATCH = {'b'};

    private final RowStore store;
    private PartitionId partition;
    private final NavigableMap<byte[], Long> waiting = new TreeMap<>(Arrays::compareUnsigned);
    /** The batch that is under way or in doubt. */
    private final List<Increment> sent = new ArrayList<>();
    private byte[] sentId = new byte[0];
    private long batches;
    /** Null at first and after a failure. */
    private Claim claim;

    CounterWriter(RowStore store, String node) {
        this(store, PREFIX, node);
    }

    /** It begins in group 0. */
    CounterWriter(RowStore store, String prefix, String node) {
        this.store = store;
        this.partition = new PartitionId(0, PartitionKind.MAP, prefix + node);
    }

    /** Does nothing while a batch is in doubt, because only its own group can tell its fate. */
    void moveTo(int group) {
        if (sent.isEmpty() && group != partition.group()) {
            partition = new PartitionId(group, PartitionKind.MAP, partition.name());
            claim = null;
        }
    }

    void add(Increment increment) {
        if (waiting.size() < MAX_WAITING || waiting.containsKey(increment.key())) {
            waiting.merge(increment.key(), increment.amount(), Long::sum);
        }
    }

    /** If it throws, the next call goes on. */
    void flush() {
        while (!waiting.isEmpty() || !sent.isEmpty()) {
            if (claim == null) {
                open();
            } else {
                commit();
            }
        }
    }

    private void open() {
        Claim next = Blocking.await(store.claim(partition));
        if (Blocking.await(store.get(partition, LAST_BATCH, next.at())).filter(id -> Arrays.equals(id, sentId)).isPresent()) {
            sent.clear();
        }
        claim = next;
    }

    private void commit() {
        while (!waiting.isEmpty() && sent.size() < MAX_BATCH_COUNTERS) {
            Map.Entry<byte[], Long> next = waiting.pollFirstEntry();
            sent.add(new Increment(next.getKey(), next.getValue()));
        }
        sentId = new RowWriter(VERSION).longs(claim.epoch()).longs(batches++).bytes();
        RowBatch batch = new RowBatch(partition, claim.epoch(), List.of(new RowOp.Put(LAST_BATCH, sentId)), sent);
        try {
            Blocking.await(store.commit(batch));
        } catch (RuntimeException e) {
            claim = null;
            throw e;
        }
        sent.clear();
    }
}
