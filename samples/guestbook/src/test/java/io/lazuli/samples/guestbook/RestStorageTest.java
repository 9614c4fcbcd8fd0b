package io.lazuli.samples.guestbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Answers that a healthy cloud rarely gives. GuestbookIT runs the client against a real one. */
class RestStorageTest {

    private static final Duration PATIENT = Duration.ofMinutes(1);

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void busyAndLostAnswersAreRepeated() throws IOException {
        Storage storage = answering(PATIENT, error(503), exchange -> exchange.close(), error(409));
        assertFalse(storage.insertRow("p", "k", new JSONObject()));
        assertEquals(3, requests.size());
    }

    @Test
    void repeatingEndsWithTheServicesError() throws IOException {
        Storage storage = answering(Duration.ofMillis(100), error(503));
        assertTrue(assertThrows(IOException.class, () -> storage.row("p", "k")).getMessage().endsWith("503 Reason"));
    }

    @Test
    void aRefusalIsNotRepeated() throws IOException {
        Storage storage = answering(PATIENT, error(403));
        assertThrows(IOException.class, () -> storage.putRow("p", "k", new JSONObject()));
        assertEquals(1, requests.size());
    }

    @Test
    void aShortPageIsContinued() throws IOException {
        Storage storage = answering(PATIENT,
                HttpHandlers.of(200, Headers.of("x-ms-continuation-NextPartitionKey", "a+b"), "{\"value\":[{}]}"),
                HttpHandlers.of(200, Headers.of(), "{\"value\":[{}]}"));
        assertEquals(2, storage.rowsAfter("p", "", 5).size());
        assertTrue(requests.getLast().endsWith("&$top=4&NextPartitionKey=a%2Bb"), requests.getLast());
    }

    private static HttpHandler error(int status) {
        return HttpHandlers.of(status, Headers.of("x-ms-error-code", "Reason"), "{}");
    }

    /** The last answer is given again and again. */
    private Storage answering(Duration retryTime, HttpHandler... answers) throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            requests.add(exchange.getRequestURI().toString());
            answers[Math.min(requests.size(), answers.length) - 1].handle(exchange);
        });
        server.start();
        String connection = "AccountName=a;AccountKey=a2V5cw==;TableEndpoint=http://127.0.0.1:" + server.getAddress().getPort();
        return new RestStorage(new StorageAccount(connection, retryTime, Map::of), "book");
    }
}
