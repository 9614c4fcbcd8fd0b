package io.lazuli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.admin.settings.AdminPort;
import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Permission;
import io.lazuli.api.RouteTable;
import io.lazuli.api.Target;
import io.lazuli.api.server.ServerApi;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Principal;
import io.lazuli.security.identity.RoleGrant;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tokens and cookies of the issuer over HTTP. The node has no admin token, so a mistake would make the caller its owner. */
class IssuerCallersTest extends AdminTest {

    private static final RoleGrant READS_CLOUD = new RoleGrant("group/staff", "reader", "cloud", "", "admin", 1);

    private final FakeIssuer issuer = store.issuer;
    private final Semaphore arrived = new Semaphore(0);
    /** What the page has in its storage. */
    private String sessionSecret = "none";

    @Override
    RouteTable routes() {
        RouteTable routes = cloud.routes();
        routes.serve(Endpoint.get("/wait", Permission.READ, Empty.class, Empty.class, "Waits").on(Target.ANY), request -> {
            arrived.release();
            return new CompletableFuture<>();
        });
        return routes;
    }

    @Override
    AdminPort port() {
        return AdminPort.plain(ConfigFactory.load(
                ConfigFactory.parseString("lazuli.admin.console-origins = [\"https://Console.example:443/\"]")));
    }

    @Test
    void whatIsMeantAsAJwtNeverOwnsTheCloud() throws Exception {
        String good = issuer.tokenOf(user("ann"));
        for (String token : List.of(good + "x", good.substring(0, 12), "eyJhbGciOiJub25lIn0.e30.", "ewogImFsZyI.e30.c2ln")) {
            assertError(401, "Unauthorized", as(token, "GET", "/status"));
            assertEquals(401, metrics(token), token);
        }
        assertError(403, "Forbidden", as(good, "GET", "/status"));
        assertEquals(403, metrics(good));
        HttpResponse<String> session = send("POST", "/session", BodyPublishers.ofString(JsonObject.of("token", good).encode()));
        assertError(401, "Unauthorized", session);
        assertEquals(List.of(), session.headers().allValues("Set-Cookie"));
        assertEquals(List.of(), cloud.calls);
    }

    @Test
    void aGrantHoldsBeforeTheLeaseEndsAndANodeThatCannotTellSaysSo() throws Exception {
        String token = issuer.tokenOf(user("ann"));
        FakeIssuer.Holder holder = issuer.holders.get(token);
        holder.stored = CompletableFuture.completedFuture(user("ann", READS_CLOUD));
        assertEquals(200, as(token, "GET", "/status").statusCode());
        assertError(403, "Forbidden", as(token, "PUT", "/accounts/mine"));

        holder.leased = CompletableFuture.failedFuture(IdentityException.unavailable("no majority"));
        assertError(503, "Unavailable", as(token, "GET", "/status"));
    }

    @Test
    void validTokensAreNoGuesses() throws Exception {
        requireToken();
        assertEquals(Set.of(404), Stream.generate(() -> issuer.tokenOf(user("ann"))).limit(60)
                .map(token -> HTTP.sendAsync(bearer(token, "GET", "/nothing"), BodyHandlers.discarding())).toList().stream()
                .map(answer -> answer.join().statusCode()).collect(Collectors.toSet()));
    }

    @Test
    void theUsersOfAProjectHaveOneShareAndTheirRequestsEndWithThem() throws Exception {
        RoleGrant ofShop = new RoleGrant("group/staff", "reader", "project/shop", "shop", "admin", 1);
        String ann = issuer.tokenOf(user("ann", ofShop));
        List<CompletableFuture<HttpResponse<String>>> waiting = Stream
                .generate(() -> HTTP.sendAsync(bearer(ann, "GET", "/wait"), BodyHandlers.ofString())).limit(MAX_REQUESTS / 2)
                .toList();
        arrived.acquire(waiting.size());
        HttpResponse<String> ofBob = as(issuer.tokenOf(user("bob", ofShop)), "GET", "/whoami");
        assertTrue(ofBob.body().contains("the share of project/shop"), ofBob.body());

        issuer.holders.get(ann).leased = CompletableFuture.failedFuture(IdentityException.refused("this user is disabled"));
        waiting.forEach(answer -> assertError(401, "Unauthorized", answer.join()));
    }

    @Test
    void theAuditLogNamesAnOutsideUserAndHasNoToken() throws Exception {
        for (String subject : List.of("corp:7f3a", "corp:" + "x".repeat(200), "corp:\"ü\"")) {
            String token = issuer.tokenOf(new Principal(
                    Principal.Kind.USER, "id-1", subject, "Ann Lee", "ann@corp.example", "corp", List.of(), List.of()));
            as(token, "PUT", "/accounts/" + token);

            assertEquals(subject.equals("corp:7f3a") ? "user/corp:7f3a" : "user/id-1", store.entries.getLast().principal());
            assertEquals("by Ann Lee, ann@corp.example", store.entries.getLast().detail());
            assertEquals("/api/v1/accounts/***", store.entries.getLast().target());
        }
    }

