package io.lazuli.database.catalog;

import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.ReservedPool;
import io.lazuli.service.projects.Ownership;
import io.lazuli.service.projects.Project;
import io.lazuli.service.projects.Projects;
import java.util.List;
import java.util.Map;

/** Keeps a part of the cloud's databases free for each project, by the rule of {@link ReservedPool}. */
record DatabaseReserve(List<String> sharingProjects) {

    /** The default project has a share only if it owns a deployment or a database. It blocks. */
    static DatabaseReserve of(Projects projects) {
        List<String> all = Blocking.await(projects.list()).stream().map(Project::name).toList();
        return new DatabaseReserve(Projects.sharing(all, () -> projects.ownership().thenApply(Ownership::hasDefaultDeployment)));
    }

    /** Fails if a database of that name would take the reserve of other projects. The catalog checks the cloud's own limit. */
    void check(Catalog catalog, String project, String name) {
        // Of a project's entries with one name, only one can become live.
        List<String> users = catalog.entries().stream().filter(entry -> entry.life() != Life.DELETED)
                .map(entry -> Map.entry(entry.project(), entry.name())).distinct()
                .filter(owned -> !owned.equals(Map.entry(project, name)))
                .map(Map.Entry::getKey).toList();
        ReservedPool pool = ReservedPool.of(Catalog.MAX_DATABASES, users, sharingProjects);
        boolean cloudHasRoom = catalog.all(Life.LIVE).size() < Catalog.MAX_DATABASES;
        if (cloudHasRoom && pool.availableTo(project) == 0 && pool.reservedAgainst(project) > 0) {
            throw new DatabaseException(DatabaseException.Reason.CONFLICT, "project '" + project + "' has "
                    + pool.usedByProject().getOrDefault(project, 0) + " of the cloud's " + Catalog.MAX_DATABASES
                    + " databases, and the cloud keeps the rest for its other projects;"
                    + " delete one with 'lazuli database delete'");
        }
    }
}
