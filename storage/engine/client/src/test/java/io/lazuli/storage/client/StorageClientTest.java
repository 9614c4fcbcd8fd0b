package io.lazuli.storage.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.kernel.pacing.Backoff;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StorageClientTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_ANSWER_BYTES = 100;
    private static final Retries THREE_TRIES = new Retries(StorageAnswer::isBusy, Backoff.linear(0, 0), 3, TIMEOUT);

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> givenUp = new CompletableFuture<>();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void eachNewTryGoesToTheNextEndpointAndIsSigned() throws Exception {
        try (StorageClient client = client(url("503"), url("200"))) {
            assertEquals(200, client.send(StorageRequest.of("GET", "/a?b=c"), TIMEOUT, THREE_TRIES).status());
        }
        assertEquals(List.of("/503/a?b=c&sig=x", "/200/a?b=c&sig=x"), requests);
    }

    @Test
    void eachTryCanNameItsOwnEndpoint() throws Exception {
        try (StorageClient client = client(url("503"), url("200"))) {
            client.send(endpoint -> StorageRequest.of("GET", "/a?at=" + endpoint), TIMEOUT, THREE_TRIES);
        }
        assertEquals(List.of("/503/a?at=" + url("503") + "&sig=x", "/200/a?at=" + url("200") + "&sig=x"), requests);
    }

    @Test
    void theLastAnswerIsReturnedWhenTheTriesAreUsedUp() throws Exception {
        try (StorageClient client = client(url("503"))) {
            assertEquals(503, client.send(StorageRequest.of("GET", "/a"), TIMEOUT, THREE_TRIES).status());
        }
        assertEquals(3, requests.size());
    }

    @Test
    void aRefusalIsNotRepeated() throws Exception {
        try (StorageClient client = client(url("409"))) {
            assertEquals("HTTP status 409", client.send(StorageRequest.of("GET", "/a"), TIMEOUT, THREE_TRIES).cause());
        }
        assertEquals(List.of("/409/a?sig=x"), requests);
    }

    @Test
    void laterRequestsPassOverAnEndpointThatCouldNotBeReached() throws Exception {
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            try (StorageClient client = client("http://127.0.0.1:" + closed.getLocalPort(), url("200"))) {
                assertThrows(IOException.class, () -> client.send(StorageRequest.of("GET", "/a"), TIMEOUT, Retries.NONE));
                assertTrue(client.send(StorageRequest.of("GET", "/a"), TIMEOUT, Retries.NONE).isOk());
            }
        }
    }

    @Test
    void anAnswerBeyondTheLimitIsRefused() {
        try (StorageClient client = client(url("200"))) {
            assertEquals("the answer has more than 100 bytes", assertThrows(
                    IOException.class, () -> client.send(StorageRequest.of("GET", "/large"), TIMEOUT, Retries.NONE))
                            .getMessage());
        }
    }

    @Test
    void anAnswerThatStandsStillIsGivenUp() {
        try (StorageClient client = client(url("200"))) {
            assertThrows(IOException.class,
                    () -> client.send(StorageRequest.of("GET", "/stalled"), Duration.ofMillis(200), Retries.NONE));
        }
    }

    @Test
    void aRequestThatIsGivenUpEndsWithoutAnAnswer() throws Exception {
        try (StorageClient client = client(url("200"))) {
            assertEquals(Optional.empty(), client.send(StorageRequest.of("GET", "/silent"), TIMEOUT, THREE_TRIES, givenUp));
        }
    }

    @Test
    void encodedNamesInAListAreDecodedAndOtherDocumentsAreRefused() throws IOException {
        assertEquals(new BlobXml.Page(List.of(), List.of("a+\n/"), "next"), BlobXml.page("""
                <EnumerationResults><BlobPrefix><Name Encoded="true">a+%0A/</Name></BlobPrefix><NextMarker>next</NextMarker>
                </EnumerationResults>""".getBytes(UTF_8)));
        for (String other : List.of("", "<html/>", "<!DOCTYPE a []><EnumerationResults/>",
                "<EnumerationResults><Blob/></EnumerationResults>")) {
            assertThrows(IOException.class, () -> BlobXml.page(other.getBytes(UTF_8)), other);
        }
    }

    @Test
    void aShortKeySignsAsHmacDefinesIt() throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec("key".getBytes(UTF_8), "HmacSHA256"));
        byte[] expected =
                mac.doFinal("r\n\n1970-01-01T00:00:00Z\n/blob/shop/c/b\n\n\n\n2021-12-02\nb\n\n\n\n\n\n\n".getBytes(UTF_8));
        String query = new AccountSignature("shop", "a2V5").of("c", "b", "r", Instant.EPOCH);
        assertTrue(URLDecoder.decode(query, UTF_8).endsWith("&sig=" + Base64.getEncoder().encodeToString(expected)), query);
    }

    StorageClient client(String... endpoints) {
        return new StorageClient(List.of(endpoints), Credential.signature(() -> "sig=x"), TIMEOUT, MAX_ANSWER_BYTES);
    }

    /** An endpoint that answers with this status. */
    String url(String status) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + status;
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        requests.add(exchange.getRequestURI().toString());
        if (path.endsWith("/silent")) {
            givenUp.complete(null);
            return;
        }
        if (path.endsWith("/stalled")) {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write(1);
            exchange.getResponseBody().flush();
            return;
        }
        try (exchange) {
            byte[] body = new byte[path.endsWith("/large") ? MAX_ANSWER_BYTES + 1 : MAX_ANSWER_BYTES];
            exchange.sendResponseHeaders(Integer.parseInt(path.substring(1, 4)), body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
