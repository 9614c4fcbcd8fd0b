package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.FormData;
import com.microsoft.playwright.options.RequestOptions;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.api.identity.UserApi;
import io.lazuli.cli.admin.AdminClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Users, groups, clients, outside providers and the issuer. */
abstract class IdentityTests extends ConsoleTests {

    private static final String FULL_NAME = "<b>Ada</b> & ü";
    private static final int PAGE_SIZE = 50;
    private static final int PHONE_WIDTH = 360;
    /** A node answers a change only after a short wait. */
    private static final int SENDERS = 6;

    @Test
    void anOwnerInvitesAUserByKeyboardAndLooksAfterThem() {
        open("/identities/groups");
        button("New group").first().click();
        dialog().getByLabel("Name").fill("engines");
        dialogButton("Create").click();
        assertThat(row("engines")).isVisible();

        link("Users").click();
        button("Invite a user").first().press("Enter");
        assertThat(dialog().getByLabel("Name").first()).isFocused();
        page.keyboard().type("lovelace");
        page.keyboard().press("Tab");
        page.keyboard().type(FULL_NAME);
        page.keyboard().press("Enter");
        String invitation = copied("link");
        assertTrue(page.request().get(invitation).text().contains("name=\"again\""));
        assertThat(row("lovelace")).containsText(FULL_NAME);
        assertThat(row("lovelace")).containsText("Invited");

        link("lovelace").click();
        button("Add to a group").click();
        dialog().getByLabel("Group").selectOption("engines");
        dialogButton("Add").click();
        assertThat(row("engines")).isVisible();
        button("Reset").click();
        dialogButton("Reset").click();
        assertNotEquals(invitation, copied("link"));
        button("Disable").click();
        dialogButton("Disable").click();
        assertThat(button("Enable")).isVisible();
        assertEquals("disabled", api("GET", "/users/lovelace", null).path("state").asText());

        link("engines").click();
        assertThat(heading()).hasText("engines");
        button("Grant a role").click();
        dialog().getByLabel("Scope").selectOption("cloud");
        dialogButton("Grant").click();
        closeTheWarningThatTeamsAreNotKeptApart();
        assertThat(row("the cloud")).containsText("reader");
        button("Take user/lovelace out").click();
        dialogButton("Take out").click();
        assertThat(page.getByText("No members yet")).isVisible();
        button("Add a member").click();
        dialog().getByLabel("Member").fill("lovelace");
        dialogButton("Add").click();
        link("user/lovelace").click();
        button("Delete").click();
        dialogButton("Delete").click();
        assertThat(heading()).hasText("Identities");
        assertEquals(0, api("GET", "/groups/engines", null).path("members").size());
    }

    @Test
    void usersArePagedFilteredAndFoundOnAPhone() {
        // They sort last, so the users of other tests stay on the first page.
        AdminClient admin = cloud.admin();
        try (ExecutorService senders = Executors.newFixedThreadPool(SENDERS)) {
            IntStream.rangeClosed(0, PAGE_SIZE).mapToObj(i -> new UserApi.CreateUser("zulu%02d".formatted(i),
                            new UserApi.NewUser("", "number-" + i + "@a-rather-long-name.example.org", List.of(), false, null)))
                    .map(user -> CompletableFuture.runAsync(() -> admin.call(UserApi.CREATE_USER, user), senders)).toList()
                    .forEach(CompletableFuture::join);
        }
        page.setViewportSize(360, 740);
        open("/identities?search=zulu");
        assertThat(row("zulu")).hasCount(PAGE_SIZE);
        assertEquals(true, page.evaluate("document.documentElement.scrollWidth <= innerWidth"));
        link("Next").click();
        assertThat(row("zulu")).hasCount(1);
        page.getByLabel("Find users").fill("number-7@");
        assertThat(row("zulu07")).isVisible();

        heading().press("/");
        page.keyboard().type("zulu23");
        page.locator("[role=option]").filter(new Locator.FilterOptions().setHasText("zulu23")).click();
        assertThat(heading()).hasText("zulu23");
    }

    @Test
    void aClientSignsInWithTheSecretThatIsShownOnce() {
        open("/identities/clients");
        button("New client").first().click();
        dialog().getByLabel("Name").fill("pipeline");
        dialogButton("Create").click();
        String secret = copied("secret");
        assertThat(row("pipeline")).isVisible();
        assertFalse(page.content().contains(secret));
        assertEquals(200, signInStatus("pipeline", secret));

        button("New secret for pipeline").click();
        dialogButton("Make a new secret").click();
        assertNotEquals(secret, copied("secret"));
        assertEquals(200, signInStatus("pipeline", secret));
        button("Edit pipeline").click();
        dialog().getByLabel("Disabled").check();
        dialogButton("Save").click();
        assertThat(row("pipeline")).containsText("Disabled");

        link("Issuer").click();
        assertThat(row("Signing")).hasCount(1);
        button("Roll the keys").click();
        dialogButton("Roll").click();
        assertThat(row("Retired")).hasCount(1);
    }

