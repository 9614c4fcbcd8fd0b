package io.lazuli.storage.protocol.blob;

import io.lazuli.kernel.Failures;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.ContainerCommand;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.properties.ServiceProperties;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** Creates the container of the static web site when the service's properties are set with the site on. */
final class WebsiteContainer {

    private final BlobService blobs;

    WebsiteContainer(BlobService blobs) {
        this.blobs = blobs;
    }

    /** Does not ask whether the site was on before: a repeated request must finish what the first one began. */
    CompletionStage<ServiceProperties> changeProperties(String account, UnaryOperator<ServiceProperties> change) {
        return blobs.changeServiceProperties(account, change).thenCompose(changed -> changed.blobs().website().enabled()
                ? create(account).thenApply(created -> changed)
                : CompletableFuture.completedStage(changed));
    }

    private CompletionStage<ContainerState> create(String account) {
        ContainerCommand create = new ContainerCommand.Create(Map.of(), ContainerState.PublicAccess.NONE);
        return blobs.changeContainer(account, WebsiteRequests.CONTAINER, create).exceptionally(failure -> {
            StorageErrorCode error = Failures.cause(failure) instanceof StorageException refused ? refused.error() : null;
            if (error == StorageErrorCode.CONTAINER_ALREADY_EXISTS) {
                return null;
            }
            throw error == StorageErrorCode.CONTAINER_BEING_DELETED
                    ? new StorageException(StorageErrorCode.SERVER_BUSY)
                    : Failures.unchecked(failure);
        });
    }
}
