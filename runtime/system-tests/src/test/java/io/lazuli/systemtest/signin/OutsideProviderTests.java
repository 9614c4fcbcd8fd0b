package io.lazuli.systemtest.signin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.identity.directory.Urls;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.security.identity.Audiences;
import io.lazuli.security.identity.Principal;
import io.lazuli.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users who sign in at an outside provider. {@link IssuerTest} runs these tests. */
abstract class OutsideProviderTests extends IssuerTests {

    @Test
    void anOutsideUserIsItsIssuerAndSubjectAndItsGroupsAreItsProviders() throws Exception {
        try (FakeProvider provider = new FakeProvider()) {
            trust("corp", provider, false);
            user("kim");
            FormBrowser browser = new FormBrowser();
            Function<String, JWTClaimsSet.Builder> claims = nonce -> provider.claims("Sub/1", "lazuli", nowMillis())
                    .claim("nonce", nonce).claim("preferred_username", "kim").claim("realm", Map.of("roles", List.of("Staff")));
            String state = leave(browser).sentBack("state");
            comeBack(browser, state, provider.sign(claims.apply("another"))).shows("another sign-in");
            browser.open(Urls.with(issuer.url() + "/signin/callback/other", Map.of("state", leave(browser).sentBack("state"),
                    "code", provider.sign(claims.apply(browser.sentBack("nonce")))))).shows("another provider");
            state = leave(browser).sentBack("state");
            String code = provider.sign(claims.apply(browser.sentBack("nonce")));
            comeBack(new FormBrowser(), state, code).shows("has expired");
            Principal user = holder(redeem(comeBack(browser, state, code)));
            assertEquals(List.of("user/corp:Sub/1", List.of("corp:Staff")), List.of(user.text(), user.groups()));
            comeBack(browser, state, code).shows("has expired");
            assertRefused("no issuer that this cloud trusts",
                    provider.sign(provider.claims("Sub/1", Audiences.STORAGE, nowMillis())), Audiences.STORAGE);
            setDisabled("corp:Sub/1", true);
            browser.open(issuer.url()).shows("User name");
        }
    }

    @Test
    void aProvidersOwnTokensCountByItsNewKeysAndByTheKeptOnesWhileItIsAway() throws Exception {
        try (FakeProvider provider = new FakeProvider(); FakeProvider stranger = new FakeProvider()) {
            trust("idp", provider, true);
            provider.key = FakeProvider.newKey();
            assertEquals("user/idp:a",
                    holder(provider.sign(provider.claims("a", Audiences.STORAGE, nowMillis())), Audiences.STORAGE)
                    .text());
            provider.away = true;
            String token = provider.sign(provider.claims("b", Audiences.STORAGE + "/", nowMillis()));
            assertEquals("user/idp:b", holder(token, Audiences.STORAGE).text());
            assertRefused("another audience", token, Audiences.MANAGEMENT);
            assertRefused("expired", provider.sign(provider.claims("b", Audiences.STORAGE, 0)), Audiences.STORAGE);
            stranger.key = new RSAKey.Builder(stranger.key).keyID(provider.key.getKeyID()).build();
            assertRefused("not signed", stranger.sign(provider.claims("b", Audiences.STORAGE, nowMillis())), Audiences.STORAGE);
            setDisabled("idp:b", true);
            assertRefused("disabled", token, Audiences.STORAGE);
            admin.call(UserApi.REMOVE_USER, new UserApi.OfName("idp:b"));
            assertRefused("removed", token, Audiences.STORAGE);
            admin.call(IssuerApi.REMOVE_PROVIDER, new UserApi.OfName("idp"));
            assertRefused("not trusted", token, Audiences.STORAGE);
        }
    }