    /** It only answers the discovery. */
    static HttpServer startProvider() throws IOException, JOSEException {
        HttpServer provider = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        String issuer = "http://127.0.0.1:" + provider.getAddress().getPort();
        byte[] discovery = """
                {"issuer": "@", "authorization_endpoint": "@/authorize", "token_endpoint": "@/token", "jwks_uri": "@/keys",
                 "keys": [%s]}""".formatted(new ECKeyGenerator(Curve.P_256).generate().toPublicJWK()).replace("@", issuer)
                .getBytes(StandardCharsets.UTF_8);
        provider.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, discovery.length);
            exchange.getResponseBody().write(discovery);
            exchange.close();
        });
        provider.start();
        return provider;
    }

    @Test
    void aProviderIsAddedChangedAndDeleted() throws IOException, JOSEException {
        HttpServer provider = startProvider();
        String issuer = "http://127.0.0.1:" + provider.getAddress().getPort();
        try {
            open("/identities/providers");
            button("Add a provider").first().click();
            dialog().getByLabel("Name").fill("corp");
            dialog().getByLabel("Issuer").fill(issuer);
            dialog().getByLabel("Client id").fill("lazuli");
            dialog().getByLabel("Client secret").fill("hush");
            dialogButton("Add").click();
            button("Edit corp").click();
            dialog().getByLabel("Groups claim").fill("realm.roles");
            dialog().getByLabel("Recheck its users").check();
            dialogButton("Save").click();
            assertThat(row(issuer)).containsText("realm.roles");
            assertThat(row(issuer)).containsText("No sign-in has brought a refresh token yet");
            button("Delete corp").click();
            dialog().getByLabel("to confirm").fill("corp");
            dialogButton("Delete").click();
            assertThat(page.getByText("No providers yet")).isVisible();
        } finally {
            provider.stop(0);
        }
    }

    @Test
    void aDevicePasswordIsShownOnceFitsAPhoneAndIsRevokedOnItsUsersPage() {
        page.setViewportSize(PHONE_WIDTH, 2 * PHONE_WIDTH);
        open("/devices");
        button("Add a device").click();
        dialog().getByLabel("Name").fill("Phone");
        dialogButton("Make a password").click();
        assertThat(dialog()).containsText("/devstoreaccount1/");
        String password = copied("password");
        assertThat(row("phone")).containsText("Active");
        assertThat(page.locator("body")).not().containsText(password);
        assertEquals(true, page.evaluate("document.documentElement.scrollWidth <= innerWidth"));

        open("/identities/users/developer");
        assertThat(heading()).hasText("developer");
        button("Revoke phone").click();
        dialogButton("Revoke").click();
        assertThat(page.getByText("No devices yet")).isVisible();
        api("DELETE", "/users/developer", null);
    }

    @Test
    void aReaderOfTheCloudSeesAllAndIsOfferedNoChange() {
        api("PUT", "/groups/onlookers", Map.of());
        api("PUT", "/users/onlooker", Map.of("groups", List.of("onlookers")));
        String token = api("PUT", "/tokens/onlooker", Map.of("role", "reader", "scope", "cloud")).path("secret").asText();
        beginSession(token);
        List<String> refused = new ArrayList<>();
        page.onResponse(response -> {
            if (response.status() >= 400) {
                refused.add(response.url());
            }
        });
        Map.of("?search=onlooker", "onlookers", "/users/onlooker", "With a password", "/groups", "Members", "/groups/onlookers",
                "user/onlooker", "/clients", "by themselves", "/providers", "Redirect URI", "/issuer", "Signing keys")
                .forEach((route, text) -> {
                    open("/identities" + route);
                    assertThat(page.locator("main:not([aria-busy])")).containsText(text);
                    assertThat(page.locator("main button:not([aria-label^=Copy], [disabled])")).hasCount(0);
                });
        assertEquals(List.of(), refused);
        api("DELETE", "/tokens/onlooker", null);
    }

    /** Reads a value that a dialog shows once, and closes the dialog. */
    private String copied(String name) {
        String value = dialog().locator(".copy-field:has([aria-label='Copy " + name + "']) code").textContent();
        dialogButton("Done").click();
        return value;
    }

    private int signInStatus(String client, String secret) {
        return page.request().post(api("GET", "/issuer", null).path("url").asText() + "/adfs/oauth2/token",
                RequestOptions.create().setForm(FormData.create().set("grant_type", "client_credentials")
                        .set("client_id", client).set("client_secret", secret)
                        .set("scope", "https://storage.azure.com/.default"))).status();
    }
}
