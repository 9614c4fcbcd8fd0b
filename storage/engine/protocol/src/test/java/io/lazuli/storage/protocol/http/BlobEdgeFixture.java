package io.lazuli.storage.protocol.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.ManualClock;
import io.lazuli.net.client.OutsideHosts;
import io.lazuli.net.listen.Listeners;
import io.lazuli.security.AccountSas;
import io.lazuli.security.HttpDates;
import io.lazuli.security.KeysUnknownException;
import io.lazuli.security.SigningKey;
import io.lazuli.storage.protocol.blob.BlobFrontEnd;
import io.lazuli.storage.protocol.blob.CopySourceSettings;
import io.lazuli.storage.protocol.blob.FakeBlobService;
import io.lazuli.storage.protocol.blob.RemoteSources;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;

/** The blob front end before a service in memory. The account {@code shop} has the blob {@code box/a}. */
abstract class BlobEdgeFixture {

    static final SigningKey KEY = new SigningKey(new byte[32]);
    static final String VERSION = "2023-11-03";
    static final String EXPIRY = "2999-01-01T00:00:00Z";
    static final String ALL = sas("sco", "rwdlc");

    final ManualClock clock = new ManualClock(1_800_000_000_000L);
    final FakeBlobService blobs = new FakeBlobService(clock, Runnable::run, Integer.MAX_VALUE);
    volatile boolean accountsKnown = true;
    volatile SigningKey key = KEY;

    private final Vertx vertx = Listeners.vertx();
    private final RemoteSources remote = new RemoteSources(vertx, new CopySourceSettings(OutsideHosts.NONE, 20_000), clock);
    HttpEdge edge;
    int port;

    static String sas(String resourceTypes, String permissions) {
        return AccountSas.until(EXPIRY, "b", resourceTypes, permissions).token("shop", KEY);
    }

    static HttpEdgeSettings settings(String text) {
        return HttpEdgeSettings.of(ConfigFactory.parseString("lazuli.http { " + text + " }").withFallback(ConfigFactory.load()));
    }

    void start(String settings) throws IOException {
        start(settings, Optional.empty());
    }

    void start(String settings, Optional<StorageIdentities> identities) throws IOException {
        edge = BlobFrontEnd.start(vertx, settings(settings), "127.0.0.1", 0, blobs, this::keysOf, identities, remote, clock)
                .toCompletableFuture().join();
        port = edge.port();
        expect(201, "PUT /shop/box?restype=container&" + ALL);
        put("box/a");
    }

    @AfterEach
    void stop() {
        remote.close();
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    private List<SigningKey> keysOf(String account) {
        if (!accountsKnown && !account.equals("shop")) {
            throw new KeysUnknownException("not yet");
        }
        return account.equals("shop") ? List.of(key) : List.of();
    }

    /** The content of the blob is its path. */
    void put(String path) throws IOException {
        send(201, "PUT /shop/" + path + "?" + ALL, path, "x-ms-blob-type: BlockBlob");
    }

    void setProperties(String xml) throws IOException {
        send(202, "PUT /shop?restype=service&comp=properties&" + ALL,
                "<StorageServiceProperties>" + xml + "</StorageServiceProperties>");
    }

    /** Header lines for Shared Key. @param rest the signed text after {@code x-ms-date} */
    String signed(String method, String length, String rest) {
        String date = "x-ms-date:" + HttpDates.format(clock.epochMillis());
        return date + "\r\nAuthorization: SharedKey shop:"
                + KEY.signBase64(method + "\n\n\n" + length + "\n".repeat(9) + date + "\n" + rest);
    }

    WireClient.Answer expect(int status, String line, String... headers) throws IOException {
        return send(status, line, "", headers);
    }

    WireClient.Answer send(int status, String line, String body, String... headers) throws IOException {
        List<String> head = new ArrayList<>(List.of(headers));
        if (head.stream().noneMatch(header -> header.startsWith("Host:"))) {
            head.add("Host: localhost");
        }
        head.addAll(List.of("x-ms-version: " + VERSION, "Content-Length: " + body.length()));
        try (WireClient client = new WireClient(port)) {
            WireClient.Answer answer = client.send(line + " HTTP/1.1\r\n" + String.join("\r\n", head) + "\r\n\r\n" + body)
                    .answer(line.startsWith("HEAD"));
            assertEquals(status, answer.status(), answer::body);
            return answer;
        }
    }

    static void assertHolds(String text, WireClient.Answer answer) {
        assertTrue(answer.body().contains(text), answer::body);
    }
}
