package io.lazuli.gateway;

import static io.lazuli.gateway.FakeIdentities.ROLE_SECRET;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lazuli.gateway.policy.SitePasswords;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.spec.role.SecretRef;
import io.lazuli.spec.role.SignInRule;
import io.lazuli.spec.web.SitePassword;
import io.lazuli.spec.web.WebRoleInfo;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A deployment's password holds on every public way to its roles. */
class BasicAuthTest extends SignInFixture {

    private static final String PASSWORD = "se:same\u0301";

    private final Map<Integer, String> values = new ConcurrentHashMap<>(Map.of(1, PASSWORD, 2, "next"));
    private final AtomicInteger reads = new AtomicInteger();
    private volatile CompletableFuture<Void> store = CompletableFuture.completedFuture(null);

    private void startOpen() throws Exception {
        start(SignInRule.OFF);
        gateway.readPasswordsFrom(new SecretValues() {
            @Override
            public CompletionStage<Optional<Integer>> newest(String project, String name) {
                throw new UnsupportedOperationException();
            }

            @Override
            public CompletionStage<Optional<String>> value(String project, String name, int version) {
                reads.incrementAndGet();
                return store.thenApply(answered -> Optional.ofNullable(values.get(version)));
            }
        });
    }

    private static WebRoleInfo locked(WebRoleInfo role, int version) {
        return role.withPassword(Optional.of(new SitePassword("default", new SecretRef("door", version), 1_000)));
    }

    private void lock(int version) {
        gateway.update(List.of(locked(SHOP, version)), List.of(first.ready()));
    }

    private static String basic(String pair) {
        return "Authorization: Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    }

    @OverProtocols
    void onlyThePasswordPassesAndTheApplicationNeverSeesIt() throws Exception {
        startOpen();
        lock(1);
        assertEquals("Basic realm=\"shop\", charset=\"UTF-8\"", answer(401, "GET /").get("WWW-Authenticate"));
        for (String wrong : List.of(basic("a:"), basic("a:se"), basic(PASSWORD), basic("a:next"), bearer("alice"))) {
            answer(401, "GET /", wrong);
        }
        answer(401, "GET /.well-known/acme-challenge/unknown");
        assertNull(passes("GET /", basic("anybody:" + PASSWORD)).get("Authorization"));
        passes("GET /", basic(":se:sam\u00e9"));
        assertEquals(1, reads.get());
    }

    @OverProtocols
    void answersStayOutOfSharedCaches() throws Exception {
        startOpen();
        lock(2);
        Wire client = client().request("GET /", basic(":next"));
        first.asked().send("HTTP/1.1 204 No Content\nCache-Control: public, max-age=9\n\n");
        assertEquals("private, max-age=9", client.head().get("Cache-Control"));
    }

    @OverProtocols
    void byNameOnlyThePasswordOrTheRoleSecretCounts() throws Exception {
        startOpen();
        lock(1);
        get(LOOPBACK, "/.lazuli/roles/shop/web/").expect(401);
        get(LOOPBACK, "/.lazuli/roles/shop@" + ROLE_SECRET.replace('5', '6') + "/web/").expect(401);
        Wire.Head got = served(client().send(
                "GET /.lazuli/roles/shop@" + ROLE_SECRET + "/web/ HTTP/1.1\nHost: " + LOOPBACK + "\nAuthorization: own\n\n"));
        assertEquals("own", got.get("Authorization"));
    }

    @OverProtocols
    void aStrangerWakesNoRoleAtZeroAndAHeldOneIsRefused() throws Exception {
        startOpen();
        WebRoleInfo sleeping = SHOP.withOnDemand(true);
        gateway.update(List.of(locked(sleeping, 1)), List.of());
        answer(401, "GET /");
        answer(401, "GET /", basic("a:wrong"));
        assertEquals(0, gateway.loads().getFirst().requests().arrivedTotal());

        gateway.update(List.of(sleeping), List.of());
        Wire held = client().request("GET /");
        settle();
        gateway.update(List.of(locked(sleeping, 1)), List.of(first.ready()));
        held.expect(401);
    }

    @OverProtocols
    void nobodyPassesWhileTheSecretCannotBeReadAndRequestsCauseNoReads() throws Exception {
        startOpen();
        lock(3);
        answer(503, "GET /", basic(":late"));
        values.put(3, "late");
        answer(503, "GET /", basic(":late"));
        answer(401, "GET /");
        assertEquals(1, reads.get());

        passMillis(SitePasswords.RETRY_MILLIS);
        passes("GET /", basic(":late"));
    }

    @OverProtocols
    void aRequestWaitsWithItsBodyUntilTheSecretIsRead() throws Exception {
        startOpen();
        store = new CompletableFuture<>();
        lock(2);
        Wire client = client().request("POST /", basic(":next"), "Content-Length: 4").send("hi");
        settle();
        client.send("ho");
        store.complete(null);
        assertEquals("hiho", first.asked().read(4));
    }

    @OverProtocols
    void aNewPasswordEndsTheStreamsOfTheOldOne() throws Exception {
        startOpen();
        lock(2);
        Wire client = client().request("GET /", basic(":next"));
        first.asked().send("HTTP/1.1 200 OK\nContent-Type: text/event-stream\nTransfer-Encoding: chunked\n\n");
        Wire.Head head = client.head();
        lock(1);
        assertEquals("", client.body(head));
        answer(401, "GET /", basic(":next"));
    }

    @OverProtocols
    void aWebSocketNeedsThePassword() throws Exception {
        startOpen();
        lock(2);
        answer(401, "GET /", "Connection: Upgrade", "Upgrade: websocket");
        http1Client().request("GET /", "Connection: Upgrade", "Upgrade: websocket", basic(":next"));
        assertNull(first.accept().head().get("Authorization"));
    }

    @OverProtocols
    void theSignInFollowsThePassword() throws Exception {
        startOpen();
        gateway.update(List.of(locked(SHOP, 2).withSignIn(STAFF)), List.of(with(first.ready(), STAFF)));
        answer(401, "GET /", cookie("alice"));
        answer(401, "GET /public");
        answer(302, "GET /", basic(":next"), PAGE);
        answer(403, "GET /", basic(":next"), cookie("bob"));
        assertEquals("alice", passes("GET /", basic(":next"), cookie("alice")).get(NAME));
    }
}
