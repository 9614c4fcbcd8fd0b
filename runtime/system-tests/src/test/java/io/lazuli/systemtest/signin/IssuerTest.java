package io.lazuli.systemtest.signin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.identity.credential.Totp;
import io.lazuli.identity.directory.Urls;
import io.lazuli.kernel.Blocking;
import io.lazuli.security.identity.Audiences;
import io.lazuli.security.identity.Authenticator;
import io.lazuli.security.identity.Delegations;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.ManagedIdentities;
import io.lazuli.security.identity.Principal;
import io.lazuli.security.identity.RoleGrant;
import io.lazuli.service.identity.LivingDeployments;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testsupport.Area;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The issuer of one node, as browsers and OAuth clients speak to it. */
@Tag(Area.ACCESS)
class IssuerTest extends IssuerTests {

    private static final Pattern SEED = Pattern.compile("secret=([A-Z2-7]+)");

    @BeforeAll
    void createTheClient() {
        client("app", "public", Audiences.STORAGE);
    }

    @Nested
    class OutsideProviders extends OutsideProviderTests {}

    @Test
    void anInvitationWorksOnceAndItsUserGetsTokensThatThePublishedKeysVerify() throws Exception {
        admin.call(UserApi.CREATE_GROUP, new UserApi.CreateGroup("Staff", new UserApi.NewGroup("")));
        String link = admin.call(UserApi.CREATE_USER, new UserApi.CreateUser("Ada@Example.org",
                new UserApi.NewUser("Ada <b>L.</b>", "ada@example.org", List.of("staff"), false, null))).link();
        FormBrowser browser = new FormBrowser().open(link);
        FormBrowser second = browser.copy();
        browser.submit("password", "short", "again", "short").shows("10 to 256").submit("password", PASSWORD, "again", "other")
                .shows("differ").submit("password", PASSWORD, "again", PASSWORD).shows("Ada &lt;b&gt;L.");
        second.submit("password", "another password", "again", "another password").shows("used already");

        JsonNode tokens = redeem(browser.open(authorize("app", "nonce", "n-1", "state", "a b&c")));
        assertEquals("a b&c", browser.sentBack("state"));
        SignedJWT id = SignedJWT.parse(tokens.path("id_token").asText());
        JWK key = JWKSet.parse(get(discovery.path("jwks_uri").asText()).toString()).getKeyByKeyId(id.getHeader().getKeyID());
        assertFalse(key.isPrivate());
        assertTrue(id.verify(new RSASSAVerifier(key.toRSAKey())));
        JWTClaimsSet claims = id.getJWTClaimsSet();
        assertEquals(List.of(issuer.issuer(), List.of("app"), "n-1", List.of("staff")),
                List.of(claims.getIssuer(), claims.getAudience(), claims.getClaim("nonce"), claims.getClaim("groups")));
        assertEquals("user/ada@example.org", holder(tokens).text());
        assertEquals("Ada <b>L.</b>", json(HttpRequest.newBuilder(endpoint("userinfo"))
                .header("Authorization", "Bearer " + tokens.path("access_token").asText())).path("name").asText());
        assertRefused("no access token", id.serialize(), "app");
        // Another keyboard composes the same letters in another way.
        new FormBrowser().open(issuer.url()).signIn(" ADA@example.org ", Normalizer.normalize(PASSWORD, Normalizer.Form.NFD))
                .shows("You are signed in");
    }

    @Test
    void aCodeNeedsItsVerifierAndItsClientAndASecondUseEndsItsRefreshTokens() {
        FormBrowser browser = signedIn("bo").open(authorize("app"));
        client("other", "public");
        assertEquals("invalid_grant", error(redeem(browser, "code_verifier", "w".repeat(43))));
        assertEquals("invalid_grant", error(redeem(browser, "code_verifier", "")));
        assertEquals("invalid_grant", error(redeem(browser, "client_id", "other")));
        assertEquals("invalid_grant", error(redeem(browser, "redirect_uri", REDIRECT + "2")));
        JsonNode tokens = redeem(browser);
        assertEquals("user/bo", holder(tokens).text());
        assertEquals("invalid_grant", error(redeem(browser)));
        assertEquals("invalid_grant", error(refresh(tokens)));
    }

