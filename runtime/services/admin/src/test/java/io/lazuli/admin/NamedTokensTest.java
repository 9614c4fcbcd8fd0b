package io.lazuli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.admin.tokens.GrantRoutes;
import io.lazuli.admin.tokens.IsolationRoutes;
import io.lazuli.admin.tokens.TokenRoutes;
import io.lazuli.api.Call;
import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.api.RouteTable;
import io.lazuli.api.Target;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.access.IsolationApi;
import io.lazuli.kernel.LeasedCache;
import io.lazuli.kernel.ManualClock;
import io.lazuli.service.Samples;
import io.lazuli.service.audit.AuditEntry;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Named tokens and their sessions over HTTP. A test makes them on another node, which shares only the store. */
class NamedTokensTest extends AdminTest {

    private static final String ADMIN = "a-long-enough-token";
    private static final Endpoint<FakeCloud.Thing, FakeCloud.Said> SHOW =
            Endpoint.get("/deployments/{name}", Permission.READ, FakeCloud.Thing.class, FakeCloud.Said.class, "Show")
                    .on(Target.DEPLOYMENT);
    private static final Endpoint<Setting, FakeCloud.Said> SET =
            Endpoint.post("/deployments/{name}/set", Permission.OPERATE, Setting.class, FakeCloud.Said.class, "Set")
                    .on(Target.DEPLOYMENT.creating());

    record Setting(@InPath String name, @InBody(optional = true) Empty body) {}

    private final ManualClock clock = new ManualClock(1_800_000_000_000L);
    private volatile CompletionStage<?> handled = CompletableFuture.completedStage(null);
    private final Semaphore arrived = new Semaphore(0);
    private AdminApi other;

    @Override
    ConsoleSetup console() {
        return new ConsoleSetup("test", "127.0.0.1", Map.of(), Map.of(), account -> List.of(), clock);
    }

    @Override
    RouteTable routes() {
        RouteTable routes = cloud.routes();
        routes.serve(SHOW, (request, call) -> said(call));
        routes.serve(SET, (request, call) -> said(call));
        IsolationRoutes noGaps =
                new IsolationRoutes(() -> new IsolationApi.Findings(List.of()), authority.tokens(), null, store, clock);
        new TokenRoutes(authority.tokens(), store, clock, new SecureRandom(), noGaps).addTo(routes);
        new GrantRoutes(authority.tokens(), null, store, clock, noGaps).addTo(routes);
        return routes;
    }

    private CompletionStage<FakeCloud.Said> said(Call call) {
        call.note("a word");
        arrived.release();
        return handled.thenApply(done -> new FakeCloud.Said(call.project().orElse("") + "|" + call.admittedIn().orElse("")));
    }

    @Override
    @BeforeEach
    void start() throws Exception {
        other = start(settings(Optional.of(ADMIN), 30_000));
        api = start(settings(Optional.of(ADMIN), 30_000));
    }

    @AfterEach
    void stopOther() throws Exception {
        get(other.stop());
    }

    @Test
    void aTokenActsInItsProjectAndLearnsOfOthersOnlyThatANameIsTaken() throws Exception {
        String ci = create("ci", "operator", "project/shop");
        assertEquals("{\"call\":\"shop|shop\"}", as(ci, "POST", "/deployments/cart/set", "{}").body());
        assertEquals("{\"call\":\"shop|shop\"}", as(ci, "POST", "/deployments/new/set", "{}").body());
        assertEquals("{\"call\":\"docs|\"}", as(ADMIN, "GET", "/deployments/cart?project=docs", "").body());
        assertError(403, "Forbidden", as(ci, "POST", "/deployments/new/set?project=docs", "{}"));
        assertError(404, "DeploymentNotFound", as(ci, "GET", "/deployments/new", ""));
        assertError(403, "Forbidden", as(ci, "GET", "/storage/docs/blob/../../shop/blob/c", ""));
        assertError(400, "InvalidRequest", as(ci, "GET", "/deployments/cart?project=shop&project=docs", ""));
        HttpResponse<String> foreign = as(ci, "GET", "/deployments/wiki", "");
        assertError(403, "Forbidden", foreign);
        assertFalse(foreign.body().contains("docs"));
        assertFalse(store.document.orElseThrow().contains(ci.substring(AccessApi.TOKEN_PREFIX.length())));
    }

