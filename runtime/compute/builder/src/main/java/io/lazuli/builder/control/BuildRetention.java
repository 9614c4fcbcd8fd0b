package io.lazuli.builder.control;

import io.lazuli.api.Resource;
import io.lazuli.service.projects.Departure;
import io.lazuli.service.projects.ProjectData;
import io.lazuli.storage.model.PartitionId;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Drops builds that are old or whose owner has gone, and then sweeps the sources and logs that no build needs. */
record BuildRetention(BuildCatalog catalog, BuildSources sources, BuildLogStore logs) implements ProjectData, Departure {

    static final Duration INTERVAL = Duration.ofMinutes(10);

    /** It blocks. */
    void expire(long endedBeforeMillis) {
        catalog.drop(build -> build.state().isEnd() && build.endedAtMillis() < endedBeforeMillis);
        sweep();
    }

    /** A record is older than its source and log. So those are listed first, and a new build loses nothing. */
    private void sweep() {
        Set<String> unusedSources = new HashSet<>(sources.list());
        Map<String, PartitionId> unusedLogs = logs.list();
        catalog.unfinished().forEach(build -> unusedSources.remove(build.id()));
        catalog.all(build -> true).forEach(build -> unusedLogs.remove(build.id()));
        unusedSources.forEach(sources::delete);
        unusedLogs.forEach(logs::delete);
    }

    /** A purge, a move and the removal of a project come here. A runner stops a build whose record is gone. */
    @Override
    public CompletionStage<?> forget(Resource resource) {
        if (resource.kind() != Resource.Kind.PROJECT && resource.kind() != Resource.Kind.DEPLOYMENT) {
            return CompletableFuture.completedStage(null);
        }
        return CompletableFuture.runAsync(() -> {
            if (catalog.drop(build -> resource.equals(Resource.project(build.project()))
                    || resource.equals(Resource.deployment(build.deployment())))) {
                sweep();
            }
        }, Thread::startVirtualThread);
    }

    @Override
    public CompletionStage<Optional<String>> prepare(String deployment, boolean running) {
        return CompletableFuture.supplyAsync(() -> catalog.unfinished().stream()
                .filter(build -> build.deployment().equals(deployment)).findAny()
                .map(build -> build + " has not ended; wait for it, or stop it"), Thread::startVirtualThread);
    }
}
