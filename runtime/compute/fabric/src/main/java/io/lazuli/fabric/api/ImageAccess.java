package io.lazuli.fabric.api;

import io.lazuli.host.ImageOptions;
import io.lazuli.host.RoleOptions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** What a deploy asks of the store of images. The lock in a package proves nothing, because anybody can write one. */
public interface ImageAccess {

    /** For a fabric without that store. */
    ImageAccess UNCHECKED = new ImageAccess() {
        @Override
        public CompletionStage<Void> admit(Requester requester, List<ImageOptions> images) {
            return CompletableFuture.completedStage(null);
        }

        @Override
        public CompletionStage<Void> noteDeployed(Requester requester, List<ImageOptions> images) {
            return CompletableFuture.completedStage(null);
        }
    };

    /** Fails with a {@link FabricException} unless the requester has all blobs. They then stay for the grace time. */
    CompletionStage<Void> admit(Requester requester, List<ImageOptions> images);

    /** From now on the deployment keeps the blobs, and no longer their upload. It does not fail. */
    CompletionStage<Void> noteDeployed(Requester requester, List<ImageOptions> images);

    static List<ImageOptions> imagesOf(Stream<RoleOptions> roles) {
        return roles.map(RoleOptions::image).filter(image -> !image.manifests().isEmpty()).toList();
    }
}
