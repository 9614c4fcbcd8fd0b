package io.lazuli.systemtest.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jwt.SignedJWT;
import io.lazuli.api.ApiJson;
import io.lazuli.security.identity.Audiences;
import io.lazuli.systemtest.applications.ShopWar;
import io.lazuli.systemtest.blobs.BlobRoles;
import io.lazuli.systemtest.support.NodePackages;
import io.lazuli.systemtest.support.TestPackage;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.CommandLine;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Roles in real processes, with the identities of their deployments and behind sign-ins. */
@Needs(Prerequisite.BUBBLEWRAP)
@Tag(Area.ACCESS)
class RoleIdentityIT {

    private static final String NODE = "node-1";
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    /** One class of each jar that {@link SdkRole} needs. */
    private static final List<String> SDK_CLASSES = List.of("com.azure.core.util.Context", "com.azure.json.JsonReader",
            "com.azure.xml.XmlReader", "com.azure.core.http.jdk.httpclient.JdkHttpClientProvider",
            "com.azure.identity.ManagedIdentityCredential", "com.microsoft.aad.msal4j.IAccount",
            "com.azure.storage.common.ParallelTransferOptions", "com.azure.storage.blob.BlobClient",
            "com.azure.storage.queue.QueueClient", "com.azure.data.tables.TableClient", "reactor.core.Disposable",
            "org.reactivestreams.Publisher", "org.slf4j.Logger", "com.fasterxml.jackson.core.Versioned",
            "com.fasterxml.jackson.annotation.Nulls", "com.fasterxml.jackson.databind.Module",
            "com.fasterxml.jackson.datatype.jsr310.JavaTimeModule");

    @TempDir
    static Path scratch;
    private static TestCloud cloud;
    /** The id and the secret of a client that may use the blobs and queues of the default project. */
    private static JsonNode client;

    @BeforeAll
    static void start() throws Exception {
        String ca = scratch.resolve("ca").toString();
        for (String[] certs : List.of(new String[] {"certs", "init", "--dir", ca},
                new String[] {"certs", "add", NODE, "--host", "127.0.0.1", "--dir", ca})) {
            assertEquals(0, CommandLine.run(Map.of("HOME", ca), certs).status());
        }
        cloud = TestCloud.start(1, "lazuli.tls { directory = \"" + ca + "/nodes/" + NODE + "\", clients = optional }",
                "lazuli.host.role-host.jvm-options = [\"-XX:TieredStopAtLevel=1\"]");
        cloud.command("project", "create", "team");
        cloud.command("project", "create", "keyless", "--no-sandbox");
        cloud.command("group", "create", "admin");
        cloud.command("group", "create", "staff");
        client = cloud.command("client", "create", "tool", "--json").json();
        for (String role : List.of("blob-data-contributor", "queue-data-contributor")) {
            cloud.command("grant", "client/tool", role, "--scope", "account/" + Cloud.ACCOUNT);
        }
        List<Class<?>> libraries = new ArrayList<>();
        for (String name : SDK_CLASSES) {
            libraries.add(Class.forName(name, false, SdkRole.class.getClassLoader()));
        }
        deploy("sdk", TestPackage.of("roles.web { kind = web, identity = on, class = " + SdkRole.class.getName() + " }",
                SdkRole.class).withLibraries(libraries.toArray(Class<?>[]::new)));
        cloud.command("group", "add", "staff", "deployment/sdk");
    }

    @AfterAll
    static void stop() {
        cloud.close();
        HTTP.close();
    }

    @Test
    void theJavaSdksUseTheOwnAccountByTheManagedIdentityAndNoOther() {
        assertEquals("stored", get("sdk", "?all").body());
        assertEquals("refused with 403", get("sdk", "?account&team").body());
    }

    @Test
    void aRoleIsToldOfTheIssuerAndTheManagementApi() {
        String issuer = get("sdk", "?endpoint&ISSUER").body();
        assertEquals(issuer, ApiJson.tree(send(issuer.replace("https:", "http:") + "/.well-known/openid-configuration").body())
                .get("issuer").asText());
        assertEquals(cloud.adminEndpoint(NODE).replace("http:", "https:"), get("sdk", "?endpoint&MANAGEMENT").body());
        assertTrue(get("sdk", "?workflows").body().matches("Endpoint=https://.*;Authentication=ManagedIdentity"));
    }

    @Test
    void theJavaSdksUseStorageByClientCredentials() {
        assertEquals("stored", get("sdk", "?client&" + client.at("/client/id").asText() + "&" + client.get("secret").asText())
                .body());
    }

