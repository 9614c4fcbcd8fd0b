package io.lazuli.systemtest.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.context.LoginFile;
import io.lazuli.cli.context.PrivateFile;
import io.lazuli.cli.context.SavedLogin;
import io.lazuli.security.identity.Audiences;
import io.lazuli.systemtest.tls.SecureCloud;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Users, groups and clients as principals of grants, and as callers of the management API by {@code lazuli login}. */
@Timeout(300)
@Tag(Area.ACCESS)
class SignedInTest {

    private static final String NODE = "node-1";
    private static final String PICS = "account/shop/container/pics";

    @AutoClose
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    @AutoClose
    private static TestCloud cloud;

    @TempDir
    Path homes;

    @BeforeAll
    static void start(@TempDir Path ca) {
        cloud = TestCloud.start(1, "lazuli.admin.token = the-token-of-the-administrator", "lazuli.store.max-groups = 1",
                "lazuli.admin.live-stream-lifetime = 1h", SecureCloud.in(ca, 1).settings(), "lazuli.tls.storage = optional");
        Stream.of("shop", "docs").forEach(project -> cloud.command("project", "create", project, "--no-sandbox"));
    }

    @Test
    void aPersonWorksWithTheGrantsOfTheGroupUntilLeavingIt() throws Exception {
        cloud.command("group", "create", "staff");
        cloud.command("grant", "group/staff", "owner", "--scope", "project/shop");
        Person ann = signedIn("ann", "staff");
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(ann.loginFile())));
        String whoami = ann.text("whoami");
        assertTrue(whoami.contains("You are user/ann") && whoami.contains("project shop"), whoami);
        assertTrue(whoami.contains("group/staff"), whoami);
        assertFalse(ann.text("account", "list").contains("docs"));
        assertRefused("Forbidden", ann.run("grant", "user/ann", "reader", "--scope", "project/docs"));
        assertRefused("Forbidden", ann.run("grant", "user/ann", "directory-reader"));

        ann.text("queue", "create", "orders");
        ann.text("token", "create", "of-ann", "--role", "reader");
        assertRefused("90 days at most", ann.run("token", "create", "longer", "--expires", "91d"));
        assertEquals(List.of("of-ann"), cloud.command("token", "list", "--made-by", "user/Ann", "--json").json().get("tokens")
                .valueStream().map(token -> token.get("name").asText()).toList());
        assertTrue(cloud.command("audit", "--who", "user/ann", "--kind", "change").text().contains("/tokens/of-ann"));

        try (InputStream live = live(ann)) {
            cloud.command("group", "remove", "staff", "user/ann");
            live.transferTo(OutputStream.nullOutputStream());
        }
        assertRefused("Forbidden", ann.run("account", "list"));
    }

    @Test
    void theTokensThatAPersonHasMadeEndWhenThePersonIsDisabled() throws Exception {
        Person eve = signedIn("evelyn");
        cloud.command("grant", "user/evelyn", "owner", "--scope", "project/shop");
        String first = eve.run("token", "create", "of-eve", "--role", "owner", "--json").json().get("secret").asText();
        String second = eve.run("token", "create", "of-token", "--token", first, "--json").json().get("secret").asText();
        assertTrue(eve.text("whoami", "--token", second).contains("token/of-token"));
        cloud.command("user", "disable", "evelyn");
        assertRefused("user/evelyn is disabled", eve.run("whoami", "--token", first));
        assertRefused("user/evelyn is disabled", eve.run("whoami", "--token", second));
        cloud.command("user", "enable", "evelyn");
        assertRefused("was ended", eve.run("whoami", "--token", first));
    }

    @Test
    void aSignInIsRenewedOnceForParallelCommandsAndEndsForGood() throws Exception {
        Person bob = signedIn("bob");
        String first = Files.readString(bob.loginFile());
        cloud.advance(Duration.ofHours(2));
        Stream.generate(() -> CompletableFuture.supplyAsync(() -> bob.text("whoami"), Thread::startVirtualThread)).limit(4)
                .toList().forEach(said -> assertTrue(said.join().contains("user/bob")));
        JsonNode second = saved(bob);
        assertNotEquals(ApiJson.tree(first).get("secret"), second.get("secret"));

        // A command that goes on. The refresh token before the newest has ended by now.
        cloud.advance(Duration.ofMinutes(2));
        AtomicLong nowMillis = new AtomicLong(System.currentTimeMillis());
        AdminClient lasting = cloud.admin()
                .withToken(new SavedLogin(new LoginFile(new PrivateFile(bob.loginFile())), cloud.admin(), nowMillis::get));
        assertEquals(second.get("accessToken").asText(), lasting.tokenText().orElseThrow());
        nowMillis.addAndGet(Duration.ofMinutes(55).toMillis());
        assertEquals("user/bob", lasting.call(AccessApi.WHOAMI).principal());
        assertNotEquals(second.get("accessToken"), saved(bob).get("accessToken"));

        Path file = bob.loginFile();
        String copy = Files.readString(file);
        assertEquals("", bob.run("logout").error());
        assertFalse(Files.exists(file));
        assertRefused("needs the token", bob.run("whoami"));
        Files.writeString(file, copy);
        Await.until("the copy is refused", () -> bob.run("whoami").error().contains("SignedOut"));
    }

    @Test
    void aSignInToALocalCloudNeverFallsBackToItsAdminToken() throws Exception {
        Person local = new Person(homes, List.of("--data=" + cloud.data()));
        assertEquals(0, local.run(secretOf("local"), "login", "--client", "local").status());
        cloud.command("grant", "client/local", "reader", "--scope", "cloud");
        assertTrue(local.text("whoami").contains("client/local"));

        try (InputStream live = live(local)) {
            cloud.command("client", "disable", "local");
            live.transferTo(OutputStream.nullOutputStream());
        }
        assertRefused("SignedOut", local.run("whoami"));
        assertRefused("SignedOut", local.run("status"));
        local.text("logout");
        assertTrue(local.text("whoami").contains("You are admin"));
    }

    @Test
    void aContextKeepsItsSignInOnlyWhileItNamesTheSameCloud() {
        Person unnamed = new Person(homes, List.of());
        unnamed.text("context", "add", "prod", "--endpoint", cloud.adminEndpoint(NODE), "--token", "an-outdated-token");
        Map<String, String> secret = secretOf("builder");
        assertRefused("invalid_client", unnamed.run(Map.of("LAZULI_CLIENT_SECRET", "wrong"), "login", "--context=prod",
                "--client=builder"));
        assertEquals(0, unnamed.run(secret, "login", "--context=prod", "--client=builder").status());
        unnamed.text("context", "use", "prod", "--project", "shop");
        cloud.command("grant", "client/builder", "owner", "--scope", "project/shop");
        JsonNode made = ApiJson.tree(unnamed.text("token", "create", "of-builder", "--json")).get("token");
        assertEquals(Duration.ofHours(1).toMillis(), made.get("expiresAtMillis").asLong() - made.get("createdAtMillis").asLong());
        assertTrue(unnamed.text("context", "list").contains("signed in"));

        unnamed.text("context", "rm", "prod");
        unnamed.text("context", "add", "prod", "--endpoint", cloud.adminEndpoint(NODE));
        assertRefused("needs the token", unnamed.run("whoami", "--context=prod"));
    }

    @Test
    void eachRoleHoldsOnlyOnItsKindOfScopeAndOthersThanManagementRolesAddUp() {
        cloud.command("group", "create", "sales");
        cloud.command("token", "create", "named", "--scope", "project/docs");
        for (String grant : List.of("reader account/docs", "operator account/docs", "blob-delegator account/docs",
                "blob-data-reader account/docs", "table-data-reader account/docs/table/Orders",
                "blob-data-owner account/docs/container/$web")) {
            cloud.command("grant", "group/Sales", grant.split(" ", 2)[0], "--scope", grant.split(" ", 2)[1]);
        }
        for (String grant : List.of("reader account/docs/container/pics", "blob-data-reader project/docs",
                "blob-data-reader account/docs/queue/pics", "blob-delegator account/docs/container/pics", "data-granter cloud",
                "directory-reader project/docs", "king project/docs")) {
            assertRefused("InvalidRequest",
                    cloud.run("grant", "group/sales", grant.split(" ", 2)[0], "--scope", grant.split(" ", 2)[1]));
        }
        assertRefused("NotFound", cloud.run("grant", "user/nobody", "reader"));
        assertRefused("AccountNotFound", cloud.run("grant", "group/sales", "blob-data-reader", "--scope", "account/none"));
        assertTrue(cloud.http(NODE, "POST", "/api/v1/grants", """
                {"principal": "token/named", "role": "blob-data-reader", "scope": "account/docs"}""")
                .body().contains("cannot be"));
        cloud.command("grant", "named", "reader", "--scope", "account/docs");

        cloud.command("grant", "rm", "group/sales", "blob-delegator", "--scope", "account/docs");
        assertEquals(List.of("group/sales blob-data-reader account/docs", "group/sales operator account/docs",
                "group/sales blob-data-owner account/docs/container/$web",
                "group/sales table-data-reader account/docs/table/orders", "token/named reader account/docs"),
                grants(cloud.command("grant", "list", "--scope=account/docs", "--json")));
        cloud.command("grant", "rm", "group/sales", "--scope", "account/docs");
        assertEquals(2, grants(cloud.command("grant", "list", "group/sales", "--json")).size());
    }

    @Test
    void aDeploymentThatIsAllowedToGrantsOnlyOnItsContainersAndOnlyLooksUp() throws Exception {
        String token = managedTokenOf("library");
        Person library = new Person(homes, List.of("--endpoint=" + cloud.adminEndpoint(NODE), "--token=" + token));
        cloud.command("group", "create", "guests");
        cloud.command("grant", "group/guests", "queue-data-reader", "--scope", "account/shop/queue/jobs");
        assertRefused("Forbidden", library.run("grant", "list"));
        cloud.command("grant", "deployment/library", "data-granter", "--scope", "project/shop");

        library.text("grant", "group/guests", "blob-data-contributor", "--scope", PICS);
        assertEquals(List.of("group/guests blob-data-contributor " + PICS), grants(library.run("grant", "list", "--json")));
        for (String command : List.of("grant group/guests blob-data-reader --scope account/shop",
                "grant group/guests blob-data-reader --scope account/docs/container/pics",
                "grant group/guests queue-data-reader --scope account/shop/queue/pics",
                "grant deployment/library owner --scope project/shop", "grant group/guests data-granter --scope account/shop",
                "grant rm deployment/library --scope project/shop", "grant any reader --scope project/shop", "token create any",
                "account list", "user list")) {
            assertRefused("Forbidden", library.run(command.split(" ", -1)));
        }
        assertRefused("GrantNotFound", library.run("grant", "rm", "group/guests", "--scope", "account/shop/queue/jobs"));
        library.text("grant", "rm", "group/guests", "--scope", PICS);
        assertEquals(1, grants(cloud.command("grant", "list", "group/guests", "--json")).size());

        HttpRequest lookUp = bearer(token, "/principals?search=guests");
        assertEquals(403, HTTP.send(lookUp, HttpResponse.BodyHandlers.discarding()).statusCode());
        cloud.command("grant", "deployment/library", "directory-reader");
        assertTrue(HTTP.send(lookUp, HttpResponse.BodyHandlers.ofString()).body().contains("group/guests"));
        assertRefused("Forbidden", library.run("user", "list"));
    }

    private Person signedIn(String name, String... groups) {
        cloud.admin().call(UserApi.CREATE_USER,
                new UserApi.CreateUser(name, new UserApi.NewUser("", "", List.of(groups), false, Person.PASSWORD)));
        Person person = new Person(homes, List.of("--endpoint=" + cloud.adminEndpoint(NODE)));
        person.signIn(name);
        return person;
    }

    /** Deploys a program in the project shop, and asks its managed identity as the program would. */
    private String managedTokenOf(String deployment) throws IOException, InterruptedException {
        Path told = homes.resolve("identity");
        Path folder = Files.createDirectories(homes.resolve("package/META-INF/lazuli"));
        Files.writeString(folder.resolve("service.conf"), """
                roles.app { kind = worker, instances = 1, identity = on, command = [sh, -c,
                  "echo $IDENTITY_ENDPOINT $IDENTITY_HEADER > '%1$s.new'; mv '%1$s.new' '%1$s'; exec sleep 600"] }
                """.formatted(told));
        cloud.command("deploy", homes.resolve("package").toString(), "--name", deployment, "--project", "shop");
        Await.until("the program has started", () -> Files.exists(told));
        String[] identity = Files.readString(told).strip().split(" ", 2);
        HttpRequest request = HttpRequest
                .newBuilder(URI.create(identity[0] + "?api-version=2019-08-01&resource=" + Audiences.MANAGEMENT))
                .header("X-IDENTITY-HEADER", identity[1]).build();
        return ApiJson.tree(HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body()).required("access_token").asText();
    }

    private static Map<String, String> secretOf(String newClient) {
        return Map.of("LAZULI_CLIENT_SECRET", cloud.admin().call(IssuerApi.CREATE_CLIENT,
                new IssuerApi.CreateClient(newClient, new IssuerApi.NewClient("", List.of(), List.of()))).secret());
    }

    private static JsonNode saved(Person person) throws IOException {
        return ApiJson.tree(Files.readString(person.loginFile()));
    }

    private static HttpRequest bearer(String token, String path) {
        return HttpRequest.newBuilder(URI.create(cloud.adminEndpoint(NODE) + "/api/v1" + path))
                .header("Authorization", "Bearer " + token).build();
    }

    /** By itself, the stream would outlast the test's patience. */
    private static InputStream live(Person person) throws IOException, InterruptedException {
        HttpResponse<InputStream> stream = HTTP.send(
                bearer(saved(person).get("accessToken").asText(), "/live"), HttpResponse.BodyHandlers.ofInputStream());
        assertEquals(200, stream.statusCode());
        return stream.body();
    }

    private static List<String> grants(Output listed) {
        return listed.json().get("grants").valueStream().map(grant ->
                grant.get("principal").asText() + " " + grant.get("role").asText() + " " + grant.get("scope").asText()).toList();
    }

    private static void assertRefused(String reason, Output output) {
        assertTrue(output.status() == 1 && output.error().contains(reason), output.toString());
    }
}
