package io.lazuli.systemtest.released;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.azure.core.util.BinaryData;
import com.azure.storage.blob.BlobClient;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.blob.models.AccessTier;
import com.azure.storage.blob.models.BlobContainerItem;
import com.azure.storage.blob.models.BlobContainerProperties;
import com.azure.storage.blob.models.BlobCorsRule;
import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobListDetails;
import com.azure.storage.blob.models.BlobProperties;
import com.azure.storage.blob.models.BlobRange;
import com.azure.storage.blob.models.BlobServiceProperties;
import com.azure.storage.blob.models.BlobStorageException;
import com.azure.storage.blob.models.BlobType;
import com.azure.storage.blob.models.Block;
import com.azure.storage.blob.models.BlockList;
import com.azure.storage.blob.models.BlockListType;
import com.azure.storage.blob.models.LeaseDurationType;
import com.azure.storage.blob.models.LeaseStateType;
import com.azure.storage.blob.models.ListBlobsOptions;
import com.azure.storage.blob.models.PageRangeItem;
import com.azure.storage.blob.models.PublicAccessType;
import com.azure.storage.blob.specialized.BlobLeaseClientBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The blobs of the sample content. Two of them do not last: uncommitted blocks are kept for a week, what is deleted
 * softly as long as its account said. When their time is over they are not looked at.
 */
final class SampleBlobs {

    private static final Duration UNCOMMITTED_LASTS = Duration.ofDays(7);
    private static final int LARGE_BYTES = 300_000;
    private static final int LARGE_BLOCK_BYTES = 100_000;
    private static final int STAGED_BYTES = 70_000;
    private static final int DISK_BYTES = 1 << 20;
    private static final String LEASE = "11111111-2222-3333-4444-555555555555";

    private final BlobServiceClient service;
    private final BlobContainerClient docs;

    SampleBlobs(String connectionString) {
        service = new BlobServiceClientBuilder()
                .connectionString(connectionString).httpClient(Sample.http()).retryOptions(Sample.retries()).buildClient();
        docs = service.getBlobContainerClient("docs");
    }

    /**
     * Brings the deleted blob back, commits the staged block, ends the lease.
     *
     * @param containers the names of all containers
     */
    void check(List<String> containers) {
        BlobServiceProperties settings = service.getProperties();
        checkSettings(settings);
        assertEquals(containers, service.listBlobContainers().stream().map(BlobContainerItem::getName).toList());
        BlobContainerProperties container = docs.getProperties();
        assertEquals(PublicAccessType.BLOB, container.getBlobPublicAccess());
        assertEquals(Map.of("project", "Blau"), lowerCase(container.getMetadata()));
        boolean staged = Sample.lasts("the blob 'staged'", container.getLastModified(), UNCOMMITTED_LASTS);
        boolean gone = Sample.lasts("the blob 'gone'", container.getLastModified(),
                Duration.ofDays(settings.getDeleteRetentionPolicy().getDays()));
        checkNames(staged, gone);
        checkBlockBlobs();
        checkAppendBlob();
        checkPageBlob();
        checkLeasedBlob();
        if (staged) {
            checkStagedBlock();
        }
        if (gone) {
            docs.getBlobClient("gone").getBlockBlobClient().undelete();
            assertEquals("deleted but kept", text(docs.getBlobClient("gone")));
        }
    }

    private static void checkSettings(BlobServiceProperties settings) {
        assertEquals(1, settings.getCors().size());
        BlobCorsRule rule = settings.getCors().getFirst();
        assertEquals(List.of("http://shop.example", "GET", "x-ms-*", "*", "60"), List.of(
                rule.getAllowedOrigins(), rule.getAllowedMethods(), rule.getAllowedHeaders(), rule.getExposedHeaders(),
                Integer.toString(rule.getMaxAgeInSeconds())));
        assertEquals(true, settings.getDeleteRetentionPolicy().isEnabled());
    }

    private void checkNames(boolean staged, boolean gone) {
        TreeSet<String> wanted = new TreeSet<>(List.of(
                "Ordner/größer 100%.bin", "changed", "changed snapshot", "disk", "gone deleted",
                "leased", "log", "small.txt", "staged"));
        ListBlobsOptions everything = new ListBlobsOptions().setDetails(
                new BlobListDetails().setRetrieveSnapshots(true).setRetrieveDeletedBlobs(true).setRetrieveUncommittedBlobs(true));
        TreeSet<String> listed = docs.listBlobs(everything, null).stream()
                .map(SampleBlobs::describe).collect(Collectors.toCollection(TreeSet::new));
        if (!staged) {
            wanted.remove("staged");
            listed.remove("staged");
        }
        if (!gone) {
            wanted.remove("gone deleted");
            listed.remove("gone deleted");
        }
        assertEquals(wanted, listed);
    }

    private static String describe(BlobItem blob) {
        return blob.getName() + (blob.getSnapshot() == null ? "" : " snapshot") + (blob.isDeleted() ? " deleted" : "");
    }

