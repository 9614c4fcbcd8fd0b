package io.lazuli.image.store;

import io.lazuli.api.ApiException;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.ImageAccess.Claim;
import io.lazuli.packing.image.Blob;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.config.Sizes;
import io.lazuli.service.projects.StorageKind;
import io.lazuli.service.projects.StorageQuotas;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the distinct blobs of a project's deployments within its quota. Blobs that the project has already always pass. Methods
 * block, and a refusal is an {@link ApiException}.
 *
 * <p>A request writes its claim, reads the claims of others, and then reads the deployments. It releases the claim only after its
 * deployment has the images. So of two requests at the same time, at least one counts the other.
 */
record ImageQuota(StorageQuotas.Source quotas, UploadReceipts receipts, ImageReferences references, Clock clock) {

    /** The claim of a node that has died counts for so long. */
    private static final Duration CLAIM_LIFETIME = Duration.ofMinutes(5);
    /** Claims are receipts of manifests. Their scope is this and the project. */
    private static final String CLAIM_SCOPE = "_claims.";
    private static final Logger LOG = LoggerFactory.getLogger(ImageQuota.class);

    /** Spares the sender an upload that no deploy could use. It does not replace {@link #claim}. */
    void checkUpload(ImageStore.Sender sender, List<Blob> wanted) {
        long limitBytes = sender.withinQuota() ? limitBytes(sender.project()) : 0;
        if (limitBytes != 0) {
            check(sender.project(), limitBytes, deployed(sender.project()), wanted, List.of());
        }
    }

    /** @param manifests the digests of those that a request brings into the project. It is asked only if there is a quota */
    Claim claim(String project, Supplier<Stream<String>> manifests) {
        long limitBytes = limitBytes(project);
        if (limitBytes == 0) {
            return Claim.NONE;
        }
        List<List<Blob>> images = manifests.get().distinct().map(references::ofManifest).filter(own -> !own.isEmpty()).toList();
        List<Blob> wanted = images.stream().flatMap(List::stream).toList();
        Set<Blob> before = deployed(project);
        if (before.containsAll(wanted)) {
            // It writes nothing, so this works with full disks too.
            return Claim.NONE;
        }
        check(project, limitBytes, before, wanted, List.of());
        UploadReceipts.Holder holder = new UploadReceipts.Holder(CLAIM_SCOPE + project, UUID.randomUUID().toString());
        try {
            images.forEach(blobs -> receipts.writeClaim(holder, blobs.getFirst()));
            List<Blob> claimed = claimed(project);
            check(project, limitBytes, deployed(project), wanted, claimed);
        } catch (RuntimeException e) {
            release(holder);
            throw e;
        }
        return () -> CompletableFuture.runAsync(() -> release(holder), Thread::startVirtualThread);
    }

    /** By project. */
    Map<String, Long> usedBytes(Set<String> projects) {
        return references.ofDeployments((deployment, project) -> projects.contains(project)).stream()
                .collect(Collectors.groupingBy(DeploymentImages::project, Collectors.flatMapping(DeploymentImages::blobs,
                        Collectors.collectingAndThen(Collectors.toSet(), blobs -> DeploymentImages.sizeBytes(blobs.stream())))));
    }

    /** If only the claims are in the way, it answers "busy", because their requests may fail or be refused as well. */
    static void check(String project, long limitBytes, Set<Blob> deployed, Collection<Blob> wanted, Collection<Blob> claimed) {
        if (deployed.containsAll(wanted)) {
            return;
        }
        long usedBytes = DeploymentImages.sizeBytes(deployed.stream());
        long newBytes = bytesBeyond(deployed, wanted.stream());
        if (usedBytes + newBytes > limitBytes) {
            throw new ApiException(409, "QuotaExceeded", StorageKind.IMAGE_BYTES.refusal(project, usedBytes, limitBytes,
                    "the new layers need " + Sizes.format(newBytes) + " more. Make the image smaller, remove a deployment that "
                            + "'lazuli image list' names"));
        }
        if (usedBytes + bytesBeyond(deployed, Stream.concat(wanted.stream(), claimed.stream())) > limitBytes) {
            throw ApiException.busy("other deploys are about to fill the quota of images of project '" + project + "'");
        }
    }

    private static long bytesBeyond(Set<Blob> deployed, Stream<Blob> blobs) {
        return DeploymentImages.sizeBytes(blobs.filter(blob -> !deployed.contains(blob)));
    }

    private long limitBytes(String project) {
        return Blocking.await(quotas.of(project)).limit(StorageKind.IMAGE_BYTES);
    }

    private Set<Blob> deployed(String project) {
        return references.ofDeployments((deployment, owner) -> owner.equals(project)).stream().flatMap(DeploymentImages::blobs)
                .collect(Collectors.toSet());
    }

    private List<Blob> claimed(String project) {
        return receipts.ofProject(CLAIM_SCOPE + project).stream()
                .filter(claim -> Math.abs(clock.epochMillis() - claim.atMillis()) < CLAIM_LIFETIME.toMillis())
                .flatMap(claim -> references.ofManifest(claim.blob().digest()).stream()).toList();
    }

    private void release(UploadReceipts.Holder holder) {
        try {
            receipts.of(holder).forEach(receipts::delete);
        } catch (RuntimeException e) {
            LOG.info("a claim on a quota of images counts until it expires: {}", FabricAsking.rootMessage(e));
        }
    }
}
