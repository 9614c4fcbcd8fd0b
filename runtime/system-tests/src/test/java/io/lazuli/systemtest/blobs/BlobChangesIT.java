package io.lazuli.systemtest.blobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import com.azure.storage.blob.BlobClient;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.blob.models.AccessTier;
import com.azure.storage.blob.models.BlobHttpHeaders;
import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobListDetails;
import com.azure.storage.blob.models.ListBlobsOptions;
import com.azure.storage.blob.models.PageRange;
import com.azure.storage.blob.models.PublicAccessType;
import com.azure.storage.blob.options.BlockBlobSimpleUploadOptions;
import com.azure.storage.blob.sas.BlobSasPermission;
import com.azure.storage.blob.sas.BlobServiceSasSignatureValues;
import com.azure.storage.blob.specialized.BlobLeaseClient;
import com.azure.storage.blob.specialized.BlobLeaseClientBuilder;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.client.AccountSignature;
import io.lazuli.storage.client.BlobChangeCalls;
import io.lazuli.storage.client.BlobChangeCalls.Change;
import io.lazuli.storage.client.BlobChangeCalls.Kind;
import io.lazuli.storage.client.BlobChangeCalls.Page;
import io.lazuli.storage.client.BlobChangeCalls.Query;
import io.lazuli.storage.client.BlobXml;
import io.lazuli.storage.client.Credential;
import io.lazuli.storage.client.Retries;
import io.lazuli.storage.client.StorageAnswer;
import io.lazuli.storage.client.StorageClient;
import io.lazuli.storage.client.StorageRequest;
import io.lazuli.systemtest.load.Traffic;
import io.lazuli.systemtest.support.ChangeCursor;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.CommandLine;
import io.lazuli.testing.process.Clouds;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.TestSeed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The changes of containers and their kept versions, with Azure's SDK as the writer. */
@Tag(Area.STORAGE)
class BlobChangesIT {

    private static final BinaryData DATA = BinaryData.fromString("hello");
    private static final int PAGE = 512;
    private static final int NAMES = LongForm.choose(60, 400);
    /** So few blobs fill a range. */
    private static final Map<String, String> BALLAST = Map.of("ballast", "x".repeat(6_000));
    private static final Retries PATIENT =
            new Retries(StorageAnswer::isBusy, Backoff.linear(100, 500), Integer.MAX_VALUE, Await.PATIENCE);

    private static Cloud cloud;
    private static StorageClient client;

    @BeforeAll
    static void start() {
        String directory = "lazuli.partition.container-directory.";
        cloud = Clouds.start(3, directory + "split-bytes=65536", directory + "merge-after=1s", directory + "check-interval=200ms",
                directory + "load-window=1s", "lazuli.partition.blob.report-interval=500ms");
        String signature = new AccountSignature(Cloud.ACCOUNT, Cloud.ACCOUNT_KEY).ofEverything();
        client = new StorageClient(
                cloud.nodeIds().reversed().stream().map(node -> cloud.blobEndpoint(node) + "/" + Cloud.ACCOUNT).toList(),
                Credential.signature(() -> signature), Await.PATIENCE, BlobChangeCalls.MAX_ANSWER_BYTES);
    }

    @AfterAll
    static void stop() {
        client.close();
        cloud.close();
    }

