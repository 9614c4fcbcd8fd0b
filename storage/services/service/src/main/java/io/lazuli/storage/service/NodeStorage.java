package io.lazuli.storage.service;

import com.typesafe.config.Config;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.DevelopmentMode;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.net.client.OutsideClient;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.RowKind;
import io.lazuli.service.RowKind.Lifetime;
import io.lazuli.service.Salvage;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.backup.ContainerItems;
import io.lazuli.service.blobs.UpgradeArchive;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.usage.Meter;
import io.lazuli.storage.chunk.node.Chunks;
import io.lazuli.storage.chunk.placement.ChunkPlacement;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.PartitionSettings;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.partition.blob.SystemBlobs;
import io.lazuli.storage.partition.blob.service.MissingChunks;
import io.lazuli.storage.partition.directory.DirectoryKind;
import io.lazuli.storage.partition.directory.DirectoryRepair;
import io.lazuli.storage.partition.directory.DirectoryRows;
import io.lazuli.storage.partition.directory.queues.AccountRepair;
import io.lazuli.storage.partition.repair.Repair;
import io.lazuli.storage.protocol.blob.CopySourceSettings;
import io.lazuli.storage.protocol.blob.RemoteSources;
import io.lazuli.storage.service.backup.ContainerTransfer;
import io.lazuli.storage.service.backup.QueueTransfer;
import io.lazuli.storage.service.backup.TableTransfer;
import io.lazuli.storage.service.manage.AccountOperations;
import io.lazuli.storage.service.manage.AccountQueues;
import io.lazuli.storage.service.manage.CloudPartitions;
import io.lazuli.storage.service.manage.StoredAccountData;
import io.lazuli.storage.service.manage.StoredChunks;
import io.lazuli.storage.service.placement.PlacementReader;
import io.lazuli.storage.service.placement.PlacementSamples;
import io.lazuli.storage.service.placement.RemovalCheck;
import io.lazuli.storage.service.routes.PartitionRoutes;
import io.lazuli.storage.service.routes.QueueRoutes;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.keeper.Retirements;
import io.lazuli.storage.store.recovery.RecoveredStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Queues, tables and blobs. Every node can call them, and their partitions live on the storage nodes. */
public final class NodeStorage implements Service {

    private static final Duration ABANDONED_IMPORTS_INTERVAL = Duration.ofHours(1);
    private static final Meter[] METERS = {Meter.STORAGE, Meter.TRANSACTIONS, Meter.INGRESS, Meter.EGRESS};

    @Override
    public Descriptor describe() {
        return Descriptor.named("storage")
                .storing(
                        ofAccount(PartitionKind.ACCOUNT, ItemKind.QUEUE),
                        ofAccount(PartitionKind.QUEUE, ItemKind.QUEUE),
                        ofAccount(PartitionKind.TABLE_DIRECTORY, ItemKind.TABLE),
                        ofAccount(PartitionKind.TABLE_RANGE, ItemKind.TABLE),
                        ofAccount(PartitionKind.CONTAINER_DIRECTORY, ItemKind.CONTAINER),
                        ofAccount(PartitionKind.BLOB_RANGE, ItemKind.CONTAINER))
                .backingUp(ItemKind.QUEUE, ItemKind.TABLE, ItemKind.CONTAINER)
                .metering("blob", METERS).metering("queue", METERS).metering("table", METERS);
    }

    private static RowKind ofAccount(PartitionKind partitions, ItemKind item) {
        return RowKind.backedUp(partitions, "", Lifetime.ACCOUNT, item);
    }

    @Override
    public void check(Config config) {
        PartitionSettings.of(config);
    }

