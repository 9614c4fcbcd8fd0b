package io.lazuli.samples.teamsite.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.TestCertificate;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each call goes to a server of this test, on the loopback interface. */
@Tag(Area.SITE)
class WebhooksTest {

    /** The example of Standard Webhooks. */
    private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    private static final String ID = "msg_p5jXN8AQM9LWM0D4loKWxJek";
    private static final String BODY = "{\"test\": 2432232314}";
    private static final Clock CLOCK = Clock.fixed(Instant.ofEpochSecond(1_614_265_330), ZoneOffset.UTC);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final List<List<String>> received = new CopyOnWriteArrayList<>();
    private HttpServer server;

    private String serve(HttpHandler answer) throws IOException {
        return serve(HttpServer.create(), answer);
    }

    private String serve(HttpServer unbound, HttpHandler answer) throws IOException {
        server = unbound;
        server.bind(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", exchange -> {
            received.add(Stream.concat(Stream.of(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)),
                    Stream.of("Idempotency-Key", "webhook-signature", "Cookie").map(exchange.getRequestHeaders()::getFirst))
                    .toList());
            answer.handle(exchange);
        });
        server.start();
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.stop(0);
        }
    }

    private static Webhooks.Result post(String allowed, String address, Duration timeout) throws InterruptedException {
        return new Webhooks(new AddressGuard(allowed), CLOCK, timeout).post(address, ID, BODY, SECRET);
    }

    @Test
    void theStatusDecidesAndNeitherRedirectsNorCookiesCount() throws Exception {
        String address = serve(exchange -> {
            exchange.getResponseHeaders().add("Location", "/200");
            exchange.getResponseHeaders().add("Set-Cookie", "a=b");
            exchange.sendResponseHeaders(Integer.parseInt(exchange.getRequestURI().getPath().substring(1)), -1);
        });
        Map<Integer, Webhooks.Kind> kinds = Map.of(204, Webhooks.Kind.DELIVERED, 307, Webhooks.Kind.REFUSED,
                404, Webhooks.Kind.REFUSED, 429, Webhooks.Kind.TRY_AGAIN, 503, Webhooks.Kind.TRY_AGAIN);
        for (Map.Entry<Integer, Webhooks.Kind> kind : kinds.entrySet()) {
            assertEquals(kind.getValue(), post("127.0.0.1", address + "/" + kind.getKey(), PATIENCE).kind());
        }
        assertEquals(Collections.nCopies(kinds.size(),
                Arrays.asList(BODY, ID, "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=", null)), received);
    }

    @Test
    void theAddressThatIsConnectedToIsJudgedWhateverItsName() throws Exception {
        String address = serve(exchange -> exchange.sendResponseHeaders(204, -1));
        String byName = address.replace("127.0.0.1", "localhost");
        for (String form : List.of(address, byName, address.replace("127.0.0.1", "[::ffff:127.0.0.1]"),
                address.replace("127.0.0.1", "2130706433"))) {
            assertEquals(Webhooks.Kind.REFUSED, post("", form, PATIENCE).kind(), form);
        }
        assertEquals(Webhooks.Kind.REFUSED, post("127.0.0.1:1", address, PATIENCE).kind());
        assertEquals(List.of(), received);
        assertEquals(Webhooks.Kind.DELIVERED, post("127.0.0.1:" + server.getAddress().getPort(), byName, PATIENCE).kind());
    }

    @Test
    void anHttpsServerNeedsATrustedCertificateWithItsName(@TempDir Path directory) throws Exception {
        try (TestCertificate certificate = new TestCertificate(directory)) {
            HttpsServer secure = HttpsServer.create();
            secure.setHttpsConfigurator(new HttpsConfigurator(certificate.ofServer()));
            String address = serve(secure, exchange -> exchange.sendResponseHeaders(204, -1)).replace("http:", "https:");
            String byName = address.replace("127.0.0.1", "localhost");
            String insecure = "No secure connection to the webhook could be made.";

            assertEquals(insecure, post("127.0.0.1", byName, PATIENCE).text());
            certificate.trust();
            assertEquals(insecure, post("127.0.0.1", address, PATIENCE).text());
            assertEquals(List.of(), received);
            assertEquals(Webhooks.Kind.DELIVERED, post("127.0.0.1", byName, PATIENCE).kind());
        }
    }

    @Test
    void anEndlessAnswerIsCutOffAndNotShown() throws Exception {
        CompletableFuture<IOException> cut = new CompletableFuture<>();
        String address = serve(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            try {
                while (!cut.isDone()) {
                    exchange.getResponseBody().write("private ".repeat(1_000).getBytes(StandardCharsets.UTF_8));
                }
            } catch (IOException e) {
                cut.complete(e);
            }
        });
        assertEquals(new Webhooks.Result(Webhooks.Kind.DELIVERED, "The webhook answered 200."),
                post("127.0.0.1", address, PATIENCE));
        assertNotNull(cut.get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }

    @Test
    void anAnswerWithAHugeHeadIsNotRead() throws Exception {
        String address = serve(exchange -> {
            exchange.getResponseHeaders().add("Large", "x".repeat(100_000));
            exchange.sendResponseHeaders(204, -1);
        });
        assertEquals(Webhooks.Kind.TRY_AGAIN, post("127.0.0.1", address, PATIENCE).kind());
    }

    @Test
    void aSilentServerIsGivenUp() throws Exception {
        assertEquals(new Webhooks.Result(Webhooks.Kind.TRY_AGAIN, "The webhook did not answer within 2 seconds."),
                post("127.0.0.1", serve(exchange -> {}), Duration.ofSeconds(2)));
    }

    @Test
    void anAddressThatCannotWorkIsRefusedWhenItIsSaved() {
        Webhooks webhooks = new Webhooks(new AddressGuard("127.0.0.1"), CLOCK, PATIENCE);
        for (String address : List.of("ftp://127.0.0.1/", "127.0.0.1/hook", "http://", "http://a b/", "http://me:pw@127.0.0.1/",
                "http://127.0.0.1:70000/", "http://127.0.0.2/", "https://[::1]/")) {
            assertThrows(Refusal.class, () -> webhooks.check(address), address);
        }
        webhooks.check("HTTPS://127.0.0.1:8443/größe?token=1");
    }
}
