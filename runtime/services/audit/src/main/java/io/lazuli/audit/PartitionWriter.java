package io.lazuli.audit;

import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.CommitLoop;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import java.util.List;
import java.util.Optional;

/** Commits changes that may be repeated to one partition, and claims it whenever that is needed. One thread; blocks. */
final class PartitionWriter {

    private static final int MAX_ATTEMPTS = 3;
    private static final CommitLoop COMMITS = new CommitLoop(MAX_ATTEMPTS, Backoff.linear(20, 100), fenced -> fenced);

    private final RowStore store;
    private final PartitionId partition;
    /** Empty at first and after a failure. */
    private Optional<Claim> claim = Optional.empty();

    PartitionWriter(RowStore store, PartitionId partition) {
        this.store = store;
        this.partition = partition;
    }

    void commit(List<RowOp> changes) {
        Optional<Claim> held = claim;
        claim = Optional.empty();
        claim = Optional.of(COMMITS.writeBlocking(store, partition, held, changes));
    }
}
