package io.lazuli.systemtest.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.azure.core.http.HttpClient;
import com.azure.core.http.jdk.httpclient.JdkHttpClientBuilder;
import com.azure.core.util.BinaryData;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.blob.models.BlobStorageException;
import com.azure.storage.blob.models.DownloadRetryOptions;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.systemtest.load.Traffic;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Writes and reads the blobs of one container with Azure's SDK, at a constant rate and without waiting for answers. No request is
 * repeated. The content of a blob follows from its number, and each read checks it.
 */
final class RatedBlobs implements AutoCloseable {

    static final String CONTAINER = "spread";

    /** It is too large to be stored in a row. */
    private static final int SMALL_BLOB_BYTES = 70_001;
    private static final int LARGE_BLOB_BYTES = ChunkRun.CHUNK_BYTES + SMALL_BLOB_BYTES;
    private static final int BLOBS_PER_LARGE_BLOB = 40;
    private static final int NOT_FOUND = 404;
    /** It also limits the requests that are under way. */
    private static final int REQUEST_TIMEOUT_SECONDS = 60;
    private static final HttpClient HTTP = new JdkHttpClientBuilder().build();

    private volatile List<BlobContainerClient> clients;
    private final Random random;
    private final List<Integer> acknowledged = new CopyOnWriteArrayList<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final List<String> wrongAnswers = new CopyOnWriteArrayList<>();
    private final AtomicInteger sentWrites = new AtomicInteger();
    private final AtomicInteger answeredReads = new AtomicInteger();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService requests = Executors.newCachedThreadPool();

    /** @param nodeIds the nodes that get the requests */
    RatedBlobs(Cloud cloud, List<String> nodeIds, long seed) {
        sendTo(cloud, nodeIds);
        random = new Random(seed);
        Traffic.create(attempt -> clients.getFirst().createIfNotExists());
    }

    /** Chooses the nodes that get the requests. It must be called while none is under way. */
    void sendTo(Cloud cloud, List<String> nodeIds) {
        clients = nodeIds.stream().map(node -> client(cloud, node)).toList();
    }

    private static BlobContainerClient client(Cloud cloud, String nodeId) {
        return new BlobContainerClientBuilder().connectionString(cloud.connectionString(nodeId)).containerName(CONTAINER)
                .retryOptions(new RequestRetryOptions(RetryPolicyType.FIXED, 1, REQUEST_TIMEOUT_SECONDS, null, null, null))
                .httpClient(HTTP).buildClient();
    }

    /** Writes new blobs one after the other. Each write must succeed. */
    void write(int count) {
        for (int i = 0; i < count; i++) {
            int number = sentWrites.getAndIncrement();
            clients.get(number % clients.size()).getBlobClient(Integer.toString(number)).getBlockBlobClient()
                    .upload(BinaryData.fromBytes(content(number)), true);
            acknowledged.add(number);
        }
    }

    /** Begins the load. At least one blob must exist. */
    @SuppressWarnings("FutureReturnValueIgnored") // close() ends the schedule
    void start(int writesPerSecond, int readsPerSecond) {
        long secondNanos = TimeUnit.SECONDS.toNanos(1);
        timer.scheduleAtFixedRate(() -> send("write", () -> write(1)), 0, secondNanos / writesPerSecond, TimeUnit.NANOSECONDS);
        timer.scheduleAtFixedRate(() -> send("read", this::readAny), 0, secondNanos / readsPerSecond, TimeUnit.NANOSECONDS);
    }

    private void send(String kind, Runnable request) {
        requests.execute(() -> {
            try {
                request.run();
            } catch (RuntimeException e) {
                failures.add(kind + ": " + e);
            }
        });
    }

    private void readAny() {
        int number = acknowledged.get(random.nextInt(acknowledged.size()));
        if (!hasBlob(clients.get(random.nextInt(clients.size())), number)) {
            wrongAnswers.add("blob " + number + " was missing or had other content");
        }
        answeredReads.incrementAndGet();
    }

    private static boolean hasBlob(BlobContainerClient client, int number) {
        try {
            return Arrays.equals(content(number), client.getBlobClient(Integer.toString(number))
                    .downloadContentWithResponse(new DownloadRetryOptions().setMaxRetryRequests(0), null, null, null)
                    .getValue().toBytes());
        } catch (BlobStorageException e) {
            if (e.getStatusCode() == NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    /** Waits until so many more writes, and as many reads, have succeeded. */
    void awaitSuccesses(int count) {
        int writes = acknowledged.size() + count;
        int reads = answeredReads.get() + count;
        Await.until(() -> "blobs are written and read: " + failures, Await.PATIENCE,
                () -> acknowledged.size() >= writes && answeredReads.get() >= reads);
    }

    /** Returns the numbers of the blobs that are acknowledged by now. */
    List<Integer> acknowledged() {
        return List.copyOf(acknowledged);
    }

    long acknowledgedChunks() {
        return acknowledged.stream().mapToLong(number -> Math.ceilDiv(sizeBytes(number), ChunkRun.CHUNK_BYTES)).sum();
    }

    long acknowledgedBytes() {
        return acknowledged.stream().mapToLong(RatedBlobs::sizeBytes).sum();
    }

    /** Returns the requests of the load that got an error or no answer. */
    List<String> failures() {
        return List.copyOf(failures);
    }

    /** Returns the answers that no fault excuses. */
    List<String> wrongAnswers() {
        return List.copyOf(wrongAnswers);
    }

    /** Reads each of these blobs once through a node of any cloud. */
    static void assertAreIn(Cloud cloud, String nodeId, List<Integer> numbers) {
        BlobContainerClient client = client(cloud, nodeId);
        assertEquals(List.of(), numbers.stream().filter(number -> !hasBlob(client, number)).toList(), "missing or wrong blobs");
    }

    private static int sizeBytes(int number) {
        return number % BLOBS_PER_LARGE_BLOB == 0 ? LARGE_BLOB_BYTES : SMALL_BLOB_BYTES;
    }

    private static byte[] content(int number) {
        byte[] content = new byte[sizeBytes(number)];
        new SplittableRandom(number).nextBytes(content);
        return content;
    }

    /** Ends the load, and waits for the requests that are under way. */
    void stop() {
        timer.close();
        requests.close();
    }

    @Override
    public void close() {
        stop();
    }

    @Override
    public String toString() {
        return acknowledged.size() + " writes, " + answeredReads + " reads, " + failures.size() + " failed requests";
    }
}