    @Test
    void aWrongAuthorizationRequestGoesBackOnlyToARegisteredAddress() {
        FormBrowser browser = new FormBrowser();
        browser.open(authorize("app", "redirect_uri", "http://127.0.0.1:1/elsewhere")).shows("has not registered");
        browser.open(authorize("app", "redirect_uri", "http://127.0.0.1:1@example.org/callback")).shows("has not registered");
        browser.open(authorize("nobody")).shows("no client");
        browser.open(authorize("app", "redirect_uri", "http://127.0.0.1:2/callback")).shows("Sign in");
        assertEquals("invalid_request", browser.open(authorize("app", "code_challenge", "")).sentBack("error"));
        assertEquals("invalid_request", browser.open(authorize("app", "code_challenge_method", "plain")).sentBack("error"));
        assertEquals("unsupported_response_type", browser.open(authorize("app", "response_type", "token")).sentBack("error"));
        assertEquals("invalid_scope", browser.open(authorize("app", "scope", issuer.managementScope())).sentBack("error"));
        assertEquals("login_required", browser.open(authorize("app", "prompt", "none")).sentBack("error"));
    }

    @Test
    void aFormCountsOnlyInTheBrowserThatWasShownIt() {
        user("cy");
        FormBrowser other = new FormBrowser().open(issuer.url()).copy();
        other.cookies.clear();
        other.signIn("cy", PASSWORD).shows("not sent from the sign-in page");
        FormBrowser sibling = new FormBrowser().open(issuer.url());
        sibling.origin = Optional.of("http://127.0.0.1:1");
        sibling.signIn("cy", PASSWORD).shows("not sent from the sign-in page");
    }

    @Test
    void whatAClientHasGotForUsersEndsWithIt() {
        client("doomed", "public", Audiences.STORAGE);
        JsonNode tokens = redeem(signedIn("lu").open(authorize("doomed")), "client_id", "doomed");
        holder(tokens);
        for (boolean disabled : List.of(true, false)) {
            admin.call(IssuerApi.CHANGE_CLIENT,
                    new IssuerApi.ChangeClient("doomed", new IssuerApi.ClientChange(null, null, disabled)));
            assertRefused("the client", tokens.path("access_token").asText(), Audiences.STORAGE);
        }
        assertEquals("invalid_grant", error(post("token", "grant_type", "refresh_token", "client_id", "doomed",
                "refresh_token", tokens.path("refresh_token").asText())));
    }

    @Test
    void noDelegationKeyIsMadeForALoginThatHasEndedAndALinkEndsWithItsMakersRole() {
        JsonNode tokens = redeem(signedIn("mo").open(authorize("app")));
        Login login = Blocking.await(node.context().require(Authenticator.class)
                .verify(tokens.path("access_token").asText(), Set.of(Audiences.STORAGE)));
        Delegations delegations = node.context().require(Delegations.class);
        String id = Blocking.await(delegations.begin(Cloud.ACCOUNT, login)).owner().id();
        cloud.command("grant", "user/mo", "operator", "--scope", "project/default");
        Principal link = Blocking.await(delegations.beginLink(Cloud.ACCOUNT, id, login.issuedAtMillis())).owner();
        assertEquals(RoleGrant.ofAllData("user/mo", Cloud.ACCOUNT, "default"), link.grants());
        cloud.command("grant", "user/mo", "reader", "--scope", "project/default");
        assertEquals(List.of(), Blocking.await(delegations.current(Cloud.ACCOUNT, link.id())).owner().grants());

        admin.call(UserApi.SIGN_OUT_USER, new UserApi.OfName("mo"));
        assertThrows(IdentityException.class, () -> Blocking.await(delegations.begin(Cloud.ACCOUNT, login)));
        assertThrows(IdentityException.class,
                () -> Blocking.await(delegations.beginLink(Cloud.ACCOUNT, id, login.issuedAtMillis())));
    }

    @Test
    void aRefreshTokenThatComesBackAfterItsGraceEndsItsChain() {
        JsonNode first = redeem(signedIn("di").open(authorize("app")));
        JsonNode second = refresh(first);
        assertEquals("user/di", holder(refresh(first)).text());
        JsonNode third = refresh(second);
        assertEquals("user/di", holder(third).text());
        assertEquals("invalid_grant", error(refresh(first)));
        assertEquals("invalid_grant", error(refresh(third)));
    }