    private void checkBlockBlobs() {
        BlobClient small = docs.getBlobClient("small.txt");
        assertEquals("small", text(small));
        BlobProperties properties = small.getProperties();
        assertEquals("text/plain", properties.getContentType());
        assertEquals("de", properties.getContentLanguage());
        assertEquals(AccessTier.COOL, properties.getAccessTier());
        assertEquals(Map.of("foobar", "x y"), lowerCase(properties.getMetadata()));
        assertEquals(Map.of("stage", "final"), small.getTags());

        BlobClient large = docs.getBlobClient("Ordner/größer 100%.bin");
        assertArrayEquals(Sample.bytes("large", LARGE_BYTES), large.downloadContent().toBytes());
        assertEquals(List.of(LARGE_BLOCK_BYTES, LARGE_BLOCK_BYTES, LARGE_BLOCK_BYTES),
                large.getBlockBlobClient().listBlocks(BlockListType.COMMITTED).getCommittedBlocks().stream()
                        .map(block -> (int) block.getSizeLong()).toList());

        BlobClient changed = docs.getBlobClient("changed");
        assertEquals("second", text(changed));
        ListBlobsOptions withSnapshots =
                new ListBlobsOptions().setPrefix("changed").setDetails(new BlobListDetails().setRetrieveSnapshots(true));
        String snapshot = docs.listBlobs(withSnapshots, null).stream()
                .map(BlobItem::getSnapshot).filter(name -> name != null).findFirst().orElseThrow();
        assertEquals("first", text(changed.getSnapshotClient(snapshot)));
    }

    private void checkAppendBlob() {
        BlobClient log = docs.getBlobClient("log");
        assertEquals(IntStream.range(0, 20).mapToObj(line -> "line " + line + "\n").collect(Collectors.joining()), text(log));
        assertEquals(BlobType.APPEND_BLOB, log.getProperties().getBlobType());
        assertEquals(20, log.getProperties().getCommittedBlockCount());
    }

    private void checkPageBlob() {
        BlobClient disk = docs.getBlobClient("disk");
        byte[] wanted = new byte[DISK_BYTES];
        System.arraycopy(Sample.bytes("p1", 4096), 0, wanted, 8192, 4096);
        System.arraycopy(Sample.bytes("p2", 512), 0, wanted, DISK_BYTES - 512, 512);
        assertArrayEquals(wanted, disk.downloadContent().toBytes());
        assertEquals(List.of("8192+4096", DISK_BYTES - 512 + "+512"), disk.getPageBlobClient().listPageRanges(new BlobRange(0))
                .stream().map(PageRangeItem::getRange).map(range -> range.getOffset() + "+" + range.getLength()).toList());
    }

    private void checkLeasedBlob() {
        BlobClient leased = docs.getBlobClient("leased");
        assertEquals("kept", text(leased));
        assertEquals(LeaseStateType.LEASED, leased.getProperties().getLeaseState());
        assertEquals(LeaseDurationType.INFINITE, leased.getProperties().getLeaseDuration());
        BinaryData other = BinaryData.fromString("x");
        assertEquals(412, assertThrows(BlobStorageException.class, () -> leased.upload(other, true)).getStatusCode());
        new BlobLeaseClientBuilder().blobClient(leased).leaseId(LEASE).buildClient().releaseLease();
        leased.upload(other, true);
        assertEquals("x", text(leased));
    }

    private void checkStagedBlock() {
        BlobClient staged = docs.getBlobClient("staged");
        BlockList blocks = staged.getBlockBlobClient().listBlocks(BlockListType.ALL);
        assertEquals(List.of(), blocks.getCommittedBlocks());
        List<String> ids = blocks.getUncommittedBlocks().stream().map(Block::getName).toList();
        assertEquals(1, ids.size());
        staged.getBlockBlobClient().commitBlockList(ids);
        assertArrayEquals(Sample.bytes("a1", STAGED_BYTES), staged.downloadContent().toBytes());
    }

    /** An account with versioning keeps what is overwritten. */
    void checkVersioning() {
        BlobContainerClient container = service.getBlobContainerClient("versions");
        container.create();
        BlobClient blob = container.getBlobClient("page");
        blob.upload(BinaryData.fromString("first"), true);
        blob.upload(BinaryData.fromString("second"), true);
        ListBlobsOptions withVersions = new ListBlobsOptions().setDetails(new BlobListDetails().setRetrieveVersions(true));
        List<String> versions = container.listBlobs(withVersions, null).stream().map(BlobItem::getVersionId).toList();
        assertEquals(2, versions.size());
        assertEquals("first", text(blob.getVersionClient(versions.getFirst())));
    }

    private static String text(BlobClient blob) {
        return blob.downloadContent().toString();
    }

    /** Names of headers have no case. */
    private static Map<String, String> lowerCase(Map<String, String> metadata) {
        return metadata.entrySet().stream()
                .collect(Collectors.toMap(entry -> entry.getKey().toLowerCase(Locale.ROOT), Map.Entry::getValue));
    }
}
