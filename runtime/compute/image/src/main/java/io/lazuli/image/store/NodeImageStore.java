package io.lazuli.image.store;

import com.typesafe.config.Config;
import io.lazuli.api.Resource;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.ImageAccess;
import io.lazuli.fabric.backup.FabricRows;
import io.lazuli.fabric.backup.ImageContents;
import io.lazuli.host.image.ImageSource;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.ClusterMembers;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.projects.ProjectData;
import io.lazuli.service.projects.StorageGauge;
import io.lazuli.service.projects.StorageKind;
import io.lazuli.service.projects.StorageQuotas;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.UsageSink;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.partition.blob.SystemBlobs;
import io.lazuli.storage.partition.blob.service.LostBlobSearch;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Stores, collects and meters the blobs of images. It starts before the fabric, whose deploys and backups ask it. */
public final class NodeImageStore implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("image-store").metering(ImageMeter.RESOURCE, Meter.STORAGE);
    }

    @Override
    public void check(Config config) {
        ImageSettings.of(config);
    }

    @Override
    public void start(ServiceContext node) {
        ImageSettings settings = ImageSettings.of(node.config());
        SystemBlobs<RuntimeException> system =
                new SystemBlobs<>(node.require(Partitions.Services.class).blobs(), Blocking::await);
        LostBlobSearch losses = node.require(LostBlobSearch.class);
        ImageBlobs blobs = new ImageBlobs(system, name -> losses.isGone(SystemBlobs.ACCOUNT, ImageBlobs.CONTAINER, name));
        UploadReceipts receipts = new UploadReceipts(system);
        ImageReferences references = new ImageReferences(blobs, new FabricRows(node.rows()),
                () -> node.require(PackageSource.class), () -> node.require(FabricService.class));
        UploadLimits limits = new UploadLimits(settings);
        ImageQuota quota = new ImageQuota(
                project -> node.require(StorageQuotas.Source.class).of(project), receipts, references, node.clock());
        ImageStore store = new CloudImageStore(
                blobs, receipts, references, limits, node.formatLevel(), new ClusterMembers(node.system()), quota);

        node.provide(ImageStore.class, store);
        node.provide(ImageSource.class, new StoredImageSource(blobs));
        node.provide(ImageAccess.class, new DeployGate(blobs, receipts, references, limits, quota));
        node.provide(StorageGauge.class, new StorageGauge(StorageKind.IMAGE_BYTES, quota::usedBytes));
        node.provide(ImageContents.class, new ImageBackup(blobs, receipts, references, node.formatLevel()));
        node.provide(ProjectData.class, resource -> resource.kind() != Resource.Kind.PROJECT
                ? CompletableFuture.completedStage(null)
                : CompletableFuture.runAsync(
                        () -> receipts.ofProject(resource.name()).forEach(receipts::delete), node.blocking()));
        node.routes(new ImageRoutes(store, new ImageListing(blobs, references)::visibleIn, node.formatLevel())::addTo);

        long roundMillis = settings.unusedGraceMillis() / UnusedBlobs.ROUNDS_OF_GRACE;
        ImageCollector collector = new ImageCollector(blobs, receipts, references, node.warnings(), settings.uploadGraceMillis());
        node.repeat(new Periodic.OnLeader("image-collector", Duration.ofMillis(roundMillis), FormatLevel.IMAGES,
                () -> collector.run(node.clock().epochMillis()), collector::resign));
        node.metrics("images", collector::sample);
        meter(node, references, Duration.ofMillis(Math.min(roundMillis, ImageMeter.MAX_INTERVAL_MILLIS)));
    }

    private static void meter(ServiceContext node, ImageReferences references, Duration interval) {
        ImageMeter meter = new ImageMeter();
        Runnable count = () -> meter.count(references.ofDeployments((deployment, project) -> true), node.machineClock().nanos(),
                node.require(UsageSink.class));
        node.repeat(new Periodic.OnLeader("image-meter", interval, FormatLevel.IMAGES, count, meter::resign));
    }
}
