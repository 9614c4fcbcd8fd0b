package io.lazuli.fleet.upgrade;

import io.lazuli.api.ApiJson;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.store.CommitLoop;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.upgrade.FormatHold;
import io.lazuli.storage.store.upgrade.FormatRow;
import java.util.List;
import java.util.function.UnaryOperator;

/** Keeps the {@link UpgradeState}. The methods block. */
interface UpgradeStore {

    UpgradeState read();

    /** Applies the change atomically, and returns the new state. The change may be called several times. */
    UpgradeState update(UnaryOperator<UpgradeState> change);

    /** Writes the state as JSON, in one batch with the hold of the format level. */
    record InRows(RowStore rows) implements UpgradeStore {

        private static final int MAX_ATTEMPTS = 10;
        private static final CommitLoop COMMITS = new CommitLoop(MAX_ATTEMPTS, Backoff.linear(100, 1_000), fenced -> fenced);

        @Override
        public UpgradeState read() {
            return readAt(ReadPoint.latest());
        }

        @Override
        public UpgradeState update(UnaryOperator<UpgradeState> change) {
            return COMMITS.updateBlocking(rows, FormatRow.PARTITION, claim -> {
                UpgradeState before = readAt(claim.at());
                UpgradeState next = change.apply(before);
                List<RowOp> ops = List.of(
                        FormatHold.set(next.upgrade() != null), new RowOp.Put(FormatHold.holderKey(), ApiJson.write(next)));
                return new CommitLoop.Mutation<>(next.equals(before) ? List.of() : ops, next);
            });
        }

        private UpgradeState readAt(ReadPoint at) {
            return Blocking.await(rows.get(FormatRow.PARTITION, FormatHold.holderKey(), at))
                    .map(json -> ApiJson.read(json, UpgradeState.class)).orElse(UpgradeState.NONE);
        }
    }
}
