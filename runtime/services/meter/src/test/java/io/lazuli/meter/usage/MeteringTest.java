package io.lazuli.meter.usage;

import static io.lazuli.kernel.Blocking.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ManualClock;
import io.lazuli.net.listen.Listeners;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.AccountSas;
import io.lazuli.security.SigningKey;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.StoredSizes;
import io.lazuli.service.usage.UsageKey;
import io.lazuli.storage.partition.StorageStack;
import io.lazuli.storage.protocol.blob.BlobFrontEnd;
import io.lazuli.storage.protocol.http.HttpEdge;
import io.lazuli.storage.protocol.http.HttpEdgeSettings;
import io.lazuli.storage.protocol.http.RequestListener;
import io.lazuli.storage.protocol.queue.QueueFrontEnd;
import io.lazuli.storage.protocol.table.TableFrontEnd;
import io.lazuli.storage.store.Counters;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreUnavailableException;
import io.lazuli.testsupport.Area;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Metering and quotas behind the real front ends, partitions and store. Each test has an account of its own. */
@Tag(Area.STORAGE)
class MeteringTest {

    private static final SigningKey KEY = SigningKey.ofBase64(Base64.getEncoder().encodeToString(new byte[64]));
    private static final String HOST = "127.0.0.1";
    private static final String MESSAGE = "<QueueMessage><MessageText>1234567</MessageText></QueueMessage>";
    private static final String ENTITY = "{\"PartitionKey\":\"p\",\"RowKey\":\"r\"}";
    private static final String TYPE = "x-ms-blob-type";
    private static final AtomicInteger ACCOUNTS = new AtomicInteger();
    private static final RequestCounts COUNTS = new RequestCounts(FormatLevel.at(Counters.FORMAT_LEVEL));
    private static final Semaphore FINISHED = new Semaphore(0);
    private static final ManualClock CLOCK = new ManualClock(System.currentTimeMillis());

    @TempDir
    static Path directory;
    private static StorageStack stack;
    private static RowStore store;
    private static QuotaGate gate;
    private static Vertx vertx;
    private static HttpClient http;
    private static HttpEdge blobs;
    private static HttpEdge queues;
    private static HttpEdge tables;

    private final String account = "account" + ACCOUNTS.incrementAndGet();
    private final UsageKey egress = new UsageKey(Owner.account(account), Meter.EGRESS, "blob", "");

    @BeforeAll
    static void start() throws IOException {
        Clock clock = Clock.system();
        stack = new StorageStack(directory.resolve("node"), clock, Optional.empty());
        store = stack.stores.rowStore();
        gate = new QuotaGate(store, CLOCK);
        vertx = Listeners.vertx();
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        HttpEdgeSettings edge = HttpEdgeSettings.of(ConfigFactory.load());
        AccountKeys keys = name -> List.of(KEY);
        RequestListener[] listeners = {gate, COUNTS, request -> FINISHED.release()};
        blobs = await(BlobFrontEnd.start(vertx, edge, HOST, 0, stack.services.blobs(), keys,
                Optional.empty(), null, clock, listeners));
        queues = await(QueueFrontEnd.start(vertx, edge, HOST, 0, stack.services.queues(), keys,
                Optional.empty(), clock, listeners));
        tables = await(TableFrontEnd.start(vertx, edge, HOST, 0, stack.services.tables(), keys,
                Optional.empty(), clock, listeners));
    }

    @AfterAll
    static void stop() throws Exception {
        http.close();
        await(vertx.close().toCompletionStage());
        stack.close();
    }

    @Test
    void eachRequestToAQueueOrTableIsOneTransactionAlsoAfterTheyAreDeleted() {
        send(201, queues, "PUT /jobs?", "");
        send(204, queues, "PUT /jobs?", "");
        send(204, queues, "DELETE /jobs/messages?", "");
        send(201, queues, "POST /jobs/messages?", MESSAGE);
        send(200, queues, "GET /jobs/messages?", "");
        send(204, queues, "DELETE /jobs?", "");
        send(201, tables, "POST /Tables?", "{\"TableName\":\"orders\"}");
        batch(202, "POST", "orders", ENTITY);
        batch(202, "POST", "orders", ENTITY);
        send(409, tables, "POST /orders?", ENTITY);
        send(200, tables, "GET /orders()?", "");
        send(204, tables, "DELETE /Tables('orders')?", "");
        assertEquals("{queue delete=2, queue other=1, queue read=1, queue write=2, "
                + "table delete=1, table list=1, table other=2, table write=2}", used(Meter.TRANSACTIONS));
    }

