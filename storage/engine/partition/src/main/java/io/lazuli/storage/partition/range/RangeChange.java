package io.lazuli.storage.partition.range;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.storage.partition.writer.DataGrowth;
import io.lazuli.storage.partition.writer.Transaction;

/** What a range of some kind is asked to change; its {@link RangeLogic} knows which. */
public interface RangeChange extends WireMessage, DataGrowth {

    /** As what it is metered. */
    Transaction transaction();
}