    @Test
    void aDisabledUserIsOutAndStaysOutOfEarlierSessionsWhenEnabled() {
        FormBrowser browser = signedIn("ed");
        JsonNode tokens = redeem(browser.open(authorize("app")));
        holder(tokens);
        setDisabled("ed", true);
        assertRefused("disabled", tokens.path("access_token").asText(), Audiences.STORAGE);
        assertEquals("invalid_grant", error(refresh(tokens)));
        browser.open(issuer.url()).signIn("ed", PASSWORD).shows("is disabled");
        setDisabled("ed", false);
        assertRefused("has ended", tokens.path("access_token").asText(), Audiences.STORAGE);
        assertEquals("user/ed", holder(redeem(browser.open(authorize("app")).signIn("ed", PASSWORD))).text());
    }

    @Test
    void aSignOutEndsACopyOfTheCookieAndItsTokensButNotAnotherBrowser() {
        FormBrowser browser = signedIn("flo");
        FormBrowser thief = browser.copy();
        FormBrowser phone = new FormBrowser().open(issuer.url()).signIn("flo", PASSWORD);
        JsonNode tokens = redeem(browser.open(authorize("app")));
        browser.open(endpoint("end_session").toString()).shows("Sign out?");
        // A form of another site comes without the cookie, so it must not be answered "signed out".
        assertEquals(303, FormBrowser.send(FormBrowser.post(endpoint("end_session"), Map.of())).statusCode());
        assertEquals(REDIRECT, browser.open(Urls.with(endpoint("end_session").toString(),
                Map.of("id_token_hint", tokens.path("id_token").asText(), "post_logout_redirect_uri", REDIRECT))).location());
        thief.open(issuer.url()).shows("User name");
        assertRefused("has ended", tokens.path("access_token").asText(), Audiences.STORAGE);
        phone.open(issuer.url()).shows("You are signed in");
    }

    @Test
    void guessesAreSlowedButNotInTheBrowserThatTheUserHasSignedInWith() {
        FormBrowser own = signedIn("gil").submit().shows("signed out");
        FormBrowser stranger = new FormBrowser().open(issuer.url());
        Await.until("guesses are slowed", () -> stranger.signIn("gil", "a wrong guess").text().contains("too many wrong tries"));
        own.open(issuer.url()).signIn("gil", PASSWORD).shows("You are signed in");
        stranger.signIn("nobody", PASSWORD).shows("The user name or the password is wrong");
    }

    @Test
    void aRequiredSecondFactorIsSetUpAndEachCodeWorksOnceAndAResetKeepsIt() {
        admin.call(UserApi.CREATE_USER, new UserApi.CreateUser("hal", new UserApi.NewUser("", "", List.of(), true, PASSWORD)));
        FormBrowser browser = new FormBrowser().open(issuer.url()).signIn("hal", PASSWORD);
        String seed = browser.find(SEED);
        long nowMillis = nowMillis();
        browser.submit("code", "12345").shows("is wrong").submit("code", Totp.code(seed, nowMillis)).shows("You are signed in");

        FormBrowser other = new FormBrowser().open(issuer.url()).signIn("hal", PASSWORD).shows("Enter your code");
        other.submit("code", Totp.code(seed, nowMillis)).shows("used already");
        String link = admin.call(UserApi.RESET_USER, new UserApi.ResetUser("hal", new UserApi.Reset(false, null))).link();
        other.submit("code", Totp.code(seed, nowMillis + 30_000)).shows("has expired");
        browser.open(issuer.url()).signIn("hal", PASSWORD).shows("password is wrong");
        browser.open(link).submit("password", PASSWORD + 2, "again", PASSWORD + 2).shows("Enter your code")
                .submit("code", Totp.code(seed, nowMillis + 30_000).replaceFirst("...", "$0 ")).shows("You are signed in");
    }

    @Test
    void aUserChangesThePasswordAfterGivingTheOldOneAndOtherSessionsEnd() {
        FormBrowser browser = signedIn("ida");
        FormBrowser other = browser.copy();
        browser.open("/account?change=password").signIn("ida", PASSWORD).submit("password", PASSWORD + 2, "again", PASSWORD + 2)
                .shows("You are signed in");
        other.open(issuer.url()).signIn("ida", PASSWORD).shows("is wrong").signIn("ida", PASSWORD + 2).shows("You are signed in");
    }

