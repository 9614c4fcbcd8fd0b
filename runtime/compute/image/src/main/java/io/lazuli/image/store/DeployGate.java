package io.lazuli.image.store;

import io.lazuli.api.ApiException;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.ImageAccess;
import io.lazuli.fabric.api.Requester;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.ImageException;
import io.lazuli.spec.role.ImageOptions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks every blob at each deploy, because a manifest can also be sent as a plain blob, which nobody examines. */
record DeployGate(ImageBlobs blobs, UploadReceipts receipts, ImageReferences references, UploadLimits limits,
        ImageQuota quota) implements ImageAccess {

    private static final Logger LOG = LoggerFactory.getLogger(DeployGate.class);

    @Override
    public CompletionStage<Void> admit(Requester requester, List<ImageOptions> images) {
        return unlessEmpty(images, () -> {
            BlobRights rights = new BlobRights(ImageStore.Sender.of(requester), receipts, references);
            Set<Blob> kept = new HashSet<>();
            try {
                for (ImageOptions image : images) {
                    if (!StoreErrors.explained(
                            () -> image.manifests().values().stream().allMatch(manifest -> keep(manifest, rights, kept)))) {
                        throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "the image "
                                + ImageException.quote(image.reference()) + " is not stored; 'lazuli deploy' sends or pulls it");
                    }
                }
            } catch (ApiException e) {
                throw new FabricException(
                        e.status() == 413 ? FabricErrorCode.PACKAGE_TOO_LARGE : FabricErrorCode.UNAVAILABLE, e.getMessage(), e);
            }
        });
    }

    private boolean keep(String manifest, BlobRights rights, Set<Blob> kept) {
        List<Blob> needed = rights.include(manifest) ? references.ofManifest(manifest) : List.of();
        limits.checkSize("the image", DeploymentImages.sizeBytes(needed.stream().skip(1)));
        return !needed.isEmpty()
                && needed.stream().filter(kept::add).allMatch(blob -> rights.include(blob.digest()) && blobs.keep(blob));
    }

    /** The receipts stay as proofs, so a version that fails can be deployed again without an upload. */
    @Override
    public CompletionStage<Void> noteDeployed(Requester requester, List<ImageOptions> images) {
        return unlessEmpty(images, () -> {
            Set<Blob> deployed = images.stream().flatMap(image -> image.manifests().values().stream())
                    .flatMap(manifest -> references.ofManifest(manifest).stream()).collect(Collectors.toSet());
            // An operator of the cloud need not name the project for which its pull has counted.
            List<UploadReceipts.Receipt> own = requester.admittedIn().isEmpty()
                    ? receipts.ofPrincipal(requester.caller().principal())
                    : receipts.of(UploadReceipts.Holder.of(ImageStore.Sender.of(requester)));
            own.stream().filter(receipt -> receipt.pending() && deployed.contains(receipt.blob()))
                    .forEach(receipts::noteDeployed);
        }).exceptionally(failure -> {
            LOG.info("deployed layers count as undeployed until their upload expires: {}", FabricAsking.rootMessage(failure));
            return null;
        });
    }

    @Override
    public CompletionStage<Claim> claim(String project, List<ImageOptions> images) {
        return images.isEmpty() ? CompletableFuture.completedStage(Claim.NONE)
                : claim(project, () -> images.stream().flatMap(image -> image.manifests().values().stream()));
    }

    @Override
    public CompletionStage<Claim> claimForMove(String project, String deployment) {
        return claim(project, () -> references.ofDeployments((resource, owner) -> resource.name().equals(deployment)).stream()
                .flatMap(found -> found.images().stream()).flatMap(used -> used.image().manifests().values().stream()));
    }

    private CompletionStage<Claim> claim(String project, Supplier<Stream<String>> manifests) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return StoreErrors.explained(() -> quota.claim(project, manifests));
            } catch (ApiException e) {
                throw new FabricException(
                        e.status() == 409 ? FabricErrorCode.QUOTA_EXCEEDED : FabricErrorCode.UNAVAILABLE, e.getMessage(), e);
            }
        }, Thread::startVirtualThread);
    }

    private static CompletionStage<Void> unlessEmpty(List<ImageOptions> images, Runnable work) {
        return images.isEmpty() ? CompletableFuture.completedStage(null)
                : CompletableFuture.runAsync(work, Thread::startVirtualThread);
    }
}
