package io.lazuli.image.store;

import static io.lazuli.storage.model.StorageErrorCode.CONTAINER_NOT_FOUND;

import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.storage.partition.blob.SystemBlobs;
import io.lazuli.storage.partition.format.Ticks;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Who has shown lately that they have which blob. Each receipt is an empty blob {@code receipts/SCOPE/SENDER/DIGEST}, so senders
 * never contend for a row. It holds until the collector deletes it. Methods block.
 */
record UploadReceipts(SystemBlobs<RuntimeException> blobs) {

    private static final String PREFIX = "receipts/";
    private static final String SIZE_BYTES = "sizeBytes";
    private static final String PENDING = "pending";

    /** @param scope a project, or a word that no project can have as its name */
    record Holder(String scope, String principal) {

        static Holder of(ImageStore.Sender sender) {
            return new Holder(sender.project(), sender.caller().principal());
        }

        private String prefix() {
            return PREFIX + scope + partOf(principal);
        }
    }

    /** @param pending until the blob is deployed. Such a receipt keeps it, and counts towards the project's limit */
    record Receipt(String name, String etag, Blob blob, boolean pending, long atMillis) {}

    void write(Holder holder, Blob blob) {
        write(holder.prefix() + blob.digest(), blob, true);
    }

    /** Writes a receipt that keeps no blob. */
    void writeClaim(Holder holder, Blob blob) {
        write(holder.prefix() + blob.digest(), blob, false);
    }

    void noteDeployed(Receipt listed) {
        write(listed.name(), listed.blob(), false);
    }

    private void write(String name, Blob blob, boolean pending) {
        Map<String, String> metadata = Map.of(SIZE_BYTES, Long.toString(blob.sizeBytes()), PENDING, Boolean.toString(pending));
        BlobCalls.run(() -> blobs.put(ImageBlobs.CONTAINER, name, new NewContent.Inline(new byte[0]),
                metadata, BlobConditions.NONE));
    }

    List<Receipt> of(Holder holder) {
        return list(holder.prefix());
    }

    List<Receipt> ofProject(String project) {
        return list(PREFIX + project + "/");
    }

    /** In all projects. */
    List<Receipt> ofPrincipal(String principal) {
        String part = partOf(principal);
        return all().stream().filter(receipt -> receipt.name().contains(part)).toList();
    }

    List<Receipt> all() {
        return list(PREFIX);
    }

    /** Does nothing if it has been renewed since. */
    void delete(Receipt listed) {
        BlobCalls.run(() -> blobs.delete(ImageBlobs.CONTAINER, listed.name(), SystemBlobs.ifMatch(listed.etag())));
    }

    private List<Receipt> list(String prefix) {
        return BlobCalls.get(
                () -> blobs.list(ImageBlobs.CONTAINER, prefix, null, null, UploadReceipts::receipt, CONTAINER_NOT_FOUND));
    }

    private static String partOf(String principal) {
        return "/" + Digests.hex(Digests.of(principal.getBytes(StandardCharsets.UTF_8))) + "/";
    }

    private static Receipt receipt(BlobState state) {
        String digest = state.name().substring(state.name().lastIndexOf('/') + 1);
        return new Receipt(state.name(), state.etag(), new Blob(digest, Long.parseLong(state.metadata().get(SIZE_BYTES))),
                Boolean.parseBoolean(state.metadata().get(PENDING)), Ticks.toEpochMillis(state.modifiedTicks()));
    }
}
