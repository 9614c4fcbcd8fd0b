package io.lazuli.systemtest.signin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.identity.credential.Totp;
import io.lazuli.identity.directory.DirectoryRows;
import io.lazuli.identity.directory.Fact;
import io.lazuli.identity.web.Issuer;
import io.lazuli.kernel.Blocking;
import io.lazuli.security.identity.DevicePasswords;
import io.lazuli.security.identity.Login;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.keys.Keyring;
import io.lazuli.systemtest.access.Traces;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Identities that the command line has made, on their way through a backup into a new cloud. */
@Tag(Area.ACCESS)
class IdentityBackupTest {

    private static final String NODE = "node-1";
    private static final String PASSWORD = "correct horse battery";
    private static final String PROVIDER_SECRET = "WhatTheProviderHasGivenUs";
    private static final Map<String, String> PASSPHRASE = Map.of("LAZULI_BACKUP_PASSPHRASE", "a passphrase for the backup");
    /** A piece of a hash, seed or key. The parts of an id are shorter, and an epoch is a number. */
    private static final Pattern PIECE = Pattern.compile("(?!\\d+\\b)[A-Za-z0-9]{16,}");
    private static final List<String> LISTS =
            List.of("user show ada", "user show corp:gone", "group show staff", "client list", "grant list", "provider list");

    @TempDir
    private Path files;
    private final Probe probe = new Probe();

    private static final class Probe implements Service {

        private volatile ServiceContext node;

        @Override
        public Descriptor describe() {
            return Descriptor.named("probe");
        }

        @Override
        public void start(ServiceContext started) {
            node = started;
        }
    }

    @Test
    void aRestoreKeepsIdentitiesAndGrantsAndOnlyThePassphraseOpensTheirSecrets() throws IOException {
        String bare = files.resolve("bare").toString();
        String whole = files.resolve("whole").toString();
        String seed;
        String secret;
        String ofDevice;
        List<String> listed;
        Map<String, String> secrets;
        try (TestCloud old = start(); FakeProvider provider = new FakeProvider()) {
            typing(PASSWORD, old, "user", "create", "eve", "--password-stdin");
            old.command("backup", bare);

            secret = furnish(old, provider);
            FormBrowser browser = browser(old).signIn("ada", PASSWORD);
            seed = browser.find(Pattern.compile("secret=([A-Z2-7]+)"));
            browser.submit("code", Totp.code(seed, old.clock(NODE).epochMillis())).shows("You are signed in");
            ofDevice = old.command("device", "add", "phone", "--user", "ada", "--json").json().path("password").asText();
            listed = lists(old);
            secrets = storedSecrets();
            old.command(PASSPHRASE, "backup", whole);
        }
        assertEquals(Set.of("CLIENT", "DEVICES", "KEY", "PASSWORD", "PROVIDER", "TOTP"),
                secrets.keySet().stream().map(name -> name.split("/")[1]).collect(Collectors.toSet()));
        assertTrue(secrets.containsValue(PROVIDER_SECRET));
        assertFalse(new Traces("Ada Lovelace").in(Path.of(whole)).isEmpty());
        secrets.forEach((name, value) -> PIECE.matcher(value).results().map(MatchResult::group).forEach(piece ->
                Stream.of(bare, whole).forEach(place -> assertEquals(List.of(), new Traces(piece).in(Path.of(place)), name))));

        try (TestCloud fresh = start()) {
            fresh.command("restore", bare, "--except", "identity");
            assertEquals(List.of(), fresh.admin().call(UserApi.USERS, new UserApi.Search(null, null, null)).users());
            String report = fresh.command("restore", bare, "--identities").text();
            assertTrue(report.contains("'lazuli user reset'"), report);
            assertEquals("invited", fresh.command("user", "show", "eve", "--json").json().path("state").asText());

            fresh.command(PASSPHRASE, "restore", whole, "--replace");
            assertEquals(listed, lists(fresh));
            assertTrue(secrets.entrySet().containsAll(storedSecrets().entrySet()));
            assertEquals(secrets.size() - 1, storedSecrets().size(), "all but the password of eve, whom the cloud had");
            assertEquals("user/ada", Blocking.await(probe.node.require(DevicePasswords.class).verify("ada", ofDevice, "phone")
                    .thenCompose(Login::current)).text());
            fresh.advance(Duration.ofSeconds(30));
            browser(fresh).signIn("ada", PASSWORD).submit("code", Totp.code(seed, fresh.clock(NODE).epochMillis()))
                    .shows("You are signed in");
            assertEquals(200, FormBrowser.send(FormBrowser.post(URI.create(url(fresh) + "/adfs/oauth2/token"), Map.of(
                    "grant_type", "client_credentials", "client_id", "ci", "client_secret", secret,
                    "scope", "https://storage.azure.com/.default"))).statusCode());

            browser(fresh).signIn("eve", PASSWORD).shows("is wrong");
            new FormBrowser().open(fresh.command("user", "reset", "eve").text().strip())
                    .submit("password", PASSWORD, "again", PASSWORD).shows("You are signed in");
            doctorAndAlertsSeeTheIdentities(fresh);
        }
    }

