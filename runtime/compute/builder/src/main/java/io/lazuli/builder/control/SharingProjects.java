package io.lazuli.builder.control;

import io.lazuli.api.Resource;
import io.lazuli.fabric.api.Holding;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.kernel.Blocking;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names the projects for which the queue keeps a reserve: all that were created, and the default project if it owns a deployment.
 * So a cloud that uses no projects has none. It blocks.
 */
record SharingProjects(Supplier<CompletionStage<ProjectTable>> table, Supplier<CompletionStage<List<Holding>>> holdings)
        implements Supplier<Set<String>> {

    private static final Logger LOG = LoggerFactory.getLogger(SharingProjects.class);
    private static final Duration CONTROLLER_TIMEOUT = Duration.ofSeconds(2);

    @Override
    public Set<String> get() {
        List<ProjectEntry> all = Blocking.await(table.get()).listed();
        return all.stream().map(ProjectEntry::name)
                .filter(name -> !name.equals(Resource.DEFAULT_PROJECT) || (all.size() > 1 && defaultOwnsDeployment()))
                .collect(Collectors.toSet());
    }

    /** Builds need no controller. Without its answer the default project keeps its share. */
    private boolean defaultOwnsDeployment() {
        return Blocking.await(holdings.get().toCompletableFuture()
                .thenApply(all -> all.stream().anyMatch(holding -> holding.project().equals(Resource.DEFAULT_PROJECT)))
                .orTimeout(CONTROLLER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).exceptionally(failure -> {
                    LOG.debug("the deployments of the default project are not known now", failure);
                    return true;
                }));
    }
}
