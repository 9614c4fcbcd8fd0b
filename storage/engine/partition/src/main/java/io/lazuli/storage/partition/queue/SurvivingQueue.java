package io.lazuli.storage.partition.queue;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.recovery.RecoveredStore;
import io.lazuli.storage.store.salvage.KeyRange;
import java.util.List;

/** A queue's partition as its own group in a recovered store knows it, whatever the directory says. */
public final class SurvivingQueue {

    private final RecoveredStore store;
    private final PartitionId partition;

    public SurvivingQueue(RecoveredStore store, PartitionId partition) {
        this.store = store;
        this.partition = partition;
    }

    public PartitionId partition() {
        return partition;
    }

    public long number() {
        return QueueMove.numberOf(partition);
    }

    public boolean serves() {
        return header() == QueueHeader.LIVE;
    }

    /** Whether it serves, or has a whole copy of a queue that moves here. */
    public boolean hasRows() {
        return serves() || header() == QueueHeader.IMPORTING;
    }

    /** With the rows that it has, or empty. */
    public void serve() {
        store.write(partition, List.of(new RowOp.Put(QueueRows.headerKey(), QueueHeader.LIVE.value())));
    }

    /** Whether damage has hit its messages, their leases or what counts them. */
    public boolean isHit() {
        return store.isHit(partition, new KeyRange(QueueRows.headerKey(), QueueRows.leasesEnd()));
    }

    /** Makes rows that were hit agree. Messages that have lost their header are served. */
    public void mend() {
        if (isHit() && header() != QueueHeader.DESTROYED && new QueueMending(store, partition).run() > 0
                && header() == QueueHeader.ABSENT) {
            serve();
        }
    }

    public void destroy() {
        store.write(partition, List.of(
                QueueRows.removalOfAll(), new RowOp.Put(QueueRows.headerKey(), QueueHeader.DESTROYED.value())));
    }

    private QueueHeader header() {
        return QueueHeader.of(store.get(partition, QueueRows.headerKey()));
    }
}