    @Test
    @Needs(Prerequisite.NODE_JS)
    void theJavaScriptSdksUseStorageByBothCredentials() throws Exception {
        Path script = NodePackages.installed(Path.of("js/identity"), "@azure/identity").resolve("identity.mjs");
        deploy("js", TestPackage.of("roles.job { kind = job, identity = on, command = [node, \"" + script + "\"] }"),
                "--set", "job.CLIENT_ID=" + client.at("/client/id").asText(),
                "--set", "job.CLIENT_SECRET=" + client.get("secret").asText());
        for (String kind : List.of("managed", "client")) {
            assertTrue(cloud.command("run", "js/job", kind).text().contains("read " + kind));
        }
    }

    @Test
    @Needs(Prerequisite.CURL)
    void theIdentityIsANewOneAfterAMoveAndAfterARemoval() throws Exception {
        Path folder = Files.createDirectories(scratch.resolve("script"));
        Files.writeString(folder.resolve("service.conf"), "roles.job { kind = job, identity = on, command = [sh, job.sh] }");
        Files.writeString(folder.resolve("job.sh"), """
                set -e
                token=$(curl -fsS --noproxy '*' -H "X-IDENTITY-HEADER: $IDENTITY_HEADER" "$IDENTITY_ENDPOINT?resource=$1" |
                    sed 's/.*"access_token":"\\([^"]*\\)".*/\\1/')
                curl -fsS --noproxy '*' -o /dev/null -H "Authorization: Bearer $token" -H 'x-ms-version: 2021-12-02' \\
                    "$AZURE_STORAGEBLOB_RESOURCEENDPOINT?comp=list"
                python3 -c 'import http.client, os; http.client.HTTPSConnection(
                    os.environ["AZURE_STORAGEBLOB_RESOURCEENDPOINT"].split("/")[2]).connect()'
                echo "${AZURE_STORAGEBLOB_RESOURCEENDPOINT##*/} $token"
                """);
        cloud.command("deploy", folder.toString(), "--name", "script");
        String first = tokenOfScript(Cloud.ACCOUNT);
        cloud.command("project", "move", "deployment/script", "team");
        String moved = tokenOfScript("team");
        assertNotEquals(subjectOf(first), subjectOf(moved));
        assertEquals(200, listContainers("team", moved));
        assertEquals(403, listContainers(Cloud.ACCOUNT, moved));
        Await.until("the token from before the move is void", () -> listContainers(Cloud.ACCOUNT, first) == 401);

        cloud.command("grant", "deployment/script", "blob-data-reader", "--scope", "account/keyless");
        assertEquals(200, listContainers("keyless", moved));
        cloud.command("rm", "script");
        cloud.command("deploy", folder.toString(), "--name", "script", "--project", "team");
        String second = tokenOfScript("team");
        assertNotEquals(subjectOf(moved), subjectOf(second));
        assertEquals(403, listContainers("keyless", second));
        Await.until("the old token is void", () -> listContainers("team", moved) == 401);
    }

    @Test
    void queueRolesGoOnWithoutARestartWhenTheKeysAreSwitchedOff() throws Exception {
        List<String> roles = List.of("hosted", "managed", "inside");
        deploy("pipe", TestPackage.of("""
                roles.web { kind = web, class = "NESTDesk", isolation = node }
                roles.hosted { kind = queue, class = "NESTPassing", queue = hosted, max-attempts = 1 }
                roles.managed { kind = queue, class = "NESTPassing", queue = managed, max-attempts = 1, identity = on }
                roles.inside { kind = queue, class = "NESTPassing", queue = inside, max-attempts = 1, isolation = node }
                """.replace("NEST", PlainRoles.class.getName() + "$"), PlainRoles.class), "--project", "keyless");
        get("pipe", "?done");
        roles.forEach(role -> passThrough(role, "with-keys", "done"));
        withKeysOff(() -> roles.forEach(role -> {
            passThrough(role, "without-keys", "done");
            passThrough(role, "bad", role + "-poison");
        }));
        assertEquals(List.of("0", "0", "0", "0"),
                cloud.command("ps", "pipe", "--json").json().findValuesAsText("restartCount"));
    }

    @Test
    void aRoleGetsTheChangesOfBlobsInASandboxAndWithoutKeys() throws Exception {
        String file = Files.writeString(scratch.resolve("paper"), "text").toString();
        for (String project : List.of("team", "keyless")) {
            cloud.command("blob", "put", file, "papers/of-" + project, "--account", project);
        }
        String jar = TestPackage.of("roles.work { kind = queue, blobs = papers, identity = on, class = \""
                + BlobRoles.Noting.class.getName() + "\" }", BlobRoles.class).write(scratch.resolve("papers.jar"));
        withKeysOff(() -> List.of("team", "keyless").forEach(project -> {
            cloud.command("deploy", jar, "--name", "of-" + project, "--project", project);
            Await.until("the blob has come", () -> cloud.run("queue", "peek", "seen-of-" + project, "--account", project).text()
                    .contains("written papers/of-" + project));
            cloud.command("rm", "of-" + project);
        }));
    }