    @Test
    void aGrantHoldsAtOnceAndARevocationOrAnEndWithinTheLease() throws Exception {
        String ci = create("ci", "reader", "project/shop");
        assertEquals(403, as(ci, "GET", "/deployments/wiki", "").statusCode());
        onOther("POST", "/grants", JsonObject.of("principal", "token/ci", "role", "reader", "scope", "deployment/wiki").encode());
        assertEquals(200, as(ci, "GET", "/deployments/wiki", "").statusCode());
        onOther("DELETE", "/tokens/ci", "");
        clock.advanceMillis(LeasedCache.LEASE_MILLIS);
        assertError(401, "Unauthorized", as(ci, "GET", "/whoami", ""));

        String next = create("ci", "reader", "project/shop");
        clock.advanceMillis(TimeUnit.SECONDS.toMillis(AccessApi.DEFAULT_TOKEN_SECONDS));
        assertTrue(as(next, "GET", "/whoami", "").body().contains("has expired"));
        assertEquals("token/ci", store.entries.getLast().principal());
    }

    @Test
    void nobodyIsARunnerBeforeAllNodesAreUpgraded() throws Exception {
        create("ci", "reader", "project/shop");
        assertError(409, "NodesTooOld", as(ADMIN, "PUT", "/tokens/run", JsonObject.of("role", "runner").encode()));
        for (String principal : List.of("token/ci", "user/ann")) {
            assertError(409, "NodesTooOld",
                    as(ADMIN, "POST", "/grants", JsonObject.of("principal", principal, "role", "runner").encode()));
        }
    }

    @Test
    void theAdminTokenReadsNothingAndGuessesShareOneRead() throws Exception {
        assertEquals(200, as(ADMIN, "GET", "/whoami", "").statusCode());
        assertEquals(401, as(AccessApi.TOKEN_PREFIX + "short", "GET", "/whoami", "").statusCode());
        assertEquals(0, authority.tokens().reads());
        for (int guess = 0; guess < 5; guess++) {
            assertEquals(401, as(AccessApi.TOKEN_PREFIX + "0".repeat(63) + guess, "GET", "/whoami", "").statusCode());
        }
        assertEquals(1, authority.tokens().reads());
    }

    @Test
    void withoutTheStoreATokenLastsForAWhileAndTheAdminTokenForEver() throws Exception {
        String reader = create("reader", "reader", "cloud");
        String older = signIn(ADMIN);
        clock.advanceMillis(LeasedCache.MAX_AGE_MILLIS);
        assertEquals(200, as(reader, "GET", "/status", "").statusCode());
        store.away = true;
        clock.advanceMillis(LeasedCache.MAX_AGE_MILLIS - 1);
        assertEquals(200, as(reader, "GET", "/status", "").statusCode());
        assertEquals(200, with(older, "GET", "/status").statusCode());
        clock.advanceMillis(1);
        assertError(503, "Unavailable", as(reader, "GET", "/status", ""));
        assertError(401, "Unauthorized", with(older, "GET", "/status"));
        assertEquals(200, as(ADMIN, "POST", "/deployments/cart/set", "").statusCode());

        String during = signIn(ADMIN);
        assertEquals(200, with(during, "GET", "/status").statusCode());
        clock.advanceMillis(1);
        String elsewhere = cookieOf(HTTP.send(toOther("POST", "/session", tokenBody(ADMIN)), BodyHandlers.ofString()));
        assertError(401, "Unauthorized", with(elsewhere, "GET", "/status"));
        assertError(503, "SignOutNotStored", with(during, "DELETE", "/session"));
        assertEquals(401, with(during, "GET", "/status").statusCode());
        store.away = false;
        get(authority.signOuts().flush());
        restart(Optional.of(ADMIN));
        assertEquals(401, with(during, "GET", "/status").statusCode());
        assertEquals(200, with(older, "GET", "/status").statusCode());
    }

