package io.lazuli.gateway;

import static io.lazuli.gateway.FakeIdentities.principal;
import static io.lazuli.gateway.FakeIdentities.user;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.security.identity.Admissions;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Principal;
import io.lazuli.spec.role.SignInRule;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Who passes, and what the application learns. */
@AlsoHttp2Instances
class SignInTest extends SignInFixture {

    private static final String[] FORGED = {
        "X-MS-CLIENT-PRINCIPAL: forged", "x-ms-client-principal-name: forged", "X_MS_CLIENT_PRINCIPAL_ID: forged",
        "X.MS.Client.Principal.IDP: forged", "X-MS-TOKEN-AAD-ID-TOKEN: forged", "x_lazuli~assertion: forged",
        "X-Lazuli-Assertion: forged", "x-ms-client-request-id: kept",
    };

    @OverProtocols
    void theApplicationLearnsWhoIsSignedInAndNeverSeesTheCookie() throws Exception {
        start(STAFF);
        identities.directory.put("zoe", new Principal(Principal.Kind.USER, "7", "zoë\r\n%", "Zoë \"Z\"", "z@example.test",
                "local", List.of("staff"), List.of()));
        Wire.Head got = passes("GET /", cookie("zoe") + "; theme=dark", "Connection: " + NAME);
        assertEquals(List.of("7", "zo%C3%AB%0D%0A%25", "local", "7@api://shop", "theme=dark"),
                List.of(got.get("X-MS-CLIENT-PRINCIPAL-ID"), got.get(NAME), got.get("X-MS-CLIENT-PRINCIPAL-IDP"),
                        got.get("X-Lazuli-Assertion"), got.get("Cookie")));
        assertEquals("""
                {"auth_typ":"local","name_typ":"preferred_username","role_typ":"groups","claims":[{"typ":"oid","val":"7"},\
                {"typ":"idtyp","val":"user"},{"typ":"preferred_username","val":"zoë\\r\\n%"},\
                {"typ":"name","val":"Zoë \\"Z\\""},{"typ":"email","val":"z@example.test"},{"typ":"groups","val":"staff"}]}""",
                claims(got));
    }

    @OverProtocols
    void theMarkOfAnAddressGoesWithIt() throws Exception {
        start(STAFF);
        identities.directory.put("eve", new Principal(Principal.Kind.USER, "8", "corp:eve", "", "bob@example.test",
                Optional.of(false), "corp", List.of("staff"), List.of()));
        assertTrue(claims(passes("GET /", cookie("eve"))).contains("{\"typ\":\"email_verified\",\"val\":\"false\"}"));
    }

    @OverProtocols
    void theGatewayAnswersThePreflightsOfNamedOriginsAndLetsThoseReadAnswers() throws Exception {
        String app = "https://app.example.org";
        String allowed = "Access-Control-Allow-Origin";
        start(new SignInRule(SignInRule.Mode.REQUIRED, List.of("staff"), List.of(), 1_000, List.of(app)));
        Wire.Head preflight = answer(200, "OPTIONS /orders", "Origin: " + app, "Access-Control-Request-Method: PUT",
                "Access-Control-Request-Headers: authorization,content-type");
        assertEquals(List.of(app, "PUT", "authorization,content-type"), List.of(preflight.get(allowed),
                preflight.get("Access-Control-Allow-Methods"), preflight.get("Access-Control-Allow-Headers")));
        assertNull(preflight.get("Access-Control-Allow-Credentials"));
        assertNull(answer(403, "OPTIONS /orders", "Origin: " + app + ".evil.test", "Access-Control-Request-Method: PUT")
                .get(allowed));
        assertEquals(app, answer(401, "GET /orders", "Origin: " + app).get(allowed));

        Wire client = client().request("GET /orders", "Origin: " + app, bearer("alice"));
        Wire instance = first.accept();
        assertEquals("alice", instance.head().get(NAME), "no preflight has reached the role");
        instance.send("HTTP/1.1 200 OK\nContent-Length: 0\n\n");
        assertEquals(app, client.head().get(allowed));
    }

    private static String claims(Wire.Head got) {
        return new String(Base64.getDecoder().decode(got.get("X-MS-CLIENT-PRINCIPAL")), StandardCharsets.UTF_8);
    }