    @Test
    void aSignInBeginsOnlyForAnOriginThatIsTheConsoles() throws Exception {
        requireToken();
        for (String origin : List.of("http://localhost:" + api.port(), "https://console.example")) {
            assertEquals(200, beginAt(origin).statusCode(), origin);
            assertEquals(origin, issuer.begun.removeLast().site().origin());
        }
        for (String origin : List.of("http://localhost:1", "https://localhost:" + api.port(), "http://127.0.0.2:" + api.port(),
                "http://shop.localhost:" + api.port(), "http://console.example", "https://other.example")) {
            assertError(403, "UnknownOrigin", beginAt(origin));
        }
        assertError(403, "Forbidden", call("POST", "/session/issuer"));
        assertEquals(List.of(), issuer.begun);
    }

    @Test
    void aSessionOfTheIssuerHoldsOnTheHostsOtherNodesAndEndsThere() throws Exception {
        String code = JsonObject.of("code", issuer.tokenOf(user("ann", READS_CLOUD))).encode();
        String binding = cookieOf(fromPage(api, "a=b", "POST", "/session/issuer", "{\"view\": \"//other.example\"}"));
        assertError(401, "Unauthorized", fromPage(api, binding + "x", "PUT", "/session/issuer", code));
        HttpResponse<String> arrival = fromPage(api, binding, "PUT", "/session/issuer", code);
        assertEquals("{\"url\":\"/\"}", arrival.body());
        assertEquals("user/ann", store.entries.getLast().principal());
        String cookie = cookieOf(arrival);
        assertFalse(fromPage(api, cookie, "GET", "/whoami", "").body().contains("user/ann"), "the cookie alone is nobody");
        sessionSecret = arrival.headers().firstValue(ServerApi.SECRET_HEADER).orElseThrow();

        AdminApi other = start(settings(Optional.empty(), 30_000));
        assertTrue(fromPage(other, cookie, "GET", "/whoami", "").body().contains("\"user/ann\",\"by\":\"session\""));
        get(other.stop());
        assertError(403, "Forbidden",
                HTTP.send(request("/session").headers("Cookie", cookie, ServerApi.SECRET_HEADER, sessionSecret).DELETE().build(),
                        BodyHandlers.ofString()));
        assertFalse(issuer.holders.isEmpty());
        assertTrue(cookieOf(fromPage(api, cookie, "DELETE", "/session", "")).endsWith("="));
        assertError(401, "Unauthorized", fromPage(api, cookie, "GET", "/status", ""));
    }

    private void requireToken() throws Exception {
        get(api.stop());
        api = start(settings(Optional.of("a-long-enough-token"), 30_000));
    }

    private static Principal user(String name, RoleGrant... grants) {
        return new Principal(Principal.Kind.USER, name, name, "", "", Principal.LOCAL, List.of("staff"), List.of(grants));
    }

    private HttpRequest bearer(String token, String method, String path) {
        return request(path).header("Authorization", "Bearer " + token).method(method, BodyPublishers.noBody()).build();
    }

    private HttpResponse<String> as(String token, String method, String path) throws Exception {
        return HTTP.send(bearer(token, method, path), BodyHandlers.ofString());
    }

    private int metrics(String token) throws Exception {
        return HTTP.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + api.port() + "/metrics"))
                .header("Authorization", "Bearer " + token).build(), BodyHandlers.discarding()).statusCode();
    }

    /** As a proxy would pass it on. */
    private HttpResponse<String> beginAt(String origin) throws Exception {
        return HTTP.send(request("/session/issuer").POST(BodyPublishers.noBody()).headers("Origin", origin,
                "X-Forwarded-Proto", origin.split("://", 2)[0], "X-Forwarded-Host", origin.split("://", 2)[1]).build(),
                BodyHandlers.ofString());
    }

    private HttpResponse<String> fromPage(AdminApi node, String cookie, String method, String path, String body)
            throws Exception {
        String origin = "http://127.0.0.1:" + node.port();
        return HTTP.send(HttpRequest.newBuilder(URI.create(origin + Endpoint.BASE + path))
                .headers("Origin", origin, "Cookie", cookie, ServerApi.SECRET_HEADER, sessionSecret)
                .method(method, BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
    }

    private static String cookieOf(HttpResponse<String> answer) {
        return answer.headers().allValues("Set-Cookie").getLast().split(";", 2)[0];
    }
}
