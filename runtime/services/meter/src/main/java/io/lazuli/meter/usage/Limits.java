package io.lazuli.meter.usage;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.model.RowScanner;
import io.lazuli.storage.model.RowWriter;
import io.lazuli.storage.store.RowStore;
import java.util.Map;

/**
 * An account's quotas; 0 is no limit. One row of {@link #PARTITION}, by the account's name. Durable format: version(1)=1 bytes(8)
 * transactionsPerSecond(8).
 */
public record Limits(long bytes, long transactionsPerSecond) {

    static final PartitionId PARTITION = new PartitionId(0, PartitionKind.MAP, "quotas");
    public static final Limits NONE = new Limits(0, 0);

    private static final byte VERSION = 1;

    static Limits decode(byte[] value) {
        RowScanner in = new RowScanner(value, VERSION);
        return new Limits(in.longs(), in.longs());
    }

    /** Blocks. */
    static Map<String, Limits> readAll(RowStore store) {
        return StoreCalls.byAccount(store, PARTITION, "", Limits::decode);
    }

    byte[] encode() {
        return new RowWriter(VERSION).longs(bytes).longs(transactionsPerSecond).bytes();
    }
}