    @Test
    void aDeviceGetsTokensOnceAfterAPersonHasAgreedAndLosesThemAtRevocation() {
        JsonNode device = post("device_authorization", "client_id", IssuerApi.COMMAND_LINE_CLIENT,
                "scope", Audiences.STORAGE + "/.default offline_access");
        Supplier<JsonNode> poll = () -> post("token", "grant_type", "urn:ietf:params:oauth:grant-type:device_code",
                "client_id", IssuerApi.COMMAND_LINE_CLIENT, "device_code", device.path("device_code").asText());
        FormBrowser browser = signedIn("jo").open(device.path("verification_uri").asText()).submit("code", "AAAA")
                .shows("is wrong")
                .submit("code", device.path("user_code").asText().toLowerCase(Locale.ROOT)).shows("Is this your device?");
        assertEquals("authorization_pending", error(poll.get()));
        browser.submit().shows("go back to the command line");
        JsonNode tokens = poll.get();
        assertEquals("user/jo", holder(tokens).text());
        assertEquals("expired_token", error(poll.get()));
        post("revocation", "client_id", IssuerApi.COMMAND_LINE_CLIENT, "token", tokens.path("refresh_token").asText());
        assertRefused("has ended", tokens.path("access_token").asText(), Audiences.STORAGE);
        browser.open(issuer.url()).shows("You are signed in");
    }

    @Test
    void aClientSignsInWithItsSecretAndARolledOneWorksOnlyWhileItIsKept() {
        String first = client("ci", "confidential").secret();
        assertEquals("client/ci", holder(asClient("ci", first)).text());
        assertEquals("invalid_client", error(asClient("ci", first + "x")));
        assertEquals("invalid_scope", error(post("token", "grant_type", "client_credentials", "client_id", "ci",
                "client_secret", first, "scope", Audiences.ASSERTION_PREFIX + "shop/.default")));
        assertEquals("unauthorized_client", error(asClient("app", "")));
        String second = admin.call(IssuerApi.ROLL_SECRET, new IssuerApi.RollSecret("ci", new IssuerApi.SecretRoll(600))).secret();
        String token = asClient("ci", first).path("access_token").asText();
        assertEquals("client/ci", holder(json(FormBrowser.post(URI.create(issuer.url() + "/adfs/oauth2/token"),
                Map.of("grant_type", "client_credentials", "resource", Audiences.STORAGE + "/")).header("Authorization",
                "Basic " + Base64.getEncoder().encodeToString(("ci:" + second).getBytes(StandardCharsets.UTF_8))))).text());
        admin.call(IssuerApi.ROLL_SECRET, new IssuerApi.RollSecret("ci", new IssuerApi.SecretRoll(0)));
        assertEquals("invalid_client", error(asClient("ci", second)));
        assertRefused("has ended", token, Audiences.STORAGE);
    }

    @Test
    void rolledKeysKeepTokensAndRevokedOnesEndThem() {
        String secret = client("roller", "confidential").secret();
        JsonNode before = asClient("roller", secret);
        admin.call(IssuerApi.ROLL_KEYS, new IssuerApi.RollKeys(new IssuerApi.Roll(false)));
        JsonNode after = asClient("roller", secret);
        assertNotEquals(before.path("access_token").asText().split("\\.")[0],
                after.path("access_token").asText().split("\\.")[0]);
        assertEquals(holder(before), holder(after));
        assertEquals(1, admin.call(IssuerApi.ROLL_KEYS, new IssuerApi.RollKeys(new IssuerApi.Roll(true))).keys().size());
        assertRefused("revoked", after.path("access_token").asText(), Audiences.STORAGE);
        assertEquals("client/roller", holder(asClient("roller", secret)).text());
    }

    @Test
    void theCookiesOfASessionOpenNothingWithoutTheProofInTheOriginsStorage() {
        FormBrowser browser = signedIn("nia");
        browser.thief().open(authorize("app")).shows("User name");
        assertEquals("login_required", browser.thief().open(authorize("app", "prompt", "none")).sentBack("error"));
        browser.thief().open(issuer.url()).shows("User name");
        JsonNode device = post("device_authorization", "client_id", IssuerApi.COMMAND_LINE_CLIENT);
        browser.thief().open(device.path("verification_uri").asText()).submit("code", device.path("user_code").asText())
                .shows("User name");
        assertEquals("user/nia", holder(redeem(browser.open(authorize("app", "prompt", "none")))).text());
    }

