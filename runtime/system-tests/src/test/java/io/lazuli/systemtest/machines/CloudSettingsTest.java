package io.lazuli.systemtest.machines;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.fleet.SettingsApi;
import io.lazuli.api.monitor.DiagnosisApi;
import io.lazuli.api.server.ServerApi;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.fleet.settings.SharedSettings;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.files.AdminTokenFile;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.SettingsFile;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.NodeStartException;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code lazuli cloud}, and the files by which a cloud configures its nodes. */
@Tag(Area.MACHINES)
class CloudSettingsTest {

    private static final String ONE_GROUP = "lazuli.store.max-groups = 1";
    private static final String DOMAIN = "lazuli.cloud.domain";
    private static final String KEY = Base64.getEncoder().encodeToString("k".repeat(64).getBytes(StandardCharsets.UTF_8));

    private volatile ServiceContext lastStarted;
    private final Service fussy = new Service() {
        @Override
        public Descriptor describe() {
            return Descriptor.named("fussy");
        }

        @Override
        public void start(ServiceContext node) {
            if (node.config().getString(DOMAIN).equals("fatal.test")) {
                throw new NodeStartException("not this domain");
            }
            lastStarted = node;
        }
    };

    @Test
    void aSettingReachesEveryNodeAndOneThatStopsAStartCanBeUndone() throws IOException {
        try (TestCloud cloud = TestCloud.startWith(() -> List.of(fussy), 3, ONE_GROUP)) {
            awaitAnswers(cloud);
            cloud.stop("node-3");
            JsonNode told = cloud.command("cloud", "set", "cloud.domain=a.test", "lazuli.store.max-groups=2", "--json").json();
            assertEquals("[\"node-1\",\"node-2\"]", told.path("restart").toString(), told::toString);
            assertEquals("[\"node-3\"]", told.path("behind").toString());
            assertEquals("lazuli.store.max-groups", told.at("/overridden/node-1/0").asText());
            cloud.start("node-3");
            cloud.awaitStatus("node-3 is named", status -> status.toString().contains("node-3 needs a restart"));
            String doctor = cloud.run(Map.of(), "doctor").text();
            assertTrue(doctor.contains("node-1 needs a restart") && doctor.contains("file of node-2 overrides"), doctor);
            restart(cloud, "node-3");
            assertEquals("a.test", lastStarted.config().getString(DOMAIN));

            cloud.command("cloud", "set", "cloud.domain=fatal.test");
            restart(cloud, "node-3");
            assertEquals("a.test", lastStarted.config().getString(DOMAIN));
            cloud.awaitStatus("node-3 warns", status -> status.toString().contains("not this domain"));
            told = cloud.command("cloud", "unset", "cloud.domain", "--json").json();
            assertEquals("[\"node-3\"]", told.path("restart").toString());

            Path file = Files.writeString(cloud.data().resolve("node-2/settings.json"), "\0");
            Await.until("the file is mended", () -> SettingsFile.readIfSound(file).isPresent());
        }
    }

    /** A node learns by gossip where to ask another, which may end after the cloud is whole. */
    private static void awaitAnswers(TestCloud cloud) {
        for (String asked : cloud.nodeIds()) {
            DiagnosisApi.Question question = new DiagnosisApi.Question(asked, SettingsApi.TOPIC, "", 0L);
            cloud.nodeIds().forEach(asking -> Await.until(asking + " can ask " + asked,
                    () -> Lookup.find(cloud.admin(asking), DiagnosisApi.ASK, question).isPresent()));
        }
    }