    @Test
    void theMarkOfAnAddressIsPassedOnAndALimitToDomainsNeedsIt() throws Exception {
        try (FakeProvider provider = new FakeProvider()) {
            trust("mail", provider, true);
            Map<String, Object> unverified = Map.of("email", "bob@example.org", "email_verified", false);
            Map<String, Object> unmarked = Map.of("email", "cy@Example.org");
            JsonNode tokens = redeem(signInAt("mail", provider, "eve", unverified));
            assertEquals(false, SignedJWT.parse(tokens.path("id_token").asText()).getJWTClaimsSet().getClaim("email_verified"));
            assertEquals(Optional.of(false), holder(tokens).mailVerified());
            assertEquals(Optional.of(false), holder(provider.sign(provider.claims("eve", Audiences.STORAGE, nowMillis())
                    .claim("email", "bob@example.org")), Audiences.STORAGE).mailVerified());
            assertFalse(userInfo(redeem(signInAt("mail", provider, "cy", unmarked))).has("email_verified"));

            cloud.command("provider", "set", "mail", "--domain", "@EXAMPLE.org");
            assertRefused("verified", tokens.path("access_token").asText(), Audiences.STORAGE);
            signInAt("mail", provider, "cy", unmarked).shows("verified");
            for (String mail : List.of("a@example.org.evil.test", "a@sub.example.org", "a@evil.test@example.org", "")) {
                signInAt("mail", provider, "far", Map.of("email", mail, "email_verified", true)).shows("only addresses at");
            }
            assertRefused("only addresses at", provider.sign(provider.claims("far", Audiences.STORAGE, nowMillis())),
                    Audiences.STORAGE);
            tokens = redeem(signInAt("mail", provider, "di", Map.of("email", "di@example.org", "email_verified", "true")));
            holder(tokens);
            signInAt("mail", provider, "di", Map.of("email", "di@left.test", "email_verified", true)).shows("only addresses at");
            assertRefused("only addresses at", tokens.path("access_token").asText(), Audiences.STORAGE);
            cloud.command("provider", "set", "mail", "--mails-verified");
            holder(redeem(signInAt("mail", provider, "cy", unmarked)));
            signInAt("mail", provider, "eve", unverified).shows("verified");
        }
    }

    @Test
    void theUserInfoOfAProviderCompletesAUserAndItsFailureTakesNothingAway() throws Exception {
        try (FakeProvider provider = new FakeProvider()) {
            trust("lean", provider, false);
            provider.userInfo = Map.of("sub", "fay", "name", "Fay", "email", "fay@example.org", "email_verified", false,
                    "realm", Map.of("roles", List.of("Sales")));
            List<Object> fay = List.of("Fay", "fay@example.org", Optional.of(false), List.of("lean:Sales"));
            Function<Principal, List<Object>> told =
                    user -> List.of(user.displayName(), user.mail(), user.mailVerified(), user.groups());
            assertEquals(fay, told.apply(holder(redeem(signInAt("lean", provider, "fay", Map.of())))));
            assertEquals(List.of("", "", Optional.empty(), List.of()),
                    told.apply(holder(redeem(signInAt("lean", provider, "another", Map.of())))));
            provider.userInfo = Map.of();
            assertEquals(fay, told.apply(holder(redeem(signInAt("lean", provider, "fay", Map.of("email", "fay@example.org"))))));
        }
    }

    @Test
    void ofTooManyGroupsThoseInUseAreKeptAndTheUserInfoHasAllThatAreKept(@TempDir Path site) throws Exception {
        try (FakeProvider provider = new FakeProvider()) {
            trust("big", provider, false);
            cloud.command("grant", "group/big:z-granted", "reader", "--scope", "project/default");
            cloud.command("client", "create", "narrow", "--allow-group", "big:z-of-client");
            deploySite(site, "board", "big:z-of-role");
            List<String> used = List.of("z-granted", "z-of-client", "z-of-role");
            JsonNode tokens = redeem(signInAt("big", provider, "gus", Map.of("realm", Map.of("roles", Stream.concat(
                    used.stream(), IntStream.range(0, 300).mapToObj(number -> "a-department-" + number)).toList()))));

            assertEquals(true, SignedJWT.parse(tokens.path("id_token").asText()).getJWTClaimsSet().getClaim("hasgroups"));
            List<String> groups = userInfo(tokens).path("groups").valueStream().map(JsonNode::asText).toList();
            assertEquals(200, groups.size());
            assertEquals(used.stream().map(group -> "big:" + group).toList(), groups.subList(197, 200));
        }
    }