    @Test
    void aRequestOfSeveralCommandsOrOfNoChangeIsOneTransaction() {
        send(201, blobs, "PUT /files?restype=container", "");
        send(201, blobs, "PUT /files/disk?", "", TYPE, "PageBlob", "x-ms-blob-content-length", "8589934592");
        pages("update", 4L << 30, 512);
        pages("clear", 0, 8L << 30);
        send(200, blobs, "PUT /files/disk?comp=properties", "",
                "x-ms-blob-content-length", "1024", "x-ms-blob-content-type", "text/plain");
        send(200, blobs, "PUT /files/disk?comp=undelete", "");
        send(200, blobs, "GET /files/disk?", "");
        assertEquals("{blob read=1, blob write=6}", used(Meter.TRANSACTIONS));
        assertEquals("{blob=512}", used(Meter.INGRESS));
        assertEquals("{blob=1024}", used(Meter.EGRESS));
    }

    @Test
    void aRequestForChangesIsAListUnlessItWaitsInVain() {
        String changes = "GET /files?restype=container&comp=changes";
        send(201, blobs, "PUT /files?restype=container", "");
        send(200, blobs, "PUT /files?restype=container&comp=keepversions", "");
        String cursor = send(200, blobs, changes, "").strip().substring("end ".length());
        send(200, blobs, changes + "&wait=2&cursor=" + cursor, "");
        assertEquals("{blob list=1, blob other=1, blob write=1}", used(Meter.TRANSACTIONS));
    }

    @Test
    void storedBytesAccrueByTierAndASuccessorGoesOnWhereTheCollectorStopped() {
        send(201, blobs, "PUT /files?restype=container", "");
        send(201, blobs, "PUT /files/a?", "x".repeat(40_000), TYPE, "BlockBlob", "x-ms-access-tier", "Cool");
        send(201, blobs, "PUT /files/a?comp=snapshot", "");
        send(201, blobs, "PUT /files/b?comp=block&blockid=YWJj", "x".repeat(100));
        send(201, blobs, "PUT /files/disk?", "", TYPE, "PageBlob", "x-ms-blob-content-length", "1048576");
        pages("update", 0, 2_048);
        send(201, blobs, "PUT /files/disk?comp=snapshot", "");
        pages("update", 512, 512);
        send(201, queues, "PUT /jobs?", "");
        send(201, queues, "POST /jobs/messages?", MESSAGE);
        Collector first = collect();
        CLOCK.advanceMillis(100_000);
        collect();
        assertThrows(FencedException.class, () -> first.accrue(true));
        int hot = 100 + 2_048 + 512 + 2 * "disk".length();
        assertEquals("{blob cool=4000200, blob hot=" + 100 * hot + ", queue=5000}", used(Meter.STORAGE));
    }

    @Test
    void aFullAccountRefusesGrowthUntilSomethingIsDeleted() {
        send(201, tables, "POST /Tables?", "{\"TableName\":\"orders\"}");
        send(201, tables, "POST /orders?", ENTITY);
        await(new StoredQuotas(store).setQuota(account, OptionalLong.of(10), OptionalLong.empty()));
        collect();
        assertTrue(send(503, queues, "PUT /jobs?", "").contains("quota of 10 bytes"));
        batch(503, "POST", "orders", ENTITY);
        send(200, tables, "GET /orders()?", "");
        batch(202, "DELETE", "orders(PartitionKey='p',RowKey='r')", "");
        collect();
        send(201, tables, "POST /orders?", ENTITY);
    }

