package io.lazuli.storage.protocol.blob;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.ManualClock;
import io.lazuli.security.StorageService;
import io.lazuli.storage.protocol.analytics.AnalyticsLogs;
import io.lazuli.storage.protocol.analytics.LogContainers;
import io.lazuli.storage.protocol.service.FakeServer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Real requests to a front end, and what they leave in {@code $logs}. */
@Timeout(300)
class AnalyticsLogsTest {
    private static final String BLOCK_BLOB = "x-ms-blob-type: BlockBlob";
    private static final String FOLDER = "/$logs/blob/2026/03/04/0500/";
    private static final Instant NOW = Instant.parse("2026-03-04T05:06:07Z");

    private final Semaphore finished = new Semaphore(0);
    private final ManualClock clock = new ManualClock(NOW.toEpochMilli());
    private FakeServer<FakeBlobService> server;
    private LogContainers containers;
    private AnalyticsLogs logs;
    private BlobWire wire;

    @BeforeEach
    void start() {
        // The service answers on the caller's thread, so an entry is buffered when its listener returns.
        server = new FakeServer<>(executor -> new FakeBlobService(Clock.system(), Runnable::run, 2), List.of(),
                (vertx, settings, blobs, accounts) -> {
                    containers = new LogContainers(blobs, Map.of(StorageService.BLOB, blobs::getServiceProperties));
                    logs = new AnalyticsLogs(
                            ConfigFactory.parseString("lazuli.analytics.flush-interval = 1h"), containers, accounts, clock);
                    return BlobFrontEnd.start(vertx, settings, "127.0.0.1", 0, blobs, accounts, Optional.empty(), null,
                            Clock.system(), logs, request -> finished.release());
                }) {};
        wire = new BlobWire(server.port());
        seen(wire.put("/box?restype=container", "")).is(201);
    }

    @AfterEach
    void stop() throws Exception {
        logs.close();
        server.close();
    }

    @Test
    void requestsAreLoggedInAzuresFormatAndTheirTextStaysInItsField() {
        switchOn("1.0", true);
        BlobWire.Answer put = seen(wire.put("/box/a%3B%22%0Ab", "hello", BLOCK_BLOB, "User-Agent: x;\"y\"", "If-None-Match: *"));
        seen(wire.send("DELETE", "/box/none", "")).is(404, "BlobNotFound");
        seen(wire.sendUnsigned("GET", "/box/anonymous"));
        seen(wire.sendUnsigned("GET", "/box/signed?sv=2023-11-03&sr=b&sp=r&se=2099-01-01&S%69g=c2VjcmV0"));
        logs.flush().join();

        String log = get(FOLDER + "000001.log").is(200).has("x-ms-meta-LogType", "read,write,delete")
                .has("x-ms-meta-LogVersion", "1.0").text();
        List<List<String>> entries = log.lines().map(AnalyticsLogsTest::fields).toList();
        assertEquals(List.of("PutBlob Success 201", "DeleteBlob BlobNotFound 404", "GetBlob SASAuthorizationError 403"),
                entries.stream().map(entry -> String.join(" ", entry.subList(2, 5))).toList());
        entries.forEach(entry -> assertEquals(30, entry.size(), log));
        List<String> entry = entries.getFirst();
        assertTrue(entry.get(1).matches("2026-03-04T05:0\\d:\\d\\d\\.\\d{7}Z"), log);
        assertEquals(List.of("authenticated", BlobWire.ACCOUNT, BlobWire.ACCOUNT, "blob",
                '"' + wire.url("/box/a%3B%22%0Ab") + '"', "\"/devstoreaccount1/box/a;&quot;&#10;b\"",
                put.header("x-ms-request-id"), "0"), entry.subList(7, 15));
        assertEquals(List.of("5", "5", "\"If-None-Match=*\"", "\"x;&quot;y&quot;\""),
                Stream.of(18, 21, 26, 27).map(entry::get).toList());
        assertFalse(log.contains("c2VjcmV0"), log);
    }

    @Test
    void onlyWhatIsSwitchedOnIsLoggedAndItExpiresAfterItsRetention() {
        logs.flush().join();
        get("/$logs?restype=container").is(404, "ContainerNotFound");
        switchOn("2.0", false);
        for (int hours : List.of(0, 0, 0, 1)) {
            clock.advanceMillis(Duration.ofHours(hours).toMillis());
            get("/box?restype=container").is(200);
            seen(wire.put("/box/a", "x", BLOCK_BLOB)).is(201);
            logs.flush().join();
        }
        assertEquals(38, fields(get(FOLDER + "000003.log").has("x-ms-meta-LogType", "write").text()).size());

        containers.expire(BlobWire.ACCOUNT, NOW.plus(Duration.ofHours(48)));
        get(FOLDER + "000000.log").is(200);
        containers.expire(BlobWire.ACCOUNT, NOW.plus(Duration.ofHours(49)));
        assertFalse(get("/$logs?restype=container&comp=list").holds("0600/000000.log").text().contains("/0500/"));
    }

    @Test
    void clientsMayReadAndDeleteLogsButNotWriteThemAndListThemOnlyOnRequest() {
        switchOn("1.0", true);
        assertFalse(get("?comp=list&maxresults=1").holds("<Name>box</Name>").text().contains("$logs"));
        get("?comp=list&include=system").holds("<Name>$logs</Name>");
        wire.put(FOLDER + "000000.log", "other", BLOCK_BLOB).is(403, "InsufficientAccountPermissions");
        wire.send("DELETE", "/$logs?restype=container", "").is(403, "InsufficientAccountPermissions");
        wire.send("DELETE", FOLDER + "000000.log", "").is(202);
    }

    @Test
    void strangersLeaveOnlyAFewShortEntriesInEachLog() {
        switchOn("1.0", true);
        String name = "a".repeat(500);
        for (String log : List.of("000001.log", "000002.log")) {
            for (int i = 0; i < 25; i++) {
                seen(wire.sendUnsigned("GET", "/box/" + name + "?sv=2023-11-03&sr=b&sp=r&se=2099-01-01&sig=anVuaw"));
            }
            get("/box/" + name).is(404, "BlobNotFound");
            logs.flush().join();

            List<String> lines = get(FOLDER + log).is(200).text().lines().toList();
            assertEquals(20, lines.stream().filter(line -> line.contains("SASAuthorizationError")).count());
            assertEquals(List.of(lines.getLast()), lines.stream().filter(line -> line.contains(name)).toList());
            lines.forEach(line -> assertEquals(30, fields(line).size(), line));
        }
    }

    /** This request is the log 000000. */
    private void switchOn(String version, boolean reads) {
        seen(wire.put("?restype=service&comp=properties", """
                <StorageServiceProperties><Logging><Version>%s</Version><Delete>true</Delete><Read>%s</Read><Write>true</Write>
                <RetentionPolicy><Enabled>true</Enabled><Days>2</Days></RetentionPolicy></Logging></StorageServiceProperties>
                """.formatted(version, reads))).is(202);
        logs.flush().join();
    }

    private BlobWire.Answer get(String path) {
        return seen(wire.send("GET", path, ""));
    }

    private BlobWire.Answer seen(BlobWire.Answer answer) {
        finished.acquireUninterruptibly();
        return answer;
    }

    /** Splits at the semicolons outside of quotes. */
    private static List<String> fields(String line) {
        return List.of(line.split(";(?=([^\"]*\"[^\"]*\")*[^\"]*$)", -1));
    }
}
