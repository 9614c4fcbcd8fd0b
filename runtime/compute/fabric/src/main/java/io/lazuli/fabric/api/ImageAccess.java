package io.lazuli.fabric.api;

import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.RoleOptions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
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

        @Override
        public CompletionStage<Claim> claim(String project, List<ImageOptions> images) {
            return CompletableFuture.completedStage(Claim.NONE);
        }

        @Override
        public CompletionStage<Claim> claimForMove(String project, String deployment) {
            return CompletableFuture.completedStage(Claim.NONE);
        }
    };

    /** Lets images count towards the quota of a project while a request brings them there. */
    interface Claim {

        /** Of a request that no quota concerns. */
        Claim NONE = () -> CompletableFuture.completedStage(null);

        /** It does not fail. */
        CompletionStage<Void> release();

        /** Runs the request, and releases the claim however that ends. */
        default <T> CompletionStage<T> during(Supplier<CompletionStage<T>> request) {
            CompletionStage<T> result = CompletableFuture.completedStage(request).thenCompose(Supplier::get);
            return result.handle((value, failure) -> release()).thenCompose(released -> released).thenCompose(released -> result);
        }
    }

    /** Fails with a {@link FabricException} unless the requester has all blobs. They then stay for the grace time. */
    CompletionStage<Void> admit(Requester requester, List<ImageOptions> images);

    /** From now on the deployment keeps the blobs, and no longer their upload. It does not fail. */
    CompletionStage<Void> noteDeployed(Requester requester, List<ImageOptions> images);

    /** Fails with a {@link FabricException} if the images have blobs that the project lacks, and those would pass its quota. */
    CompletionStage<Claim> claim(String project, List<ImageOptions> images);

    /** The same for all images of a deployment that is to move into the project. */
    CompletionStage<Claim> claimForMove(String project, String deployment);

    static List<ImageOptions> imagesOf(Stream<RoleOptions> roles) {
        return roles.map(RoleOptions::image).filter(image -> !image.manifests().isEmpty()).toList();
    }
}
