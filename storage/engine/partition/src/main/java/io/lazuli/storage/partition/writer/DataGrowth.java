package io.lazuli.storage.partition.writer;

import java.util.function.IntPredicate;

/**
 * A request that says whether it makes data grow. Those that do are refused with InsufficientStorage while their group has
 * no room ({@link io.lazuli.storage.store.LeaderBoard#takesGrowth}); all others pass, so that a full disk can be emptied:
 * reads, deletions, claims and leases, what protects data, and what the cloud does by itself to look after them.
 */
public interface DataGrowth {

    /** Where nobody looks after disks. */
    IntPredicate ALWAYS_TAKEN = group -> true;

    boolean grows();
}
