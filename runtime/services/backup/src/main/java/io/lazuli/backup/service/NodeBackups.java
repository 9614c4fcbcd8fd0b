package io.lazuli.backup.service;

import io.lazuli.api.backup.BackupSource;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.backup.remote.TransferServer;
import io.lazuli.backup.routes.TransferRoutes;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.RowKind;
import io.lazuli.service.RowKind.Lifetime;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.backup.AttemptRows;
import io.lazuli.service.backup.ItemTransfer;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.LeaderBoard;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;

/** Backups and restores on a node: it serves those that run elsewhere, and makes those of its schedule. */
public final class NodeBackups implements Service {

    private static final String ID_DOCUMENT = "backup-id";

    @Override
    public Descriptor describe() {
        String restore = "it notes how far a restore into this cloud has come";
        return Descriptor.named("backups").at(Descriptor.Stage.FRONT).storing(
                RowKind.documents(ID_DOCUMENT, new RowKind.Transient("a restored cloud is another cloud")),
                RowKind.documents(ScheduledBackups.DOCUMENTS, new RowKind.Transient("a schedule begins anew")),
                RowKind.notBackedUp(PartitionKind.JOURNAL, RestoreProgress.PREFIX, Lifetime.CLOUD, restore),
                RowKind.notBackedUp(PartitionKind.MAP, AttemptRows.PREFIX, Lifetime.CLOUD, restore));
    }

    @Override
    public void start(ServiceContext node) {
        Map<ItemKind, ItemTransfer> transfers = node.all(Hooks.BackupItems.class).stream()
                .collect(Collectors.toUnmodifiableMap(Hooks.BackupItems::kind, Hooks.BackupItems::transfer));
        Documents documents = node.documents();
        FormatLevel level = node.formatLevel();
        BackupSource source = new CloudBackupSource(() -> node.place().cloudName() + "-" + storedId(documents),
                node.stores()::checkpoint, node.require(Hooks.FrozenAccounts.class)::in, transfers, level, node.clock());
        LeaderBoard leaders = node.stores().leaderBoard();
        CloudRestoreTarget target = new CloudRestoreTarget(transfers, new RestoreProgress(node.rows(), node.clock()), level,
                () -> !leaders.groups().isEmpty() && leaders.groups().stream().noneMatch(leaders::takesGrowth));
        ScheduleSettings.of(node.config()).ifPresent(settings -> node.repeat(new Periodic.ByLease("backup-schedule",
                ScheduledBackups.INTERVAL, new ScheduledBackups(settings, source, documents, level, node.warnings(),
                node.clock()))));
        TransferServer server = new TransferServer(source, target, System::nanoTime);
        node.routes(node.own(new TransferRoutes(server))::addTo);
    }

    /** Made at the first backup. Without it the empty successor of a lost cloud would push that cloud's generations out. */
    private static String storedId(Documents documents) {
        return Blocking.await(documents.read(ID_DOCUMENT)).orElseGet(() -> {
            String fresh = HexFormat.of().toHexDigits(new SecureRandom().nextInt());
            return Blocking.await(documents.update(ID_DOCUMENT, stored -> stored.orElse(fresh)));
        });
    }
}
