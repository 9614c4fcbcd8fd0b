package io.lazuli.storage.store.upgrade;

import io.lazuli.storage.store.RowOp;

/**
 * A row beside the {@link FormatRow} that keeps the format level from rising while it exists. Its writer claims the partition,
 * which fences a {@link FormatUpgrader} that has not seen it. Only versions of format level 23 and higher read it.
 */
public final class FormatHold {

    static final byte[] KEY = {2};

    private FormatHold() {}

    /** The key under which the holder keeps its own state, so that one batch changes both. */
    public static byte[] holderKey() {
        return new byte[] {3};
    }

    /** The key under which the holder keeps what ran before it began. Versions below format level 31 never read it. */
    public static byte[] baselineKey() {
        return new byte[] {4};
    }

    /** For a batch of {@link FormatRow#PARTITION}. */
    public static RowOp set(boolean held) {
        return held ? new RowOp.Put(KEY, new byte[] {1}) : new RowOp.Delete(KEY);
    }
}
