package io.lazuli.systemtest.signin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.api.identity.DeviceApi;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.api.identity.PolicyApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The issuer's page for device passwords, and the sign-in policy. */
@Tag(Area.ACCOUNTS)
class DrivePagesTest {

    private static final String PASSWORD = IssuerTests.PASSWORD;
    private static final Pattern DEVICE_PASSWORD = Pattern.compile("id=\"password\">([a-z-]+)<");

    @AutoClose
    private static TestCloud cloud;
    private static String page;

    @BeforeAll
    static void start() {
        cloud = newCloud();
        page = cloud.admin().call(IssuerApi.ISSUER).url() + "/account/devices";
    }

    @Test
    void aPersonMakesAPasswordUnderAnyNameAndSeesItOnce() {
        FormBrowser browser = signedIn("ada", page + "?container=office/site-sales");

        String password = browser.submit("name", " Jörg’s großer  Laptop!").shows("Connect jorgs-grosser-laptop")
                .shows("/office/site-sales/<").shows("Map network drive").shows("Connect to Server").find(DEVICE_PASSWORD);

        assertEquals(207, mount("ada", password));
        assertFalse(browser.open(page).shows("jorgs-grosser-laptop").text().contains(password));
        browser.submit("name", "Jorgs grosser laptop").shows("already");
        browser.submit("name", "<电脑>").shows("a-z and 0-9").shows("&lt;电脑&gt;");
        Await.until("it is in the audit log", () -> cloud.command("audit", "--who", "user/ada", "--json").text()
                .contains("device jorgs-grosser-laptop added"));
    }

    @Test
    void aLinkCannotLeadThePasswordToAnotherHost() {
        String text = signedIn("bea", page + "?container=@elsewhere.invalid/abc").submit("name", "phone").shows("Connect phone")
                .text();

        assertFalse(text.contains("elsewhere"), text);
    }

    @Test
    void neitherTheCookiesNorAnotherOriginNorABrowserThatWasLeftOpenMakesOne() {
        FormBrowser browser = signedIn("cleo", page);

        browser.thief().open(page).shows("to continue to your drives");
        FormBrowser application = browser.copy();
        application.origin = Optional.of("http://team-site.localhost");
        application.submit("name", "forged").shows("was not sent from the sign-in page");
        cloud.advance(Duration.ofMinutes(31));
        browser.submit("name", "late").shows("to continue to your drives");

        assertEquals(List.of(), cloud.admin().call(DeviceApi.DEVICES, new UserApi.OfName("cleo")).devices());
        browser.signIn("cleo", PASSWORD).submit("name", "late").shows("Connect late");
    }

    @Test
    void thePolicyIsOffUntilItIsTurnedOnAndComesBackFromABackup(@TempDir Path backup) {
        assertEquals(new PolicyApi.Policy(false, false, false, false), cloud.admin().call(PolicyApi.POLICY));
        cloud.command("issuer", "policy", "--require-second-factor", "--recovery-codes");
        cloud.command("issuer", "policy", "--project-invitations", "--no-recovery-codes");
        cloud.command("backup", backup.toString());
        cloud.command("issuer", "policy", "--no-require-second-factor");

        try (TestCloud fresh = newCloud()) {
            fresh.command("restore", backup.toString(), "--identities");

            assertEquals(new PolicyApi.Policy(false, false, true, true), fresh.admin().call(PolicyApi.POLICY));
        }
    }

    private static TestCloud newCloud() {
        return TestCloud.startWith(List::of, 1, "lazuli.store.max-groups = 1");
    }

    private static FormBrowser signedIn(String name, String url) {
        cloud.admin().call(UserApi.CREATE_USER,
                new UserApi.CreateUser(name, new UserApi.NewUser("", "", List.of(), false, PASSWORD)));
        return new FormBrowser().open(url).signIn(name, PASSWORD).shows("Make a password");
    }

    private static int mount(String user, String password) {
        return FormBrowser.send(HttpRequest.newBuilder(URI.create(cloud.admin().call(DeviceApi.WEBDAV).url() + "/"))
                .method("PROPFIND", HttpRequest.BodyPublishers.noBody()).header("Depth", "0").header("Authorization",
                        "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)))).statusCode();
    }
}
