package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.security.identity.BrowserSignIn;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.role.SignInRule;
import io.lazuli.spec.web.WebRoleInfo;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The paths below {@code /.auth}. */
class BrowserFlowTest extends SignInFixture {

    private static final String CALLBACK = "GET /.auth/login/aad/callback?code=";
    private static final String ATTRIBUTES = "; Path=/; HttpOnly; SameSite=Lax";

    private static String sentBack(Wire.Head answer) {
        return "Cookie: " + answer.get("Set-Cookie").split(";", 2)[0];
    }

    @OverProtocols
    void aBrowserReturnsToThePageThatItAskedFor() throws Exception {
        start(STAFF);
        Wire.Head toIssuer = answer(302, "GET /cart?item=7", PAGE);
        assertEquals(FakeIdentities.ISSUER, toIssuer.get("Location"));
        assertEquals(new BrowserSignIn.Site("api://shop", 1_000, ORIGIN), identities.begun.site());
        assertEquals("/.auth/login/aad/callback", identities.begun.callbackPath());
        assertEquals(sentBack(toIssuer), sentBack(answer(302, "GET /cart?item=7", PAGE, sentBack(toIssuer))));

        assertNull(answer(400, CALLBACK + "alice").get("Set-Cookie"));
        assertNull(answer(400, CALLBACK + "alice", "Cookie: lazuli-auth-flow.shop.=" + "0".repeat(32)).get("Set-Cookie"));
        Wire.Head back = answer(303, CALLBACK + "alice", sentBack(toIssuer));
        assertEquals(ORIGIN + "/cart?item=7", back.get("Location"));
        assertEquals(cookie("alice") + ATTRIBUTES, "Cookie: " + back.get("Set-Cookie"));
        assertEquals("""
                [{"provider_name":"local","user_id":"alice","user_claims":[{"typ":"oid","val":"id-5"},\
                {"typ":"idtyp","val":"user"},{"typ":"preferred_username","val":"alice"},{"typ":"groups","val":"staff"}]}]""",
                client().request("GET /.auth/me", sentBack(back)).expect(200));
        answer(401, "GET /.auth/me", PAGE);
        answer(403, "GET /.auth/me", cookie("bob"));
    }

    @OverProtocols
    void aLinkMayNameAProvider() throws Exception {
        start(OPTIONAL);
        for (String path : List.of("", "/", "/aad", "/local")) {
            answer(302, "GET /.auth/login" + path);
            assertEquals(List.of("", "/", false),
                    List.of(identities.begun.provider(), identities.begun.returnTo(), identities.begun.askAgain()));
        }
        answer(302, "GET /.auth/login/corp?prompt=login");
        assertEquals(List.of("corp", true), List.of(identities.begun.provider(), identities.begun.askAgain()));
        answer(400, "GET /.auth/login/unknown");
        answer(405, "DELETE /.auth/login");
        answer(404, "GET /.auth/refresh");
        passes("GET /.authors");
        guard(SignInRule.OFF);
        passes("GET /.auth/login");
    }

    @OverProtocols
    void anOptionalSignInTellsARefusedPersonSo() throws Exception {
        start(OPTIONAL);
        answer(403, CALLBACK + "bob", sentBack(answer(302, "GET /.auth/login")));
    }

    @OverProtocols
    void redirectsLeadOnlyToTheSameHost() throws Exception {
        start(STAFF);
        for (String elsewhere : List.of("http://other.test/", "//other.test", ORIGIN + ".other.test/", ORIGIN + "@other.test",
                ORIGIN + ":81/", "javascript:x", "/" + "x".repeat(3_000))) {
            answer(400, "GET /.auth/login?post_login_redirect_uri=" + elsewhere);
            answer(400, "POST /.auth/logout?post_logout_redirect_uri=" + elsewhere);
        }
        assertEquals(ORIGIN + "/%5Cother.test%0D%0A%C3%A4",
                answer(303, "POST /.auth/logout?post_logout_redirect_uri=/%5Cother.test%0d%0a%c3%a4").get("Location"));
        answer(302, "GET /.auth/login?post_login_redirect_uri=http%3A%2F%2Fshop.localhost%2Fa%3Fb");
        assertEquals("/a?b", identities.begun.returnTo());
        answer(302, "GET //other.test", PAGE);
        assertEquals("/", identities.begun.returnTo());
    }

