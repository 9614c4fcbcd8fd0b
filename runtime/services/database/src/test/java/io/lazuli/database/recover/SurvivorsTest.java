package io.lazuli.database.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.database.catalog.Catalog;
import io.lazuli.database.catalog.CatalogEntry;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.model.Definition.NodeOrders;
import java.util.List;
import org.junit.jupiter.api.Test;

class SurvivorsTest {

    private static final Definition FIRST = shop("first", 2, Life.LIVE);
    private static final Catalog CATALOG =
            new Catalog(2, NodeOrders.NONE, List.of(new CatalogEntry(FIRST, 0, 1, List.of("", ""), 0, "")));

    @Test
    void anOldCopyNeitherHidesNorRevivesADatabase() {
        assertEquals(List.of(FIRST), Survivors.of(CATALOG, List.of(shop("first", 1, Life.HIDDEN))));
        assertEquals(List.of(), Survivors.of(new Catalog(3, NodeOrders.NONE, List.of()), List.of(FIRST)));
    }

    @Test
    void aCopyThatIsNewerThanTheCatalogCounts() {
        Definition successor = shop("second", 5, Life.LIVE);
        assertEquals(List.of(successor), Survivors.of(CATALOG, List.of(successor, FIRST)));
        assertEquals(List.of(successor), Survivors.of(Catalog.EMPTY, List.of(FIRST, successor)));
        assertEquals(List.of(), Survivors.of(CATALOG, List.of(shop("first", 3, Life.DELETED), FIRST)));
    }

    @Test
    void anUnfinishedRestoreReplacesNothing() {
        assertEquals(List.of(FIRST), Survivors.of(CATALOG, List.of(FIRST, shop("second", 3, Life.HIDDEN))));
    }

    private static Definition shop(String id, long serial, Life life) {
        return new Definition(id, serial, "shop", "default", 15, life, List.of(), "", NodeOrders.NONE);
    }
}
