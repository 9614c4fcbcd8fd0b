package io.lazuli.cli.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.cli.demo.GuestbookClient.Entry;
import io.lazuli.cli.demo.GuestbookClient.Requests;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class GuestbookProofTest {

    private static final Requests FINE = new Requests(2, List.of(), List.of());
    private static final Entry A = new Entry("a", "NONE");
    private static final Entry B = new Entry("b", "READY");

    @Test
    void holdsOnlyIfEachSignatureIsThereOnceWithItsThumbnail() {
        assertTrue(holds(FINE, A, B, new Entry("of a browser", "FAILED")));
        assertFalse(holds(FINE, A));
        assertFalse(holds(FINE, A, B, A));
        assertFalse(holds(FINE, A, new Entry("b", "PENDING")));
        assertFalse(holds(FINE, A, new Entry("b", "FAILED")));
    }

    @Test
    void aRequestFailsWhenItsOneRepeatOnANewConnectionFails() throws IOException {
        List<Integer> ports = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            ports.add(exchange.getRemoteAddress().getPort());
            HttpHandlers.of(ports.size() == 2 ? 200 : 502, Headers.of(), "{}").handle(exchange);
        });
        server.start();
        List<String> printed = new ArrayList<>();
        URI base = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/web/");
        try (GuestbookClient client = new GuestbookClient(base, printed::add)) {
            assertTrue(client.sign("a", "Ada", "", new byte[0]));
            assertNotEquals(ports.get(0), ports.get(1));
            assertTrue(holds(client.requests(), A, B));

            assertFalse(client.sign("c", "Chidi", "", new byte[0]));
            assertEquals(4, ports.size());
            assertEquals(List.of("POST /entries: status 502"), printed);
            assertFalse(holds(client.requests(), A, B));
        } finally {
            server.stop(0);
        }
    }

    private static boolean holds(Requests requests, Entry... book) {
        GuestbookProof.Deployed deployed = new GuestbookProof.Deployed("http://guestbook.localhost:10088/", 8, 1, 2);
        return new GuestbookProof(deployed, requests, Set.of("a", "b"), List.of(book), "node-1", OptionalLong.of(1), 0).holds();
    }
}
