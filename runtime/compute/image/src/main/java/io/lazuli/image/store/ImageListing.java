package io.lazuli.image.store;

import io.lazuli.api.View;
import io.lazuli.api.image.ImageApi;
import io.lazuli.image.store.DeploymentImages.Pinned;
import io.lazuli.image.store.DeploymentImages.Used;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lists images by the deployments that use them, so nobody sees more than of the deployments that they may read. */
record ImageListing(ImageBlobs blobs, ImageReferences references) {

    /** Blocks. */
    ImageApi.Images visibleIn(View view) {
        return StoreErrors.explained(() -> of(references.ofDeployments(view::sees), blobs.list()));
    }

    private static ImageApi.Images of(List<DeploymentImages> deployments, Map<String, ImageBlobs.Stored> stored) {
        Map<Pinned, ImageApi.Image> images = new LinkedHashMap<>();
        for (DeploymentImages deployment : deployments) {
            for (Used used : deployment.images()) {
                ImageApi.Use use =
                        new ImageApi.Use(deployment.deployment(), deployment.project(), used.versions(), used.current());
                images.computeIfAbsent(used.image(), image -> new ImageApi.Image(image.reference(), image.digest(),
                                image.manifests().keySet().stream().sorted().toList(),
                                DeploymentImages.sizeBytes(used.blobs().stream()), used.isDamaged(stored), new ArrayList<>()))
                        .uses().add(use);
            }
        }
        return new ImageApi.Images(images.values().stream().sorted(Comparator.comparing(ImageApi.Image::reference)).toList(),
                DeploymentImages.sizeBytes(deployments.stream().flatMap(DeploymentImages::blobs)));
    }
}
