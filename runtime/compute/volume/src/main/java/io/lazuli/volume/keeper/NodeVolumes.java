package io.lazuli.volume.keeper;

import com.typesafe.config.Config;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.identity.LivingDeployments;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.volume.snapshot.ProjectPermits;
import io.lazuli.volume.store.VolumeCounting;
import io.lazuli.volume.store.VolumePacks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

/** The volumes of a compute node. It has no thread and no directory until an instance needs one. */
public final class NodeVolumes implements Service {

    private static final Duration SURVEY_RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final long SURVEY_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int MAX_PERIODIC_SNAPSHOTS = 4;
    /** Up to so many, a project that has none under way need not wait for those of others. */
    private static final int PERIODIC_SNAPSHOTS_CEILING = 16;
    private static final String WARNING = "unknown volumes";
    /** A node that joins again in the same process has lost no write to its disks. */
    private static final String PROCESS = UUID.randomUUID().toString();

    private long nextSurveyNanos;

    @Override
    public Descriptor describe() {
        return Descriptor.named("volumes").onlyOn(MemberFacts.COMPUTE);
    }

    @Override
    public void check(Config config) {
        snapshotInterval(config);
    }

    private static Duration snapshotInterval(Config config) {
        return Duration.ofMillis(
                new SettingsReader(config).millisIn("lazuli.volumes.snapshot-interval", 100, TimeUnit.DAYS.toMillis(1)));
    }

    @Override
    public void start(ServiceContext node) {
        VolumeCatalog catalog = node.require(VolumeCatalog.class);
        VolumeKeepers keepers = node.own(new VolumeKeepers(new KeeperContext(node.place().id().value(),
                node.place().directory().toAbsolutePath().resolve("volumes"), catalog, countedPacks(node),
                spec -> isLiving(node, spec),
                name -> Blocking.await(node.require(FabricService.class).declaredVolumes(name)).layout(),
                node.clock(), VolumeCounting::newId, snapshotInterval(node.config()),
                new ProjectPermits(MAX_PERIODIC_SNAPSHOTS, PERIODIC_SNAPSHOTS_CEILING), node.formatLevel(),
                new DirectoryLocks(), new NodeLife(PROCESS, () -> outlivesOneNode(node), new AtomicBoolean())), node.system()));
        node.own(catalog.subscribe(keepers::wake)::run);
        node.provide(InstanceVolumes.class, keepers);
        node.spawn(SnapshotEndpoint.create(keepers::storeChanges), SnapshotEndpoint.NAME);
        nextSurveyNanos = node.clock().nanos();
        node.repeat(new Periodic.OnEveryNode("volume-survey", SURVEY_RETRY_INTERVAL, () -> survey(node, keepers)));
    }

    private static boolean outlivesOneNode(ServiceContext node) {
        return node.storeVoters().filter(voters -> voters.nodes().size() > voters.majority()).isPresent();
    }

    private static VolumePacks countedPacks(ServiceContext node) {
        VolumePacks packs = node.require(VolumePacks.class);
        LongAdder bytes = new LongAdder();
        node.metrics("volume-uploads", samples -> samples.counter("lazuli.volume.uploaded.bytes",
                "What this node's snapshots have stored, before replication", bytes.doubleValue()));
        return (id, tag) -> new CountedPacks(packs.of(id, tag), bytes);
    }

    /** Below the format level the catalog looks empty, so nothing may be created in it. */
    private static boolean isLiving(ServiceContext node, InstanceSpec spec) {
        var wanted = new LivingDeployments.Deployment(spec.tenancy().project(), spec.deploymentCreatedAtMillis());
        return node.formatLevel().hasReached(FormatLevel.VOLUMES) && Optional.of(wanted).equals(
                Blocking.await(node.require(LivingDeployments.class).find(spec.key().deployment())));
    }

    private void survey(ServiceContext node, VolumeKeepers keepers) {
        if (!node.formatLevel().hasReached(FormatLevel.VOLUMES) || node.clock().nanos() - nextSurveyNanos < 0) {
            return;
        }
        try {
            List<Path> unknown = keepers.survey();
            nextSurveyNanos = node.clock().nanos() + SURVEY_INTERVAL_NANOS;
            if (unknown.isEmpty()) {
                node.warnings().clear(WARNING);
            } else {
                node.warnings().raise(WARNING, "the cloud does not know the volume in " + unknown.getFirst()
                        + (unknown.size() > 1 ? " and " + (unknown.size() - 1) + " more" : "")
                        + "; its marker.json has its name. Bring its data back with 'lazuli volume put', or delete it");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