    @Test
    void rechecksLockNobodyOutUntilTheFirstRefreshTokenAndThenLetNobodyEscape() throws Exception {
        try (FakeProvider provider = new FakeProvider()) {
            trust("asked", provider, true);
            Await.until("rechecks are known", () -> node.context().formatLevel().hasReached(FormatLevel.ACCOUNTS));
            cloud.command("provider", "set", "asked", "--recheck");
            FormBrowser early = signInAt("asked", provider, "early", Map.of());
            assertEquals(List.of("consent", "offline", "openid profile email"),
                    Stream.of("prompt", "access_type", "scope").map(early::sentBack).toList());
            JsonNode ofEarly = redeem(answer(early, "asked", provider, "early", Map.of()));
            assertEquals("user/asked:early", holder(ofEarly).text());

            provider.refreshToken = "granted";
            assertEquals("user/asked:ada", holder(redeem(signInAt("asked", provider, "ada", Map.of()))).text());
            provider.refreshToken = "";
            answer(signInAt("asked", provider, "late", Map.of()), "asked", provider, "late", Map.of()).shows("no refresh token");

            long beforeMillis = nowMillis();
            cloud.advance(Duration.ofMinutes(5));
            Await.until("both are suspended", () -> cloud.command("provider", "list").text().contains("Suspended users: 2"));
            assertRefused("suspended", ofEarly.path("access_token").asText(), Audiences.STORAGE);
            assertRefused("has refused this user", provider.sign(provider.claims("ada", Audiences.STORAGE, beforeMillis)),
                    Audiences.STORAGE);
            assertEquals("user/asked:early",
                    holder(provider.sign(provider.claims("early", Audiences.STORAGE, beforeMillis)), Audiences.STORAGE).text());
            cloud.command("provider", "set", "asked", "--no-recheck");
            assertEquals("user/asked:ada", holder(redeem(signInAt("asked", provider, "ada", Map.of()))).text());
        }
    }

    private FormBrowser signInAt(String name, FakeProvider provider, String subject, Map<String, Object> inIdToken)
            throws JOSEException {
        return answer(new FormBrowser().open(authorize("app", "domain_hint", name)), name, provider, subject, inIdToken);
    }

    private FormBrowser answer(FormBrowser browser, String name, FakeProvider provider, String subject,
            Map<String, Object> inIdToken) throws JOSEException {
        JWTClaimsSet.Builder claims = provider.claims(subject, "lazuli", nowMillis()).claim("nonce", browser.sentBack("nonce"));
        inIdToken.forEach(claims::claim);
        return browser.open(Urls.with(issuer.url() + "/signin/callback/" + name,
                Map.of("state", browser.sentBack("state"), "code", provider.sign(claims))));
    }

    private void trust(String name, FakeProvider provider, boolean acceptTokens) {
        admin.call(IssuerApi.SET_PROVIDER, new IssuerApi.SetProvider(name,
                new IssuerApi.ProviderSettings(provider.issuer(), null, "lazuli", "secret", "realm.roles", null, acceptTokens)));
    }

    private FormBrowser leave(FormBrowser browser) {
        return browser.open(browser.open(authorize("app")).find(Pattern.compile("href=\"([^\"]*)\">Sign in with corp")));
    }

    private FormBrowser comeBack(FormBrowser browser, String state, String code) {
        return browser.open(Urls.with(issuer.url() + "/signin/callback/corp", Map.of("state", state, "code", code)));
    }
}
