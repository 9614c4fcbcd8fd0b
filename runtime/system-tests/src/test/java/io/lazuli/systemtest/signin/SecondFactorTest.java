package io.lazuli.systemtest.signin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.api.identity.PolicyApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.identity.credential.Totp;
import io.lazuli.identity.directory.Urls;
import io.lazuli.kernel.Blocking;
import io.lazuli.security.identity.Audiences;
import io.lazuli.security.identity.DevicePasswords;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.Principal;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.MailServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Passkeys, recovery codes and the required second factor, at the issuer of one node. */
@Tag(Area.ACCOUNTS)
class SecondFactorTest extends IssuerTests {

    private static final Pattern SEED = Pattern.compile("secret=([A-Z2-7]+)");
    private static final Pattern CODES = Pattern.compile("<pre class=\"code\">([^<]*)<");
    private static final String METHODS = "/account/security";
    private static final String ADD = "Add a passkey";
    private static final String ALONE = "Use a passkey";
    private static final String SECOND = "Use your passkey";
    private static final String SAVED = "I have saved them";
    private static final String IN = "You are signed in";
    private static final String REFUSED = "This passkey does not work here";

    private String origin;

    /** A user with one passkey, whose browser is signed in. */
    private record Enrolled(FormBrowser browser, SoftwarePasskey key, List<String> codes) {}

    @BeforeAll
    void start() {
        client("app", "public", Audiences.STORAGE);
        origin = issuer.url().replace("127.0.0.1", "localhost");
        assertFalse(new FormBrowser().open(issuer.url()).shows("User name").text().contains("passkey"));
    }

    @BeforeEach
    void setThePolicy() {
        policy(true, false);
    }

    @Test
    void aPasskeySignsInAloneAndIsAskedForAfterThePassword() {
        SoftwarePasskey key = enrol("ada").key();
        assertEquals("user/ada", holder(redeem(key.press(atClient(), ALONE))).text());
        FormBrowser browser = afterPassword("ada");
        browser.copy().open("/account").shows("User name");
        key.press(browser, SECOND).shows(IN);
        key.press(browser.open("/account?change=totp").signIn("ada", PASSWORD), SECOND).shows("Set up your authenticator");
        key.press(browser.open("/account?change=password"), ALONE).submit("password", PASSWORD + 2, "again", PASSWORD + 2)
                .shows(IN);
        browser().signIn("ada", PASSWORD + 2).shows(SECOND);
        setDisabled("ada", true);
        key.press(browser(), ALONE).shows("is disabled");
        assertPrints("1 passkey for localhost", cloud, "user", "list");
        assertPrints("10 unused", cloud, "user", "show", "ada");
        Await.until("it is audited", () -> cloud.command("audit", "--json").text().contains("passkey 'Passkey' added"));
    }

    @Test
    void anAnswerWorksOnceInItsBrowserForItsUserAndOrigin() {
        SoftwarePasskey key = enrol("bea").key();
        FormBrowser browser = browser();
        FormBrowser tab = browser.copy();
        String answer = key.answer(browser);
        String challenge = browser.find(Pattern.compile("name=\"challenge\" value=\"([^\"]*)"));
        browser().press(ALONE, "credential", answer, "challenge", challenge).shows(REFUSED);
        browser.press(ALONE, "credential", answer).shows(IN);
        tab.press(ALONE, "credential", answer).shows(REFUSED);
        enrol("ben").key().press(afterPassword("bea"), SECOND).shows(REFUSED);

        key.count = 5;
        key.press(browser(), ALONE).shows(IN);
        key.press(browser(), ALONE).shows(REFUSED);
        key.count = 6;
        key.origin = "http://localhost:1";
        key.press(browser(), ALONE).shows(REFUSED);
    }

    @Test
    void aRecoveryCodeWorksOnceAndNewOnesReplaceAllAndGuessesAreSlowed() {
        List<String> codes = enrol("cem").codes();
        assertEquals(10, Set.copyOf(codes).size());
        FormBrowser browser = recover(afterPassword("cem"), codes.get(0).toUpperCase(Locale.ROOT).replace('-', ' '))
                .shows("9 unused");
        FormBrowser tab = browser.copy();
        FormBrowser other = recover(afterPassword("cem"), codes.get(0)).shows("used already");
        String newCode = browser.press("Replace a lost passkey or phone").press("Replace your recovery codes").find(CODES)
                .split("\n")[0];
        tab.press("Continue").shows("has expired");
        recover(other, codes.get(1)).shows("is wrong");
        recover(other.copy(), newCode).press("Continue").shows(IN);
        Await.until("guesses are slowed", () -> recover(other, "a guess").text().contains("too many wrong tries"));
    }