    @Test
    void everyKindOfWriteShowsWithItsETagAndNothingElseDoes() throws Exception {
        BlobContainerClient container = create("kinds");
        BlobClient block = container.getBlobClient("block +%\n\u0001ü");
        BlobClient append = container.getBlobClient("append");
        BlobClient page = container.getBlobClient("page");
        BlobClient copy = container.getBlobClient("copy");
        String source = append.getBlobUrl() + "?" + append.generateSas(
                new BlobServiceSasSignatureValues(OffsetDateTime.now().plusDays(1), BlobSasPermission.parse("r")));
        PageRange first = new PageRange().setStart(0).setEnd(PAGE - 1);

        assertShows(Kind.WRITTEN, block, () -> block.upload(DATA));
        assertShows(Kind.WRITTEN, block, () -> block.upload(BinaryData.fromBytes(new byte[1 << 20]), true));
        assertShows(Kind.WRITTEN, block, () -> {
            block.getBlockBlobClient().stageBlock("AAAA", DATA);
            block.getBlockBlobClient().commitBlockList(List.of("AAAA"), true);
        });
        assertShows(Kind.PROPERTIES, block, () -> block.setMetadata(Map.of("a", "b")));
        assertShows(Kind.PROPERTIES, block, () -> {
            block.setTags(Map.of("a", "b"));
            block.setAccessTier(AccessTier.COOL);
            block.getSnapshotClient(block.createSnapshot().getSnapshotId()).delete();
            BlobLeaseClient lease = new BlobLeaseClientBuilder().blobClient(block).buildClient();
            lease.acquireLease(-1);
            lease.releaseLease();
            block.setHttpHeaders(new BlobHttpHeaders().setContentType("a/b"));
        });
        assertShows(Kind.WRITTEN, append, () -> append.getAppendBlobClient().create());
        assertShows(Kind.WRITTEN, append, () -> append.getAppendBlobClient().appendBlock(DATA.toStream(), DATA.getLength()));
        assertShows(Kind.PROPERTIES, append, () -> append.getAppendBlobClient().seal());
        assertShows(Kind.WRITTEN, page, () -> page.getPageBlobClient().create(PAGE));
        assertShows(Kind.WRITTEN, page,
                () -> page.getPageBlobClient().uploadPages(first, new ByteArrayInputStream(new byte[PAGE])));
        assertShows(Kind.WRITTEN, page, () -> page.getPageBlobClient().clearPages(first));
        assertShows(Kind.WRITTEN, page, () -> page.getPageBlobClient().resize(2 * PAGE));
        assertShows(Kind.WRITTEN, copy, () -> copy.getBlockBlobClient().uploadFromUrl(source));
        assertShows(Kind.WRITTEN, copy, () -> copy.beginCopy(block.getBlobUrl(), Duration.ofMillis(10)).waitForCompletion());
        assertShows(Kind.DELETED, block, block::delete);
    }

    /** A copy may be incomplete first. */
    private static void assertShows(Kind kind, BlobClient blob, Runnable write) throws Exception {
        String path = "/" + blob.getContainerName();
        String cursor = page(Query.now(path, "")).cursor();
        write.run();
        String state = kind == Kind.DELETED ? " 0"
                : '"' + blob.getProperties().getETag().replace("\"", "") + "\" " + blob.getProperties().getBlobSize();
        assertEquals(List.of(kind + " " + blob.getBlobName() + " " + state), follow(path, cursor, () -> true).stream()
                .dropWhile(change -> change.kind() == Kind.INCOMPLETE)
                .map(change -> change.kind() + " " + change.name() + " " + change.etag() + " " + change.lengthBytes()).toList());
    }

    @Test
    void theCommandFollowsAPrefixAndACursorEndsWithItsContainer() throws Exception {
        BlobContainerClient container = create("again");
        ChangeCursor cursor = ChangeCursor.now(cloud, "again/dir/");
        ByteArrayOutputStream notes = new ByteArrayOutputStream();
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        FutureTask<Integer> command = new FutureTask<>(() -> CommandLine.run(
                lines, notes, Map.of(), "blob", "changes", "again/dir/", "--follow", "--data=" + cloud.data()));
        Thread.ofPlatform().daemon().start(command);
        Await.until("the command waits", () -> notes.toString(StandardCharsets.UTF_8).contains("Waiting"));
        container.getBlobClient("dir2/a").upload(DATA);
        container.getBlobClient("dir/a").upload(DATA);
        Await.until("the change is printed", () -> lines.toString(StandardCharsets.UTF_8).endsWith("\n"));
        assertTrue(lines.toString(StandardCharsets.UTF_8).matches("\\S+ +written +5  dir/a\n"), lines::toString);
        assertEquals(List.of("written dir/a"), cursor.changesIn(cloud));

        container.delete();
        assertEquals(1, command.get());
        Traffic.create(attempt -> container.create());
        cursor.assertIsOfOtherHistoryIn(cloud);
        assertInstanceOf(BlobChangeCalls.OtherHistory.class, ask(Query.after("/again", "", cursor.text(), Duration.ZERO)));
        assertEquals("InvalidCursor", assertInstanceOf(BlobChangeCalls.Refused.class,
                ask(Query.after("/again", "", "nonsense", Duration.ZERO))).answer().code());
    }