    @Test
    void aBrowserThatHasLostTheProofStillSignsOut() {
        FormBrowser browser = signedIn("noa");
        JsonNode tokens = redeem(browser.open(authorize("app")));
        browser.thief().open(endpoint("end_session").toString()).shows("This signs you out").submit().shows("You are signed out");
        assertEquals("invalid_grant", error(refresh(tokens)));
    }

    @Test
    void aRevokedAccessTokenEndsAndOnlyItsClientRevokesIt() {
        JsonNode first = redeem(signedIn("ole").open(authorize("app")));
        String token = first.path("access_token").asText();
        client("nosy", "public");
        assertEquals("unauthorized_client", error(post("revocation", "client_id", "nosy", "token", token)));
        holder(first);
        assertEquals("", error(post("revocation", "client_id", "app", "token", token + "\n")));
        assertRefused("revoked", token, Audiences.STORAGE);
        assertEquals("invalid_token", error(post("userinfo", "access_token", token + "=")));
        assertEquals("invalid_token", error(userInfo(first)));
        assertEquals("user/ole", holder(refresh(first)).text());
    }

    @Test
    void anUnknownScopeIsLeftOutAndACommonPasswordIsRefused() {
        FormBrowser browser = signedIn("pia");
        assertEquals("openid", redeem(browser.open(authorize("app", "scope", "openid roles"))).path("scope").asText());
        browser.open("/account?change=password").signIn("pia", PASSWORD);
        for (String common : List.of("password123", "Qwertyuiop1", "1234567890")) {
            browser.submit("password", common, "again", common).shows("too easy to guess");
        }
    }

    @Test
    void whatIsNoPersonHasItsKindInEachNameOfItsToken() throws Exception {
        JWTClaimsSet claims = SignedJWT.parse(
                asClient("bob", client("bob", "confidential").secret()).path("access_token").asText()).getJWTClaimsSet();
        assertEquals(List.of("client/bob", "client/bob"),
                List.of(claims.getClaim("preferred_username"), claims.getClaim("name")));
    }

    @Test
    void aClientThatIsLimitedToAGroupGivesAndTakesOnlyTheTokensOfItsMembers() {
        cloud.command("group", "create", "payroll");
        String id = client("wages", "public", Audiences.STORAGE).client().id();
        cloud.command("client", "set", "wages", "--allow-group", "Payroll");
        FormBrowser browser = signedIn("quin");
        assertEquals("access_denied", browser.open(authorize("wages")).sentBack("error"));
        JsonNode device = post("device_authorization", "client_id", "wages");
        browser.open(device.path("verification_uri").asText()).submit("code", device.path("user_code").asText())
                .shows("in no group");
        String secret = client("outsider", "confidential").secret();
        for (String audience : List.of("wages", id, "api://" + id)) {
            assertEquals("invalid_grant", error(post("token", "grant_type", "client_credentials", "client_id", "outsider",
                    "client_secret", secret, "scope", audience + "/.default")));
        }

        cloud.command("group", "add", "payroll", "quin");
        JsonNode tokens = redeem(browser.open(authorize("wages")), "client_id", "wages");
        assertEquals("user/quin", holder(tokens).text());
        cloud.command("group", "create", "auditors");
        cloud.command("client", "set", "wages", "--allow-group", "auditors");
        assertRefused("in no group", tokens.path("access_token").asText(), Audiences.STORAGE);
    }

    @Test
    void theSecretOfOneDeploymentIsRolledByARestart(@TempDir Path site) throws Exception {
        deploySite(site, "notes", "writers");
        ManagedIdentities identities = node.context().require(ManagedIdentities.class);
        long createdAtMillis =
                Blocking.await(node.context().require(LivingDeployments.class).find("notes")).orElseThrow().createdAtMillis();
        Supplier<String> secret =
                () -> Blocking.await(identities.roleSecret(new ManagedIdentities.Holder("notes", createdAtMillis, "default")));
        Predicate<String> counts = presented -> Blocking.await(identities.isRoleSecret("notes", createdAtMillis, presented));
        String first = secret.get();
        admin.call(IssuerApi.ROLL_ROLE_SECRET, new OfDeployment("notes"));
        assertNotEquals(first, secret.get());
        assertTrue(counts.test(first), "instances that have not restarted yet still pass");

        cloud.command("restart", "notes", "--roll-secret", "--min-ready", "0s");
        assertFalse(counts.test(first));
        assertTrue(counts.test(secret.get()));
    }
}
