package io.lazuli.service.projects;

import io.lazuli.service.backup.FrozenRows;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Tells the storage account of a deployment's project. It is empty for the default project, and for a free name. */
public interface DeploymentAccounts {

    CompletionStage<Optional<String>> of(String deployment);

    /** As of a backup's checkpoint. It blocks. */
    Optional<String> in(FrozenRows rows, String deployment);
}
