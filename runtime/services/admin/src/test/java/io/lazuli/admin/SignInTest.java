package io.lazuli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.admin.access.Sessions;
import io.lazuli.admin.access.SignInAttempts;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.api.server.ServerApi;
import io.lazuli.kernel.ManualClock;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SignInTest extends AdminTest {

    private static final String TOKEN = "a-long-enough-token";

    private final ManualClock clock = new ManualClock(1_800_000_000_000L);
    private String cloudName = "test";

    @Override
    ConsoleSetup console() {
        return new ConsoleSetup(cloudName, "127.0.0.1", Map.of(), Map.of(), account -> List.of(), clock);
    }

    @BeforeEach
    void requireToken() throws Exception {
        restart(Optional.of(TOKEN));
    }

    @Test
    void withoutATokenThereIsNoSignIn() throws Exception {
        restart(Optional.empty());
        assertState(false, true, call("GET", "/session"));
        assertEquals("", setCookie(signIn("anything")));
    }

    @Test
    void theTokenGivesACookieThatOpensTheApi() throws Exception {
        assertState(true, false, call("GET", "/session"));
        assertError(401, "Unauthorized", call("GET", "/status"));
        assertError(401, "Unauthorized", call("GET", "/storage/shop/blob/c/b"));
        HttpResponse<String> signedIn = signIn(" " + TOKEN + "\n", "Origin", origin());
        assertTrue(setCookie(signedIn).endsWith("; Max-Age=43200; Path=/api/v1; HttpOnly; SameSite=Strict"));
        assertFalse(setCookie(signedIn).contains(TOKEN));
        assertState(true, true, ofSession(signedIn, "/session"));
        assertEquals(200, ofSession(signedIn, "/status").statusCode());
        assertEquals(200, with("GET", "/status", "Cookie", cookie(signedIn), ServerApi.SECRET_HEADER, secret(signedIn),
                "Authorization", "Basic cHJveHk=").statusCode());
    }

    @Test
    void aBrowsersCookieOpensNothingWithoutItsSecretOrATicketForThatPath() throws Exception {
        HttpResponse<String> signedIn = signIn(TOKEN, "Origin", origin());
        String cookie = cookie(signedIn);
        assertEquals(401, status(cookie));
        assertEquals(401, with("GET", "/status", "Cookie", cookie, ServerApi.SECRET_HEADER, "a".repeat(32)).statusCode());

        String ticket = "?lazuli-ticket=" + new JsonObject(HTTP.send(request("/session/ticket")
                .headers("Origin", origin(), "Cookie", cookie, ServerApi.SECRET_HEADER, secret(signedIn))
                .POST(HttpRequest.BodyPublishers.ofString("{\"path\": \"/api/v1/status\"}")).build(),
                HttpResponse.BodyHandlers.ofString()).body()).getString("ticket");
        assertEquals(200, with("GET", "/status" + ticket, "Cookie", cookie).statusCode());
        assertEquals(401, with("GET", "/accounts" + ticket, "Cookie", cookie).statusCode());
        assertEquals(401, call("GET", "/status" + ticket).statusCode());
    }

    private HttpResponse<String> ofSession(HttpResponse<String> signedIn, String path) throws Exception {
        return with("GET", path, "Cookie", cookie(signedIn), ServerApi.SECRET_HEADER, secret(signedIn));
    }

    private static String secret(HttpResponse<String> signedIn) {
        return signedIn.headers().firstValue(ServerApi.SECRET_HEADER).orElseThrow();
    }

    @Test
    void programsGoOnWithTheirToken() throws Exception {
        assertEquals(201, with("PUT", "/accounts/other", "Authorization", "Bearer " + TOKEN, "Origin", "null").statusCode());
    }

    @Test
    void aSessionEndsAndCannotBeProlonged() throws Exception {
        String cookie = cookie(signIn(TOKEN));
        clock.advanceMillis(Sessions.LIFETIME_MILLIS - 1);
        assertEquals(200, status(cookie));
        clock.advanceMillis(1);
        assertEquals(401, status(cookie));
        assertEquals(401, status(cookie.replaceFirst("=[0-9]+", "=" + (clock.epochMillis() + 1_000))));
    }

    @Test
    void aSessionOutlivesItsNodeButNotItsToken() throws Exception {
        String cookie = cookie(signIn(TOKEN));
        restart(Optional.of(TOKEN));
        assertEquals(200, status(cookie));
        restart(Optional.of(TOKEN + "-2"));
        assertEquals(401, status(cookie));
        assertEquals(401, status(name(cookie(signIn(TOKEN + "-2"))) + cookie.substring(cookie.indexOf('='))));
    }

    @Test
    void twoCloudsOnOneHostHaveCookiesOfTheirOwn() throws Exception {
        String first = cookie(signIn(TOKEN));
        cloudName = "second";
        restart(Optional.of(TOKEN));
        String second = cookie(signIn(TOKEN));
        assertNotEquals(name(first), name(second));
        assertEquals(401, status(first));
        assertEquals(200, status(first + "; " + second));
    }

    @Test
    void cookiesOfTheSameNameDoNotShadowTheSession() throws Exception {
        String cookie = cookie(signIn(TOKEN));
        assertEquals(200, status(name(cookie) + "=\"junk; " + cookie + "; " + name(cookie) + "="));
    }

    @Test
    void aChangeNeedsExactlyTheOwnOrigin() throws Exception {
        String cookie = cookie(signIn(TOKEN));
        assertError(403, "Forbidden", with("PUT", "/accounts/other", "Cookie", cookie));
        assertError(403, "Forbidden", with("DELETE", "/storage/shop/blob/c/b", "Cookie", cookie));
        for (String other : List.of("null", "http://127.0.0.1", origin() + "0", origin().replace("http", "https"))) {
            assertError(403, "Forbidden", with("PUT", "/accounts/other", "Cookie", cookie, "Origin", other));
            assertError(403, "Forbidden", with("GET", "/accounts", "Cookie", cookie, "Origin", other));
            assertError(403, "Forbidden", signIn(TOKEN, "Origin", other));
        }
        assertError(403, "Forbidden", with("GET", "/accounts", "Cookie", cookie, "Sec-Fetch-Site", "same-site"));
        assertEquals(List.of(), List.copyOf(cloud.calls));
        assertEquals(201, with("PUT", "/accounts/other", "Cookie", cookie, "Origin", origin()).statusCode());
    }

    @Test
    void behindATlsProxyTheCookieIsSecureAndTheOriginIsTheProxys() throws Exception {
        HttpResponse<String> signedIn = signIn(TOKEN, "X-Forwarded-Proto", "https");
        assertTrue(setCookie(signedIn).endsWith("; Secure"));
        Map<String, Integer> statuses =
                Map.of("https://cloud.example", 201, "https://cloud.example:8443", 403, "http://cloud.example", 403);
        for (Map.Entry<String, Integer> expected : statuses.entrySet()) {
            assertEquals(expected.getValue(), with("PUT", "/accounts/other", "Cookie", cookie(signedIn), "Origin",
                    expected.getKey(), "X-Forwarded-Proto", "https", "X-Forwarded-Host", "Cloud.example:443").statusCode());
        }
    }

    @Test
    void signingOutRemovesTheCookieAndTellsStrangersNothing() throws Exception {
        String cookie = cookie(signIn(TOKEN));
        assertEquals("", setCookie(with("DELETE", "/session", "Origin", origin())));
        assertError(403, "Forbidden", with("DELETE", "/session", "Cookie", cookie));
        HttpResponse<String> signedOut = with("DELETE", "/session", "Cookie", cookie, "Origin", origin());
        assertState(true, false, signedOut);
        assertTrue(setCookie(signedOut).startsWith(name(cookie) + "=; Max-Age=0; Path=/api/v1"));
    }

    @Test
    void failedSignInsAreBoundedInRate() throws Exception {
        String cookie = cookie(signIn(TOKEN));
        for (int i = 0; i < SignInAttempts.BURST; i++) {
            assertError(401, "Unauthorized", signIn("wrong"));
        }
        assertError(429, "TooManySignIns", signIn(TOKEN));
        assertEquals(200, status(cookie));
        clock.advanceMillis(SignInAttempts.INTERVAL_SECONDS * 1_000L);
        assertState(true, true, signIn(TOKEN));
        assertError(401, "Unauthorized", signIn("wrong"));
        assertError(429, "TooManySignIns", signIn("wrong"));
    }

    private void restart(Optional<String> token) throws Exception {
        get(api.stop());
        api = start(settings(token, 30_000));
    }

    private HttpResponse<String> signIn(String token, String... headers) throws Exception {
        HttpRequest.Builder request = request("/session").POST(BodyPublishers.ofString(JsonObject.of("token", token).encode()));
        return HTTP.send((headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofString());
    }

    private HttpResponse<String> with(String method, String path, String... headers) throws Exception {
        return HTTP.send(request(path).method(method, BodyPublishers.noBody()).headers(headers).build(), BodyHandlers.ofString());
    }

    private int status(String cookie) throws Exception {
        return with("GET", "/status", "Cookie", cookie).statusCode();
    }

    private String origin() {
        return "http://127.0.0.1:" + api.port();
    }

    private static String setCookie(HttpResponse<String> answer) {
        return answer.headers().firstValue("Set-Cookie").orElse("");
    }

    private static String cookie(HttpResponse<String> answer) {
        return setCookie(answer).substring(0, setCookie(answer).indexOf(';'));
    }

    private static String name(String cookie) {
        return cookie.substring(0, cookie.indexOf('='));
    }

    private static void assertState(boolean required, boolean signedIn, HttpResponse<String> answer) {
        assertEquals(JsonObject.of("signInRequired", required, "signedIn", signedIn), new JsonObject(answer.body()));
    }
}
