package io.lazuli.systemtest.signin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.identity.DeviceApi;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.identity.directory.Urls;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.security.identity.Audiences;
import io.lazuli.security.identity.DevicePasswords;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.Principal;
import io.lazuli.security.identity.RoleGrant;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Passwords are made through one node, and checked by another. */
@Tag(Area.ACCESS)
class DevicePasswordsTest {

    private static final String PASSWORD = "correct horse battery";
    private static final String REDIRECT = "http://127.0.0.1:1/callback";
    private static final String VERIFIER = "v".repeat(43);
    private static final String MANAGEMENT = Audiences.MANAGEMENT + "/.default";
    private static final Map<String, ServiceContext> NODES = new ConcurrentHashMap<>();

    @AutoClose
    private static TestCloud cloud;
    private static AdminClient admin;
    private static String issuer;

    private static final class Probe implements Service {

        @Override
        public Descriptor describe() {
            return Descriptor.named("devices-probe");
        }

        @Override
        public void start(ServiceContext node) {
            NODES.put(node.place().id().value(), node);
        }
    }

    @BeforeAll
    static void start() {
        cloud = TestCloud.startWith(() -> List.of(new Probe()), 2, "lazuli.store.max-groups = 1",
                "lazuli.admin.token = the-token-of-the-administrator");
        Await.until("the cloud knows devices",
                () -> cloud.nodeIds().stream().allMatch(node -> cloud.formatLevel(node).hasReached(FormatLevel.SYNC)));
        admin = cloud.admin("node-1");
        issuer = admin.call(IssuerApi.ISSUER).url();
    }

    @Test
    void aUserWithoutAnyGrantMakesListsAndRevokesPasswordsWhichOpenNothingElse() {
        user("ada");
        String token = inPerson(new FormBrowser().open(issuer).signIn("ada", PASSWORD));
        JsonNode added = cloud.command("device", "add", "Phone", "--token", token, "--json").json();
        String password = added.path("password").asText();
        assertTrue(added.path("warnings").toString().contains("has no data role"), added::toString);
        assertEquals("user/ada", holder("HOME\\Ada", password.toUpperCase(Locale.ROOT), "a").text());
        Await.until("the use is listed", () -> devices("ada").getFirst().lastUsedAtMillis() != null);
        String listed = cloud.command("device", "list", "--token", token).text();
        assertTrue(listed.contains("phone") && !listed.contains(password), listed);

        assertEquals(401, send("GET", "/whoami", password).statusCode());
        new FormBrowser().open(issuer).signIn("ada", password).shows("is wrong");
        assertRefused("is wrong", "ada", PASSWORD);
        assertEquals(403, send("GET", "/users/ada/devices", token).statusCode());

        cloud.command("device", "revoke", "phone", "--token", token);
        awaitRefusal("ada", password);
        Await.until("all is in the audit log", () -> List.of("/devices/Phone", "/devices/phone", "device phone",
                "WrongDevicePassword").stream().allMatch(cloud.command("audit", "--who", "user/ada", "--json").text()::contains));
    }

    @Test
    void neitherAnApplicationNorANamedTokenMakesAPasswordForItsUser() {
        user("bea");
        cloud.command("grant", "user/bea", "owner", "--scope", "project/default");
        admin.call(IssuerApi.CREATE_CLIENT, new IssuerApi.CreateClient("app",
                new IssuerApi.NewClient("public", List.of(REDIRECT), List.of(Audiences.MANAGEMENT))));
        FormBrowser browser = new FormBrowser().open(issuer).signIn("bea", PASSWORD);
        String named = cloud.command("token", "create", "of-bea", "--role", "reader", "--token", inPerson(browser), "--json")
                .json().path("secret").asText();
        for (String narrow : List.of(token(browser, "app"), named)) {
            assertEquals(200, send("GET", "/whoami", narrow).statusCode());
            assertTrue(send("PUT", "/devices/phone", narrow).body().contains("NotAUser"));
            assertTrue(send("DELETE", "/devices/phone", narrow).body().contains("NotAUser"));
        }
        assertEquals(List.of(), devices("bea"));
    }

    @Test
    void aPasswordEndsForGoodWithItsUsersSessionsAndANewUserOfTheNameInheritsNothing() {
        user("cleo");
        Consumer<String> endsBy = commands -> {
            String password = add("cleo", "phone").password();
            Login login = Blocking.await(passwords().verify("cleo", password, "a"));
            List.of(commands.split(",")).forEach(command -> cloud.command("user", command, "cleo"));
            awaitRefusal("cleo", password);
            assertThrows(IdentityException.class, () -> Blocking.await(login.current()));
        };
        List.of("sign-out", "reset", "disable,enable").forEach(endsBy);
        assertEquals(List.of("ended"), devices("cleo").stream().map(DeviceApi.Device::state).toList());
        endsBy.accept("rm,create");
        assertEquals(List.of(), devices("cleo"));
    }

    @Test
    void guessesHoldUpTheirAddressButNoDeviceThatWorksAndNoOtherAddress() {
        user("dora");
        String working = add("dora", "phone").password();
        String fresh = add("dora", "laptop").password();
        holder("dora", working, "guesser");
        for (int i = 0; i < 40; i++) {
            assertEquals(IdentityException.Reason.REFUSED, refusal("dora", "the old one", "guesser").reason());
        }
        int guesses = 0;
        while (refusal("dora", "guess " + guesses, "guesser").reason() == IdentityException.Reason.REFUSED) {
            assertTrue(++guesses < 200);
        }
        assertTrue(guesses >= 19);
        assertEquals("user/dora", holder("dora", working, "guesser").text());
        assertEquals("user/dora", holder("dora", fresh, "elsewhere").text());
    }

