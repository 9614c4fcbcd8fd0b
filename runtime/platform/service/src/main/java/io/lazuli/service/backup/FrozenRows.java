package io.lazuli.service.backup;

import io.lazuli.storage.store.RowStore;
import java.util.List;

/**
 * The checkpoints of all groups. Group 0 was frozen first, then the others side by side.
 *
 * @param store only reads; it ignores read points, and answers for each group as of that group's checkpoint
 * @param groups all that group 0's checkpoint knows
 * @param epochMillis the cloud's date just before the first checkpoint
 */
public record FrozenRows(RowStore store, List<Integer> groups, long epochMillis) {}