    @Test
    void keptVersionsAreListedReadAndCopiedBack() throws Exception {
        BlobContainerClient container = create("kept");
        BlobClient blob = container.getBlobClient("a");
        blob.upload(BinaryData.fromString("first"));
        for (int i = 0; i < 2; i++) {
            assertEquals(200, client.send(BlobChangeCalls.keepVersions("/kept"), Await.PATIENCE, PATIENT).status());
        }
        blob.upload(BinaryData.fromString("second"), true);
        assertNull(blob.getProperties().getVersionId());
        blob.delete();
        assertEquals(0, container.listBlobs().stream().count());

        List<BlobClient> versions = container
                .listBlobs(new ListBlobsOptions().setDetails(new BlobListDetails().setRetrieveVersions(true)), null).stream()
                .map(item -> blob.getVersionClient(item.getVersionId())).toList();
        assertEquals(List.of("first", "second"), versions.stream().map(version -> version.downloadContent().toString()).toList());
        StorageAnswer list = client.send(
                StorageRequest.of("GET", "/kept?restype=container&comp=list&include=versions"), Await.PATIENCE, PATIENT);
        assertEquals(2, Pattern.compile("<ReplacedTime>[-0-9T:.]+Z<").matcher(new String(list.body(), StandardCharsets.UTF_8))
                .results().count());
        container.setAccessPolicy(PublicAccessType.CONTAINER, List.of());
        StorageClient everybody = client.signedBy(Credential.signature(() -> "timeout=30"));
        assertEquals(List.of(), BlobXml.page(everybody.send(StorageRequest.of("GET",
                "/kept?restype=container&comp=list&include=versions"), Await.PATIENCE, PATIENT).body()).blobs());
        assertEquals(401, everybody.send(StorageRequest.of("GET", "/kept/a?versionid=" + versions.getFirst().getVersionId()),
                Await.PATIENCE, PATIENT).status());
        assertShows(Kind.WRITTEN, blob,
                () -> blob.beginCopy(versions.getFirst().getBlobUrl(), Duration.ofMillis(10)).waitForCompletion());
        assertEquals("first", blob.downloadContent().toString());
    }

    @Test
    void noChangeIsMissedOrOutOfOrderWhileRangesSplitMoveAndMergeAndANodeIsKilled() throws Exception {
        Writer writer = new Writer(create("moving"), new Random(TestSeed.get()), new HashMap<>());
        String first = page(Query.now("/moving", "")).cursor();
        AtomicBoolean ended = new AtomicBoolean();
        FutureTask<List<Change>> follower = new FutureTask<>(() -> follow("/moving", first, ended::get));
        Thread.ofPlatform().daemon().start(follower);
        try {
            Await.until("ranges have split and moved", () -> {
                writer.write(NAMES / 4, BALLAST);
                return ranges().size() > 2 && ranges().stream().map(range -> range.path("group")).distinct().count() > 1;
            });
            String victim = ranges().stream().map(range -> range.path("node").asText())
                    .filter(node -> node.startsWith("node-") && !node.equals(Clouds.OLDEST)).findFirst().orElse("node-3");
            CompletableFuture<Void> killed = CompletableFuture.runAsync(() -> cloud.kill(victim), Thread::startVirtualThread);
            writer.write(NAMES, BALLAST);
            killed.join();
            cloud.awaitWhole();
            int most = ranges().size();
            writer.deleteAll();
            Await.until("ranges have merged", () -> {
                writer.write(1, Map.of());
                return ranges().size() < most;
            });
            writer.write(NAMES / 4, Map.of());
        } finally {
            ended.set(true);
        }
        Map<String, List<String>> followed = byName(follower.get());
        assertEquals(followed, byName(follow("/moving", first, () -> true)), "a late reader gets the same");
        writer.assertAllAreIn(followed);
    }

