package io.lazuli.systemtest.signin;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.storage.blob.BlobServiceClientBuilder;
import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Page;
import io.lazuli.api.ApiJson;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.systemtest.support.Chromium;
import io.lazuli.systemtest.support.NodePackages;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rechecks at a real {@code oidc-provider}, as a browser, the command line and a drive notice them. */
@Needs({Prerequisite.NODE_JS, Prerequisite.CHROMIUM})
@Tag(Area.ACCOUNTS)
class ProviderRecheckIT {

    private static final String NODE = "node-1";
    private static final String SUBMIT = "button[type=submit]";
    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(5);
    private static final List<Integer> IN = List.of(200, 200, 207);

    /** The values of the headers by which somebody gets into the application, the management API and the drive. */
    private record Person(Page browser, String cookie, String bearer, String basic) {}

    @AutoClose
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    /** Java does not resolve the names below {@code localhost}. */
    @AutoClose
    private HttpClient viaGateway;
    @AutoClose
    private Chromium chromium;
    @AutoClose
    private TestCloud cloud;
    private Process provider;
    private IssuerApi.Issuer issuer;
    private String providerUrl;
    private String wiki;

    @BeforeEach
    void start(@TempDir Path site) throws Exception {
        Path scripts = NodePackages.installed(Path.of("js/openid"), "oidc-provider");
        chromium = Chromium.launch();
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1");
        issuer = cloud.admin().call(IssuerApi.ISSUER);
        provider = new ProcessBuilder("node", "rechecks.mjs", issuer.url() + "/signin/callback/corp").directory(scripts.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        providerUrl = provider.inputReader(StandardCharsets.UTF_8).lines().filter(line -> line.startsWith("issuer ")).findFirst()
                .orElseThrow().split(" ")[1];
        setSecret("secret");
        assertSays("Sign in with corp now", cloud.command("provider", "set", "corp", "--recheck"));
        Files.writeString(site.resolve("index.html"), "The wiki");
        cloud.command("deploy", site.toString(), "--name", "wiki", "--sign-in", "required", "--key", "sign-in-groups=corp:Sales");
        wiki = "http://wiki.localhost:" + URI.create(cloud.gatewayEndpoint(NODE)).getPort();
        viaGateway = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .proxy(ProxySelector.of(new InetSocketAddress("127.0.0.1", URI.create(wiki).getPort()))).build();
        new BlobServiceClientBuilder().connectionString(cloud.connectionString(NODE)).buildClient().createBlobContainer("files");
        cloud.command("grant", "group/corp:Sales", "blob-data-reader", "--scope", "account/devstoreaccount1/container/files");
    }

    @AfterEach
    void stopTheProvider() {
        if (provider != null) {
            provider.destroy();
        }
    }

    @Test
    void aDisabledUserLosesCookieTokenAndDriveWhileAProviderThatIsDownEndsNothing() {
        Person ada = arrive("ada");
        Person bob = arrive("bob");
        bob.browser().context().clearCookies();
        signIn(bob.browser());
        assertEquals(2, control("").path("consents").asInt(), "each is asked for consent only once");

        control("failure=503");
        staysInThrough("503", ada);
        control("failure=");
        setSecret("expired");
        staysInThrough("invalid_client", ada);
        setSecret("secret");
        control("failure=reset");
        staysInThrough("cannot be read", ada);
        assertSays("rechecks at corp are late", cloud.run("doctor"));

        control("failure=");
        cloud.advance(CHECK_INTERVAL);
        Await.until("both are confirmed", () -> rechecks().state().equals("ok"));
        assertEquals(2, control("disabled=ada").path("refreshes").asInt());
        cloud.advance(CHECK_INTERVAL);
        awaitStatuses(List.of(401, 401, 401), ada);
        assertEquals(IN, statuses(bob));
        assertSays("Rechecks at corp are ok. Suspended users: 1.", cloud.command("provider", "list"));
        assertSays("suspended", cloud.command("user", "show", "corp:ada"));
        assertSays("suspended", cloud.command("device", "list", "--user", "corp:ada"));
        Await.until("the audit log has the reason",
                () -> cloud.command("audit", "--who", "user/corp:ada", "--json").text().contains("invalid_grant"));

        control("disabled=&user=ada");
        signIn(ada.browser());
        awaitStatuses(List.of(401, 401, 207), ada);
    }

    private static void assertSays(String part, Output output) {
        assertTrue((output.text() + output.error()).contains(part), output::toString);
    }

    private void staysInThrough(String problem, Person person) {
        cloud.advance(CHECK_INTERVAL);
        Await.until(() -> rechecks() + " names " + problem, Await.PATIENCE, () -> rechecks().problem().contains(problem));
        assertEquals(0, rechecks().suspendedCount());
        awaitStatuses(IN, person);
    }

    private Person arrive(String name) {
        control("user=" + name);
        Page browser = chromium.newPage();
        signIn(browser);
        String cookie = browser.context().cookies(wiki).stream().map(one -> one.name + "=" + one.value)
                .collect(Collectors.joining("; "));
        JsonNode code = oauth("devicecode", "scope=" + issuer.managementScope());
        browser.navigate(code.path("verification_uri").asText());
        browser.fill("[name=code]", code.path("user_code").asText());
        browser.click(SUBMIT);
        assertThat(browser.locator("body")).containsText("Is this your device?");
        browser.waitForLoadState();
        browser.click(SUBMIT);
        assertThat(browser.locator("body")).containsText("You are signed in");
        String token = oauth("token", "grant_type=urn:ietf:params:oauth:grant-type:device_code&device_code="
                + code.path("device_code").asText()).path("access_token").asText();
        JsonNode device = cloud.command("device", "add", "laptop", "--token", token, "--json").json();
        byte[] basic = (device.path("user").asText() + ":" + device.path("password").asText()).getBytes(StandardCharsets.UTF_8);
        Person person = new Person(browser, cookie, "Bearer " + token, "Basic " + Base64.getEncoder().encodeToString(basic));
        assertEquals(IN, statuses(person));
        return person;
    }

    private void signIn(Page browser) {
        browser.navigate(wiki);
        browser.getByText("Sign in with corp").click();
        assertThat(browser.locator("body")).hasText("The wiki");
    }

    private void awaitStatuses(List<Integer> expected, Person person) {
        Await.until(() -> statuses(person) + " is " + expected, Await.PATIENCE, () -> statuses(person).equals(expected));
    }

    private List<Integer> statuses(Person person) {
        return Stream.of(request(wiki + "/").header("Cookie", person.cookie()),
                        request(cloud.adminEndpoint(NODE) + "/api/v1/whoami").header("Authorization", person.bearer()),
                        request(cloud.webDavEndpoint(NODE) + "/devstoreaccount1/files/").header("Authorization", person.basic())
                                .header("Depth", "1").method("PROPFIND", HttpRequest.BodyPublishers.noBody()))
                .map(request -> send(request).statusCode()).toList();
    }

    private void setSecret(String secret) {
        cloud.admin().call(IssuerApi.SET_PROVIDER, new IssuerApi.SetProvider("corp",
                new IssuerApi.ProviderSettings(providerUrl, null, "lazuli", secret, null, null, null)));
    }

    private IssuerApi.Rechecks rechecks() {
        return cloud.admin().call(IssuerApi.PROVIDERS).providers().getFirst().rechecks();
    }

    private JsonNode control(String query) {
        return ApiJson.tree(send(request(providerUrl + "/control?" + query)).body());
    }

    private JsonNode oauth(String endpoint, String form) {
        return ApiJson.tree(send(request(issuer.url() + "/adfs/oauth2/" + endpoint)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("client_id=" + IssuerApi.COMMAND_LINE_CLIENT + "&" + form))).body());
    }

    private static HttpRequest.Builder request(String url) {
        return HttpRequest.newBuilder(URI.create(url)).timeout(Await.PATIENCE);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        HttpClient client = request.build().uri().toString().startsWith(wiki) ? viaGateway : http;
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    }
}
