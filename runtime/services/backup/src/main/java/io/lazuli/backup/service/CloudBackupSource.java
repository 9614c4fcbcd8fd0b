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
import io.lazuli.backup.work.Retry;
import io.lazuli.backup.work.Ticker;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.ItemTransfer;
import io.lazuli.storage.store.RowCheckpoint;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** This cloud as the source of backups. */
final class CloudBackupSource implements BackupSource {

    private static final Duration MAX_FREEZE_RETRY = Duration.ofSeconds(30);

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
        return prepareAndFreeze(ItemTransfer::prepare);
    }

    @Override
    public Checkpoint checkpointOfAccounts() {
        return prepareAndFreeze(UnaryOperator.identity());
    }

    /** The interval begins before the preparation, because a volume's snapshot may lack what was written during that. */
    private Checkpoint prepareAndFreeze(UnaryOperator<ItemTransfer> preparation) {
        String name = calls.get(cloud);
        long fromMillis = clock.epochMillis();
        long beganNanos = clock.nanos();
        Map<ItemKind, ItemTransfer> readers = new HashMap<>();
        transfers.forEach((kind, transfer) -> readers.put(kind, calls.get(() -> preparation.apply(transfer))));
        // The caller's retry would repeat the preparation. So the longer that has taken, the longer the freeze is retried here.
        Duration timeout = Duration.ofNanos(Math.min(clock.nanos() - beganNanos, MAX_FREEZE_RETRY.toNanos()));
        return new Retry(Ticker.system(), timeout).get(() -> calls.get(() -> freeze(name, fromMillis, readers)));
    }

    private Checkpoint freeze(String name, long fromMillis, Map<ItemKind, ItemTransfer> readers) {
        long frozenMillis = clock.epochMillis();
        RowCheckpoint taken = Blocking.await(checkpoints.get());
        try {
            Instant to = Instant.ofEpochMilli(Math.max(fromMillis, clock.epochMillis()));
            FrozenRows rows = new FrozenRows(taken.rows(), taken.groups(), frozenMillis);
            List<String> names = accounts.apply(rows);
            List<ItemKind> kinds =
                    transfers.keySet().stream().filter(kind -> transfers.get(kind).isInUse(rows)).sorted().toList();
            kinds.forEach(kind -> requireWhole(kind, rows, names));
            Checkpoint.Info info = new Checkpoint.Info(name, Instant.ofEpochMilli(fromMillis), to, names, kinds);
            return new Frozen(taken, rows, readers, info);
        } catch (RuntimeException e) {
            taken.close();
            throw e;
        }
    }

    private void requireWhole(ItemKind kind, FrozenRows rows, List<String> names) {
        if (!(kind.hasAccount() ? names : List.of("")).stream().allMatch(account -> transfers.get(kind).isWhole(rows, account))) {
            throw new BackupException(Reason.BUSY, "a " + kind.word() + " was moved or deleted while the checkpoints were taken");
        }
    }

    private final class Frozen implements Checkpoint {

        private final RowCheckpoint taken;
        private final FrozenRows rows;
        private final Map<ItemKind, ItemTransfer> readers;
        private final Info info;

        Frozen(RowCheckpoint taken, FrozenRows rows, Map<ItemKind, ItemTransfer> readers, Info info) {
            this.taken = taken;
            this.rows = rows;
            this.readers = readers;
            this.info = info;
        }

        @Override
        public Info info() {
            return info;
        }

        @Override
        public Page<Item> items(ItemKind kind, String account, String cursor) {
            return calls.get(() -> CloudCalls.transferOf(readers, kind).items(rows, account, cursor));
        }

        @Override
        public Page<Entry> entries(Item item, String cursor) {
            return calls.get(() -> CloudCalls.transferOf(readers, item.kind()).entries(rows, item, cursor));
        }

        @Override
        public byte[] read(ItemKind kind, Content content, long offset) {
            return calls.get(() -> CloudCalls.transferOf(readers, kind).read(rows, content, offset));
        }

        @Override
        public void renew() {
            calls.run(() -> Blocking.await(taken.renew()));
        }

        @Override
        public void close() {
            taken.close();
            readers.values().forEach(transfer -> transfer.release(rows));
        }
    }
}
