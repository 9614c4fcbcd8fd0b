package io.lazuli.service.projects;

import io.lazuli.api.Resource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Tells which projects there are, and what they own. Any thread. A call fails while the store has no majority. */
public interface Projects {

    /** Sorted by name. The default project is among them. */
    CompletionStage<List<Project>> list();

    /**
     * The project of a deployment, account or database, as its one writer knows it. A removed deployment has one while state or
     * logs of it remain. A project is its own. It is empty for the cloud and for a name that nobody has.
     */
    CompletionStage<Optional<String>> of(Resource resource);

    /** The projects of all deployments, accounts and databases, for lists. It may lag behind a change by a moment. */
    CompletionStage<Ownership> ownership();
}
