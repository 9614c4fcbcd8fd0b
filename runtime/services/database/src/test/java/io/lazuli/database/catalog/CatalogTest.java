package io.lazuli.database.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.database.LoginApi;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.model.Definition.NodeOrders;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.ExtraLogin;
import io.lazuli.database.model.ServerFacts;
import io.lazuli.database.model.ServerHealth;
import io.lazuli.database.model.StartSettings;
import io.lazuli.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CatalogTest {

    static CatalogEntry entry(String id, String name, Life life) {
        return new CatalogEntry(new Definition(id, 0, name, "default", 15, life, List.of("a", "b"), "", NodeOrders.NONE),
                7, 1, List.of("a", "b"), 0, "");
    }

    @Test
    void theStoredFormStays() {
        String text = """
                {"serial":1,"nodes":{"drained":[],"retired":[],"fewerCopies":[]},"entries":[{"definition":{"id":"1","serial":1,\
                "name":"shop","project":"default","majorVersion":15,"life":"LIVE","verifiers":["a","b"],"seedNode":"",\
                "nodes":{"drained":[],"retired":[],"fewerCopies":[]}},"createdMillis":7,"passwordVersion":1,\
                "passwords":["a","b"],"rollSerial":0,"requestId":""}]}""";
        Catalog catalog = Catalog.EMPTY.added(entry("1", "shop", Life.LIVE));
        assertEquals(text, catalog.text());
        assertEquals(catalog, Catalog.of(Optional.of(text)));
    }

    @Test
    void theStoredFormOfOptionsStays() {
        String text = """
                {"serial":3,"nodes":{"drained":[],"retired":[],"fewerCopies":[]},"entries":[{"definition":{"id":"1","serial":3,\
                "name":"shop","project":"default","majorVersion":15,"life":"LIVE","verifiers":["a","b"],"seedNode":"",\
                "nodes":{"drained":[],"retired":[],"fewerCopies":[]},"options":{"locale":"de-DE","logins":[{"name":"app",\
                "access":"WRITE","id":"f","verifiers":["c","d"]}],"scratch":true,"settings":{"work_mem":"8MB"},"restarts":1,\
                "takenBack":"","extensions":["citext"],"allowedExtensions":["pg_stat_statements"]}},"createdMillis":7,\
                "passwordVersion":1,"passwords":["a","b"],"rollSerial":0,"requestId":"","extraPasswords":{"app":{"version":2,\
                "sealed":["c","d"],"rollSerial":0}}}],"allowedExtensions":["pg_stat_statements"]}""";
        DatabaseOptions options = DatabaseOptions.NONE.withLocale("de-DE").withScratch(true).restarted()
                .withLogins(List.of(new ExtraLogin("app", LoginApi.Access.WRITE, "f", List.of("c", "d"))))
                .withSettings(Map.of("work_mem", "8MB"), "").withExtensions(List.of("citext"));
        Catalog catalog = Catalog.EMPTY.added(entry("1", "shop", Life.LIVE))
                .changed("1", entry -> entry.with(options).withPasswords("app", new LoginPasswords(2, List.of("c", "d"), 0)))
                .allowing("vector", false);
        assertEquals(text, catalog.text());
        assertEquals(catalog, Catalog.of(Optional.of(text)));
    }

    @Test
    void onlyTheSettingsThatAServerHasRefusedAreTakenBack() {
        DatabaseOptions options = DatabaseOptions.NONE.withSettings(
                Map.of("shared_buffers", "1TB", "max_connections", "200", "work_mem", "8MB"), "");
        ServerHealth serverHealth = new ServerHealth(Optional.empty(), 0, new StartSettings(Map.of("max_connections", "200"), 0),
                Optional.of(new ServerHealth.Refusal(StartSettings.of(options), "No memory.")), ServerFacts.NONE);
        DatabaseStatus.Copy standby =
                new DatabaseStatus.Copy("b", DatabaseStatus.Role.STANDBY, true, 0, 0, 0, 1, 1, serverHealth);
        DatabaseStatus status = new DatabaseStatus("1", DatabaseStatus.Health.READY, 1, 1, "a", 0, 3, DiskPressure.AMPLE,
                List.of(primary(serverHealth.started()), standby), List.of());
        assertEquals(options.withSettings(Map.of("max_connections", "200", "work_mem", "8MB"),
                        "shared_buffers=1TB was taken back, because the server on b has not started with it. No memory."),
                CatalogReconciler.following(options, status));
        DatabaseOptions later = options.withSettings(Map.of("shared_buffers", "1GB"), "");
        assertEquals(later, CatalogReconciler.following(later, status));
        assertEquals(options, CatalogReconciler.following(options, new DatabaseStatus("1", DatabaseStatus.Health.READY, 1, 1, "a",
                0, 3, DiskPressure.AMPLE, List.of(primary(StartSettings.of(options)), standby), List.of())));
    }

    private static DatabaseStatus.Copy primary(StartSettings started) {
        return new DatabaseStatus.Copy("a", DatabaseStatus.Role.PRIMARY, true, 0, 0, 0, 1, 1,
                new ServerHealth(Optional.empty(), 0, started, Optional.empty(), ServerFacts.NONE));
    }

    @Test
    void namesThatPostgresReservesAreRefused() {
        for (String name : List.of("postgres", "template0", "template1", "pg", "pg_x", "Shop", "", "1a", "a b", "a".repeat(41))) {
            assertEquals(Reason.INVALID, assertThrows(DatabaseException.class, () -> Catalog.checkName(name), name).reason());
        }
        List.of("pgx", "pg-x", "select", "a".repeat(40)).forEach(Catalog::checkName);
    }

    @Test
    void aFullCloudTakesNoNewDatabaseButCanRestoreOne() {
        Catalog catalog = Catalog.EMPTY;
        for (int i = 0; i < Catalog.MAX_DATABASES; i++) {
            catalog = catalog.added(entry("id" + i, "shop" + i, Life.LIVE));
        }
        Catalog full = catalog.added(entry("new", "shop0", Life.HIDDEN));
        assertEquals(Reason.CONFLICT,
                assertThrows(DatabaseException.class, () -> full.added(entry("x", "x", Life.LIVE))).reason());
        assertEquals(Reason.EXISTS, assertThrows(DatabaseException.class, () -> full.published("new", false)).reason());
        Catalog restored = full.published("new", true);
        assertEquals("new", restored.named("shop0").orElseThrow().id());
        assertTrue(restored.all(Life.DELETED).getFirst().definition().serial() < restored.get("new").definition().serial());
        assertEquals(restored, restored.published("new", true).discarded("new").without(Set.of("new")));
    }

    @Test
    void aRestoreNeitherReplacesAnotherProjectsDatabaseNorUndoesARoll() {
        Catalog live = Catalog.EMPTY.added(entry("1", "shop", Life.LIVE));
        Catalog restoring = live.added(entry("2", "shop", Life.HIDDEN));
        assertThrows(DatabaseException.class, () -> restoring.rollBegun(restoring.get("1"), "", "sealed", "verifier"));
        Definition foreign = new Definition("3", 0, "shop", "others", 15, Life.HIDDEN, List.of(), "", NodeOrders.NONE);
        Catalog contested = live.added(new CatalogEntry(foreign, 0, 1, List.of(), 0, ""));
        assertEquals(Reason.EXISTS, assertThrows(DatabaseException.class, () -> contested.published("3", true)).reason());
    }

    @Test
    void ordersOnNodesReachAllDatabasesButReviveNone() {
        NodeOrders orders = NodeRules.drained(NodeOrders.NONE, "node-1", true);
        Catalog before = Catalog.EMPTY.added(entry("1", "shop", Life.LIVE)).deleted("1").added(entry("2", "shop", Life.LIVE));
        Catalog after = before.ordered(orders).added(entry("3", "mail", Life.LIVE));
        assertEquals(before.all(Life.DELETED), after.all(Life.DELETED));
        for (String id : List.of("2", "3")) {
            assertEquals(orders, after.get(id).definition().nodes());
            assertTrue(after.get(id).definition().serial() > before.serial());
        }
    }

    /** Each step acts on an entry that was read some steps ago. A password is its own verifier here. */
    @Test
    void theCurrentPasswordWorksHoweverRollsOverlapOrBreakOff() {
        Random random = new Random(TestSeed.get());
        Catalog catalog = Catalog.EMPTY.added(entry("1", "shop", Life.LIVE));
        List<CatalogEntry> history = new ArrayList<>(List.of(catalog.get("1")));
        Definition applied = catalog.get("1").definition();
        for (int step = 0; step < 20_000; step++) {
            CatalogEntry seen = history.get(Math.max(0, history.size() - 1 - random.nextInt(6)));
            switch (random.nextInt(3)) {
                case 0 -> catalog = catalog.rollBegun(seen, "", "p" + step, "p" + step);
                case 1 -> catalog = applied.serial() >= seen.rollSerial() ? catalog.rollEnded(seen, "") : catalog;
                default -> applied = seen.definition().serial() > applied.serial() ? seen.definition() : applied;
            }
            CatalogEntry now = catalog.get("1");
            int active = now.passwordsOf("").activeIndex();
            assertEquals(now.passwords().get(active), applied.verifiers().get(active));
            assertTrue(now.rollSerial() != 0 || now.passwords().equals(applied.verifiers()));
            history.add(now);
        }
        assertTrue(catalog.get("1").passwordVersion() > 10);
    }
}