    @Override
    public void start(ServiceContext node) {
        LeaderBoard leaders = node.stores().leaderBoard();
        Chunks chunks = ChunkService.start(node);
        CopySourceSettings copying = CopySourceSettings.of(node.config());
        RemoteSources copySources = new RemoteSources(node.require(OutsideClient.class),
                DevelopmentMode.isOpen(node.config()) ? copying.fromAnywhere() : copying, node.clock());
        node.own(copySources);
        PartitionSettings settings = PartitionSettings.of(node.config());
        Partitions.Services services =
                Partitions.start(node.system(), node.rows(), leaders, chunks.store(), copySources, settings, node.clock());
        services.blobUpkeep().start(chunks.upkeep());
        node.provide(Partitions.Services.class, services);
        node.provide(RemoteSources.class, copySources);

        node.backup(ItemKind.QUEUE, new QueueTransfer(services.queueImport()));
        node.backup(ItemKind.TABLE, new TableTransfer(services.tableImport()));
        ContainerItems containers = new ContainerTransfer(services.containerImport(), services.blobs(),
                node.stores(), chunks.store(), settings, node.blocking(), node.clock());
        node.backup(ItemKind.CONTAINER, containers);
        node.provide(UpgradeArchive.class, new UpgradeBlob(new SystemBlobs<>(services.blobs(), Blocking::await)));
        node.provide(ContainerItems.class, containers);
        node.repeat(new Periodic.OnLeader("abandoned-imports", ABANDONED_IMPORTS_INTERVAL, FormatLevel.BACKUPS,
                () -> List.of(services.tableImport(), services.containerImport())
                        .forEach(imports -> imports.abortAbandoned(node.clock().settledMillis()))));
        node.onAccountPurge(new StoredAccountData(services)::purge);
        // These answers hold the names and the metadata of containers.
        node.onAccountPurge(account -> DirectoryRows.deleteAnswers(node.rows(), DirectoryKind.CONTAINERS.directoryOf(account)));

        String home = node.require(ConfiguredAccounts.class).home().account();
        node.health(storeServes -> storeServes.thenCompose(serves -> serves
                ? Hooks.HealthCheck.probe("queues", services.queues().listQueues(home, "", "", 1, false))
                : CompletableFuture.completedStage(List.of())));
        PlacementReader placement = watchPlacement(node, chunks.placement());
        node.routes(routes -> {
            AccountOperations accounts = node.require(AccountOperations.class);
            new QueueRoutes(new AccountQueues(services.queues(), home), accounts).addTo(routes);
            new PartitionRoutes(new CloudPartitions(services, node.rows(), accounts, leaders, node.clock()),
                    new StoredChunks(chunks.upkeep()),
                    () -> PlacementReader.checked(placement.fresh(), node.require(Hooks.HeardNodes.class))).addTo(routes);
        });
    }

    private static PlacementReader watchPlacement(ServiceContext node, ChunkPlacement chunks) {
        BooleanSupplier usesSlots = () -> node.formatLevel().hasReached(FormatLevel.SLOTS);
        MovedAddresses moved = MovedAddresses.of(node.config());
        RemovalCheck removals = new RemovalCheck(chunks, usesSlots, new Retirements(node.rows()), moved, node.blocking());
        node.provide(Hooks.Retire.class, removals);
        node.provide(Hooks.ChunkHolders.class, removals);
        PlacementReader reader = new PlacementReader(chunks, usesSlots, moved, node.blocking(), node.machineClock());
        node.provide(Hooks.RecentPlacement.class,
                () -> PlacementReader.checked(reader.recent(), node.require(Hooks.HeardNodes.class)));
        node.metrics("placement", samples -> {
            if (node.leadsStore()) {
                reader.fresh().toCompletableFuture().join().ifPresent(placement -> PlacementSamples.add(samples, placement));
            }
        });
        return reader;
    }

    @Override
    public void recover(Salvage salvage) {
        RecoveredStore store = salvage.store();
        Consumer<Repair> report = repair -> report(repair, salvage.findings());
        AccountRepair.run(store, report);
        DirectoryRepair.run(store, DirectoryKind.TABLES, salvage.nowMillis(), report, table -> { });
        DirectoryRepair.run(store, DirectoryKind.CONTAINERS, salvage.nowMillis(), report, container -> container.ranges().forEach(
                range -> MissingChunks.find(store, range, salvage.hasChunk(), (blob, missing) ->
                        salvage.findings().blob(container.account() + "/" + container.entry().name() + "/" + blob, missing))));
    }

    private static void report(Repair repair, Salvage.Findings findings) {
        String where = repair.groups().stream().map(String::valueOf).collect(Collectors.joining(", ", " (group ", ")"));
        findings.item(repair.noun() + " " + repair.account() + "/" + repair.name() + ": " + switch (repair.outcome()) {
            case EMPTY -> "its content is lost; it will be empty";
            case INCOMPLETE -> "a part of its content is lost; the rest will be served";
            case REJOINED -> "was being changed or moved; the newest rows that are left will be served";
            case ADOPTED -> "was found without its name, and gets this one";
            case DAMAGED -> "damaged; some of it may be missing, be older, or be back after its deletion";
        } + (repair.groups().isEmpty() ? "" : where));
        repair.keys().forEach(keys -> findings.detail("keys " + keys));
    }
}
