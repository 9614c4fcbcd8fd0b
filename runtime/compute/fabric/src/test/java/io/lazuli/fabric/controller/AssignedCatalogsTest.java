package io.lazuli.fabric.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.controller.Assignments.Assignment;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.web.CatalogId;
import io.lazuli.spec.web.WebCatalog;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which assignments carry the catalog. */
class AssignedCatalogsTest {

    private static final NodeId NODE = new NodeId("node-1");

    private final Assignments assignments = new Assignments();

    @Test
    void anAgentGetsEachCatalogOnce() {
        for (int version = 1; version <= 3; version++) {
            assertTrue(sendsCatalog(version));
            assignments.answered(NODE, new CatalogId(1, version));
            assignments.sendAllAgain();
            assertFalse(sendsCatalog(version));
            assignments.answered(NODE, new CatalogId(1, version));
        }
    }

    @Test
    void aCatalogIsSentAgainUntilAnAnswerNamesIt() {
        sendsCatalog(1);
        assignments.timedOut(NODE);
        assertTrue(sendsCatalog(1));
    }

    @Test
    void anAgentThatHasRestartedConfirmsNothingAndGetsTheCatalogAgain() {
        sendsCatalog(1);
        assignments.answered(NODE, new CatalogId(1, 1));
        assignments.sendAllAgain();
        sendsCatalog(1);
        assignments.answered(NODE, CatalogId.UNKNOWN);
        assertEquals(Set.of(), assignments.nodesFreeOf("shop"));
        assertTrue(sendsCatalog(1));
    }

    @Test
    void anAgentOfAnEarlierVersionConfirmsAndAlwaysGetsTheCatalog() {
        sendsCatalog(1);
        assignments.answered(NODE, new CatalogId(1, 1));
        assignments.forget(NODE);
        for (int round = 0; round < 2; round++) {
            assertTrue(sendsCatalog(1));
            assignments.answered(NODE, CatalogId.UNKNOWN);
            assertEquals(Set.of(NODE), assignments.nodesFreeOf("shop"));
            assignments.sendAllAgain();
        }
    }

    private boolean sendsCatalog(long version) {
        WebCatalog catalog = new WebCatalog(1, version, List.of(), Set.of());
        assertTrue(assignments.send(NODE, new Assignment(List.of(), List.of(), catalog)));
        return assignments.lacks(NODE, catalog.id());
    }
}