    @Test
    void aSessionHasItsTokensRightsAndEndsWithItOrBySigningOut() throws Exception {
        String ci = create("ci", "reader", "project/shop");
        String first = signIn(ci);
        String second = signIn(ci);
        assertEquals(403, with(first, "GET", "/status").statusCode());
        assertEquals(401, with(first.replace(".ci.", "."), "GET", "/status").statusCode());
        assertEquals(200, with(first, "DELETE", "/session").statusCode());
        restart(Optional.of(ADMIN));
        assertEquals(401, with(first, "GET", "/whoami").statusCode());
        assertEquals(200, with(second, "GET", "/whoami").statusCode());
        onOther("DELETE", "/tokens/ci", "");
        create("ci", "reader", "project/shop");
        clock.advanceMillis(LeasedCache.LEASE_MILLIS);
        assertEquals(401, with(second, "GET", "/whoami").statusCode());
    }

    @Test
    void theCookieOfANamedTokenHelpsNobodyToGuessTheAdminToken() throws Exception {
        String ci = create("ci", "reader", "project/shop");
        String admin = signIn(ADMIN);
        String named = signIn(ci);
        String id = new JsonObject(store.document.orElseThrow()).getJsonArray("tokens").getJsonObject(0).getString("id");
        assertFalse((named + onOther("GET", "/tokens", "") + as(ci, "GET", "/whoami", "").body()).contains(id));

        String forged = named.substring(0, named.length() - 64) + "0".repeat(64);
        assertEquals(401, with(forged, "GET", "/whoami").statusCode());
        assertEquals(200, with(forged, "DELETE", "/session").statusCode());
        assertEquals(200, with(forged + "; " + named, "GET", "/whoami").statusCode());

        HttpRequest change = request("/session").header("Cookie", admin).POST(BodyPublishers.ofString(tokenBody(ci))).build();
        assertEquals(nameOf(admin) + "=", cookieOf(HTTP.send(change, BodyHandlers.ofString())));
        restart(Optional.of(ADMIN + "-2"));
        assertEquals(401, with(named, "GET", "/whoami").statusCode());
        assertEquals(nameOf(named), nameOf(signIn(ci)));
    }

    @Test
    void onLoopbackANamedTokenHasOnlyItsOwnRights() throws Exception {
        String ci = create("ci", "reader", "project/shop");
        restart(Optional.empty());
        assertEquals(200, call("GET", "/status").statusCode());
        assertEquals(403, as(ci, "GET", "/status", "").statusCode());
        assertEquals(401, as(ci.substring(0, 30), "GET", "/status", "").statusCode());
        assertEquals(403, with(signIn(ci), "GET", "/status").statusCode());
        HttpRequest.Builder metrics = request("").uri(URI.create("http://127.0.0.1:" + api.port() + "/metrics"));
        assertEquals("up 1\n", HTTP.send(metrics.build(), BodyHandlers.ofString()).body());
        assertEquals("", HTTP.send(metrics.header("Authorization", "Bearer " + ci).build(), BodyHandlers.ofString()).body());
    }

