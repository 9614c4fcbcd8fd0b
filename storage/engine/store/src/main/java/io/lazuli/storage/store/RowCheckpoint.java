package io.lazuli.storage.store;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The rows of all groups, frozen ({@link Stores#checkpoint}). Each group is of one moment; that of group 0 is the earliest. The
 * chunks that these rows name are not collected while it lasts. For any thread of the node that took it.
 */
public interface RowCheckpoint extends AutoCloseable {

    /** A checkpoint that is not renewed for this long may end. */
    Duration LEASE = Duration.ofMinutes(5);

    /**
     * Only reads, and ignores read points. Calls fail with {@link CheckpointGoneException}, or with
     * {@link StoreUnavailableException} if they may succeed later.
     */
    RowStore rows();

    /** Ascending, from 0. */
    List<Integer> groups();

    /** To be called several times in each {@link #LEASE}. Fails as the calls of {@link #rows} do. */
    CompletionStage<Void> renew();

    /** Does not wait and never fails. What cannot be given back now ends with its lease. */
    @Override
    void close();
}
