package io.lazuli.storage.partition.writer;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.Increment;
import java.util.ArrayList;
import java.util.List;

/**
 * The transactions that a partition has decided since its last batch. They are committed with the changes and the answers of
 * their {@link Calls}, so each is counted exactly as often as it is done. Owned by one actor.
 */
public final class TransactionCount {

    private final String account;
    private final String service;
    private final boolean metered;
    private final FormatLevel level;
    private final Clock clock;
    private int writes;
    private int deletes;

    public TransactionCount(PartitionId partition, FormatLevel level, Clock clock) {
        String name = partition.name();
        int numberAt = partition.kind() == PartitionKind.QUEUE || partition.kind().isRange() ? name.lastIndexOf('-') : -1;
        this.account = numberAt < 0 ? name : name.substring(0, numberAt);
        this.metered = UsageCounter.isMetered(account);
        this.level = level;
        this.clock = clock;
        this.service = switch (partition.kind()) {
            case ACCOUNT, QUEUE -> "queue";
            case TABLE_DIRECTORY, TABLE_RANGE -> "table";
            case CONTAINER_DIRECTORY, BLOB_RANGE -> "blob";
            case JOURNAL, PACKAGE, MAP -> throw new IllegalArgumentException("no account has the partition " + partition);
        };
    }

    public void add(Transaction transaction) {
        if (metered && UsageCounter.isCounting(level)) {
            switch (transaction) {
                case WRITE -> writes++;
                case DELETE -> deletes++;
                case NONE -> { }
            }
        }
    }

    public boolean isEmpty() {
        return writes == 0 && deletes == 0;
    }

    /** For the batch that holds all decisions so far. */
    public List<Increment> take() {
        List<Increment> taken = new ArrayList<>(2);
        if (writes > 0) {
            taken.add(increment("write", writes));
        }
        if (deletes > 0) {
            taken.add(increment("delete", deletes));
        }
        writes = 0;
        deletes = 0;
        return taken;
    }

    private Increment increment(String kind, int count) {
        return new Increment(UsageCounter.ofTransactions(clock.epochMillis(), account, service, kind).key(), count);
    }
}
