package io.lazuli.backup.service;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.BackupSource;
import io.lazuli.api.backup.Checkpoint;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.ItemTransfer;
import io.lazuli.storage.store.RowCheckpoint;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** This cloud as the source of backups. */
final class CloudBackupSource implements BackupSource {

    private final Supplier<String> cloud;
    private final Supplier<CompletionStage<RowCheckpoint>> checkpoints;
    private final Function<FrozenRows, List<String>> accounts;
    private final Map<ItemKind, ItemTransfer> transfers;
    private final CloudCalls calls;
    private final Clock clock;

    CloudBackupSource(Supplier<String> cloud, Supplier<CompletionStage<RowCheckpoint>> checkpoints,
            Function<FrozenRows, List<String>> accounts, Map<ItemKind, ItemTransfer> transfers, FormatLevel level, Clock clock) {
        this.calls = new CloudCalls(level);
        this.cloud = cloud;
        this.checkpoints = checkpoints;
        this.accounts = accounts;
        this.transfers = transfers;
        this.clock = clock;
    }

    @Override
    public Checkpoint checkpoint() {
        return calls.get(() -> {
            String name = cloud.get();
            long fromMillis = clock.epochMillis();
            RowCheckpoint taken = Blocking.await(checkpoints.get());
            try {
                Instant to = Instant.ofEpochMilli(Math.max(fromMillis, clock.epochMillis()));
                FrozenRows rows = new FrozenRows(taken.rows(), taken.groups(), fromMillis);
                List<String> names = accounts.apply(rows);
                List<ItemKind> kinds = transfers.keySet().stream().filter(kind -> transfers.get(kind).isInUse(rows)).sorted()
                        .toList();
                kinds.forEach(kind -> requireWhole(kind, rows, names));
                return new Frozen(taken, rows, new Checkpoint.Info(name, Instant.ofEpochMilli(fromMillis), to, names, kinds));
            } catch (RuntimeException e) {
                taken.close();
                throw e;
            }
        });
    }

    private void requireWhole(ItemKind kind, FrozenRows rows, List<String> names) {
        if (!(kind.hasAccount() ? names : List.of("")).stream().allMatch(account -> transfers.get(kind).isWhole(rows, account))) {
            throw new BackupException(Reason.BUSY, "a " + kind.word() + " was moved or deleted while the checkpoints were taken");
        }
    }

    private final class Frozen implements Checkpoint {

        private final RowCheckpoint taken;
        private final FrozenRows rows;
        private final Info info;

        Frozen(RowCheckpoint taken, FrozenRows rows, Info info) {
            this.taken = taken;
            this.rows = rows;
            this.info = info;
        }

        @Override
        public Info info() {
            return info;
        }

        @Override
        public Page<Item> items(ItemKind kind, String account, String cursor) {
            return calls.get(() -> CloudCalls.transferOf(transfers, kind).items(rows, account, cursor));
        }

        @Override
        public Page<Entry> entries(Item item, String cursor) {
            return calls.get(() -> CloudCalls.transferOf(transfers, item.kind()).entries(rows, item, cursor));
        }

        @Override
        public byte[] read(ItemKind kind, Content content, long offset) {
            return calls.get(() -> CloudCalls.transferOf(transfers, kind).read(rows, content, offset));
        }

        @Override
        public void renew() {
            calls.run(() -> Blocking.await(taken.renew()));
        }

        @Override
        public void close() {
            taken.close();
            transfers.values().forEach(transfer -> transfer.release(rows));
        }
    }
}
