package io.lazuli.storage.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.pacing.Backoff;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RoleCredentialTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Credential KEY = (method, uri, headers) -> new Credential.Signed(uri, Map.of("Authorization", "key"));

    private final ManualClock clock = new ManualClock(0);
    private final List<String> sent = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private StorageClient connections;
    private volatile boolean keysOff;
    private volatile String refusedToken = "";
    private int failingFetches;
    private int tokens;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::answer);
        server.start();
        connections = new StorageClient(List.of("http://127.0.0.1:" + server.getAddress().getPort()), KEY, TIMEOUT, 100);
    }

    @AfterEach
    void stop() {
        connections.close();
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String authorization = exchange.getRequestHeaders().getFirst("Authorization");
            sent.add(authorization);
            boolean off = keysOff && authorization.equals("key");
            exchange.getResponseHeaders().set("x-ms-error-code", off ? "KeyBasedAuthenticationNotPermitted" : "");
            exchange.sendResponseHeaders(off ? 403 : authorization.equals(refusedToken) ? 401 : 200, -1);
        }
    }

    private StorageClient client(Optional<Credential> key) {
        return connections.signedBy(new RoleCredential(key, () -> {
            if (failingFetches-- > 0) {
                throw new IOException("no majority");
            }
            return "t" + ++tokens;
        }, clock));
    }

    /** Returns the credentials of its tries. */
    private List<String> succeed(StorageClient client) throws IOException, InterruptedException {
        sent.clear();
        assertEquals(200, client.send(StorageRequest.of("GET", "/a"), TIMEOUT,
                new Retries(StorageAnswer::isBusy, Backoff.linear(0, 0), 3, TIMEOUT)).status());
        return sent;
    }

    @Test
    void theKeyIsUsedUntilItsAccountSwitchesKeysOff() throws Exception {
        StorageClient client = client(Optional.of(KEY));
        assertEquals(List.of("key"), succeed(client));
        assertEquals(0, tokens);
        keysOff = true;
        assertEquals(List.of("key", "Bearer t1"), succeed(client));
        assertEquals(List.of("Bearer t1"), succeed(client));
    }

    @Test
    void aTokenIsRenewedWhenItIsOldOrRefused() throws Exception {
        StorageClient client = client(Optional.empty());
        assertEquals(List.of("Bearer t1"), succeed(client));
        clock.advanceMillis(Duration.ofMinutes(11).toMillis());
        assertEquals(List.of("Bearer t2"), succeed(client));
        refusedToken = "Bearer t2";
        assertEquals(List.of("Bearer t2", "Bearer t3"), succeed(client));
    }

    @Test
    void aNodeThatGivesNoTokenFailsNoRequestWhileTheOldOneLasts() throws Exception {
        StorageClient client = client(Optional.empty());
        failingFetches = 2;
        assertEquals(List.of("Bearer t1"), succeed(client));
        failingFetches = 99;
        clock.advanceMillis(Duration.ofMinutes(20).toMillis());
        assertEquals(List.of("Bearer t1"), succeed(client));
        clock.advanceMillis(Duration.ofMinutes(10).toMillis());
        assertEquals("no majority", assertThrows(IOException.class, () -> succeed(client)).getMessage());
    }
}