    @OverProtocols
    void noFlowBeginsWhereAStrangerCouldListen() throws Exception {
        start("public-ports = [8443], trusted-proxies = [\"127.0.0.1\"]", false, clock);
        guard(STAFF);
        assertTrue(get("shop.example.test:8080", "/.auth/login").expect(400).contains("lazuli.gateway.public-ports"));
        get("shop.example.test:443", "/.auth/login").expect(400);
        get("shop.localhost", "/.auth/login").expect(400);
        get("other.test", "/.auth/login").expect(404);
        assertNull(identities.begun);
        for (String authority : List.of("shop.example.test", "shop.example.test:8443", "shop.example.test:" + port)) {
            get(authority, "/.auth/login").expect(302);
            assertEquals("http://" + authority, identities.begun.site().origin());
        }
    }

    @OverProtocols
    void byHttpsOnlyCookiesOfTheHostItselfCount() throws Exception {
        start("trusted-proxies = [\"127.0.0.1\"]");
        guard(STAFF);
        String https = "X-Forwarded-Proto: https";
        Wire.Head back = answer(303, CALLBACK + "alice", https, sentBack(answer(302, "GET /", PAGE, https)));
        assertEquals("__Host-lazuli-auth-site.shop.=alice@api://shop@https://shop.localhost" + ATTRIBUTES + "; Secure",
                back.get("Set-Cookie"));
        answer(401, "GET /", https, sentBack(back).replace("__Host-", ""));
        passes("GET /", https, sentBack(back));
    }

    @OverProtocols
    void eachRoleOfAHostHasItsFlowBelowItsPrefixAndNoRouteTakesThat() throws Exception {
        start(STAFF);
        gateway.update(List.of(SHOP.withSignIn(STAFF), routed("blog", "shop.localhost/blog").withSignIn(STAFF),
                routed("other", "shop.localhost/.auth/login")), List.of(first.ready()));
        Wire.Head toIssuer = answer(302, "GET /blog/post", PAGE, cookie("alice"));
        assertEquals("/blog/.auth/login/aad/callback", identities.begun.callbackPath());
        assertEquals("Cookie: lazuli-auth-site.blog.=alice@api://blog@" + ORIGIN,
                sentBack(answer(303, "GET " + identities.begun.callbackPath() + "?code=alice", sentBack(toIssuer))));
        answer(303, CALLBACK + "alice", sentBack(answer(302, "GET /.auth/login")));
    }

    private static WebRoleInfo routed(String deployment, String route) {
        return new WebRoleInfo(deployment, "web", List.of(Route.parse(route)), "");
    }

    @OverProtocols
    void signingOutEndsTheSessionUnlessAnotherPageHasAskedForIt() throws Exception {
        start(STAFF);
        for (String foreign : List.of("Sec-Fetch-Site: same-site", "Referer: " + ORIGIN + ".other.test/", PAGE)) {
            assertTrue(client().request("GET /.auth/logout", cookie("alice"), foreign).expect(200).contains("<form"));
        }
        answer(200, "GET /.auth/logout", cookie("alice"), "Sec-Fetch-Site: none", "Sec-Purpose: prefetch");
        answer(200, "POST /.auth/logout", cookie("alice"), "Origin: http://blog.localhost");
        passes("GET /", cookie("alice"));

        Wire.Head out = answer(303, "GET /.auth/logout", cookie("alice"), "Referer: " + ORIGIN + "/");
        assertEquals(List.of(ORIGIN + "/.auth/logout/done", "lazuli-auth-site.shop.=" + ATTRIBUTES + "; Max-Age=0"),
                List.of(out.get("Location"), out.get("Set-Cookie")));
        answer(401, "GET /", cookie("alice"));
        assertFalse(signedOutPage("Cookie: a=1").contains(FakeIdentities.ISSUER));
    }

    @OverProtocols
    void aSignOutThatWasNotStoredIsNotReported() throws Exception {
        start(STAFF);
        identities.store = CompletableFuture.failedFuture(IdentityException.unavailable("The store is away."));
        assertNull(answer(503, "POST /.auth/logout", cookie("alice")).get("Set-Cookie"));
    }

    @OverProtocols
    void aBrowserThatSignsOutWithoutASessionHereIsNotSignedInUnasked() throws Exception {
        start(STAFF);
        String marked = sentBack(answer(303, "POST /.auth/logout"));
        assertTrue(signedOutPage(marked).contains(FakeIdentities.ISSUER + "/tenant/oauth2/v2.0/logout"));
        answer(302, "GET /", PAGE, marked);
        assertTrue(identities.begun.askAgain());
    }

    private String signedOutPage(String cookie) throws IOException {
        return client().request("GET /.auth/logout/done", PAGE, cookie).expect(200);
    }
}
