package io.lazuli.database.catalog;

import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.kernel.Blocking;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Keeps the supervisors awake and informed, and finishes what a crash has left. All that is due follows from the catalog. */
record CatalogUpkeep(StoredCatalog catalog, NodeOrderBook nodes, Passwords passwords) implements Runnable {

    @Override
    public void run() {
        Catalog seen = catalog.read();
        if (seen.entries().isEmpty()) {
            return;
        }
        // A node that is slow to answer must not delay the supervisors.
        CompletionStage<?> searched = catalog.supervisors().get().engines();
        Map<String, DatabaseStatus> statuses = catalog.statuses(seen.entries());
        Set<String> deleted =
                seen.all(Life.DELETED).stream().map(CatalogEntry::id).filter(statuses::containsKey).collect(Collectors.toSet());
        if (!deleted.isEmpty()) {
            catalog.change(stored -> stored.without(deleted));
        }
        nodes.followStore(seen, statuses);
        seen.entries().forEach(this::seal);
        Blocking.await(searched);
    }

    private void seal(CatalogEntry entry) {
        List<String> sealed = passwords.resealed(entry);
        if (!sealed.equals(entry.passwords())) {
            catalog.change(stored -> stored.resealed(entry, sealed));
        }
    }
}
