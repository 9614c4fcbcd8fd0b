package io.lazuli.storage.service;

import io.lazuli.kernel.Failures;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.Hooks;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.projects.Departure;
import io.lazuli.service.projects.DeploymentAccounts;
import io.lazuli.storage.client.SessionContainers;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.ContainerCommand;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Deletes the stored servlet sessions of a deployment that is removed or leaves its project. Their container is in the account of
 * that project. For the default project another configured account may have been that one before.
 */
record DeploymentSessions(BlobService blobs, ConfiguredAccounts configured, Supplier<DeploymentAccounts> ofProjects)
        implements Hooks.DeploymentData, Departure {

    @Override
    public CompletionStage<Boolean> existsFor(String deployment) {
        return inAnyAccount(deployment, account -> found(blobs.container(account, SessionContainers.nameOf(deployment))));
    }

    /** A backup has the container among those of its account. */
    @Override
    public boolean existsIn(FrozenRows rows, String deployment) {
        return false;
    }

    @Override
    public CompletionStage<?> delete(String deployment, Supplier<CompletionStage<?>> fence) {
        String container = SessionContainers.nameOf(deployment);
        return inAnyAccount(deployment, account -> found(blobs.container(account, container).thenCompose(state -> fence.get()
                .thenCompose(held -> blobs.changeContainer(
                        account, container, new ContainerCommand.Delete(BlobConditions.NONE, 0))))));
    }

    @Override
    public CompletionStage<Optional<String>> prepare(String deployment, boolean running) {
        return CompletableFuture.completedStage(Optional.empty());
    }

    /** The instances in the new project cannot read them, and none would be left to sweep them. */
    @Override
    public CompletionStage<?> leaveBehind(String deployment) {
        return delete(deployment, () -> CompletableFuture.completedStage(null));
    }

    private CompletionStage<Boolean> inAnyAccount(String deployment, Function<String, CompletionStage<Boolean>> call) {
        return ofProjects.get().of(deployment).thenCompose(own -> {
            CompletionStage<Boolean> any = CompletableFuture.completedStage(false);
            for (String account : own.map(Set::of).orElseGet(configured::names)) {
                any = any.thenCompose(before -> call.apply(account).thenApply(here -> before || here));
            }
            return any;
        });
    }

    private static CompletionStage<Boolean> found(CompletionStage<?> call) {
        return call.thenApply(done -> true).exceptionallyCompose(failure ->
                Failures.cause(failure) instanceof StorageException refusal
                        && refusal.error() == StorageErrorCode.CONTAINER_NOT_FOUND
                        ? CompletableFuture.completedStage(false) : CompletableFuture.failedStage(failure));
    }
}
