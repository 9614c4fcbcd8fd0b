package io.lazuli.bench;

import io.lazuli.storage.client.BlobChangeCalls;
import io.lazuli.storage.client.BlobChangeCalls.Page;
import io.lazuli.storage.client.BlobChangeCalls.Query;
import io.lazuli.storage.client.Credential;
import io.lazuli.storage.client.Retries;
import io.lazuli.storage.client.StorageClient;
import io.lazuli.storage.client.StorageRequest;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Puts of small blobs into a container that records no changes, one that does, and one whose changes a reader follows. */
final class ChangeLoad {

    private static final String OFF = "off";
    private static final String ON = "recorded";
    private static final String FOLLOWED = "followed";
    private static final String BLOB = "b".repeat(1 << 10);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final LaunchedCloud cloud;
    private final SpeedTable table;
    private final int clients;

    ChangeLoad(LaunchedCloud cloud, SpeedTable table, int clients) {
        this.cloud = cloud;
        this.table = table;
        this.clients = clients;
    }

    /** Starts the cloud, and removes it in the end. */
    void measure(Rounds rounds) throws IOException, InterruptedException {
        cloud.up();
        try (StorageClient client = new StorageClient(List.of(endpoints().getFirst().toString()),
                Credential.signature(() -> Workload.SAS.substring(1)), TIMEOUT, BlobChangeCalls.MAX_ANSWER_BYTES)) {
            Map<String, Rounds.Load> loads = new LinkedHashMap<>();
            for (String container : List.of(OFF, ON, FOLLOWED)) {
                client.send(StorageRequest.of("PUT", "/" + container + "?restype=container"), TIMEOUT, Retries.NONE);
                loads.put(container, time -> container.equals(FOLLOWED) ? followedPuts(client, time) : puts(container, time));
            }
            page(client, Query.now("/" + ON, ""));
            Map<String, ClosedLoop.Result> results = rounds.medians(loads);
            table.rate("Put Blob, 1 KiB", cloud.nodes(), results.get(OFF));
            for (String name : List.of(ON, FOLLOWED)) {
                table.rate("Put Blob, 1 KiB, changes " + name, cloud.nodes(), results.get(name),
                        SpeedTable.ratio(results.get(name), results.get(OFF), "no changes"));
            }
        }
        cloud.remove();
    }

    private List<URI> endpoints() {
        return cloud.endpoints(Workload.Service.BLOB);
    }

    private ClosedLoop.Result puts(String container, Duration time) throws InterruptedException {
        return ClosedLoop.run((connection, path) -> connection.request("PUT",
                path + "/" + container + "/" + UUID.randomUUID() + Workload.SAS, "x-ms-blob-type: BlockBlob\r\n", BLOB),
                endpoints(), clients, time);
    }

    /** Fails unless the reader has got a change for each put. */
    private ClosedLoop.Result followedPuts(StorageClient client, Duration time) throws IOException, InterruptedException {
        String cursor = page(client, Query.now("/" + FOLLOWED, "")).cursor();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        FutureTask<Long> reader = new FutureTask<>(() -> follow(client, cursor, ended));
        Thread.ofPlatform().daemon().start(reader);
        ClosedLoop.Result result = puts(FOLLOWED, time);
        ended.complete(null);
        try {
            if (reader.get() < result.answered()) {
                throw new IOException("the reader has got " + reader.get() + " changes of " + result.answered() + " puts");
            }
        } catch (ExecutionException e) {
            throw new IOException("the reader has failed", e.getCause());
        }
        return result;
    }

    /** Returns the number of changes, when there are no more after the end. */
    private static long follow(StorageClient client, String first, CompletableFuture<Void> ended)
            throws IOException, InterruptedException {
        long count = 0;
        Page page = new Page(List.of(), first, false);
        boolean last = false;
        while (!last || page.more()) {
            last = ended.isDone();
            Duration wait = Duration.ofSeconds(last || page.more() ? 0 : 1);
            page = page(client, Query.after("/" + FOLLOWED, "", page.cursor(), wait));
            count += page.changes().size();
        }
        return count;
    }

    private static Page page(StorageClient client, Query query) throws IOException, InterruptedException {
        BlobChangeCalls.Outcome outcome = BlobChangeCalls.changes(client, query, TIMEOUT, Retries.NONE);
        if (outcome instanceof Page page) {
            return page;
        }
        throw new IOException("a request for changes has got "
                + (outcome instanceof BlobChangeCalls.Refused refused ? refused.answer().cause() : outcome));
    }
}
