package io.lazuli.service.projects;

import io.lazuli.api.Resource;
import io.lazuli.kernel.Blocking;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** Tells which projects there are, and what they own. Any thread. A call fails while the store has no majority. */
public interface Projects {

    /** How long {@link #sharing} waits for the controller. */
    long CONTROLLER_TIMEOUT_MILLIS = 2_000;

    /** Sorted by name. The default project is among them. */
    CompletionStage<List<Project>> list();

    /**
     * The project of a deployment, account or database, as its one writer knows it. A removed deployment has one while state or
     * logs of it remain. A project is its own. It is empty for the cloud and for a name that nobody has.
     */
    CompletionStage<Optional<String>> of(Resource resource);

    /** The projects of all deployments, accounts and databases, for lists. It may lag behind a change by a moment. */
    CompletionStage<Ownership> ownership();

    /**
     * Those of all projects for which a pool keeps a reserve: the created ones, and beside them the default project if it owns a
     * deployment. It keeps its share if the controller does not answer, since pools work without one. It blocks.
     */
    static List<String> sharing(List<String> all, Supplier<CompletionStage<Boolean>> defaultOwnsDeployment) {
        boolean defaultShares = all.size() > 1 && Blocking.await(defaultOwnsDeployment.get().toCompletableFuture()
                .orTimeout(CONTROLLER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).exceptionally(failure -> {
                    LoggerFactory.getLogger(Projects.class)
                            .debug("the deployments of the default project are not known now", failure);
                    return true;
                }));
        return all.stream().filter(name -> defaultShares || !name.equals(Resource.DEFAULT_PROJECT)).toList();
    }
}
