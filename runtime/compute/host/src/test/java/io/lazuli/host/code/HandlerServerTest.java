package io.lazuli.host.code;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import io.lazuli.host.log.CurrentRequest;
import io.lazuli.host.log.InstanceLog;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a gateway sees of a handler, byte by byte. */
class HandlerServerTest {

    private static final int PATIENCE_MILLIS = 120_000;
    private static final String GET = "GET /page HTTP/1.1\r\n\r\n";
    private static final String END_OF_HEAD = "\r\n\r\n";
    private static final HttpHandler HELLO = exchange -> {
        exchange.sendResponseHeaders(200, 5);
        exchange.getResponseBody().write("hello".getBytes(UTF_8));
    };

    @TempDir
    Path directory;

    private final List<Socket> clients = new ArrayList<>();
    private InstanceLog log;
    private HandlerServer server;

    @AfterEach
    void stop() throws Exception {
        server.stop(0);
        log.close();
        for (Socket client : clients) {
            client.close();
        }
    }

    @Test
    void bodiesStreamBothWays() throws IOException {
        serve(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            for (int b = exchange.getRequestBody().read(); b >= 0; b = exchange.getRequestBody().read()) {
                exchange.getResponseBody().write(b);
                exchange.getResponseBody().flush();
            }
        });
        Socket client = connect();
        ask(client, "POST / HTTP/1.1\r\nContent-Length: 2\r\n\r\n", END_OF_HEAD);
        assertEquals("1\r\nx\r\n", ask(client, "x", "x\r\n"));
        assertEquals("1\r\ny\r\n0\r\n\r\n", ask(client, "y", END_OF_HEAD));
    }

    @Test
    void aFailureBeforeTheHeadIs500AndIsOnlyToldToTheLog() throws IOException {
        serve(exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().set("Set-Cookie", "secret");
                throw new StackOverflowError("secret");
            }
        });
        String answer = ask(connect(), GET, "Error\n");
        assertTrue(answer.startsWith("HTTP/1.1 500") && !answer.contains("secret"), answer);
        assertTrue(Files.readString(directory.resolve("log")).contains("GET /page failed\njava.lang.StackOverflowError: secret"));
    }

    @Test
    void aHandlerThatDoesNotAnswerIs500() throws IOException {
        serve(exchange -> { });
        assertTrue(ask(connect(), GET, END_OF_HEAD).startsWith("HTTP/1.1 500"));
    }

    @ParameterizedTest
    @CsvSource({"0, true", "9, true", "9, false"})
    void halfAnAnswerIsCutOff(long announcedBytes, boolean throwing) throws IOException {
        serve(exchange -> {
            try (exchange; OutputStream body = exchange.getResponseBody()) {
                exchange.sendResponseHeaders(200, announcedBytes);
                body.write("half".getBytes(UTF_8));
                if (throwing) {
                    throw new AssertionError();
                }
            }
        });
        Socket client = connect();
        ask(client, GET, "half");
        assertEquals("", new String(client.getInputStream().readAllBytes(), UTF_8).strip());
    }

    @Test
    void aLargeWriteArrivesWhole() throws IOException {
        byte[] body = "0123456789".repeat(10_001).getBytes(UTF_8);
        serve(exchange -> {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        });
        Socket client = connect();
        ask(client, GET, END_OF_HEAD);
        assertArrayEquals(body, client.getInputStream().readNBytes(body.length));
    }

    @Test
    void aConnectionOutlivesHeadAndAnUnreadBody() throws IOException {
        serve(HELLO);
        Socket client = connect();
        assertTrue(ask(client, "HEAD / HTTP/1.1\r\n\r\n", END_OF_HEAD).contains("ength: 5\r\n"));
        String post = "POST / HTTP/1.1\r\nContent-Length: 500000\r\n\r\n" + "x".repeat(500_000);
        assertTrue(ask(client, post, "hello").startsWith("HTTP/1.1 200"));
        ask(client, GET, "hello");
        assertFalse(Files.exists(directory.resolve("log")));
    }

    @Test
    void hundredsOfConnectionsAreKept() throws IOException {
        serve(HELLO);
        for (int i = 0; i < 220; i++) {
            ask(connect(), GET, "hello");
        }
        for (Socket client : clients) {
            assertTrue(ask(client, GET, "hello").startsWith("HTTP/1.1 200"));
        }
    }

    @Test
    void slowUploadsHoldUpNobodyAndAreCutWhenTheGraceIsOver() throws Exception {
        serve(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getRequestBody().readAllBytes();
        });
        for (int i = 0; i <= Runtime.getRuntime().availableProcessors(); i++) {
            ask(connect(), "POST / HTTP/1.1\r\nContent-Length: 2\r\n\r\n", END_OF_HEAD);
        }
        server.stop(1);
        assertEquals(-1, clients.getFirst().getInputStream().read());
    }

    @Test
    void requestsShareNoAttributes() throws IOException {
        serve(exchange -> {
            int status = exchange.getAttribute("user") == null ? 204 : 409;
            exchange.setAttribute("user", "ann");
            exchange.sendResponseHeaders(status, -1);
        });
        Socket client = connect();
        ask(client, GET, END_OF_HEAD);
        assertTrue(ask(client, GET, END_OF_HEAD).startsWith("HTTP/1.1 204"));
    }

    @Test
    void aHandlerKnowsTheUsableTraceHeadersOfItsRequestAndLogsItsId() throws IOException {
        serve(exchange -> {
            log.write("INFO", new TreeMap<>(CurrentRequest.traceHeaders()).toString());
            exchange.sendResponseHeaders(204, -1);
        });
        Socket client = connect();
        ask(client, "GET / HTTP/1.1\r\nx-request-id: abc\r\nTraceParent: p\r\ntracestate: ä\r\n\r\n", END_OF_HEAD);
        ask(client, GET, END_OF_HEAD);

        String logged = Files.readString(directory.resolve("log"));
        assertTrue(logged.contains("INFO [abc] {X-Request-Id=abc, traceparent=p}\n") && logged.endsWith("INFO {}\n"), logged);
    }

    private void serve(HttpHandler handler) throws IOException {
        log = new InstanceLog(directory.resolve("log"), 1 << 20);
        server = HandlerServer.start(new InetSocketAddress("127.0.0.1", 0), "test", handler, log);
    }

    private Socket connect() throws IOException {
        Socket client = new Socket("127.0.0.1", server.port());
        client.setSoTimeout(PATIENCE_MILLIS);
        clients.add(client);
        return client;
    }

    private static String ask(Socket client, String request, String until) throws IOException {
        client.getOutputStream().write(request.getBytes(UTF_8));
        StringBuilder answer = new StringBuilder();
        while (answer.indexOf(until) < 0) {
            int b = client.getInputStream().read();
            assertTrue(b >= 0, () -> "closed after: " + answer);
            answer.append((char) b);
        }
        return answer.toString();
    }
}
