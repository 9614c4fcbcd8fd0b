package io.lazuli.systemtest.sync;

import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import com.azure.storage.blob.BlobClient;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.blob.models.BlobDownloadContentResponse;
import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobListDetails;
import com.azure.storage.blob.models.BlobRequestConditions;
import com.azure.storage.blob.models.BlobStorageException;
import com.azure.storage.blob.models.ListBlobsOptions;
import com.azure.storage.blob.options.BlockBlobSimpleUploadOptions;
import com.azure.storage.blob.sas.BlobContainerSasPermission;
import com.azure.storage.blob.sas.BlobServiceSasSignatureValues;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import io.lazuli.systemtest.sync.ContentLedger.Stored;
import io.lazuli.testing.Cloud;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** The container of a fault run, as Azure's SDK sees and changes it. */
final class SharedContainer {

    private static final String NAME = "synced";
    private static final String AUTHOR = "sdk";
    /** The answer to a second try would hide what the first has done. */
    private static final RequestRetryOptions ONE_TRY =
            new RequestRetryOptions(RetryPolicyType.FIXED, 1, Duration.ofSeconds(30), null, null, null);
    private static final Set<Integer> WITHOUT_EFFECT = Set.of(404, 409, 412);

    private final Cloud cloud;
    private final ContentLedger ledger;
    private final Map<String, String> hashByEtag = new HashMap<>();
    private BlobContainerClient writer;
    private BlobContainerClient reader;

    SharedContainer(Cloud cloud, ContentLedger ledger) {
        this.cloud = cloud;
        this.ledger = ledger;
        use(cloud.nodeIds().getFirst());
        reader.createIfNotExists();
    }

    void use(String node) {
        BlobContainerClientBuilder builder =
                new BlobContainerClientBuilder().connectionString(cloud.connectionString(node)).containerName(NAME);
        reader = builder.buildClient();
        writer = builder.retryOptions(ONE_TRY).buildClient();
    }

    String link(String node) {
        return cloud.blobEndpoint(node) + "/" + Cloud.ACCOUNT + "/" + NAME + "?"
                + reader.generateSas(new BlobServiceSasSignatureValues(
                        OffsetDateTime.now(ZoneOffset.UTC).plusDays(1), BlobContainerSasPermission.parse("racwdl")));
    }

    /**
     * Writes or deletes a blob on the condition that it is still as it was read. The old metadata stay, as with many programs.
     *
     * @param change is empty for a delete
     */
    void change(String step, String path, Optional<UnaryOperator<byte[]>> change) {
        BlobClient blob = writer.getBlobClient(path);
        Optional<BlobDownloadContentResponse> old;
        try {
            old = blob.exists() ? Optional.of(blob.downloadContentWithResponse(null, null, null, Context.NONE))
                    : Optional.empty();
        } catch (RuntimeException e) {
            ledger.note(step + " sdk cannot read " + path + ": " + e);
            return;
        }
        byte[] before = old.map(read -> read.getValue().toBytes()).orElse(new byte[0]);
        // An empty blob is a copy under way.
        if (old.isPresent() ? before.length == 0 : change.isEmpty()) {
            return;
        }
        Optional<byte[]> content = change.map(how -> how.apply(before));
        String what = ledger.note(step + " sdk " + (content.isPresent() ? "writes " : "deletes ") + path);
        try {
            send(blob, old, content);
            content.ifPresent(bytes -> ledger.written(AUTHOR, ContentLedger.hash(bytes), what));
        } catch (RuntimeException e) {
            ledger.note(step + " fails: " + e.toString().lines().findFirst().orElse(""));
            if (e instanceof BlobStorageException refusal && WITHOUT_EFFECT.contains(refusal.getStatusCode())) {
                return;
            }
            content.ifPresent(bytes -> ledger.perhapsWritten(AUTHOR, ContentLedger.hash(bytes), what));
        }
        if (old.isPresent()) {
            ledger.destroyed(AUTHOR, ContentLedger.hash(before), what);
        }
    }

    private static void send(BlobClient blob, Optional<BlobDownloadContentResponse> old, Optional<byte[]> content) {
        BlobRequestConditions asRead = old
                .map(read -> new BlobRequestConditions().setIfMatch(read.getDeserializedHeaders().getETag()))
                .orElseGet(() -> new BlobRequestConditions().setIfNoneMatch("*"));
        if (content.isEmpty()) {
            blob.deleteWithResponse(null, asRead, null, Context.NONE);
        } else {
            blob.getBlockBlobClient().uploadWithResponse(new BlockBlobSimpleUploadOptions(BinaryData.fromBytes(content.get()))
                    .setMetadata(old.map(read -> read.getDeserializedHeaders().getMetadata()).orElse(Map.of()))
                    .setRequestConditions(asRead), null, Context.NONE);
        }
    }

    /** Fails if a blob changes meanwhile. */
    Tree tree() {
        Tree tree = new Tree(new TreeMap<>(), new TreeSet<>());
        for (BlobItem item : reader.listBlobs()) {
            String path = item.getName();
            for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
                tree.folders().add(path.substring(0, slash));
            }
            if (!path.endsWith("/")) {
                tree.files().put(path, hash(item));
            }
        }
        return tree;
    }

    /** The blobs with all their versions, by what a download of each gives. */
    Set<Stored> everything() {
        Set<Stored> all = new HashSet<>();
        for (BlobItem item : reader.listBlobs(
                new ListBlobsOptions().setDetails(new BlobListDetails().setRetrieveVersions(true)), null)) {
            all.add(new Stored(item.getName(), hash(item)));
        }
        return all;
    }

    private String hash(BlobItem item) {
        String etag = item.getProperties().getETag();
        return hashByEtag.computeIfAbsent(item.getName() + " " + item.getVersionId() + " " + etag, unknown -> ContentLedger.hash(
                reader.getBlobVersionClient(item.getName(), item.getVersionId())
                        .downloadContentWithResponse(null, new BlobRequestConditions().setIfMatch(etag), null, Context.NONE)
                        .getValue().toBytes()));
    }

    /** Deletes a blob with all its versions, and does not tell the ledger. */
    void wipe(String path) {
        reader.getBlobClient(path).delete();
        reader.listBlobs(new ListBlobsOptions().setPrefix(path).setDetails(new BlobListDetails().setRetrieveVersions(true)), null)
                .stream().filter(item -> item.getName().equals(path)).toList()
                .forEach(item -> reader.getBlobVersionClient(path, item.getVersionId()).delete());
    }
}
