package io.lazuli.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * One container with blobs of one chunk each. The content of a blob begins with its number and follows from it, so it can be
 * checked, and its copies can be found in the nodes' files.
 */
final class NumberedBlobs {

    static final int BLOB_BYTES = 256 << 10;
    static final int COPIES = 3;

    private static final String MARKER = "numbered blob ";
    private static final int OK = 200;
    private static final int CREATED = 201;
    private static final int INSUFFICIENT_STORAGE = 507;
    private static final int MAX_ATTEMPTS = 5;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(1);

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final BitSet acknowledged = new BitSet();
    private final String container;
    private int sentPuts;
    private int failedRequests;

    /** Creates the container. */
    NumberedBlobs(URI account) throws IOException, InterruptedException {
        container = account + "/numbered";
        int status = send("PUT", Workload.SAS + "&restype=container", new byte[0]).statusCode();
        if (status != CREATED) {
            throw new IOException("creating " + container + " was answered " + status);
        }
    }

    int count() {
        return acknowledged.cardinality();
    }

    /** Counts the puts without an acknowledgement. Each may have left a chunk. */
    int unacknowledgedPuts() {
        return sentPuts - count();
    }

    /** Counts the requests that were repeated. A refusal by a full cloud is none of them. */
    int failedRequests() {
        return failedRequests;
    }

    /** Adds blobs up to the limit or until the cloud is full, and returns how many. */
    int add(int limit) throws IOException, InterruptedException {
        int added = 0;
        while (added < limit && addOne()) {
            added++;
        }
        return added;
    }

    private boolean addOne() throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            int number = sentPuts++;
            int status = send("PUT", "/" + number + Workload.SAS, content(number)).statusCode();
            if (status == CREATED || status == INSUFFICIENT_STORAGE) {
                acknowledged.set(number, status == CREATED);
                return status == CREATED;
            }
            failed("the put of blob " + number + " was answered " + status, attempt);
        }
    }

    /** Reads all acknowledged blobs, and fails if one is missing or wrong. */
    void verify() throws IOException, InterruptedException {
        for (int number : acknowledged.stream().toArray()) {
            if (!Arrays.equals(content(number), get(number))) {
                throw new IOException("blob " + number + " has wrong content");
            }
        }
    }

    private byte[] get(int number) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            HttpResponse<byte[]> response = send("GET", "/" + number + Workload.SAS, new byte[0]);
            if (response.statusCode() == OK) {
                return response.body();
            }
            failed("the get of blob " + number + " was answered " + response.statusCode(), attempt);
        }
    }

    private void failed(String failure, int attempt) throws IOException, InterruptedException {
        if (attempt == MAX_ATTEMPTS) {
            throw new IOException(failure);
        }
        failedRequests++;
        System.err.println(failure);
        Thread.sleep(RETRY_DELAY);
    }

    /** Counts the acknowledged blobs that are in the extents of three nodes. Extents keep dropped copies until compaction. */
    long countOnThreeDisks(List<Path> dataDirectories) throws IOException {
        int[] copies = new int[sentPuts];
        for (Path directory : dataDirectories) {
            numbersIn(directory.resolve("chunks")).stream().forEach(number -> copies[number]++);
        }
        return acknowledged.stream().filter(number -> copies[number] >= COPIES).count();
    }

    private static BitSet numbersIn(Path directory) throws IOException {
        BitSet numbers = new BitSet();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path extent : files.filter(file -> file.toString().endsWith(".chunks")).toList()) {
                String bytes = Files.readString(extent, StandardCharsets.ISO_8859_1);
                for (int at = bytes.indexOf(MARKER); at >= 0; at = bytes.indexOf(MARKER, at + BLOB_BYTES)) {
                    numbers.set(Integer.parseInt(bytes.substring(at + MARKER.length(), bytes.indexOf('\n', at))));
                }
            }
        }
        return numbers;
    }

    private static byte[] content(int number) {
        byte[] content = new byte[BLOB_BYTES];
        new SplittableRandom(number).nextBytes(content);
        byte[] head = (MARKER + number + "\n").getBytes(StandardCharsets.ISO_8859_1);
        System.arraycopy(head, 0, content, 0, head.length);
        return content;
    }

    private HttpResponse<byte[]> send(String method, String path, byte[] body) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(URI.create(container + path)).method(method, BodyPublishers.ofByteArray(body))
                .headers("x-ms-version", "2021-12-02", "x-ms-blob-type", "BlockBlob").timeout(REQUEST_TIMEOUT).build(),
                BodyHandlers.ofByteArray());
    }
}
