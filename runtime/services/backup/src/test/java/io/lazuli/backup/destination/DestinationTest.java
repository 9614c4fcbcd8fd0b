package io.lazuli.backup.destination;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.api.backup.BackupException;
import io.lazuli.backup.FakeTicker;
import io.lazuli.net.client.Trust;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DestinationTest {

    private static final String SECRET = "c2VjcmV0";

    @Test
    void aFolderIsForItsOwnerAloneAndLosesWhatACrashLeft(@TempDir Path parent) throws IOException {
        Path folder = parent.resolve("backups");
        Destination destination = Destination.of(folder.toString(), Optional.empty());
        assertTrue(assertThrows(BackupException.class, () -> destination.list("packs")).getMessage().contains("no folder"));

        keepsFiles(destination);

        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("packs/b"))));
        Path left = Files.setLastModifiedTime(Files.createFile(folder.resolve("incoming/lazuli-1.part")), FileTime.fromMillis(0));
        destination.create();
        assertFalse(Files.exists(left));
    }

    @Test
    void aContainerKeepsFilesThroughFailuresAndEmptyPages() throws IOException {
        try (BlobService service = new BlobService();
                Destination destination = service.destination("/my backups?sig=" + SECRET)) {
            keepsFiles(destination);

            assertEquals(List.of("my backups/locks/empty", "my backups/packs/b"), List.copyOf(service.blobs.keySet()));
        }
    }

    @Test
    void aRefusalNamesItsCauseAndNoSignature() throws IOException {
        try (BlobService service = new BlobService(); Destination destination = service.destination("?sig=" + SECRET + "x")) {
            String message = assertThrows(BackupException.class, destination::create).getMessage();

            assertTrue(message.contains("AuthenticationFailed"), message);
            assertFalse((message + destination).contains(SECRET), message);
        }
    }

    @Test
    void bothFormsOfAUrlAreUnderstood() {
        assertEquals(new ContainerAddress("https://shop.blob.example.test/safe", "shop", "a/b c/", "sv=1&sig=x%2B"),
                ContainerAddress.parse("HTTPS://shop.blob.example.test/safe/a//b%20c/?sv=1&sig=x%2B"));
        assertEquals(new ContainerAddress("http://[::1]:7/shop/safe", "shop", "", ""),
                ContainerAddress.parse(" http://[::1]:7/shop/safe\n"));
    }

    @Test
    void aMistypedUrlIsRefusedAndNeverTakenForAFolder() {
        for (String text : List.of("example.test:10000/shop/safe", "s3://bucket/x", "http:/example.test/shop/safe?sig=" + SECRET,
                "http://example.test/shop?sig=" + SECRET, "http://example.test/shop/Safe?sig=" + SECRET,
                "http://example.test/shop/safe?sv=1", "http://example.test/shop/safe",
                "AccountName=shop;AccountKey=" + SECRET, "")) {
            String message = assertThrows(BackupException.class, () -> Destination.of(text, Optional.empty()), text).getMessage();
            assertFalse(message.contains(SECRET), message);
        }
    }

    @Test
    void noChangeOfAUrlMakesItsSignatureVisible() {
        long seed = TestSeed.get();
        Random random = new Random(seed);
        String letters = "/?&#@:%=[ .\\";
        for (int i = 0; i < 2000; i++) {
            StringBuilder url = new StringBuilder("https://example.test:1/shop/safe/old?sv=1&");
            url.setCharAt(random.nextInt(url.length()), letters.charAt(random.nextInt(letters.length())));
            String shown;
            try {
                shown = ContainerAddress.parse(url + "sig=" + SECRET).toString();
            } catch (BackupException e) {
                shown = e.getMessage();
            }
            assertFalse(shown.contains(SECRET), shown + ", seed " + seed);
        }
    }

    private static void keepsFiles(Destination destination) {
        destination.create();
        destination.create();
        destination.write("packs/b", new byte[] {9});
        destination.write("packs/b", new byte[] {1, 2, 3, 4}, 3);
        destination.write("packs/a", new byte[] {5});
        destination.write("locks/empty", new byte[0]);

        assertEquals(List.of("packs/a 1", "packs/b 3"),
                destination.list("packs").stream().map(file -> file.name() + " " + file.lengthBytes()).toList());
        assertEquals(List.of(), destination.list("indexes"));
        assertArrayEquals(new byte[] {2}, destination.read("packs/b", 1, 1).orElseThrow());
        assertArrayEquals(new byte[] {2, 3}, destination.read("packs/b", 1, 100).orElseThrow());
        assertArrayEquals(new byte[0], destination.read("packs/b", 7, 100).orElseThrow());
        destination.delete("packs/a");
        destination.delete("packs/a");
        assertTrue(destination.read("packs/a", 0, 1).isEmpty());
    }

    /** Fails every third request, and lists one blob on every second page. */
    private static final class BlobService implements AutoCloseable {

        private static final String CONTAINER = "/shop/safe";

        private final Map<String, byte[]> blobs = new TreeMap<>();
        private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        private boolean exists;
        private int requests;

        BlobService() throws IOException {
            server.createContext(CONTAINER, this::serve);
            server.start();
        }

        Destination destination(String tail) {
            String url = "http://127.0.0.1:" + server.getAddress().getPort() + CONTAINER + tail;
            return new ContainerDestination(ContainerAddress.parse(url), Optional.empty(), Trust.PUBLIC_ROOTS, new FakeTicker());
        }

        private void serve(HttpExchange exchange) throws IOException {
            byte[] body = exchange.getRequestBody().readAllBytes();
            Map<String, String> query = new HashMap<>();
            for (String pair : exchange.getRequestURI().getRawQuery().split("&")) {
                query.put(pair.split("=", 2)[0], URLDecoder.decode(pair.split("=", 2)[1], UTF_8));
            }
            String method = exchange.getRequestMethod();
            if (++requests % 3 == 0) {
                refuse(exchange, 503, "ServerBusy");
            } else if (!SECRET.equals(query.get("sig"))) {
                refuse(exchange, 403, "AuthenticationFailed");
            } else if (query.containsKey("restype") && method.equals("PUT")) {
                exists = true;
                answer(exchange, 201, new byte[0]);
            } else if (!exists) {
                refuse(exchange, 404, "ContainerNotFound");
            } else if (query.containsKey("comp")) {
                answer(exchange, 200, page(query.get("prefix"), Integer.parseInt(query.getOrDefault("marker", "0")))
                        .getBytes(UTF_8));
            } else {
                serveBlob(exchange, method, exchange.getRequestURI().getPath().substring(CONTAINER.length() + 1), body);
            }
        }

        private void serveBlob(HttpExchange exchange, String method, String name, byte[] body) throws IOException {
            if (method.equals("PUT")) {
                blobs.put(name, body);
                answer(exchange, 201, new byte[0]);
            } else if (!blobs.containsKey(name)) {
                refuse(exchange, 404, "BlobNotFound");
            } else if (method.equals("DELETE")) {
                blobs.remove(name);
                answer(exchange, 202, new byte[0]);
            } else {
                String[] range = exchange.getRequestHeaders().getFirst("x-ms-range").split("[=-]");
                byte[] blob = blobs.get(name);
                int first = Integer.parseInt(range[1]);
                if (first >= blob.length) {
                    refuse(exchange, 416, "InvalidRange");
                } else {
                    answer(exchange, 206, Arrays.copyOfRange(blob, first, Math.min(blob.length, Integer.parseInt(range[2]) + 1)));
                }
            }
        }

        private String page(String prefix, int number) {
            List<String> names = blobs.keySet().stream().filter(name -> name.startsWith(prefix)).toList();
            String blob = number % 2 == 0 ? "" : "<Blob><Name>" + names.get(number / 2) + "</Name><Properties>"
                    + "<Last-Modified>Thu, 31 Jan 2030 12:00:00 GMT</Last-Modified>"
                    + "<Content-Length>" + blobs.get(names.get(number / 2)).length + "</Content-Length></Properties></Blob>";
            return "\uFEFF<?xml version=\"1.0\" encoding=\"utf-8\"?><EnumerationResults><Blobs>" + blob + "</Blobs><NextMarker>"
                    + (number < 2 * names.size() ? number + 1 : "") + "</NextMarker></EnumerationResults>";
        }

        private static void refuse(HttpExchange exchange, int status, String code) throws IOException {
            exchange.getResponseHeaders().set("x-ms-error-code", code);
            answer(exchange, status, exchange.getRequestURI().toString().getBytes(UTF_8));
        }

        private static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
            try (exchange) {
                exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
                exchange.getResponseBody().write(body);
            }
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }
}
