package io.lazuli.image.store;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.api.backup.TransferLimits;
import io.lazuli.fabric.SavedDeployments;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.SavedDeployment;
import io.lazuli.fabric.backup.ImageContents;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.packages.ImageMark;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ImageException;
import io.lazuli.storage.model.StorageException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A content is a line with the {@link ImageMark} and the digest, and then the blob. Blobs never change, so they are read from the
 * running cloud. A restore has receipts as a sender has, and may use only the blobs that it has brought itself.
 */
record ImageBackup(ImageBlobs blobs, UploadReceipts receipts, ImageReferences references, FormatLevel level)
        implements ImageContents {

    private static final int HEADER_BYTES = header(Digests.of(new byte[0])).length;
    private static final String RECEIPT_SCOPE = "_restores";

    @Override
    public boolean areNeededBy(DeploymentState state) {
        return SavedDeployments.of(state).filter(saved -> !ImageReferences.ofRoles(state.latest().roles()).isEmpty()
                || (blobs.wereEverStored() && saved.versions().stream().anyMatch(this::mayHaveImages))).isPresent();
    }

    /** An unreadable package fails its own item later. Here it would fail the list of all. */
    private boolean mayHaveImages(HistoryEntry version) {
        List<String> problems = new ArrayList<>();
        return !ImageReferences.attempt(() -> references.ofPackage(version.packageDigest()), "the package", problems).isEmpty()
                || !problems.isEmpty();
    }

    @Override
    public Optional<Page<Entry>> entries(SavedDeployment saved, String cursor) {
        return whole(saved.current(), blobs::has).map(current -> {
            Set<Blob> all = new HashSet<>(current);
            for (HistoryEntry version : saved.versions()) {
                whole(version, blob -> all.contains(blob) || (blobs.has(blob) && !blobs.hasLostBytes(blob)))
                        .ifPresent(all::addAll);
            }
            List<Blob> page = all.stream().filter(blob -> blob.digest().compareTo(cursor) > 0)
                    .sorted(Comparator.comparing(Blob::digest)).limit(TransferLimits.MAX_BATCH_ENTRIES).toList();
            return new Page<>(page.stream().map(ImageBackup::entry).toList(),
                    page.size() < TransferLimits.MAX_BATCH_ENTRIES ? "" : page.getLast().digest());
        });
    }

    /** The blobs of the version's images, if all are present. */
    private Optional<List<Blob>> whole(HistoryEntry version, Predicate<Blob> isPresent) {
        List<List<Blob>> platforms = references.ofPackage(version.packageDigest()).stream()
                .flatMap(image -> image.manifests().values().stream()).map(references::ofManifest).toList();
        return Optional.of(platforms.stream().flatMap(List::stream).distinct().toList())
                .filter(all -> !platforms.contains(List.of()) && all.stream().allMatch(isPresent));
    }

    private static Entry entry(Blob blob) {
        return new Entry(KEY_PREFIX + blob.digest(),
                TransferJson.object().put("type", TYPE).put("digest", blob.digest()).put("content", 0), List.of(content(blob)));
    }

    private static Content content(Blob blob) {
        return new Content(ID_PREFIX + Digests.hex(blob.digest()), HEADER_BYTES + blob.sizeBytes());
    }

    private static byte[] header(String digest) {
        return (ImageMark.TEXT + digest + "\n").getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public byte[] read(Content content, long offset) {
        String digest = checked(Digests.PREFIX + content.id().substring(ID_PREFIX.length()));
        if (offset < HEADER_BYTES) {
            return Arrays.copyOfRange(header(digest), (int) offset, HEADER_BYTES);
        }
        long inBlob = offset - HEADER_BYTES;
        try {
            // A read ends with its chunk, so that the next one does not fetch that again.
            return blobs.read(digest, inBlob, TransferLimits.MAX_READ_BYTES - inBlob % TransferLimits.MAX_READ_BYTES)
                    .orElseThrow(() -> new BackupException(Reason.GONE, "the blob " + digest + " has been collected meanwhile"));
        } catch (StorageException e) {
            if (blobs.hasLostBytes(new Blob(digest, content.lengthBytes() - HEADER_BYTES))) {
                throw new BackupException(Reason.FAILED, "the layer " + digest + " is damaged; deploy its image again", e);
            }
            throw e;
        }
    }

    @Override
    public Content upload(String handle, long lengthBytes, InputStream bytes) {
        if (!level.hasReached(FormatLevel.IMAGES)) {
            throw new BackupException(Reason.BUSY, "not all nodes support images; finish the upgrade first");
        }
        try {
            String header = new String(bytes.readNBytes(HEADER_BYTES), StandardCharsets.US_ASCII);
            Blob blob = new Blob(checked(header.substring(ImageMark.TEXT.length()).strip()), lengthBytes - HEADER_BYTES);
            blobs.write(blob, bytes);
            receipts.write(holder(handle), blob);
            return content(blob);
        } catch (Digests.MismatchException e) {
            throw new BackupException(Reason.FAILED, "in the backup, " + e.getMessage(), e);
        } catch (IOException e) {
            throw new BackupException(Reason.BUSY, "an image cannot be transferred now: " + e.getMessage(), e);
        }
    }

    private static String checked(String digest) {
        if (!Digests.isValid(digest)) {
            throw new BackupException(Reason.FAILED, ImageException.quote(digest) + " is not the digest of an image's blob");
        }
        return digest;
    }

    @Override
    public SavedDeployment restorable(String handle, SavedDeployment saved) {
        Set<Blob> brought = receipts.of(holder(handle)).stream().map(UploadReceipts.Receipt::blob).filter(blobs::keep)
                .collect(Collectors.toSet());
        List<HistoryEntry> versions =
                saved.versions().stream().filter(version -> whole(version, brought::contains).isPresent()).toList();
        if (!versions.contains(saved.current())) {
            throw new BackupException(Reason.FAILED, "the backup lacks a part of the deployment's image, or its restore has"
                    + " taken longer than lazuli.images.upload-grace");
        }
        return new SavedDeployment(saved.createdAtMillis(), versions, saved.missingSettings(), saved.databases(),
                saved.buildOptions(), saved.maintenance(), saved.addedJobs());
    }

    @Override
    public void release(String handle) {
        receipts.of(holder(handle)).forEach(receipts::delete);
    }

    private static UploadReceipts.Holder holder(String handle) {
        return new UploadReceipts.Holder(RECEIPT_SCOPE, handle);
    }
}
