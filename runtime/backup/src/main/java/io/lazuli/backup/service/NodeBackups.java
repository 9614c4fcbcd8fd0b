package io.lazuli.backup.service;

import com.typesafe.config.Config;
import io.lazuli.api.backup.BackupSource;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.backup.remote.TransferServer;
import io.lazuli.fabric.account.AccountService;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.backup.DeploymentTransfer;
import io.lazuli.fabric.packages.StoredPackages;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.meter.backup.BillingTransfer;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.backup.ItemTransfer;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.documents.StoredDocuments;
import io.lazuli.storage.chunk.ChunkStore;
import io.lazuli.storage.partition.PartitionSettings;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.service.backup.AccountTransfer;
import io.lazuli.storage.service.backup.ContainerTransfer;
import io.lazuli.storage.service.backup.QueueTransfer;
import io.lazuli.storage.service.backup.TableTransfer;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.wiring.Stores;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Backups and restores on a node: it serves those that run elsewhere, and makes those of its schedule. */
public final class NodeBackups implements AutoCloseable {

    /** @param blocking for work that may wait */
    public record Dependencies(String cloud, Stores stores, ChunkStore chunks, Partitions.Services services,
            ConfiguredAccounts configured, AccountService accounts, FabricService fabric, StoredPackages packages,
            Executor blocking, Clock clock) {}

    private static final String ID_DOCUMENT = "backup-id";

    private final TransferServer server;
    private final Optional<ScheduledBackups> schedule;

    /** @throws io.lazuli.kernel.SettingsException if {@code lazuli.backup} is wrong */
    public NodeBackups(Config config, Dependencies cloud, NodeWarnings warnings) {
        RowStore store = cloud.stores().rowStore();
        Partitions.Services services = cloud.services();
        AccountTransfer accounts = new AccountTransfer(store, cloud.configured(), cloud.accounts(), services);
        Map<ItemKind, ItemTransfer> transfers = Map.of(
                ItemKind.ACCOUNT, accounts,
                ItemKind.QUEUE, new QueueTransfer(services.queueImport()),
                ItemKind.TABLE, new TableTransfer(services.tableImport()),
                ItemKind.CONTAINER, new ContainerTransfer(services.containerImport(), cloud.stores(), cloud.chunks(),
                        PartitionSettings.of(config), cloud.blocking(), cloud.clock()),
                ItemKind.DEPLOYMENT,
                        new DeploymentTransfer(store, cloud.stores().leaderBoard(), cloud.fabric(), cloud.packages()),
                ItemKind.BILLING, new BillingTransfer(store));
        Documents documents = new StoredDocuments(store, cloud.blocking());
        BackupSource source = new CloudBackupSource(() -> cloud.cloud() + "-" + storedId(documents),
                cloud.stores()::checkpoint, accounts::accounts, transfers, store.formatLevel(), cloud.clock());
        LeaderBoard leaders = cloud.stores().leaderBoard();
        CloudRestoreTarget target = new CloudRestoreTarget(transfers, new RestoreProgress(store, cloud.clock()),
                store.formatLevel(),
                () -> !leaders.groups().isEmpty() && leaders.groups().stream().noneMatch(leaders::takesGrowth));
        server = new TransferServer(source, target, System::nanoTime);
        schedule = ScheduleSettings.of(config)
                .map(settings -> new ScheduledBackups(settings, source, documents, store.formatLevel(), warnings, cloud.clock()));
        schedule.ifPresent(ScheduledBackups::start);
    }

    /** Made at the first backup. Without it the empty successor of a lost cloud would push that cloud's generations out. */
    private static String storedId(Documents documents) {
        return Blocking.await(documents.read(ID_DOCUMENT)).orElseGet(() -> {
            String fresh = HexFormat.of().toHexDigits(new SecureRandom().nextInt());
            return Blocking.await(documents.update(ID_DOCUMENT, stored -> stored.orElse(fresh)));
        });
    }

    public TransferServer server() {
        return server;
    }

    @Override
    public void close() {
        schedule.ifPresent(ScheduledBackups::close);
    }
}
