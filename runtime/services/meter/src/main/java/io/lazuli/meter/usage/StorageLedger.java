package io.lazuli.meter.usage;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.store.Increment;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Turns measured sizes into byte-seconds. The date up to which they are counted is in the same commit, so a successor goes on
 * exactly there. One ledger for each claim: after a failure it is dropped. One thread; blocks.
 */
final class StorageLedger {

    private static final long INTERVAL_SECONDS = 60;
    /** While disks are full; below {@link StoredLevel#MAX_GAP_SECONDS}. */
    private static final long RARE_INTERVAL_SECONDS = 600;
    private static final int MAX_BATCH_ACCOUNTS = 500;

    private final RowStore store;
    private final long epoch;
    private final Map<String, StoredLevel> levels;
    private long allAccruedSecond;

    StorageLedger(RowStore store) {
        this.store = store;
        this.epoch = Blocking.await(store.claim(StoredLevel.PARTITION)).epoch();
        this.levels = StoreCalls.byAccount(store, StoredLevel.PARTITION, "", StoredLevel::decode);
    }

    /** Commits the accounts whose size has changed, and all of them at an interval. */
    void update(Map<String, List<StoredLevel.Part>> measured, long nowSecond, boolean hasRoom) {
        Map<String, List<StoredLevel.Part>> due = new TreeMap<>(measured);
        due.entrySet().removeIf(entry -> entry.getValue().equals(level(entry.getKey()).parts()));
        if (Math.abs(nowSecond - allAccruedSecond) >= (hasRoom ? INTERVAL_SECONDS : RARE_INTERVAL_SECONDS)) {
            allAccruedSecond = nowSecond;
            levels.forEach((account, level) -> due.putIfAbsent(account, level.parts()));
        }
        Iterator<String> accounts = due.keySet().iterator();
        while (accounts.hasNext()) {
            List<RowOp> ops = new ArrayList<>();
            List<Increment> increments = new ArrayList<>();
            while (accounts.hasNext() && ops.size() < MAX_BATCH_ACCOUNTS) {
                String account = accounts.next();
                increments.addAll(level(account).accrued(account, nowSecond));
                ops.add(replace(account, level(account).next(due.get(account), nowSecond)));
            }
            Blocking.await(store.commit(new RowBatch(StoredLevel.PARTITION, epoch, ops, increments)));
        }
    }

    private StoredLevel level(String account) {
        return levels.getOrDefault(account, new StoredLevel(0, List.of()));
    }

    private RowOp replace(String account, StoredLevel level) {
        if (level.parts().isEmpty()) {
            levels.remove(account);
            return new RowOp.Delete(StoreCalls.key(account));
        }
        levels.put(account, level);
        return new RowOp.Put(StoreCalls.key(account), level.encode());
    }
}
