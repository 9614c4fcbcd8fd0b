package io.lazuli.bench;

import io.lazuli.api.database.QueryApi;
import io.lazuli.cli.admin.AdminClient;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** The library of a team site, as a program fills it through the blob port. */
final class SiteLibrary {

    static final String DEPLOYMENT = "team-site";
    static final String LETTERS = "Letters/";

    private static final String PROJECT = "office";
    private static final int UPLOADERS = 8;
    private static final Duration INDEX_TIMEOUT = Duration.ofMinutes(30);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** The times from the first upload until the last letter has reached each stage. */
    record Burst(Duration uploaded, Duration listed, Duration found) {}

    private final SiteData made = new SiteData();
    private final AdminClient admin;
    private final URI container;

    /** @param site the path of its start page */
    SiteLibrary(LaunchedCloud cloud, String site) throws IOException, InterruptedException {
        admin = cloud.adminClient();
        container = URI.create(cloud.lazuli("blob", "url", site.replace("/sites/", "site-"), "--account", PROJECT,
                "--permissions", "cw").strip());
    }

    static void deploy(LaunchedCloud cloud) throws IOException, InterruptedException {
        cloud.lazuli("deploy", DEPLOYMENT, "--project", PROJECT, "--create-databases");
    }

    /** Returns when the letters are searchable. Those before the first must be there already. */
    Burst addLetters(int first, int end) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        upload(first, end);
        Duration uploaded = Duration.ofNanos(System.nanoTime() - startNanos);
        String letters = "documents where path like '" + LETTERS + "%'";
        Duration listed = awaitCount(letters, end, startNanos);
        Duration found = awaitCount(letters + " and read_at is null", end, startNanos);
        requireCount("items where place = '" + LETTERS + "' and text_words @@ 'muller'::tsquery", end);
        requireCount("activity where verb = 'added' and subject like 'Letter-%'", end);
        return new Burst(uploaded, listed, found);
    }

    void put(String path, String text) throws IOException {
        try (HttpConnection blobs = new HttpConnection(container)) {
            put(blobs, path, text);
        }
    }

    private void put(HttpConnection blobs, String path, String text) throws IOException {
        if (blobs.exchange(blobs.request("PUT", container.getRawPath() + "/" + path + "?" + container.getRawQuery(),
                "x-ms-blob-type: BlockBlob\r\n", text)) != 201) {
            throw new IOException(blobs.body());
        }
    }

    private void upload(int first, int end) throws IOException, InterruptedException {
        AtomicInteger next = new AtomicInteger(first);
        Callable<Void> uploader = () -> {
            try (HttpConnection blobs = new HttpConnection(container)) {
                for (int number = next.getAndIncrement(); number < end; number = next.getAndIncrement()) {
                    put(blobs, LETTERS + "Letter-" + number + ".txt", made.letter(number));
                }
            }
            return null;
        };
        try (ExecutorService threads = Executors.newFixedThreadPool(UPLOADERS)) {
            for (var done : threads.invokeAll(Collections.nCopies(UPLOADERS, uploader))) {
                done.get();
            }
        } catch (ExecutionException e) {
            throw new IOException("an upload has failed", e);
        }
    }

    private Duration awaitCount(String rows, int expected, long startNanos) throws IOException, InterruptedException {
        while (count(rows) < expected) {
            if (System.nanoTime() - startNanos > INDEX_TIMEOUT.toNanos()) {
                requireCount(rows, expected);
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    private void requireCount(String rows, int expected) throws IOException {
        int count = count(rows);
        if (count != expected) {
            throw new IOException("there are " + count + " and not " + expected + " rows of " + rows);
        }
    }

    private int count(String rows) {
        QueryApi.Query query = new QueryApi.Query("select count(*) from " + rows, List.of());
        return Integer.parseInt(admin.call(QueryApi.RUN, new QueryApi.Run(DEPLOYMENT, 1, query)).rows().getFirst().getFirst());
    }
}
