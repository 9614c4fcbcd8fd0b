package io.lazuli.audit;

import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.View;
import io.lazuli.api.audit.AuditApi;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.projects.Project;
import io.lazuli.service.projects.Projects;
import io.lazuli.storage.store.RowStore;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The rows of all nodes, with what this node has just recorded. */
record StoredAuditLog(RowStore store, AuditWriter writer, Supplier<Projects> projects) implements AuditLog {

    private static final int MAX_SCANNED_ROWS = 50_000;

    @Override
    public AuditApi.Entries find(AuditApi.ListEntries query, Caller caller, Optional<String> project) {
        writer.catchUp();
        return new AuditSearch(store, MAX_SCANNED_ROWS).find(query, readership(caller, project));
    }

    private Readership readership(Caller caller, Optional<String> project) {
        if (caller.mayInCloud(Permission.OWN)) {
            return new Readership(new View(caller, project, Map.of()), Map.of());
        }
        return new Readership(new View(caller, project, Blocking.await(projects.get().ownership()).projects()),
                Blocking.await(projects.get().list()).stream()
                        .collect(Collectors.toMap(Project::name, Project::createdAtMillis)));
    }
}