    @OverProtocols
    void tooManyGroupsForAHeaderAreOnlyAtAuthMe() throws Exception {
        start(new SignInRule(SignInRule.Mode.REQUIRED, List.of("group-199"), List.of(), 0));
        identities.directory.put("many",
                user("many", IntStream.range(0, 200).mapToObj(i -> "group-" + i).toArray(String[]::new)));
        assertTrue(claims(passes("GET /", cookie("many"))).endsWith("\"many\"},{\"typ\":\"hasgroups\",\"val\":\"true\"}]}"));
        assertTrue(client().request("GET /.auth/me", cookie("many")).expect(200).contains("group-199"));
    }

    @OverProtocols
    void browsersAreRedirectedAndOthersGet401() throws Exception {
        start(STAFF);
        answer(302, "GET /", PAGE);
        answer(302, "GET /", "Sec-Fetch-Mode: navigate");
        answer(401, "GET /", PAGE, "Sec-Fetch-Mode: cors");
        answer(401, "POST /", PAGE);
        answer(401, "GET /", PAGE, "Connection: Upgrade", "Upgrade: websocket");
        assertEquals("Bearer realm=\"shop\", scope=\"api://shop/.default\"", answer(401, "GET /").get("WWW-Authenticate"));
        assertTrue(answer(401, "GET /", PAGE, bearer("nobody")).get("WWW-Authenticate").endsWith("error=\"invalid_token\""));
        assertEquals("alice", passes("GET /", bearer("alice")).get(NAME));
    }

    @OverProtocols
    void tokensAndCookiesCountForOneDeploymentOnly() throws Exception {
        start(STAFF);
        answer(401, "GET /", "Authorization: Bearer alice@api://blog");
        answer(401, "GET /", cookie("alice").replace("api://shop", "api://blog"));
        guard(STAFF.ofDeployment(FakeIdentities.ISSUED_AT_MILLIS + 1));
        assertTrue(client().request("GET /", bearer("alice")).expect(401).contains("older than this deployment"));
    }

    @OverProtocols
    void withoutGroupsOnlyLocalUsersClientsAndTheDeploymentItselfPass() throws Exception {
        start(new SignInRule(SignInRule.Mode.REQUIRED, List.of(), List.of(), 0));
        List.of(principal(Principal.Kind.CLIENT, "ci", "local"), principal(Principal.Kind.DEPLOYMENT, "shop", "local"),
                        principal(Principal.Kind.DEPLOYMENT, "blog", "local"),
                        principal(Principal.Kind.USER, "corp:1", "corp", "corp:x"))
                .forEach(each -> identities.directory.put(each.name(), each));
        assertEquals("bob", passes("GET /", bearer("bob")).get(NAME));
        assertEquals("client/ci", passes("GET /", bearer("ci")).get(NAME));
        assertEquals("deployment/shop", passes("GET /", bearer("shop")).get(NAME));
        answer(403, "GET /", bearer("blog"));
        answer(403, "GET /", bearer("corp:1"));
    }

    @OverProtocols
    void guestsAndOutsideUsersPassOnlyWithAnAdmissionToThisVeryDeployment() throws Exception {
        start(new SignInRule(SignInRule.Mode.REQUIRED, List.of(), List.of(), 1_000));
        passes("GET /", bearer(admitted("local", "shop", 1_000)));
        passes("GET /", cookie(admitted("corp", "shop", 1_000)));
        answer(403, "GET /", bearer(admitted("local", "blog", 1_000)));
        answer(403, "GET /", cookie(admitted("local", "shop", 999)));
    }

    private String admitted(String provider, String deployment, long createdAtMillis) {
        String name = provider + deployment + createdAtMillis;
        identities.directory.put(name, new Principal(Principal.Kind.USER, "9", name, "", "", Optional.empty(), provider,
                List.of(), List.of(),
                new Admissions(provider.equals(Principal.LOCAL), Set.of("office"), Map.of(deployment, createdAtMillis))));
        return name;
    }

    @OverProtocols
    void aRefusedPersonCanSignInAsSomebodyElseAndPassesAsSoonAsTheGroupIsGiven() throws Exception {
        start(STAFF);
        identities.directory.put("odd", user("<b>"));
        String page = client().request("GET /a?b=\"c\"", PAGE, cookie("odd")).expect(403);
        assertTrue(page.contains("signed in as &lt;b&gt;"), page);
        assertTrue(page.contains("/.auth/login?prompt=login&amp;post_login_redirect_uri=/a%3Fb%3D%2522c%2522\""), page);

        answer(403, "GET /", cookie("bob"));
        identities.unseen.put("bob", user("bob", "staff"));
        assertEquals("bob", passes("GET /", cookie("bob")).get(NAME));
    }

