package io.lazuli.monitor.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.gateway.LoggedRequest;
import io.lazuli.gateway.RequestObserver;
import io.lazuli.host.HostSettings.QueueSettings;
import io.lazuli.host.log.CurrentRequest;
import io.lazuli.host.queue.QueueClient;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.net.listen.Listeners;
import io.lazuli.role.RoleQueue;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.storage.partition.StorageStack;
import io.lazuli.storage.partition.queue.QueueService;
import io.lazuli.storage.protocol.http.HttpEdgeSettings;
import io.lazuli.storage.protocol.queue.QueueFrontEnd;
import io.lazuli.testsupport.Area;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Monitoring around the real storage layers of one node. */
@Timeout(300)
@Tag(Area.STORAGE)
class MonitoringTest {

    private static final String HOST = "127.0.0.1";
    private static final String ACCOUNT = ConfiguredAccounts.DEVELOPMENT_ACCOUNT;
    private static final String TOKEN = "only-for-the-metrics";
    private static final String ADMIN_TOKEN = "for-everything-else";
    private static final String TRACE = "0123456789abcdef0123456789abcdef";
    private static final String CALLER = "00000000000000aa";
    private static final long HOUR_MILLIS = 3_600_000;

    private static Vertx vertx;
    private static HttpClient http;
    private static StorageStack stack;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        vertx = Listeners.vertx();
        http = HttpClient.newHttpClient();
        stack = new StorageStack(directory.resolve("node-1"), Clock.system(), Optional.empty());
    }

    @AfterAll
    static void stop() throws Exception {
        http.close();
        await(vertx.close().toCompletionStage());
        stack.close();
    }

    @Test
    void aTraceAndARequestIdReachFromTheGatewayToStorage() throws Exception {
        try (CollectorMock collector = new CollectorMock(); JsonLines log = new JsonLines(); Monitoring monitoring = monitoring(
                "log.all-requests = true, tracing { endpoint = \"%s\", sample-ratio = 0, headers.api-key = %s }"
                        .formatted(collector.url(), CollectorMock.KEY))) {
            RoleQueue queue = queue(frontEnd(monitoring), "traced");
            await(stack.queues.createQueue(ACCOUNT, "traced", Map.of()));
            HttpHeaders headers = new DefaultHttpHeaders().add("traceparent", "00-" + TRACE + "-" + CALLER + "-01");
            RequestObserver.Observation web = monitoring.gatewayRequests().begin("shop", headers);
            CurrentRequest.enter(Map.of("traceparent", headers.getAll("traceparent"), "X-Request-Id", List.of("abc")));
            try {
                queue.approximateMessageCount();
            } finally {
                CurrentRequest.leave();
            }
            JsonObject line = log.lines.take();
            end(web);

            CollectorMock.Span storage = collector.spans.take();
            assertEquals(List.of(TRACE, "queue get_metadata"), List.of(storage.traceId(), storage.name()));
            assertEquals(new CollectorMock.Span(TRACE, storage.parentId(), CALLER, "gateway shop/web"), collector.spans.take());
            for (JsonObject logged : List.of(line, log.lines.take())) {
                assertEquals(List.of("abc", TRACE), List.of(logged.getString("request_id"), logged.getString("trace_id")));
            }
            assertEquals("/" + ACCOUNT + "/traced", line.getString("path"));

            monitoring.gatewayRequests().begin("shop", headers.set("traceparent", "nonsense").set("tracestate", "a=b"));
            assertTrue(headers.get("traceparent").matches("00-[0-9a-f]{32}-[0-9a-f]{16}-0[02]"), headers::toString);
            assertFalse(headers.contains("tracestate"));
        }
    }

    @Test
    void aScrapeShowsWhatWasDoneAndEveryMetricThatDashboardAndAlertsName() throws Exception {
        try (JsonLines log = new JsonLines();
                Monitoring monitoring = monitoring("metrics.max-names = 1, log.all-requests = true")) {
            monitoring.watchCluster(stack.kit.system(), new NodeWarnings());
            monitoring.watchStorage(
                    stack.kit.system(), stack.replicas.orElseThrow(), stack.chunkNode.orElseThrow(), stack.stores.rowStore());
            int queuePort = frontEnd(monitoring);
            get(queuePort, "/madeup/queue/messages", "");
            assertEquals("madeup", log.lines.take().getString("account"));
            for (String name : List.of("long", "long", "long", "short")) {
                queue(queuePort, name).createIfAbsent();
                queue(queuePort, name).put("hello");
            }
            end(monitoring.gatewayRequests().begin("shop", new DefaultHttpHeaders()));
            endStagedErrorAndMaintenanceAnswer(monitoring.gatewayRequests());
            int port = await(monitoring.endpoint().listen(vertx, HOST, 0));
            String named = Files.readString(Path.of("../../../conf/monitoring/dashboard.json"))
                    + Files.readString(Path.of("../../../conf/monitoring/alerts.yml"));

            stack.kit.createTestProbe().awaitAssert(Duration.ofMinutes(1), () -> {
                String text = get(port, "/metrics", "").body() + BoundedLabelsTest.instances(new InstanceSamples(1), "web:0");
                assertFalse(text.contains("madeup"), text);
                BoundedLabelsTest.assertShows(text,
                        "storage_request_duration_seconds_count{operation='put_message',service='queue',status='201'} 4",
                        "gateway_request_duration_seconds_count{deployment='shop',role='web',status='2xx'} 1",
                        "gateway_request_duration_seconds_count{deployment='shop',role='web',status='5xx'} 1",
                        "gateway_staged_request_duration_seconds_count{deployment='shop',role='web',status='5xx'} 1",
                        "gateway_maintenance_answers_total{deployment='shop',role='web'} 1.0",
                        "queue_messages{account='devstoreaccount1',queue='long'} 3.0",
                        "queue_messages{account='other',queue='other'} 1.0", "raft_leader{group='0'} 1.0");
                // The other metrics come from services of their own, and are tested there.
                Pattern.compile("lazuli_(?!admin_|alerts_|audit_|certificate_|database|identity_|master_key|secrets|stray_"
                                + "|backup_|builds_|placement_|port_|lost_blobs|network_|report_|troubles|volume_|webdav_"
                                + "|workflow)\\w+")
                        .matcher(named).results()
                        .forEach(metric -> assertTrue(
                                Pattern.compile("(?m)^" + metric.group() + "[ {]").matcher(text).find(), metric::group));
                return text;
            });
        }
    }

    @Test
    void aMessageAgesWhileItIsHeldButNotWhileItIsDelayedOrAfterItsExpiry() {
        await(stack.queues.createQueue("ages", "aging", Map.of()));
        try {
            await(stack.queues.put("ages", "aging", new QueueService.MessageDraft(new byte[1], -1, 5 * HOUR_MILLIS)));
            long putMillis = await(stack.queues.put("ages", "aging", new QueueService.MessageDraft(new byte[1], HOUR_MILLIS, 0)))
                    .insertedAtMillis();
            for (int receives = 0; receives < 2; receives++) {
                assertAge(putMillis + 90_000, "90.0");
                assertAge(putMillis + 2 * HOUR_MILLIS, "0.0");
                await(stack.queues.receive("ages", "aging", 1, HOUR_MILLIS / 2));
            }
        } finally {
            await(stack.queues.deleteQueue("ages", "aging"));
        }
    }

    @Test
    void aScrapeNeedsOneOfTheTwoTokens() {
        try (Monitoring monitoring = monitoring("metrics.token = " + TOKEN + ", admin.token = " + ADMIN_TOKEN)) {
            int port = await(monitoring.endpoint().listen(vertx, HOST, 0));

            assertEquals(List.of(401, 200, 200),
                    Stream.of("wrong", TOKEN, ADMIN_TOKEN).map(token -> get(port, "/metrics", token).statusCode()).toList());
            assertEquals(404, get(port, "/api/v1/status", ADMIN_TOKEN).statusCode());
        }
    }

    @Test
    void aTakenPortStopsTheStartOnlyIfItWasConfigured() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName(HOST));
                Monitoring usual = monitoring("");
                Monitoring configured = monitoring("ports.metrics = " + taken.getLocalPort())) {
            await(usual.listen(vertx, HOST, OptionalInt.empty(), taken.getLocalPort() - Monitoring.PORT_DISTANCE));

            assertThrows(CompletionException.class, () -> await(configured.listen(vertx, HOST, OptionalInt.empty(), 1)));
        }
    }

    private static void assertAge(long nowMillis, String seconds) {
        ScrapedSamples samples = new ScrapedSamples();
        new QueueSamples(stack.stores.rowStore(), () -> true, 100, new ManualClock(nowMillis)).accept(samples);
        BoundedLabelsTest.assertShows(
                samples.text(), "queue_oldest_message_age_seconds{account='ages',queue='aging'} " + seconds);
    }

    private static void endStagedErrorAndMaintenanceAnswer(RequestObserver observer) {
        for (boolean staged : List.of(true, false)) {
            observer.begin("shop", new DefaultHttpHeaders()).end(
                    new LoggedRequest(0, "GET", "/", 503, 6, "web", "", "abc", staged, !staged),
                    new RequestObserver.Times(1, 2, 3, 1));
        }
    }

    private static void end(RequestObserver.Observation web) {
        web.end(new LoggedRequest(0, "GET", "/", 200, 6, "web", "web/0", "abc"), new RequestObserver.Times(1, 2, 3, 1));
    }

    static Config config(String settings) {
        return ConfigFactory.parseString("lazuli {" + settings + "}").withFallback(ConfigFactory.load());
    }

    private static Monitoring monitoring(String settings) {
        return new Monitoring(config(settings), "test", new NodeId("node-1"), Clock.system());
    }

    private static int frontEnd(Monitoring monitoring) {
        Config config = config("http.event-loops = 1");
        return await(QueueFrontEnd.start(vertx, HttpEdgeSettings.of(config), HOST, 0, stack.queues,
                ConfiguredAccounts.of(config), Optional.empty(), Clock.system(), monitoring.storageRequests())).port();
    }

    private static RoleQueue queue(int port, String name) {
        StorageAccess access = new StorageAccess("", List.of(URI.create("http://" + HOST + ":" + port + "/" + ACCOUNT)),
                ACCOUNT, ConfiguredAccounts.DEVELOPMENT_KEY);
        return new QueueClient(access, new QueueSettings(60_000, 5, 10, 60_000)).queue(name, new CompletableFuture<>());
    }

    private static HttpResponse<String> get(int port, String path, String token) {
        return await(http.sendAsync(HttpRequest.newBuilder(URI.create("http://" + HOST + ":" + port + path))
                .header("Authorization", "Bearer " + token).build(), HttpResponse.BodyHandlers.ofString()));
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(2, TimeUnit.MINUTES).join();
    }
}