    /** Writes at the node that is never killed. It remembers the ETags of each name's writes, and nothing for a deletion. */
    private record Writer(BlobContainerClient container, Random random, Map<String, List<String>> acknowledged) {

        void write(int count, Map<String, String> metadata) {
            for (int i = 0; i < count; i++) {
                String name = "blob-" + random.nextInt(NAMES);
                if (random.nextInt(5) == 0) {
                    delete(name);
                } else {
                    Traffic.create(attempt -> of(name).add(container.getBlobClient(name).getBlockBlobClient().uploadWithResponse(
                            new BlockBlobSimpleUploadOptions(DATA).setMetadata(metadata), null, Context.NONE)
                            .getValue().getETag().replace("\"", "")));
                }
            }
        }

        void deleteAll() {
            List.copyOf(acknowledged.keySet()).forEach(this::delete);
        }

        private void delete(String name) {
            if (!of(name).isEmpty() && !of(name).getLast().isEmpty()) {
                Traffic.create(attempt -> container.getBlobClient(name).deleteIfExists());
                of(name).add("");
            }
        }

        private List<String> of(String name) {
            return acknowledged.computeIfAbsent(name, first -> new ArrayList<>());
        }

        /** A try whose answer was lost may have been done too. */
        void assertAllAreIn(Map<String, List<String>> changes) {
            acknowledged.forEach((name, etags) -> {
                List<String> seen = changes.getOrDefault(name, List.of());
                int found = 0;
                for (String etag : seen) {
                    found += found < etags.size() && etags.get(found).equals(etag) ? 1 : 0;
                }
                assertEquals(etags.size(), found, () -> name + " got " + etags + ", but its changes are " + seen);
                List<String> writes = seen.stream().filter(etag -> !etag.isEmpty()).toList();
                assertEquals(writes.stream().distinct().toList(), writes, name);
            });
            assertEquals(container.listBlobs().stream().collect(Collectors.toMap(
                            BlobItem::getName, item -> item.getProperties().getETag().replace("\"", ""))),
                    changes.entrySet().stream().filter(entry -> !entry.getValue().getLast().isEmpty())
                            .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().getLast())));
        }
    }

    private static Map<String, List<String>> byName(List<Change> changes) {
        return changes.stream().collect(Collectors.groupingBy(
                Change::name, TreeMap::new, Collectors.mapping(change -> change.etag().replace("\"", ""), Collectors.toList())));
    }

    private static List<JsonNode> ranges() {
        return cloud.admin().get("/partitions?kind=containers").path("ranges").valueStream()
                .filter(range -> range.path("table").asText().equals("moving")).toList();
    }

    /** In small pages, until a request that has begun after the end finds no more. */
    private static List<Change> follow(String path, String cursor, BooleanSupplier ended) throws Exception {
        List<Change> changes = new ArrayList<>();
        Page page = new Page(List.of(), cursor, true);
        boolean last = false;
        while (!last || page.more()) {
            last = ended.getAsBoolean();
            page = page(new Query(path, "", page.cursor(), Duration.ofSeconds(last ? 0 : 1), 7));
            changes.addAll(page.changes());
        }
        return changes;
    }

    private static Page page(Query query) throws Exception {
        BlobChangeCalls.Outcome outcome = ask(query);
        return assertInstanceOf(Page.class, outcome,
                () -> outcome instanceof BlobChangeCalls.Refused refused ? refused.answer().cause() : query.toString());
    }

    private static BlobChangeCalls.Outcome ask(Query query) throws IOException, InterruptedException {
        return BlobChangeCalls.changes(client, query, Await.PATIENCE, PATIENT);
    }

    private static BlobContainerClient create(String name) {
        return new BlobServiceClientBuilder().connectionString(cloud.connectionString(Clouds.OLDEST)).buildClient()
                .createBlobContainer(name);
    }
}
