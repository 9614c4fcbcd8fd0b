package io.lazuli.audit;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import java.util.List;

/** Commits changes that may be repeated to one partition, and claims it whenever that is needed. One thread; blocks. */
final class PartitionWriter {

    private static final int MAX_TRIES = 3;

    private final RowStore store;
    private final PartitionId partition;
    /** 0 at first and after a failure. */
    private long epoch;

    PartitionWriter(RowStore store, PartitionId partition) {
        this.store = store;
        this.partition = partition;
    }

    void commit(List<RowOp> changes) {
        for (int tries = 1; ; tries++) {
            long claimed = epoch == 0 ? Blocking.await(store.claim(partition)).epoch() : epoch;
            epoch = 0;
            try {
                Blocking.await(store.commit(new RowBatch(partition, claimed, changes)));
                epoch = claimed;
                return;
            } catch (FencedException e) {
                if (tries == MAX_TRIES) {
                    throw e;
                }
            }
        }
    }
}