    @Test
    void whatIsUnderWayEndsWithItsToken() throws Exception {
        String owner = create("owner", "owner", "cloud");
        handled = new CompletableFuture<>();
        HttpResponse<Stream<String>> live = HTTP.send(bearer(owner, "GET", "/live", ""), BodyHandlers.ofLines());
        CompletableFuture<HttpResponse<String>> waiting =
                HTTP.sendAsync(bearer(owner, "GET", "/deployments/cart", ""), BodyHandlers.ofString());
        arrived.acquire();
        try (Socket upload = open(owner, "PUT /deployments/cart", "Expect: 100-continue\r\nContent-Length: 100\r\n")) {
            assertEquals("HTTP/1.1 100", new String(upload.getInputStream().readNBytes(12), StandardCharsets.UTF_8));
            onOther("DELETE", "/tokens/owner", "");
            clock.advanceMillis(LeasedCache.LEASE_MILLIS);
            assertEquals("Continue", new String(upload.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip());
        }
        assertError(401, "Unauthorized", get(waiting));
        assertTrue(live.body().toList().getFirst().startsWith("retry:"));
    }

    @Test
    void aBodyThatIsHeldBackDoesNotReachTheNextOwnerOfItsName() throws Exception {
        String ci = create("ci", "operator", "project/shop");
        try (Socket client = open(ci, "POST /deployments/cart/set", "Expect: 100-continue\r\nContent-Length: 2\r\n")) {
            assertEquals("HTTP/1.1 100", new String(client.getInputStream().readNBytes(12), StandardCharsets.UTF_8));
            store.owners.put(Resource.deployment("cart"), "docs");
            assertEquals("Continue", new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip());
        }
        assertEquals(0, arrived.availablePermits());
    }

    @Test
    void theTokensOfAProjectGetHalfOfTheRequestsAtMostAlsoIfTheirClientsLeave() throws Exception {
        String first = create("first", "reader", "project/shop");
        String second = create("second", "reader", "project/shop");
        CompletableFuture<Void> release = new CompletableFuture<>();
        handled = release;
        List<CompletableFuture<HttpResponse<String>>> running = Stream.generate(() ->
                HTTP.sendAsync(bearer(first, "GET", "/deployments/cart", ""), BodyHandlers.ofString()))
                .limit(MAX_REQUESTS / 2 - 1).toList();
        try (Socket leaving = open(first, "GET /deployments/cart", "")) {
            arrived.acquire(MAX_REQUESTS / 2);
            leaving.shutdownOutput();
            assertEquals(-1, leaving.getInputStream().read());
        }
        assertError(503, "ServerBusy", as(second, "GET", "/whoami", ""));
        assertEquals(200, as(ADMIN, "GET", "/whoami", "").statusCode());
        release.complete(null);
        running.forEach(one -> assertEquals(200, one.join().statusCode()));
        assertEquals(200, as(second, "GET", "/whoami", "").statusCode());
    }

    @Test
    void changesAndRefusalsAreRecordedWithoutTokensAndQueries() throws Exception {
        String ci = create("ci", "operator", "project/shop");
        as(ci, "GET", "/deployments/cart", "");
        as(ci, "POST", "/deployments/cart/set?set=password=hunter2", "");
        as(ci, "POST", "/deployments/wiki/set", "");
        as("wrong", "DELETE", "/tokens/" + ci, "");
        as("guess", "GET", "/session", "");
        call("GET", "/session");
        as(ADMIN, "DELETE", "/tokens/" + ADMIN, "");
        assertEquals(List.of(
                "CHANGE admin /api/v1/tokens/ci project/shop shop token/ci, operator on project/shop 201",
                "CHANGE token/ci /api/v1/deployments/cart/set deployment/cart shop a word 200",
                "REFUSAL token/ci /api/v1/deployments/wiki/set deployment/wiki docs  403",
                "REFUSAL  /api/v1/tokens/*** cloud   401",
                "REFUSAL  /api/v1/session cloud   401",
                "CHANGE admin /api/v1/tokens/*** cloud  token/*** 404"),
                store.entries.stream().map(entry -> String.join(" ", entry.kind().name(), entry.principal(), entry.target(),
                        entry.resource(), entry.project(), entry.detail(), Integer.toString(entry.status()))).toList());
        Map<String, Double> refusals = new HashMap<>();
        authority.refusals().addTo(new Samples() {
            @Override
            public void gauge(String name, String help, double value, String... labels) {}

            @Override
            public void counter(String name, String help, double total, String... labels) {
                refusals.put(labels[1], total);
            }
        });
        assertEquals(Map.of("unauthenticated", 2.0, "forbidden", 1.0, "throttled", 0.0), refusals);
    }

    @Test
    void anAnswerWaitsForItsEntryAndAChangeThatEndsLateGetsASecond() throws Exception {
        get(api.stop());
        api = start(settings(Optional.of(ADMIN), 100));
        CompletableFuture<Void> release = new CompletableFuture<>();
        CompletableFuture<Void> durable = new CompletableFuture<>();
        handled = release;
        store.recorded = durable;
        CompletableFuture<HttpResponse<String>> answer =
                HTTP.sendAsync(bearer(ADMIN, "POST", "/deployments/cart/set", ""), BodyHandlers.ofString());
        store.entered.acquire();
        assertEquals(200, as(ADMIN, "GET", "/whoami", "").statusCode());
        assertFalse(answer.isDone());
        durable.complete(null);
        assertError(503, "Unavailable", get(answer));
        release.complete(null);
        store.entered.acquire();
        assertEquals(List.of(503, 200), store.entries.stream().map(AuditEntry::status).toList());
    }

    private void restart(Optional<String> token) throws Exception {
        get(api.stop());
        api = start(settings(token, 30_000));
    }

    private String create(String name, String role, String scope) throws Exception {
        return onOther("PUT", "/tokens/" + name, JsonObject.of("role", role, "scope", scope).encode()).getString("secret");
    }

    private JsonObject onOther(String method, String path, String body) throws Exception {
        HttpResponse<String> answer = HTTP.send(toOther(method, path, body), BodyHandlers.ofString());
        assertTrue(answer.statusCode() < 300, answer.body());
        clock.advanceMillis(LeasedCache.NEWEST_MILLIS);
        return new JsonObject(answer.body());
    }

    private HttpRequest toOther(String method, String path, String body) {
        return HttpRequest.newBuilder(bearer(ADMIN, method, path, body), (name, value) -> true)
                .uri(URI.create("http://127.0.0.1:" + other.port() + Endpoint.BASE + path)).build();
    }

    private Socket open(String token, String line, String headers) throws IOException {
        Socket client = new Socket("127.0.0.1", api.port());
        client.setSoTimeout(30_000);
        client.getOutputStream().write((line.replace(" ", " " + Endpoint.BASE) + " HTTP/1.1\r\nHost: localhost\r\n"
                + "Authorization: Bearer " + token + "\r\n" + headers + "\r\n").getBytes(StandardCharsets.UTF_8));
        return client;
    }

    private HttpRequest bearer(String token, String method, String path, String body) {
        return request(path).header("Authorization", "Bearer " + token).method(method, BodyPublishers.ofString(body)).build();
    }

    private HttpResponse<String> as(String token, String method, String path, String body) throws Exception {
        return HTTP.send(bearer(token, method, path, body), BodyHandlers.ofString());
    }

    private String signIn(String token) throws Exception {
        return cookieOf(send("POST", "/session", BodyPublishers.ofString(tokenBody(token))));
    }

    private static String tokenBody(String token) {
        return JsonObject.of("token", token).encode();
    }

    private static String cookieOf(HttpResponse<String> answer) {
        return answer.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
    }

    private static String nameOf(String cookie) {
        return cookie.substring(0, cookie.indexOf('='));
    }

    private HttpResponse<String> with(String cookie, String method, String path) throws Exception {
        return HTTP.send(request(path).method(method, BodyPublishers.noBody())
                .headers("Cookie", cookie, "Origin", "http://127.0.0.1:" + api.port()).build(), BodyHandlers.ofString());
    }
}
