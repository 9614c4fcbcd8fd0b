package io.lazuli.storage.store;

import java.util.List;
import java.util.Optional;

/**
 * The answer to {@link RowsWanted}.
 *
 * @param page without rows if no range was wanted
 * @param values of the keys, in their order; empty where there is no row. At least one; fewer than keys were wanted if those that are
 *     here hold {@link StoreLimits#MAX_READ_BYTES} or more: ask for the rest again
 * @param snapshot the positive id of the snapshot that was read; {@link RowsWanted#NO_SNAPSHOT} if none was wanted, or the node that
 *     answered is of a version that keeps none
 */
public record RowsRead(RowPage page, List<Optional<byte[]>> values, long snapshot) {

    public RowsRead(RowPage page, List<Optional<byte[]>> values) {
        this(page, values, RowsWanted.NO_SNAPSHOT);
    }

    public RowsRead ofSnapshot(long id) {
        return new RowsRead(page, values, id);
    }
}