    @Test
    void aUserHasTwentyPasswordsAtMost() {
        user("emma");
        for (int i = 0; i < 20; i++) {
            add("emma", "device-" + i);
        }
        assertEquals("LimitReached", assertThrows(AdminException.class, () -> add("emma", "one-more")).code());
    }

    @Test
    void inDevelopmentModeTheOwnerGetsADriveInOneStep() {
        JsonNode added = cloud.command("device", "add", "laptop", "--json").json();
        assertEquals(cloud.webDavEndpoint("node-1") + "/" + Cloud.ACCOUNT + "/", added.path("address").asText());
        assertEquals(List.of("blob-data-contributor"), holder(added.path("user").asText(), added.path("password").asText(), "a")
                .grants().stream().map(RoleGrant::role).toList());
        assertFalse(cloud.status().toString().contains("drives are not served"), "both nodes share that port");
    }

    @Test
    void anOutsideUsersPasswordGoesByANameWithoutAColonAndExpires() throws Exception {
        try (FakeProvider provider = new FakeProvider()) {
            admin.call(IssuerApi.SET_PROVIDER, new IssuerApi.SetProvider("corp",
                    new IssuerApi.ProviderSettings(provider.issuer(), null, "lazuli", "secret", null, null, true)));
            long nowMillis = cloud.clock("node-1").epochMillis();
            FormBrowser browser = new FormBrowser().open(issuer);
            browser.open(browser.find(Pattern.compile("href=\"([^\"]*)\">Sign in with corp")));
            browser.open(Urls.with(issuer + "/signin/callback/corp", Map.of("state", browser.sentBack("state"), "code",
                    provider.sign(provider.claims("Sub/1", "lazuli", nowMillis).claim("nonce", browser.sentBack("nonce"))))));
            String ofProvider = provider.sign(provider.claims("Sub/1", Audiences.MANAGEMENT, nowMillis));
            assertTrue(send("PUT", "/devices/phone", ofProvider).body().contains("NotAUser"));
            assertEquals(400, assertThrows(AdminException.class, () -> add("corp:Sub/1", "phone")).status());

            DeviceApi.Added added = ApiJson.read(send("PUT", "/devices/phone", inPerson(browser)).body(), DeviceApi.Added.class);
            assertFalse(added.user().contains(":"));
            assertEquals("user/corp:Sub/1", holder(added.user(), added.password(), "a").text());
            cloud.advance(Duration.ofDays(30).plusMinutes(1));
            assertRefused("has expired", added.user(), added.password());
        }
    }

    private static void user(String name) {
        admin.call(UserApi.CREATE_USER, new UserApi.CreateUser(name, new UserApi.NewUser("", "", List.of(), false, PASSWORD)));
    }

    private static DeviceApi.Added add(String user, String device) {
        return admin.call(DeviceApi.ADD, new DeviceApi.OfUsersDevice(user, device));
    }

    private static List<DeviceApi.Device> devices(String user) {
        return admin.call(DeviceApi.DEVICES, new UserApi.OfName(user)).devices();
    }

    /** As {@code lazuli login} gets it. */
    private static String inPerson(FormBrowser signedIn) {
        JsonNode code = oauth("devicecode", Map.of("client_id", IssuerApi.COMMAND_LINE_CLIENT, "scope", MANAGEMENT));
        signedIn.open(code.path("verification_uri").asText()).submit("code", code.path("user_code").asText()).submit();
        return oauth("token", Map.of("grant_type", "urn:ietf:params:oauth:grant-type:device_code", "client_id",
                IssuerApi.COMMAND_LINE_CLIENT, "device_code", code.path("device_code").asText())).path("access_token").asText();
    }

    private static String token(FormBrowser signedIn, String client) {
        signedIn.open(Urls.with(issuer + "/adfs/oauth2/authorize", Map.of("client_id", client, "redirect_uri", REDIRECT,
                "response_type", "code", "scope", MANAGEMENT, "code_challenge", Randoms.digest(VERIFIER),
                "code_challenge_method", "S256")));
        return oauth("token", Map.of("grant_type", "authorization_code", "client_id", client, "redirect_uri", REDIRECT,
                "code", signedIn.sentBack("code"), "code_verifier", VERIFIER)).path("access_token").asText();
    }

    private static JsonNode oauth(String endpoint, Map<String, String> fields) {
        HttpResponse<String> answer = FormBrowser.send(FormBrowser.post(URI.create(issuer + "/adfs/oauth2/" + endpoint), fields));
        assertEquals(200, answer.statusCode(), answer::body);
        return ApiJson.tree(answer.body());
    }

    private static HttpResponse<String> send(String method, String path, String token) {
        return FormBrowser.send(HttpRequest.newBuilder(URI.create(cloud.adminEndpoint("node-1") + "/api/v1" + path))
                .method(method, HttpRequest.BodyPublishers.noBody()).header("Authorization", "Bearer " + token));
    }

    private static DevicePasswords passwords() {
        return NODES.get("node-2").require(DevicePasswords.class);
    }

    private static Principal holder(String user, String password, String address) {
        return Blocking.await(passwords().verify(user, password, address).thenCompose(Login::current));
    }

    private static IdentityException refusal(String user, String password, String address) {
        return assertThrows(IdentityException.class, () -> holder(user, password, address));
    }

    private static void assertRefused(String why, String user, String password) {
        String message = refusal(user, password, "a").getMessage();
        assertTrue(message.contains(why), message);
    }

    private static void awaitRefusal(String user, String password) {
        Await.until("the password is refused",
                () -> passwords().verify(user, password, "a").handle((login, failure) -> failure != null).join());
        assertEquals(IdentityException.Reason.REFUSED, refusal(user, password, "a").reason());
    }
}
