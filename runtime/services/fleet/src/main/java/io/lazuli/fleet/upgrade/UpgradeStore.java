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
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Keeps the {@link UpgradeState} and the {@link ApplicationBaseline}. The methods block. */
interface UpgradeStore {

    UpgradeState read();

    /** Applies the change atomically, and returns the new state. The change may be called several times. */
    UpgradeState update(UnaryOperator<UpgradeState> change);

    /** The baseline of the upgrade to that archive. It is empty if none is stored. */
    ApplicationBaseline baseline(String sha256);

    /** As {@link #update}. It does nothing if that upgrade has ended or is being rolled back. */
    void updateBaseline(String sha256, UnaryOperator<ApplicationBaseline> change);

    /** Writes the state as JSON, in one batch with the hold of the format level and the deletion of an obsolete baseline. */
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
                List<RowOp> ops = new ArrayList<>(List.of(
                        FormatHold.set(next.upgrade() != null), new RowOp.Put(FormatHold.holderKey(), ApiJson.write(next))));
                if (!before.keepsBaseline() || !next.keepsBaseline()) {
                    ops.add(new RowOp.Delete(FormatHold.baselineKey()));
                }
                return new CommitLoop.Mutation<>(next.equals(before) ? List.of() : ops, next);
            });
        }

        @Override
        public ApplicationBaseline baseline(String sha256) {
            return baselineAt(sha256, ReadPoint.latest());
        }

        @Override
        public void updateBaseline(String sha256, UnaryOperator<ApplicationBaseline> change) {
            COMMITS.updateBlocking(rows, FormatRow.PARTITION, claim -> {
                UpgradeState state = readAt(claim.at());
                ApplicationBaseline before = baselineAt(sha256, claim.at());
                ApplicationBaseline next =
                        state.keepsBaseline() && state.upgrade().sha256().equals(sha256) ? change.apply(before) : before;
                List<RowOp> ops = List.of(new RowOp.Put(FormatHold.baselineKey(), ApiJson.write(next)));
                return new CommitLoop.Mutation<>(next.equals(before) ? List.of() : ops, next);
            });
        }

        /** An earlier version that ends an upgrade leaves the row behind. */
        private ApplicationBaseline baselineAt(String sha256, ReadPoint at) {
            return Blocking.await(rows.get(FormatRow.PARTITION, FormatHold.baselineKey(), at))
                    .map(json -> ApiJson.read(json, ApplicationBaseline.class)).filter(stored -> stored.sha256().equals(sha256))
                    .orElseGet(() -> ApplicationBaseline.empty(sha256));
        }

        private UpgradeState readAt(ReadPoint at) {
            return Blocking.await(rows.get(FormatRow.PARTITION, FormatHold.holderKey(), at))
                    .map(json -> ApiJson.read(json, UpgradeState.class)).orElse(UpgradeState.NONE);
        }
    }
}
