package io.lazuli.net.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.certificate.Pem;
import io.lazuli.net.client.DirectHttpClient.Request;
import io.lazuli.net.client.DirectHttpClient.Response;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The test's own thread plays the server. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DirectHttpClientTest {

    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofMillis(50);

    private final ExecutorService caller = Executors.newSingleThreadExecutor();
    private ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private DirectHttpClient client = new DirectHttpClient(Trust.PUBLIC_ROOTS, LONG, 0);

    DirectHttpClientTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        client.close();
        server.close();
        caller.close();
    }

    @Test
    void aRequestHasItsHostItsLengthAndOnlyItsPartOfTheArray() throws Exception {
        caller.submit(() -> client.send(new Request(
                "PUT", url("http://localhost"), Map.of("a", "b", "Content-Length", "1"), new byte[] {7, 8}, 1), LONG));
        try (Socket socket = server.accept()) {
            assertEquals("PUT /%C3%A4?b=%20 HTTP/1.1\r\nHost: localhost:" + server.getLocalPort()
                    + "\r\nUser-Agent: lazuli\r\nContent-Length: 1\r\na: b\r\n\r\n", head(socket));
            assertEquals(7, socket.getInputStream().read());
            client.close();
            assertEquals(-1, socket.getInputStream().read());
        }
    }

    @Test
    void aLineBreakInAHeaderIsRefused() {
        for (Map<String, String> header : List.of(Map.of("a", "b\r\nc: d"), Map.of("a\nb", "c"))) {
            assertThrows(IllegalArgumentException.class,
                    () -> client.send(new Request("GET", url("http://localhost"), header, new byte[0], 0), LONG));
        }
    }

    @Test
    void aConnectionIsKeptUntilTheServerClosesIt() throws Exception {
        for (int connection = 0; connection < 2; connection++) {
            Future<Response> first = get("http://localhost");
            try (Socket socket = server.accept()) {
                socket.setSoLinger(true, (int) LONG.toSeconds());
                answer(socket, first);
                answer(socket, get("http://localhost"));
            }
        }
    }

    @Test
    void aRequestWhoseAnswerIsLostIsNotRepeated() throws Exception {
        Future<Response> first = get("http://localhost");
        Future<Response> second = get("http://localhost");
        try (Socket socket = server.accept()) {
            answer(socket, first);
            head(socket);
        }
        assertInstanceOf(EOFException.class, failure(second));
    }

    @Test
    void aServerThatNeitherReadsNorAnswersMeetsTheTimeout() {
        for (int bytes : List.of(0, 16 << 20)) {
            Request request = new Request("PUT", url("http://localhost"), Map.of(), new byte[bytes], bytes);
            assertEquals("no answer within 50 ms",
                    assertThrows(IOException.class, () -> client.send(request, SHORT)).getMessage());
        }
    }

    @Test
    void aRefusalBeforeTheEndOfTheBodyIsReturned() throws Exception {
        Request request = new Request("PUT", url("http://localhost"), Map.of(), new byte[16 << 20], 16 << 20);
        Future<Response> response = caller.submit(() -> client.send(request, LONG));
        try (Socket socket = server.accept()) {
            head(socket);
            socket.getOutputStream().write("HTTP/1.1 413 Too Large\r\nContent-Length: 0\r\n\r\n".getBytes(ISO_8859_1));
        }
        assertEquals(413, response.get().status());
    }

    @Test
    void theTimeoutOfConnectingCoversTheHandshake() {
        client = new DirectHttpClient(Trust.PUBLIC_ROOTS, SHORT, 0);
        assertEquals("no answer within 50 ms", failure(get("https://localhost")).getMessage());
    }

    @Test
    void anInterruptEndsARequest() throws Exception {
        Future<Response> response = get("http://localhost");
        try (Socket socket = server.accept()) {
            head(socket);
            caller.shutdownNow();
            assertInstanceOf(InterruptedException.class, failure(response));
        }
    }

    @Test
    void aServerNeedsATrustedCertificateForItsName(@TempDir Path directory) throws Exception {
        Issuer.Founded ca = Issuer.found(List.of(), Instant.now());
        server.close();
        server = KeyStores.context(Optional.of(ca.issuer().issueToServer("localhost", Instant.now())), Trust.PUBLIC_ROOTS)
                .getServerSocketFactory().createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        assertHandshakeFails(get("https://localhost"));
        Path root = Files.writeString(directory.resolve("ca.pem"), Pem.of(List.of(ca.root())));
        client = new DirectHttpClient(new Trust(List.of(root)), LONG, 0);
        assertHandshakeFails(get("https://127.0.0.1"));
        Future<Response> first = get("https://localhost");
        try (SSLSocket socket = (SSLSocket) server.accept()) {
            answer(socket, first);
            answer(socket, get("https://localhost"));
            assertEquals(List.of(new SNIHostName("localhost")),
                    ((ExtendedSSLSession) socket.getSession()).getRequestedServerNames());
            Future<Response> interrupted = get("https://localhost");
            head(socket);
            caller.shutdownNow();
            assertInstanceOf(InterruptedException.class, failure(interrupted));
        }
    }

    private void assertHandshakeFails(Future<Response> response) throws IOException {
        try (Socket socket = server.accept()) {
            assertThrows(IOException.class, () -> head(socket));
        }
        assertInstanceOf(SSLHandshakeException.class, failure(response));
    }

    private URI url(String origin) {
        return URI.create(origin + ":" + server.getLocalPort() + "/ä?b=%20");
    }

    private Future<Response> get(String origin) {
        return caller.submit(() -> client.send(new Request("GET", url(origin), Map.of(), new byte[0], 0), LONG));
    }

    private static void answer(Socket socket, Future<Response> response) throws Exception {
        head(socket);
        socket.getOutputStream().write("HTTP/1.1 204 No Content\r\n\r\n".getBytes(ISO_8859_1));
        assertEquals(204, response.get().status());
    }

    private static String head(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        return head.toString();
    }

    private static Throwable failure(Future<Response> response) {
        return assertThrows(ExecutionException.class, response::get).getCause();
    }
}
