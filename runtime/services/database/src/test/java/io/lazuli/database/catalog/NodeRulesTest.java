package io.lazuli.database.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.DatabaseStatus.Health;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.EngineOffer;
import io.lazuli.service.Hooks;
import java.util.List;
import org.junit.jupiter.api.Test;

/** On which nodes a database can begin, and which ones it cannot do without. */
class NodeRulesTest {

    private static final Hooks.Retire.Order REMOVE = new Hooks.Retire.Order("a", false, false);
    private static final Hooks.Retire.Order SHRINK = new Hooks.Retire.Order("a", false, true);
    private static final Hooks.Retire.Order REPLACE = new Hooks.Retire.Order("a", true, false);

    @Test
    void aDatabaseGetsAVersionThatEnoughNodesHave() {
        EngineChoice choice =
                new EngineChoice(List.of(offer("a", 15, 17, 18), offer("b", 15, 17), offer("c", 15, 17)), List.of(), 0);
        assertEquals(List.of(17, 15, 17), List.of(choice.newest(), choice.nearest(15), choice.nearest(16)));
        assertThrows(DatabaseException.class, () -> choice.nearest(18));
        assertEquals(16, new EngineChoice(List.of(offer("a"), offer("b", 16)), List.of(), 0).newest());
    }

    @Test
    void aVersionThatIsAskedForIsNeverReplacedByAnother() {
        EngineChoice choice =
                new EngineChoice(List.of(offer("a", 15, 17, 18), offer("b", 15, 17), offer("c", 15, 17)), List.of(), 0);
        assertEquals(15, choice.exactly(15));
        assertEquals(Reason.NO_ENGINE, assertThrows(DatabaseException.class, () -> choice.exactly(16)).reason());
        assertEquals("nothing was created: a database needs PostgreSQL 18, the same on three storage nodes. "
                + "On a: PostgreSQL 15 and 17 and 18. On b, c: PostgreSQL 15 and 17",
                assertThrows(DatabaseException.class, () -> choice.exactly(18)).getMessage());
    }

    @Test
    void twoNodesAreEnoughWhileAThirdIsDown() {
        assertEquals(15, new EngineChoice(List.of(offer("a", 15, 17), offer("b", 15)), List.of("c"), 1).newest());
        assertEquals(15, new EngineChoice(
                List.of(offer("a", 15, 17), offer("b", 15, 17), offer("c", 15)), List.of("d"), 1).newest());
        assertEquals(Reason.NO_ENGINE, assertThrows(DatabaseException.class,
                new EngineChoice(List.of(offer("a", 15), offer("b")), List.of(), 1)::newest).reason());
    }

    @Test
    void aMissingEngineIsToldWithItsNodesAndItsRemedy() {
        DatabaseException refused = assertThrows(DatabaseException.class,
                new EngineChoice(List.of(offer("a"), offer("b", 15), offer("c")), List.of("d"), 0)::newest);
        assertEquals(Reason.NO_ENGINE, refused.reason());
        assertTrue(refused.getMessage().endsWith("On a, c: install it. On b: PostgreSQL 15. On d: no answer"));
        assertTrue(assertThrows(DatabaseException.class,
                new EngineChoice(List.of(offer("a", 15), offer("b", 15)), List.of("c"), 0)::newest).isTemporary());
    }

    @Test
    void theOnlyCopyIsGivenUpOnlyIfItCanMove() {
        assertEquals("", refusal(REMOVE, Health.READY, List.of("a"), offer("b", 15)));
        assertTrue(refusal(SHRINK, Health.READY, List.of("a"), offer("b", 16)).contains("the only copy"));
        assertTrue(refusal(REPLACE, Health.WAITING, List.of("a"), offer("b", 15)).contains("the only copy"));
        assertEquals("", refusal(REPLACE, Health.WAITING, List.of("c"), offer("b", 15)));
    }

    @Test
    void oneOfThreeCopiesIsGivenUpWhileTheOthersServe() {
        List<String> three = List.of("a", "b", "c");
        assertTrue(refusal(REMOVE, Health.READY, three, offer("b", 15)).contains("--fewer-copies"));
        assertEquals("", refusal(SHRINK, Health.READY, three, offer("b", 15)));
        assertEquals("", refusal(REMOVE, Health.READY, three, offer("d", 15)));
        assertEquals("", refusal(REPLACE, Health.DEGRADED, three, offer("b", 15)));
        assertTrue(refusal(REPLACE, Health.WAITING, three, offer("d", 15)).contains("may need it"));
    }

    private static String refusal(Hooks.Retire.Order order, Health health, List<String> nodes, EngineOffer offer) {
        List<DatabaseStatus.Copy> copies = nodes.stream()
                .map(node -> new DatabaseStatus.Copy(node, DatabaseStatus.Role.STANDBY, true, 0, 0, 0, 0, 0)).toList();
        return NodeRules.refusal(order, CatalogTest.entry("1", "shop", Life.LIVE).definition(),
                new DatabaseStatus("1", health, 1, 1, "", 0, 3, DiskPressure.AMPLE, copies, List.of()), List.of(offer))
                        .orElse("");
    }

    private static EngineOffer offer(String node, Integer... versions) {
        return new EngineOffer(node, List.of(versions), versions.length == 0 ? "install it" : "");
    }
}
