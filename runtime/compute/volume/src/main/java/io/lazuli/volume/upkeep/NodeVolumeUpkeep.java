package io.lazuli.volume.upkeep;

import com.typesafe.config.Config;
import io.lazuli.api.Resource;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.fabric.volume.VolumeDisposal;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.service.ClusterMembers;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.backup.ContainerItems;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.projects.ProjectData;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.UsageSink;
import io.lazuli.volume.backup.BackupSnapshots;
import io.lazuli.volume.backup.SnapshotClient;
import io.lazuli.volume.backup.VolumeTransfer;
import io.lazuli.volume.snapshot.SnapshotReader;
import io.lazuli.volume.store.PackInventory;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sweeps, verifies, meters and backs up volumes, and tells metrics, troubles and events how they are. */
public final class NodeVolumeUpkeep implements Service {

    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(15);
    private static final Duration METER_INTERVAL = Duration.ofSeconds(10);
    private static final Duration VERIFIER_INTERVAL = Duration.ofSeconds(30);
    /** A command line waits 5 minutes for its checkpoint. */
    private static final Duration MAX_BACKUP_TIMEOUT = Duration.ofMinutes(3);

    @Override
    public Descriptor describe() {
        return Descriptor.named("volume-upkeep").backingUp(ItemKind.VOLUME).metering(VolumeMeter.RESOURCE, Meter.STORAGE);
    }

    @Override
    public void check(Config config) {
        backupTimeout(config);
        failoverBackoffWindow(config);
    }

    private static Duration failoverBackoffWindow(Config config) {
        return Duration.ofMillis(
                new SettingsReader(config).millisIn("lazuli.volumes.failover-backoff-window", 0, TimeUnit.DAYS.toMillis(1)));
    }

    private static Duration backupTimeout(Config config) {
        return Duration.ofMillis(
                new SettingsReader(config).millisIn("lazuli.volumes.backup-timeout", 1_000, MAX_BACKUP_TIMEOUT.toMillis()));
    }

    @Override
    public void start(ServiceContext node) {
        VolumeCatalog catalog = node.require(VolumeCatalog.class);
        PackInventory packs = node.require(PackInventory.class);
        FabricService fabric = node.require(FabricService.class);
        VolumeDisposal disposal = VolumeDisposal.of(catalog, fabric, node.clock());
        node.provide(VolumeDisposal.class, disposal);
        node.provide(ProjectData.class, new Arrivals(disposal, node.blocking()));
        BackupSnapshots snapshots = new BackupSnapshots(catalog, new SnapshotClient(node.system(), node::spawn),
                backupTimeout(node.config()), BackupSnapshots.RETRIES, node.clock());
        node.backup(ItemKind.VOLUME, new VolumeTransfer(
                node.require(ContainerItems.class), catalog, packs, fabric, node.formatLevel(), node.clock(), snapshots));

        VolumeSweeper sweeper =
                new VolumeSweeper(disposal, packs, (store, root) -> new SnapshotReader(store, root).packs(), () -> members(node));
        node.repeat(new Periodic.OnLeader("volume-sweeper", SWEEP_INTERVAL, FormatLevel.VOLUMES, sweeper::run, sweeper::resign));
        node.repeat(new Periodic.OnLeader("volume-verifier", VERIFIER_INTERVAL, FormatLevel.VOLUMES,
                new SnapshotVerifier(catalog, packs, node.clock())::run));
        FailoverWatch failovers = new FailoverWatch(catalog, failoverBackoffWindow(node.config()), node.clock());
        node.repeat(new Periodic.OnEveryNode("volume-failover", FailoverWatch.INTERVAL, () -> failovers.run(
                new ClusterMembers(node.system()).reachable(),
                node.leadsStore() && node.formatLevel().hasReached(FormatLevel.DURABLE_VOLUMES))));
        VolumeMeter meter = new VolumeMeter(node.require(UsageSink.class));
        node.repeat(new Periodic.OnLeader("volume-meter", METER_INTERVAL, FormatLevel.VOLUMES,
                () -> meter.count(catalog.all(), node.machineClock().nanos()), meter::resign));

        node.provide(Hooks.TroubleSource.class, new Hooks.TroubleSource(Hooks.TroubleSource.VOLUMES, () -> CompletableFuture
                .supplyAsync(() -> troubles(node), Thread::startVirtualThread)));
        int maxNames = node.config().getInt("lazuli.metrics.max-names");
        node.metrics("volumes", samples -> {
            if (node.leadsStore()) {
                // Those with troubles come first, so that the limit hides no alert.
                survey(node).sorted(Comparator.comparing(one -> one.troubles().isEmpty())).limit(maxNames)
                        .forEach(one -> one.sample(samples));
            }
        });
    }

    private static List<Trouble> troubles(ServiceContext node) {
        List<VolumeHealth> volumes = survey(node).toList();
        Map<String, String> flapping =
                volumes.isEmpty() ? Map.of() : Blocking.await(node.require(Hooks.FlappingNodes.class).find());
        return volumes.stream().flatMap(one -> one.troubles(flapping).stream()).toList();
    }

    /** Volumes that a person has given up need no attention. */
    private static Stream<VolumeHealth> survey(ServiceContext node) {
        List<Volume> volumes = node.require(VolumeCatalog.class).all();
        Set<String> members = members(node);
        return volumes.stream().filter(volume -> volume.retention().equals(Volume.Retention.KEPT))
                .map(volume -> new VolumeHealth(volume, members, node.clock().epochMillis()));
    }

    private static Set<String> members(ServiceContext node) {
        return new ClusterMembers(node.system()).facts().stream().map(facts -> facts.node().value()).collect(Collectors.toSet());
    }

    /** Does at once what the sweeper would do for a deployment that is new or has moved. */
    private record Arrivals(VolumeDisposal disposal, Executor blocking) implements ProjectData {

        /** A project cannot be removed while it has the name of a deployment, and only a purge frees that name. */
        @Override
        public CompletionStage<?> forget(Resource resource) {
            return CompletableFuture.completedStage(null);
        }

        @Override
        public CompletionStage<?> arrived(Resource resource, boolean moved) {
            return resource.kind() != Resource.Kind.DEPLOYMENT ? CompletableFuture.completedStage(null)
                    : CompletableFuture.runAsync(() -> disposal.follow(resource.name(), moved), blocking);
        }
    }
}
