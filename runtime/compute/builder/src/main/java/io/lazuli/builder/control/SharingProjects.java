package io.lazuli.builder.control;

import io.lazuli.api.Resource;
import io.lazuli.fabric.api.Holding;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.projects.Projects;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Names the projects for which the queue keeps a reserve. A deployment that is only arriving counts too. It blocks. */
record SharingProjects(Supplier<CompletionStage<ProjectTable>> table, Supplier<CompletionStage<List<Holding>>> holdings)
        implements Supplier<Set<String>> {

    @Override
    public Set<String> get() {
        List<String> all = Blocking.await(table.get()).listed().stream().map(ProjectEntry::name).toList();
        return Set.copyOf(Projects.sharing(all, () -> holdings.get().thenApply(
                held -> held.stream().anyMatch(holding -> holding.project().equals(Resource.DEFAULT_PROJECT)))));
    }
}