    @Test
    void aChangeNeedsAFreshSignInAndARemovalEndsTheOtherSessions() {
        Enrolled dan = enrol("dan");
        FormBrowser other = dan.key().press(browser(), ALONE);
        SoftwarePasskey second = new SoftwarePasskey(origin);
        FormBrowser browser = dan.key().press(dan.browser(), ADD).shows("have this passkey already");
        browser.press(ADD, "credential", second.answer(browser), "name", "<b>Phone").shows("&lt;b&gt;Phone");
        cloud.advance(Duration.ofMinutes(11));
        browser.press("Remove Passkey").shows("User name");
        other.open("/account").shows(IN).open(METHODS).shows("User name");

        second.press(browser, ALONE).press("Remove Passkey").shows("10 unused");
        dan.key().press(other.open("/account"), ALONE).shows(REFUSED);
        browser.press("Remove &lt;b&gt;Phone").shows("has only a password");
        afterPassword("dan").shows(IN);
    }

    @Test
    void turningPasskeysOffStopsOnlyNewOnes() {
        Enrolled eva = enrol("eva");
        policy(false, false);
        new SoftwarePasskey(origin).press(eva.browser(), ADD).shows("has turned passkeys off");
        eva.key().press(afterPassword("eva"), SECOND).shows(IN);
        recover(afterPassword("eva"), eva.codes().getFirst()).press("Continue").shows(IN);
    }

    @Test
    void aRequiredFactorShutsOutWhatAPasswordAloneHasOpened() {
        user("fay");
        JsonNode tokens = redeem(atClient().signIn("fay", PASSWORD));
        String ofDevice = cloud.command("device", "add", "phone", "--user", "fay", "--json").json().path("password").asText();
        String ofDeveloper = cloud.command("device", "add", "laptop", "--json").json().path("password").asText();
        FormBrowser protectedBefore = enrol("finn").browser();
        policy(true, true);
        assertEquals("invalid_grant", error(refresh(tokens)));
        assertRefused("needs a second factor", tokens.path("access_token").asText(), Audiences.STORAGE);
        assertThrows(IdentityException.class, () -> connect("fay", ofDevice));
        assertEquals("user/developer", connect("developer", ofDeveloper).text());
        protectedBefore.press("Remove Passkey").shows("add another one first");

        FormBrowser waiting = afterPassword("fay");
        FormBrowser browser = atClient().signIn("fay", PASSWORD).press(ADD, "choice", "continue").shows("not enough here")
                .press("Use an authenticator app").press("Back").press("Use an authenticator app");
        browser.press("Continue", "code", Totp.code(browser.find(SEED), nowMillis())).press(SAVED);
        assertEquals("user/fay", holder(redeem(browser)).text());
        new SoftwarePasskey(origin).press(waiting, ADD).shows("has expired");
        assertEquals("invalid_grant", error(refresh(tokens)));
        assertThrows(IdentityException.class, () -> connect("fay", ofDevice));

        new SoftwarePasskey(origin).press(browser.open(METHODS), ADD).press("Remove your authenticator")
                .shows("Set up an authenticator");
    }

    @Test
    void anOwnersResetKeepsThePasskeysUnlessItRemovesAllFactors() {
        SoftwarePasskey key = enrol("gus").key();
        FormBrowser browser = reset("gus", false);
        key.press(browser(), ALONE).shows(REFUSED);
        key.press(browser.submit("password", PASSWORD, "again", PASSWORD), SECOND).shows(IN);

        reset("gus", true).submit("password", PASSWORD, "again", PASSWORD).press("Not now").shows(IN);
        key.press(browser(), ALONE).shows(REFUSED);
        assertFalse(cloud.command("user", "show", "gus", "--json").json().has("secondFactor"));
    }

