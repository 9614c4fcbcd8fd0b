package io.lazuli.image.store;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.config.Sizes;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Refuses uploads that are too large or too many, with an {@link ApiException}. Any thread. */
final class UploadLimits {

    /** On one node. Each holds a few chunks in memory. */
    static final int MAX_UPLOADS = 24;
    static final int MAX_UPLOADS_PER_PROJECT = 12;
    static final int MAX_UNDEPLOYED_BLOBS = 4_000;

    private final ImageSettings settings;
    /** One element for each upload under way. Guarded by this. */
    private final List<String> uploadingProjects = new ArrayList<>();

    UploadLimits(ImageSettings settings) {
        this.settings = settings;
    }

    long maxImageBytes() {
        return settings.maxImageBytes();
    }

    synchronized void acquire(String project) {
        if (uploadingProjects.size() >= MAX_UPLOADS
                || Collections.frequency(uploadingProjects, project) >= MAX_UPLOADS_PER_PROJECT) {
            throw ApiException.busy("too many layers are being stored");
        }
        uploadingProjects.add(project);
    }

    synchronized void release(String project) {
        uploadingProjects.remove(project);
    }

    void checkBlob(Blob blob) {
        if (blob.digest() == null || !Digests.isValid(blob.digest()) || blob.sizeBytes() < 0) {
            throw ApiException.invalid("a blob needs its size, and a digest of sha256: and 64 lower-case hexadecimal digits");
        }
        checkSize("the layer " + blob.digest(), blob.sizeBytes());
    }

    void checkSize(String what, long sizeBytes) {
        if (sizeBytes > settings.maxImageBytes()) {
            throw new ApiException(413, "ImageTooLarge", what + " has " + Sizes.format(sizeBytes) + ", but an image may have "
                    + Sizes.format(settings.maxImageBytes()) + "; the cloud's owner can raise lazuli.images.max-size");
        }
    }

    /** What is pending already passes, so that a project at its limit can still deploy that. */
    void checkUndeployed(String project, List<UploadReceipts.Receipt> receipts, List<Blob> further) {
        Set<Blob> pending = receipts.stream().filter(UploadReceipts.Receipt::pending).map(UploadReceipts.Receipt::blob)
                .collect(Collectors.toCollection(HashSet::new));
        if (pending.addAll(further) && (pending.size() > MAX_UNDEPLOYED_BLOBS
                || DeploymentImages.sizeBytes(pending.stream()) > settings.maxUndeployedBytes())) {
            throw new ApiException(409, "TooManyUndeployedImages", "project '" + project + "' may have "
                    + Sizes.format(settings.maxUndeployedBytes()) + " in " + MAX_UNDEPLOYED_BLOBS + " layers that are not yet"
                    + " deployed; deploy them, wait until they expire, or have lazuli.images.max-undeployed raised");
        }
    }
}
