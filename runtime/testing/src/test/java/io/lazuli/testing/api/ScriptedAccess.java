package io.lazuli.testing.api;

import io.lazuli.admin.access.Authority;
import io.lazuli.admin.tokens.AccessStore;
import io.lazuli.admin.tokens.TokenRoutes;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.projects.Ownership;
import io.lazuli.service.projects.Project;
import io.lazuli.service.projects.Projects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Tokens in memory, in a cloud whose project {@code shop} owns everything. */
final class ScriptedAccess implements Documents, Projects {

    private Optional<String> document = Optional.empty();

    /** Adds the routes of tokens too. */
    static Authority authority(Routes routes, Clock clock) {
        ScriptedAccess cloud = new ScriptedAccess();
        AccessStore store = new AccessStore(cloud, FormatLevel.at(FormatLevel.TEAMS), clock);
        new TokenRoutes(store, cloud, clock, new Random(1), true).addTo(routes);
        return new Authority(store, cloud, entry -> CompletableFuture.completedStage(null));
    }

    @Override
    public synchronized CompletionStage<Optional<String>> read(String name) {
        return CompletableFuture.completedStage(document);
    }

    @Override
    public synchronized CompletionStage<String> update(String name, Function<Optional<String>, String> change) {
        document = Optional.of(change.apply(document));
        return CompletableFuture.completedStage(document.orElseThrow());
    }

    @Override
    public CompletionStage<List<Project>> list() {
        return CompletableFuture.completedStage(List.of(new Project("default", "", false), new Project("shop", "shop", true)));
    }

    @Override
    public CompletionStage<Optional<String>> of(Resource resource) {
        return CompletableFuture.completedStage(Optional.of(resource.kind() == Resource.Kind.PROJECT ? resource.name() : "shop"));
    }

    @Override
    public CompletionStage<Ownership> ownership() {
        return CompletableFuture.completedStage(new Ownership(Map.of()));
    }
}