    @Test
    void aResetByMailAsksForTheSecondFactorFirstAndKeepsIt() throws Exception {
        Enrolled ida = enrol("ida");
        cloud.command("user", "set", "ida", "--mail", "ida@example.org");
        try (MailServer smtp = new MailServer()) {
            cloud.command("mail", "set", "127.0.0.1", "--port", "" + smtp.port(), "--security", "none",
                    "--from", "cloud@example.org", "--self-reset");
            browser().open("/signin/forgot").submit("who", "ida");
            String link = MailServer.linkIn(smtp.awaitMailTo("ida@example.org"));
            recover(moved(link), ida.codes().getFirst()).press("Continue", "choice", "factors").shows("Choose a password");
            ida.key().press(moved(link), SECOND).submit("password", PASSWORD + 2, "again", PASSWORD + 2).shows(IN);
        }
        browser().signIn("ida", PASSWORD + 2).shows(SECOND);
    }

    @Test
    void aProvidersCallbackStaysWhenThePagesMoveToLocalhost() throws Exception {
        try (FakeProvider provider = new FakeProvider()) {
            admin.call(IssuerApi.SET_PROVIDER, new IssuerApi.SetProvider("corp",
                    new IssuerApi.ProviderSettings(provider.issuer(), null, "lazuli", "secret", null, null, false)));
            policy(true, true);
            FormBrowser browser = moved(authorize("app", "domain_hint", "corp"));
            assertEquals(issuer.url() + "/signin/callback/corp", browser.sentBack("redirect_uri"));
            String code = provider.sign(provider.claims("kim", "lazuli", nowMillis()).claim("nonce", browser.sentBack("nonce")));
            browser.open(Urls.with(browser.sentBack("redirect_uri"), Map.of("state", browser.sentBack("state"), "code", code)));
            assertEquals("user/corp:kim", holder(redeem(browser.open(browser.location()))).text());
        }
    }

    @Test
    void aRestoreAtAnotherAddressNeverLeavesThePasswordAsEnough(@TempDir Path files) {
        Map<String, String> passphrase = Map.of("LAZULI_BACKUP_PASSPHRASE", "a passphrase for the backup");
        List<String> codes = enrol("hal").codes();
        cloud.command(passphrase, "backup", files.toString());
        try (TestCloud fresh = TestCloud.startWith(List::of, 1, "lazuli.identity.url = \"http://127.0.0.1:1\"")) {
            assertTrue(fresh.run("issuer", "policy", "--passkeys").toString().contains("set lazuli.identity.url"));
            fresh.command(passphrase, "restore", files.toString(), "--identities");
            assertEquals(cloud.command("user", "show", "hal").text(), fresh.command("user", "show", "hal").text());
            assertPrints("are for another address of the issuer", fresh, "doctor", "--json");
            FormBrowser browser = new FormBrowser().open(fresh.identityEndpoint("node-1")).signIn("hal", PASSWORD);
            recover(browser.shows("made for another address"), codes.getFirst()).press("Replace a lost passkey or phone")
                    .shows("works only at localhost");
        }
    }

    private void policy(boolean offered, boolean required) {
        admin.call(PolicyApi.CHANGE_POLICY,
                new PolicyApi.ChangePolicy(new PolicyApi.PolicyChange(offered, offered, required, null)));
    }

    private Enrolled enrol(String name) {
        user(name);
        SoftwarePasskey key = new SoftwarePasskey(origin);
        FormBrowser browser = key.press(afterPassword(name).open(METHODS), ADD);
        List<String> codes = browser.find(CODES).lines().toList();
        return new Enrolled(browser.press(SAVED).shows("Remove Passkey"), key, codes);
    }

    private FormBrowser browser() {
        return new FormBrowser().open(origin);
    }

    private FormBrowser afterPassword(String name) {
        return browser().signIn(name, PASSWORD);
    }

    private FormBrowser atClient() {
        return moved(authorize("app"));
    }

    /** Follows the redirect from the issuer's own address to localhost. */
    private FormBrowser moved(String url) {
        return new FormBrowser().open(new FormBrowser().open(url).location());
    }

    private FormBrowser recover(FormBrowser browser, String code) {
        return browser.press("Use this code", "recovery", code);
    }

    private FormBrowser reset(String name, boolean factors) {
        return moved(admin.call(UserApi.RESET_USER, new UserApi.ResetUser(name, new UserApi.Reset(factors, null))).link());
    }

    private Principal connect(String name, String password) {
        return Blocking.await(node.context().require(DevicePasswords.class).verify(name, password, "a device")
                .thenCompose(Login::current));
    }

    private static void assertPrints(String part, TestCloud asked, String... command) {
        String text = asked.run(command).text();
        assertTrue(text.contains(part), text);
    }
}
