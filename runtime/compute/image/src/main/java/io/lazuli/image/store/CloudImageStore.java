package io.lazuli.image.store;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.packing.image.Architectures;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageManifest;
import io.lazuli.service.ClusterMembers;
import io.lazuli.spec.agent.ImageSupport;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Applies the rights and limits of senders to the stored blobs. */
record CloudImageStore(ImageBlobs blobs, UploadReceipts receipts, ImageReferences references, UploadLimits limits,
        FormatLevel level, ClusterMembers members, ImageQuota quota) implements ImageStore {

    private static final Duration LEVEL_POLL = Duration.ofMillis(100);
    private static final int MAX_LEVEL_POLLS = 100;

    /** Without a compute node, this node's own is the best guess. */
    @Override
    public Set<String> architectures() {
        Set<String> found = members.processorsOfComputeNodes().map(Architectures::ofJvm).collect(Collectors.toSet());
        return found.isEmpty() ? Set.of(ImageSupport.UNTRIED.architecture()) : found;
    }

    @Override
    public long maxImageBytes() {
        return limits.maxImageBytes();
    }

    @Override
    public List<Blob> missing(Sender sender, List<Blob> wanted) {
        return StoreErrors.explained(() -> {
            admit(sender, wanted);
            BlobRights rights = new BlobRights(sender, receipts, references);
            List<Blob> missing = new ArrayList<>();
            for (Blob blob : new LinkedHashSet<>(wanted)) {
                if (rights.include(blob.digest()) && blobs.keepIfSound(blob)) {
                    receipts.write(UploadReceipts.Holder.of(sender), blob);
                } else {
                    missing.add(blob);
                }
            }
            if (!missing.isEmpty()) {
                quota.checkUpload(sender, wanted);
            }
            return missing;
        });
    }

    @Override
    public void put(Sender sender, Blob blob, InputStream bytes) throws IOException {
        limits.acquire(sender.project());
        try {
            StoreErrors.explained(() -> {
                admit(sender, List.of(blob));
                quota.checkUpload(sender, List.of(blob));
                return write(sender, blob, bytes);
            });
        } finally {
            limits.release(sender.project());
        }
    }

    private Blob write(Sender sender, Blob blob, InputStream bytes) throws IOException {
        blobs.write(blob, bytes);
        receipts.write(UploadReceipts.Holder.of(sender), blob);
        return blob;
    }

    @Override
    public Blob putManifest(Sender sender, byte[] bytes) {
        Blob blob = Digests.blobOf(bytes);
        return StoreErrors.explained(() -> {
            try {
                admit(sender, List.of(blob));
                check(sender, ImageManifest.parse(bytes));
                return write(sender, blob, new ByteArrayInputStream(bytes));
            } catch (ImageException e) {
                throw e.isTooLarge() ? new ApiException(413, "ImageTooLarge", e.getMessage())
                        : new ApiException(400, "InvalidImage", e.getMessage());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private void check(Sender sender, ImageManifest manifest) throws ImageException {
        limits.checkSize("the image", manifest.sizeBytes());
        BlobRights rights = new BlobRights(sender, receipts, references);
        for (Blob blob : manifest.blobs()) {
            if (!rights.include(blob.digest()) || !blobs.has(blob)) {
                throw notSent(blob);
            }
        }
        manifest.image(blobs.document(manifest.config().digest()).orElseThrow(() -> notSent(manifest.config())));
    }

    private static ApiException notSent(Blob blob) {
        return new ApiException(400, "ImageBlobMissing",
                "no blob " + blob.digest() + " of " + blob.sizeBytes() + " bytes is stored; send it first");
    }

    @Override
    public Optional<byte[]> read(Sender sender, String digest) {
        return StoreErrors.explained(() -> Optional.of(digest).filter(Digests::isValid)
                .filter(new BlobRights(sender, receipts, references)::include).flatMap(blobs::find).filter(blobs::isSound)
                .flatMap(stored -> blobs.document(digest)));
    }

    private void admit(Sender sender, List<Blob> wanted) {
        wanted.forEach(limits::checkBlob);
        awaitLevel();
        limits.checkUndeployed(sender.project(), receipts.ofProject(sender.project()), wanted);
    }

    /** A cloud that has just been started or upgraded is about to reach the level. */
    private void awaitLevel() {
        for (int polls = 0; !level.hasReached(FormatLevel.IMAGES); polls++) {
            if (polls == MAX_LEVEL_POLLS || !members.allUnderstand(FormatLevel.IMAGES)) {
                throw ApiException.nodesTooOld("images", FormatLevel.IMAGES);
            }
            Blocking.sleep(LEVEL_POLL);
        }
    }
}