    @Test
    void requestsBeyondTheRateAreRefusedAndFree() {
        StoredQuotas quotas = new StoredQuotas(store);
        await(quotas.setQuota(account, OptionalLong.empty(), OptionalLong.of(1)));
        gate.refresh();
        send(201, queues, "PUT /jobs?", "");
        assertTrue(send(503, blobs, "GET /?comp=list", "").contains("ServerBusy"));
        CLOCK.advanceMillis(1_000);
        send(200, blobs, "GET /?comp=list", "");
        await(quotas.remove(account));
        gate.refresh();
        send(200, blobs, "GET /?comp=list", "");
        assertEquals("{blob list=2, queue write=1}", used(Meter.TRANSACTIONS));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFlushOfUnknownOutcomeCountsOnce(boolean applied) {
        AtomicBoolean fails = new AtomicBoolean(true);
        Class<?>[] type = {RowStore.class};
        RowStore failing = (RowStore) Proxy.newProxyInstance(getClass().getClassLoader(), type, (proxy, method, arguments) -> {
            if (arguments[0] instanceof RowBatch batch && fails.getAndSet(false)) {
                if (applied) {
                    await(store.commit(batch));
                }
                return CompletableFuture.failedStage(new StoreUnavailableException("no answer", false));
            }
            return method.invoke(store, arguments);
        });
        CounterWriter writer = new CounterWriter(failing, "node");
        writer.add(HourlyRows.increment(CLOCK.epochMillis(), egress, 1));
        assertThrows(StoreUnavailableException.class, writer::flush);
        // The batch in doubt keeps the writer in group 0.
        writer.moveTo(1);
        writer.add(HourlyRows.increment(CLOCK.epochMillis(), egress, 10));
        writer.flush();
        assertEquals("{blob=11}", used(Meter.EGRESS));
    }

    @Test
    void thirteenWholeMonthsAreKept() {
        long firstKept = Instant.parse("2001-02-01T00:00:00Z").toEpochMilli();
        CounterWriter writer = new CounterWriter(store, "node");
        writer.add(HourlyRows.increment(firstKept - 1, egress, 1));
        writer.add(HourlyRows.increment(firstKept, egress, 10));
        writer.flush();
        new HourlyRows(store).expire(Instant.parse("2002-03-31T23:00:00Z").toEpochMilli());
        assertEquals("{blob=10}", used(Meter.EGRESS));
    }

    @Test
    void theBytesOfAnotherServiceCountUntilItForgetsTheAccount() {
        for (List<String> accounts : List.of(List.of("sizedelsewhere"), List.<String>of())) {
            Collector collector = new Collector(store, List.of(new Sized(accounts)), CLOCK, () -> true);
            collector.measure();
            collector.accrue(true);

            assertEquals(accounts.stream().map(name -> new StoredLevel.Part("workflow", "", 7)).toList(), StoreCalls
                    .byAccount(store, StoredLevel.PARTITION, "", StoredLevel::decode)
                    .getOrDefault("sizedelsewhere", new StoredLevel(0, List.of())).parts());
        }
    }

    private record Sized(List<String> accounts) implements StoredSizes {

        @Override
        public String resource() {
            return "workflow";
        }

        @Override
        public long bytesOf(String account, Runnable pause) {
            return accounts.contains(account) ? 7 : 0;
        }
    }

    private static Collector collect() {
        Collector collector = new Collector(store, List.of(), CLOCK, () -> true);
        collector.measure();
        collector.accrue(true);
        gate.refresh();
        return collector;
    }

    private String used(Meter meter) {
        CounterWriter writer = new CounterWriter(store, "node");
        COUNTS.drain().forEach((key, amount) -> writer.add(HourlyRows.increment(CLOCK.epochMillis(), key, amount)));
        writer.flush();
        Map<String, BigInteger> sums = new TreeMap<>();
        await(new HourlyRows(store).read(Instant.EPOCH, Instant.parse("3000-01-01T00:00:00Z"), rows -> rows.forEach(row -> {
            if (row.key().meter() == meter && row.key().owner().equals(Owner.account(account))) {
                sums.merge((row.key().resource() + " " + row.key().variant()).strip(), row.quantity(), BigInteger::add);
            }
        })));
        return sums.toString();
    }

    private void pages(String write, long offset, long bytes) {
        send(201, blobs, "PUT /files/disk?comp=page", write.equals("clear") ? "" : "x".repeat((int) bytes),
                "x-ms-page-write", write, "x-ms-range", "bytes=" + offset + "-" + (offset + bytes - 1));
    }

    private void batch(int status, String method, String resource, String entity) {
        String body = String.join("\r\n", "--b", "Content-Type: multipart/mixed; boundary=c", "", "--c",
                "Content-Type: application/http", "Content-Transfer-Encoding: binary", "",
                method + " http://" + HOST + "/" + account + "/" + resource + " HTTP/1.1", "Content-Type: application/json",
                "If-Match: *", "", entity, "--c--", "--b--", "");
        send(status, tables, "POST /$batch?", body, "Content-Type", "multipart/mixed; boundary=b");
    }

    /** Returns the answer's body, when the listeners have been told. */
    private String send(int status, HttpEdge edge, String line, String body, String... headers) {
        String[] words = line.split(" ", 2);
        String signature = AccountSas.until("2999-01-01T00:00:00Z", "bqt", "sco", "rwdlacup").token(account, KEY);
        HttpRequest.Builder request = HttpRequest
                .newBuilder(URI.create("http://" + HOST + ":" + edge.port() + "/" + account + words[1] + "&" + signature))
                .method(words[0], HttpRequest.BodyPublishers.ofString(body))
                .headers("x-ms-version", "2021-12-02", "Content-Type", "application/json", "Accept", "application/json");
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        HttpResponse<String> answer = await(http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()));
        FINISHED.acquireUninterruptibly();
        assertEquals(status, answer.statusCode(), line + ": " + answer.body());
        return answer.body();
    }
}