    private static void doctorAndAlertsSeeTheIdentities(TestCloud cloud) throws IOException {
        JsonNode examined = cloud.run("doctor", "--json").json();
        assertTrue(examined.path("checked").toString().contains("1 outside provider"), examined::toString);
        assertTrue(examined.path("checked").toString().contains("the drives at"), examined::toString);
        List<String> named = Pattern.compile("lazuli_identity_\\w+")
                .matcher(Files.readString(Path.of("../../conf/monitoring/alerts.yml"))).results().map(MatchResult::group)
                .toList();
        assertFalse(named.isEmpty());
        named.forEach(metric -> Await.until(metric + " is served",
                () -> cloud.http(NODE, "GET", "/metrics", "").body().contains("\n" + metric)));
    }

    /** Returns the secret of the client. */
    private String furnish(TestCloud cloud, FakeProvider provider) throws IOException {
        Path site = Files.createDirectory(files.resolve("site"));
        Files.writeString(site.resolve("service.conf"), "roles.app { kind = worker, instances = 0, command = [sleep, \"600\"] }");
        cloud.command("deploy", site.toString(), "--name", "shop");
        cloud.command("group", "create", "staff");
        typing(PASSWORD, cloud, "user", "create", "ada", "--name", "Ada Lovelace", "--group", "staff", "--require-totp",
                "--password-stdin");
        typing(PROVIDER_SECRET, cloud, "provider", "add", "corp", "--issuer", provider.issuer(), "--client-id", "lazuli",
                "--secret-stdin", "--recheck");
        cloud.command("grant", "user/corp:gone", "reader", "--scope", "deployment/shop");
        String goneId = cloud.command("user", "show", "corp:gone", "--json").json().path("id").asText();
        probe.node.require(Issuer.class).cipher().keys().lease().apply(draft -> draft.put(new Fact.Suspension(goneId, 1, true)));
        String secret = cloud.command("client", "create", "ci", "--json").json().path("secret").asText();
        cloud.command("group", "add", "staff", "client/ci", "deployment/shop");
        for (String principal : List.of("user/ada", "group/staff", "group/corp:admins", "client/ci", "deployment/shop")) {
            cloud.command("grant", principal, "reader", "--scope", "deployment/shop");
        }
        return secret;
    }

    private TestCloud start() {
        return TestCloud.startWith(() -> List.of(probe), 1, "lazuli.store.max-groups = 1");
    }

    /** Those of the cloud that was started last, in clear. */
    private Map<String, String> storedSecrets() {
        Map<String, String> secrets = new DirectoryRows(probe.node.rows(), probe.node.require(Keyring.class)).secrets();
        secrets.values().removeIf(String::isEmpty);
        return secrets;
    }

    /** Without the address of the issuer, which each cloud has for itself. */
    private static List<String> lists(TestCloud cloud) {
        return LISTS.stream().map(line -> cloud.command((line + " --json").split(" ")).text().replace(url(cloud), "")).toList();
    }

    static void typing(String line, TestCloud cloud, String... command) {
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream((line + "\n").getBytes(StandardCharsets.UTF_8)));
        try {
            cloud.command(command);
        } finally {
            System.setIn(before);
        }
    }

    private static FormBrowser browser(TestCloud cloud) {
        return new FormBrowser().open(url(cloud));
    }

    private static String url(TestCloud cloud) {
        return cloud.admin().call(IssuerApi.ISSUER).url();
    }
}