    @OverProtocols
    void withOptionalSignInWhoeverDoesNotPassIsAnonymous() throws Exception {
        start(OPTIONAL);
        assertNull(passes("GET /", PAGE).get(NAME));
        assertNull(passes("GET /", cookie("bob")).get(NAME));
        assertNull(passes("POST /", cookie("alice"), "Sec-Fetch-Site: same-site").get(NAME));
        assertEquals("Bearer own", passes("GET /", "Authorization: Bearer own").get("Authorization"));
        Wire.Head both = passes("GET /", "Authorization: Bearer own", cookie("alice"));
        assertEquals(List.of("alice", "Bearer own"), List.of(both.get(NAME), both.get("Authorization")));
    }

    @OverProtocols
    void noClientSetsTheHeadersForAnyRoleNotEvenATrustedProxy() throws Exception {
        start("trusted-proxies = [\"127.0.0.1\"]");
        for (SignInRule rule : List.of(SignInRule.OFF, OPTIONAL, STAFF)) {
            guard(rule);
            Wire.Head got = passes("GET /public", FORGED);
            assertFalse(got.headers().containsValue("forged"), got.toString());
            assertEquals("kept", got.get("x-ms-client-request-id"));
        }
        client().request("POST /", cookie("alice"), FORGED[1], "Transfer-Encoding: chunked").send("0\n" + FORGED[0] + "\n\n");
        Wire instance = first.accept();
        assertEquals("alice", instance.head().get(NAME));
        assertEquals("0\r\n\r\n", instance.read(5));
    }

    @OverProtocols
    void anExemptPathLeadsNowhereElse() throws Exception {
        start(STAFF);
        assertFalse(passes("GET /public/a%20b.css?next=../x", "X-Original-URL: /admin", "x_original.url: /admin",
                "X_Rewrite_Url: /admin").headers().containsValue("/admin"));
        for (String path : List.of("/publicity", "/public/../admin", "/public/%2e%2E/admin", "/public/a%2Fb", "//public")) {
            answer(401, "GET " + path);
        }
    }

    @OverProtocols
    void aPageOfAnotherApplicationCannotActWithTheCookie() throws Exception {
        start(STAFF);
        answer(403, "POST /", cookie("alice"), "Sec-Fetch-Site: same-site", "Origin: " + ORIGIN);
        answer(403, "DELETE /", cookie("alice"), "Origin: http://blog.localhost");
        answer(403, "POST /", cookie("alice"), "Origin: null");
        answer(403, "GET /", cookie("alice"), "Origin: " + ORIGIN + ":8080", "Connection: Upgrade", "Upgrade: websocket");
        passes("POST /", cookie("alice"), "Sec-Fetch-Site: same-origin", "Origin: null");
        passes("POST /", cookie("alice"), "Origin: " + ORIGIN);
        passes("GET /", cookie("alice"), "Sec-Fetch-Site: cross-site");
        passes("POST /", bearer("alice"), "Sec-Fetch-Site: cross-site");
    }

    @OverProtocols
    void sharedCachesKeepNoAnswerToAPersonWhoIsSignedIn() throws Exception {
        start(STAFF);
        Wire client = client().request("GET /", cookie("alice"));
        Wire instance = first.asked().send("HTTP/1.1 204 OK\nCache-Control: public, s-maxage=9, max-age=5\n\n");
        assertEquals("private, max-age=5", client.head().get("Cache-Control"));
        client.request("GET /", cookie("alice"));
        instance.head();
        instance.ok("");
        assertEquals("private, no-cache", client.head().get("Cache-Control"));
        client.request("GET /public", cookie("alice"));
        instance.head();
        instance.send("HTTP/1.1 204 OK\nCache-Control: public\n\n");
        assertEquals("public", client.head().get("Cache-Control"));
    }

    @OverProtocols
    void aNodeThatCannotTellLetsNobodyPass() throws Exception {
        start("");
        gateway.update(List.of(SHOP.withSignIn(OPTIONAL)), List.of(first.ready()));
        answer(503, "GET /", cookie("alice"));
        guard(OPTIONAL);
        identities.store = CompletableFuture.failedFuture(IdentityException.unavailable("The store is away."));
        assertEquals("1", answer(503, "GET /", cookie("alice")).get("Retry-After"));
        answer(503, "GET /", bearer("alice"));
        identities.store = new CompletableFuture<>();
        Wire waiting = client().request("GET /", cookie("alice"));
        passMillis(60_000);
        waiting.expect(503);
    }
}