    @Test
    void noCallBetweenRolesIsRefusedWhileTheirSignInIsTurnedOnAndOff() throws Exception {
        deploy("pair", TestPackage.of("""
                roles.web { kind = web, class = "NESTDesk", isolation = node }
                roles.caller { kind = worker, class = "NESTCaller", isolation = node, instances = 2 }
                """.replace("NEST", PlainRoles.class.getName() + "$"), PlainRoles.class));
        cloud.command("set", "pair", "--sign-in", "required", "--min-ready", "0");
        Await.until("strangers are refused", () -> get("pair", "").statusCode() == 401);
        Await.until("a caller passes", () -> cloud.command("logs", "pair").text().contains("pair@[hidden]/web/ answers 200"));
        cloud.command("rollback", "pair", "--weaken-sign-in", "--min-ready", "0");
        Await.until("everybody is let in", () -> get("pair", "").statusCode() == 200);
        String logs = cloud.command("logs", "pair").text();
        assertFalse(logs.contains("answers 401") || logs.contains("answers 403"), logs);
        cloud.command("rm", "pair");
    }

    @ParameterizedTest
    @CsvSource({"javax, on", "jakarta, off"})
    void aWarKnowsWhoHasSignedInAndKeepsItsSessionsWithoutKeys(String api, String identity) throws Exception {
        cloud.command("deploy", ShopWar.compileServlets(api, scratch).write(scratch.resolve(api + ".war"), "one").toString(),
                "--name", api, "--project", "keyless", "--sessions", "stored", "--sign-in", "optional", "--identity", identity,
                "--key", "sign-in-groups=staff", "--set", "web.JAVA_OPTS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        String[] bearer = {"Authorization", "Bearer " + get("sdk", "?token&" + Audiences.ofDeployment(api)).body()};
        assertEquals("null null null false", get(api, "who", "X-MS-CLIENT-PRINCIPAL-NAME", "root").body());
        assertEquals(403, get(api, "where/admin/a").statusCode());
        assertEquals("deployment/sdk deployment/sdk OPENID false", get(api, "who", bearer).body());
        assertEquals(403, get(api, "where/admin/a", bearer).statusCode());
        cloud.command("group", "add", "admin", "deployment/sdk");
        Await.until("the group is a role", () -> get(api, "who", bearer).body().endsWith(" true"));
        assertEquals(200, get(api, "where/admin/a", bearer).statusCode());
        cloud.command("group", "remove", "admin", "deployment/sdk");
        Await.until("the role has gone", () -> get(api, "who", bearer).body().endsWith(" false"));

        String cookie = get(api, "who?count").headers().allValues("Set-Cookie").stream()
                .filter(value -> value.startsWith("JSESSIONID=")).findFirst().orElseThrow().replaceFirst(";.*", "");
        withKeysOff(() -> assertEquals("2", get(api, "who?count", "Cookie", cookie).body()));
        cloud.command("rm", api);
    }

    private static void withKeysOff(Runnable work) {
        cloud.command("account", "keys", "keyless", "--off");
        try {
            work.run();
        } finally {
            cloud.command("account", "keys", "keyless", "--on");
        }
    }

    private static void passThrough(String queue, String text, String destination) {
        assertEquals(200, get("pipe", "?" + queue + "&" + text).statusCode());
        Await.until(text + " has passed " + queue, () -> get("pipe", "?" + destination).body().equals(text));
    }

    /** The script has used it with that account. */
    private static String tokenOfScript(String account) {
        return cloud.command("run", "script/job", Audiences.STORAGE).text().lines().filter(line -> line.startsWith(account + " "))
                .findFirst().orElseThrow().substring(account.length() + 1);
    }

    private static String subjectOf(String token) throws ParseException {
        return SignedJWT.parse(token).getJWTClaimsSet().getSubject();
    }

    private static int listContainers(String account, String token) {
        return send(cloud.blobEndpoint(NODE) + "/" + account + "?comp=list", "Authorization", "Bearer " + token).statusCode();
    }

    private static void deploy(String name, TestPackage roles, String... more) throws IOException {
        cloud.command(Stream.concat(Stream.of("deploy", roles.write(scratch.resolve(name + ".jar")), "--name", name),
                Stream.of(more)).toArray(String[]::new));
    }

    private static HttpResponse<String> get(String deployment, String target, String... headers) {
        return send(cloud.gatewayEndpoint(NODE) + "/.lazuli/roles/" + deployment + "/web/" + target, headers);
    }

    private static HttpResponse<String> send(String url, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url)).header("x-ms-version", "2021-12-02");
        return HTTP.sendAsync((headers.length == 0 ? request : request.headers(headers)).timeout(Await.PATIENCE).build(),
                HttpResponse.BodyHandlers.ofString()).join();
    }
}