    @Test
    void secretsStayHiddenAndOutliveALostMasterKey() throws IOException {
        try (TestCloud cloud = TestCloud.startWith(() -> List.of(fussy), 1, ONE_GROUP)) {
            Map.of("admin.token=x", "certs rotate", "mode=production", "cannot be changed", "cloud.domian=x", DOMAIN,
                    "tls.clients=required", "would not start", "accounts=[" + KEY, "JSON", KEY, "unknown")
                    .forEach((assignment, reason) -> {
                        String error = cloud.run(Map.of(), "cloud", "set", assignment).error();
                        assertTrue(error.contains(reason) && !error.contains(KEY.substring(0, 20)), error);
                    });
            cloud.command("cloud", "set", "accounts=[{\"name\": \"acme\", \"key1\": \"" + KEY.replace('a', 'b') + "\"}]");
            String shown = cloud.command("cloud", "set", "accounts.acme.key2=" + KEY, "--json").text() + stored()
                    + cloud.command("audit", "--json").text();
            assertTrue(shown.contains("sets accounts.acme.key2") && !shown.contains(KEY), shown);
            String forNewNode = Blocking.await(lastStarted.require(SharedSettings.class).fileForNewNode());
            assertEquals(Set.of("lazuli.accounts", "lazuli.cloud.name", "lazuli.store.max-groups"),
                    SettingsFile.parse(forNewNode).orElseThrow().settings().keySet());
            cloud.command("cloud", "list");

            String sealed = stored();
            cloud.stop("node-1");
            Path keyFile = cloud.data().resolve("node-1/master.key");
            Files.delete(keyFile);
            cloud.command("key", "create", keyFile.toString());
            cloud.launch("node-1");
            Await.until("the lost key is given up", () -> cloud.run(Map.of(), "key", "change", "--lost").status() == 0);
            Await.until("the settings are sealed anew", () -> !stored().equals(sealed));
            assertEquals(forNewNode, Blocking.await(lastStarted.require(SharedSettings.class).fileForNewNode()));
            assertEquals(KEY, lastStarted.require(ConfiguredAccounts.class).credentialsOf("acme").getLast().key());
        }
    }

    @Test
    void aNewAdminTokenEndsTheFormerOneWithoutARestart(@TempDir Path directory) throws IOException, InterruptedException {
        String former = "the-stolen-admin-token";
        String next = "the-present-admin-token";
        CaDirectory ca = new CaDirectory(directory);
        ca.create(List.of(), Instant.now());
        ca.issue(new NodeId("node-1"), List.of("127.0.0.1"), Instant.now().plus(Duration.ofDays(1_000)));
        Path certificates = ca.directoryOf(new NodeId("node-1"));
        try (HttpClient http = HttpClient.newHttpClient(); TestCloud cloud = TestCloud.start(
                1, ONE_GROUP, "lazuli.admin.token = " + former, "lazuli.tls.directory = \"" + certificates + "\"")) {
            String base = cloud.adminEndpoint("node-1");
            ToIntFunction<HttpRequest.Builder> status =
                    request -> http.sendAsync(request.build(), BodyHandlers.discarding()).join().statusCode();
            HttpResponse<Void> signedIn = http.send(signIn(base, former).build(), BodyHandlers.discarding());
            HttpRequest.Builder inSession = HttpRequest.newBuilder(URI.create(base + "/api/v1/status"))
                    .header("Cookie", signedIn.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0]);
            assertEquals(200, status.applyAsInt(inSession));
            String link = cloud.admin().call(ServerApi.CONSOLE_LINK).url().replaceFirst(".*=", "");
            assertEquals(401, status.applyAsInt(get(base + "/api/v1/status", next)));

            DurableFiles.replace(certificates.resolve(AdminTokenFile.NAME), AdminTokenFile.text(next));
            Await.until("the new token counts", () -> status.applyAsInt(get(base + "/api/v1/status", next)) == 200);
            assertEquals(200, status.applyAsInt(get(base + "/metrics", next)));
            Stream.of(inSession, signIn(base, link), get(base + "/metrics", former), get(base + "/api/v1/status", former),
                    get(base + "/api/v1/deployments/" + next, former))
                    .forEach(request -> assertEquals(401, status.applyAsInt(request)));
            Await.until("the log masks the new token", () -> cloud.command("audit", "--json").text().contains("/***"));
        }
    }

    private static HttpRequest.Builder get(String url, String token) {
        return HttpRequest.newBuilder(URI.create(url)).header("Authorization", "Bearer " + token);
    }

    private static HttpRequest.Builder signIn(String base, String token) {
        return HttpRequest.newBuilder(URI.create(base + "/api/v1/session"))
                .header("Content-Type", "application/json").POST(BodyPublishers.ofString("{\"token\": \"" + token + "\"}"));
    }

    private String stored() {
        return Blocking.await(lastStarted.documents().read("cloud-settings")).orElseThrow();
    }

    private static void restart(TestCloud cloud, String node) {
        cloud.stop(node);
        cloud.awaitWhole();
        awaitAnswers(cloud);
    }
}
