package io.lazuli.database.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.Resource;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.model.Definition.NodeOrders;
import io.lazuli.service.projects.Ownership;
import io.lazuli.service.projects.Project;
import io.lazuli.service.projects.Projects;
import io.lazuli.service.projects.StorageQuotas;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** The cloud's databases among several projects. */
class DatabaseReserveTest {

    private record Cloud(List<String> names, Map<Resource, String> owners) implements Projects {
        @Override
        public CompletionStage<List<Project>> list() {
            return CompletableFuture.completedStage(names.stream().map(name -> new Project(name, name, true, 0, false)).toList());
        }

        @Override
        public CompletionStage<Optional<String>> of(Resource resource) {
            return ownership().thenApply(all -> all.of(resource));
        }

        @Override
        public CompletionStage<Ownership> ownership() {
            return CompletableFuture.completedStage(new Ownership(owners));
        }
    }

    private static final Cloud TWO_TEAMS = new Cloud(List.of("blue", "default", "green"), Map.of());

    private Catalog catalog = Catalog.EMPTY;

    @Test
    void theOnlyProjectGetsAllDatabases() {
        Cloud cloud = new Cloud(List.of("blue", "default"), Map.of(Resource.account("home"), "default"));

        assertEquals("a cloud can have at most 100 databases", refusalAfter(100, cloud, "blue", Life.LIVE));
    }

    @Test
    void aProjectLeavesAnotherItsShare() {
        String refusal = refusalAfter(75, TWO_TEAMS, "blue", Life.LIVE);

        assertTrue(refusal.startsWith("project 'blue' has 75 of the cloud's 100 databases"), refusal);
        assertEquals("a cloud can have at most 100 databases", refusalAfter(25, TWO_TEAMS, "green", Life.LIVE));
    }

    @Test
    void theDefaultProjectHasAShareIfItOwnsADeployment() {
        Cloud cloud = new Cloud(List.of("blue", "default"), Map.of(Resource.deployment("wiki"), "default"));

        assertTrue(refusalAfter(75, cloud, "blue", Life.LIVE).contains("keeps the rest"));
    }

    @Test
    void copiesThatAreBeingLoadedCount() {
        assertTrue(refusalAfter(75, TWO_TEAMS, "blue", Life.HIDDEN).contains("keeps the rest"));
    }

    @Test
    void theRestoreOfABackupMayUseTheReserve() {
        refusalAfter(75, TWO_TEAMS, "blue", Life.LIVE);

        assertTrue(catalog.added(entry("blue", 75, Life.HIDDEN)).published("blue75", false).named("blue75").isPresent());
    }

    /** Adds so many databases, and returns why the next one is refused. */
    private String refusalAfter(int count, Cloud cloud, String project, Life life) {
        DatabaseQuotas quotas = new DatabaseQuotas(any -> CompletableFuture.completedStage(StorageQuotas.NONE),
                id -> new CompletableFuture<>(), () -> DatabaseReserve.of(cloud));
        for (int number = 0; number < count; number++) {
            catalog = quotas.adding(entry(project, number, life)).apply(catalog);
        }
        return assertThrows(DatabaseException.class, () -> quotas.adding(entry(project, count, life)).apply(catalog))
                .getMessage();
    }

    private static CatalogEntry entry(String project, int number, Life life) {
        String name = project + number;
        return new CatalogEntry(new Definition(name, 0, name, project, 15, life, List.of("a", "b"), "", NodeOrders.NONE),
                7, 1, List.of("a", "b"), 0, "");
    }
}
