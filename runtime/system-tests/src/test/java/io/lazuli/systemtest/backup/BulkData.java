package io.lazuli.systemtest.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import io.lazuli.systemtest.load.NumberedOrders;
import io.lazuli.systemtest.load.TableClient;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.NumberedBytes;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A queue, a table and a container of any size, which are written once and can be compared with another cloud's. */
final class BulkData {

    static final String NAME = "bulk";
    private static final int BATCH = 100;
    private static final Pattern MESSAGE =
            Pattern.compile("<MessageId>(.*?)</MessageId>.*?(?:<MessageText>(.*?)</MessageText>|$)");

    private interface Step {
        void run(int number) throws Exception;
    }

    private final int messages;
    private final int entities;
    private final int blobs;
    private final long blobBytes;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    /** Ids with their texts. */
    private final Set<String> sent = ConcurrentHashMap.newKeySet();
    private String tableDigest;
    private Map<String, String> etags;

    BulkData(int messages, int entities, int blobs, long blobBytes) {
        this.messages = messages;
        this.entities = entities;
        this.blobs = blobs;
        this.blobBytes = blobBytes;
    }

    void write(Cloud cloud) throws Exception {
        String queue = cloud.queueEndpoint("node-1") + path();
        send("PUT", queue + NumberedOrders.SIGNATURE, BodyPublishers.noBody());
        inParallel(32, messages, number -> {
            String answer = send("POST", queue + "/messages" + NumberedOrders.SIGNATURE,
                    BodyPublishers.ofString("<QueueMessage><MessageText>" + text(number) + "</MessageText></QueueMessage>"));
            sent.add(MESSAGE.matcher(answer).results().findFirst().orElseThrow().group(1) + " " + text(number));
        });
        TableClient table = table(cloud);
        table.createTable();
        inParallel(4, entities / BATCH, partition -> insert(table, partition));
        String container = cloud.blobEndpoint("node-1") + path();
        send("PUT", container + NumberedOrders.SIGNATURE + "&restype=container", BodyPublishers.noBody());
        inParallel(3, blobs, number -> send("PUT", container + "/" + number + NumberedOrders.SIGNATURE,
                BodyPublishers.fromPublisher(
                        BodyPublishers.ofInputStream(() -> new NumberedBytes(number + 1, blobBytes)), blobBytes)));
        tableDigest = digest(table);
        etags = etags(cloud);
    }

    /** Receives all messages. */
    void assertIsIn(Cloud cloud) throws Exception {
        assertEquals(tableDigest, digest(table(cloud)), "entities with their timestamps");
        assertEquals(etags, etags(cloud));
        String container = cloud.blobEndpoint("node-1") + path();
        inParallel(3, blobs, number -> {
            HttpRequest get = request("GET", container + "/" + number + NumberedOrders.SIGNATURE, BodyPublishers.noBody());
            try (InputStream bytes = http.send(get, BodyHandlers.ofInputStream()).body()) {
                byte[] head = bytes.readNBytes(NumberedBytes.NUMBER_BYTES);
                assertEquals(-1, NumberedBytes.firstDifference(number + 1, blobBytes, head, bytes), "blob " + number);
            }
        });
        List<String> received = receiveAll(cloud, NAME);
        assertEquals(sent.size(), received.size(), "messages");
        assertEquals(0, received.stream().distinct().filter(sent::contains).count() - sent.size(), "messages with their ids");
    }

    /** The id and the text of each. */
    List<String> receiveAll(Cloud cloud, String queue) throws IOException, InterruptedException {
        String url = cloud.queueEndpoint("node-1") + "/" + Cloud.ACCOUNT + "/" + queue + "/messages"
                + NumberedOrders.SIGNATURE
                + "&numofmessages=32&visibilitytimeout=36000";
        List<String> received = new ArrayList<>();
        boolean more = true;
        while (more) {
            more = received.addAll(MESSAGE.matcher(send("GET", url, BodyPublishers.noBody())).results()
                    .map(message -> message.group(1) + " " + message.group(2)).toList());
        }
        return received;
    }

    private static void insert(TableClient table, int partition) throws IOException, InterruptedException {
        assertEquals(204, table.insert(IntStream.range(0, BATCH).mapToObj(row -> "{\"PartitionKey\":\"p" + partition
                + "\",\"RowKey\":\"r" + row + "\",\"n\":" + row + ",\"text\":\"" + text(partition * BATCH + row) + "\"}")
                        .toList()));
    }

    private String digest(TableClient table) throws IOException, InterruptedException {
        long count = 0;
        long hash = 0;
        String next = "";
        do {
            TableClient.Page page = table.page(next);
            count += page.entities().size();
            hash += page.entities().stream().mapToLong(entity -> entity.encode().hashCode()).sum();
            next = page.next();
        } while (!next.isEmpty());
        assertEquals(entities / BATCH * BATCH, count);
        return Long.toHexString(hash);
    }

    private static Map<String, String> etags(Cloud cloud) {
        BlobContainerClient container = new BlobServiceClientBuilder().connectionString(cloud.connectionString("node-1"))
                .buildClient().getBlobContainerClient(NAME);
        Map<String, String> etags = new TreeMap<>();
        container.listBlobs().forEach(blob ->
                etags.put(blob.getName(), blob.getProperties().getETag() + " " + blob.getProperties().getLastModified()));
        return etags;
    }

    private static TableClient table(Cloud cloud) {
        return new TableClient(List.of(cloud.tableEndpoint("node-1") + "/" + Cloud.ACCOUNT), NAME, 0);
    }

    private static String path() {
        return "/" + Cloud.ACCOUNT + "/" + NAME;
    }

    private static String text(int number) {
        return "Grüße " + number + " " + Long.toHexString(number * 0x9E3779B97F4A7C15L).repeat(5);
    }

    private String send(String method, String url, BodyPublisher body) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(request(method, url, body), BodyHandlers.ofString());
        assertEquals(2, response.statusCode() / 100, response.body());
        return response.body();
    }

    private static HttpRequest request(String method, String url, BodyPublisher body) {
        return HttpRequest.newBuilder(URI.create(url)).method(method, body)
                .header("x-ms-version", "2021-12-02").header("x-ms-blob-type", "BlockBlob").build();
    }

    private static void inParallel(int threads, int count, Step step) throws Exception {
        AtomicInteger next = new AtomicInteger();
        Callable<Void> worker = () -> {
            for (int number = next.getAndIncrement(); number < count; number = next.getAndIncrement()) {
                step.run(number);
            }
            return null;
        };
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            for (Future<Void> done : pool.invokeAll(IntStream.range(0, threads).mapToObj(thread -> worker).toList())) {
                done.get();
            }
        }
    }
}
