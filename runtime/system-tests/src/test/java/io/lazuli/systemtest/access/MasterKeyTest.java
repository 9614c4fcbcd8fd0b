package io.lazuli.systemtest.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.database.catalog.Catalog;
import io.lazuli.fabric.account.Account;
import io.lazuli.fabric.account.AccountService;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.files.MasterKeyFile;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.documents.Documents;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The life of a master key in a cloud that began without one. */
@Tag(Area.ACCESS)
class MasterKeyTest {

    private volatile AccountService accounts;
    private volatile Documents documents;
    private final Service peephole = new Service() {
        @Override
        public Descriptor describe() {
            return Descriptor.named("peephole");
        }

        @Override
        public void start(ServiceContext node) {
            accounts = node.require(AccountService.class);
            documents = node.documents();
        }
    };

    @Test
    void aKeyIsAdoptedChangedLostAndReplaced() throws IOException {
        try (TestCloud cloud = TestCloud.startWith(() -> List.of(peephole), 1,
                "lazuli.master-key.file = later.key", "lazuli.store.max-groups = 1",
                "lazuli.fabric.accounts.report-interval = 100 ms")) {
            Path file = cloud.data().resolve("node-1/later.key");
            cloud.awaitStatus("the node warns", status -> status.toString().contains("node-1 has no master key"));
            cloud.command("account", "create", "early");
            JsonNode early = keysOf(cloud, "early");
            assertFalse(setSecret(cloud).path("encrypted").asBoolean());
            Optional<String> password = Prerequisite.POSTGRESQL.isMetFor("the master key of passwords")
                    ? Optional.of(cloud.command("database", "create", "shop", "--json").json().path("password").asText())
                    : Optional.empty();

            cloud.command("key", "create", file.toString());
            cloud.awaitStatus("the warning ends", status -> !status.toString().contains("master key"));
            cloud.command("account", "create", "late");
            Await.until("the early keys are sealed", () -> isSealed("early"));
            Await.until("the early secret is sealed", () -> setSecret(cloud).path("encrypted").asBoolean());
            assertEquals(early, keysOf(cloud, "early"));
            password.ifPresent(clear -> awaitSealed(cloud, clear));

            String id = cloud.command("key", "add", file.toString(), "--json").json().path("id").asText();
            assertEquals(id, cloud.command("key", "change", "--json").json().path("id").asText());
            cloud.command("account", "roll-key", "late", "2");
            JsonNode late = keysOf(cloud, "late");
            assertEquals(200, list(cloud, "late"));

            cloud.stop("node-1");
            assertNotEquals(List.of(), filesWith(cloud, early.path("key1").asText()));
            assertEquals(List.of(), filesWith(cloud, late.path("key1").asText()));
            assertEquals(List.of(), filesWith(cloud, late.path("key2").asText()));
            assertEquals(List.of(file), filesWith(cloud, MasterKeyFile.read(file).getLast().base64()));

            Files.delete(file);
            cloud.launch("node-1");
            JsonNode locked = cloud.awaitStatus("the node lacks its key", status -> status.toString().contains("key " + id));
            assertFalse(locked.path("ready").asBoolean());
            assertTrue(cloud.http("node-1", "GET", "/metrics", "").body().contains("lazuli_master_key_missing 1"));
            cloud.command("key", "create", file.toString());
            assertTrue(cloud.run("key", "change").error().contains("lacks the cloud's master key"));
            cloud.command("key", "change", "--lost");
            cloud.up();
            assertTrue(cloud.run("account", "keys", "late").error().contains("roll-key late 1"));
            cloud.command("account", "roll-key", "late", "1");
            cloud.command("account", "roll-key", "late", "2");
            assertEquals(200, list(cloud, "late"));
            assertTrue(cloud.command("secret", "list").text().contains("no value"));
            assertEquals(2, setSecret(cloud).path("version").asInt());
            assertEquals("value", cloud.command("secret", "show", "db").text());
            password.ifPresent(lost -> replaceLostPassword(cloud));
        }
    }

    private void awaitSealed(TestCloud cloud, String password) {
        Await.until("the early password is sealed",
                () -> !Blocking.await(documents.read(Catalog.DOCUMENT)).orElseThrow().contains(password));
        assertTrue(cloud.command("database", "password", "shop").text().contains(password));
    }

    private static void replaceLostPassword(TestCloud cloud) {
        assertTrue(cloud.run("database", "password", "shop").error().contains("--roll"));
        cloud.command("database", "password", "shop", "--roll");
        assertEquals("n\n1\n", cloud.command("database", "query", "shop", "select 1 n", "--csv").text());
    }

    /** It stores nothing while the secret has this value. */
    private static JsonNode setSecret(TestCloud cloud) {
        return ApiJson.read(cloud.http("node-1", "PUT", "/api/v1/secrets/db", "{\"value\": \"value\"}").body()
                .getBytes(StandardCharsets.UTF_8), JsonNode.class);
    }

    private boolean isSealed(String name) {
        Account account = Blocking.await(accounts.get(name));
        return account.key1().isSealed() && account.key2().isSealed();
    }

    private static JsonNode keysOf(TestCloud cloud, String account) {
        return cloud.command("account", "keys", account, "--json").json();
    }

    /** The status of a request that is signed with key 1. */
    private static int list(TestCloud cloud, String account) {
        return cloud.http("node-1", "GET", "/api/v1/storage/" + account + "/blob/?comp=list", "").statusCode();
    }

    private static List<Path> filesWith(TestCloud cloud, String text) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(cloud.data())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    found.add(file);
                }
            }
        }
        return found;
    }
}
