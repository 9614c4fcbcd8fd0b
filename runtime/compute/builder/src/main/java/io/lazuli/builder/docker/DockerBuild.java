package io.lazuli.builder.docker;

import io.lazuli.api.ApiException;
import io.lazuli.api.build.BuildApi;
import io.lazuli.builder.work.BuildFailure;
import io.lazuli.builder.work.Workspace;
import io.lazuli.host.image.ImageSource;
import io.lazuli.image.pull.ImagePulls;
import io.lazuli.image.store.ImageStore;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.dockerfile.Dockerfile;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageLock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Makes stored images of the Dockerfiles of a source.
 *
 * @param sender pulls the base images, and gets the receipts of the results
 * @param registrySecret as for a pull; may be empty
 */
public record DockerBuild(
        ImagePulls pulls, ImageStore store, ImageSource source, ImageStore.Sender sender, String registrySecret) {

    /** The targets share it equally, because all their instructions are in the heap together. */
    private static final int MAX_ALL_DOCKERFILES_BYTES = 1 << 20;

    /** Returns the images by the names of their targets. It blocks. */
    public Map<String, ImageLock.Entry> run(Workspace workspace, List<BuildApi.Dockerfile> orders)
            throws IOException, PackingException, InterruptedException {
        List<DockerTarget> targets = new ArrayList<>();
        for (BuildApi.Dockerfile order : orders) {
            workspace.hide(order.args());
            int maxBytes = Math.min(Dockerfile.MAX_BYTES, MAX_ALL_DOCKERFILES_BYTES / orders.size());
            targets.add(DockerTarget.read(order, maxBytes, workspace));
        }
        try {
            return new BuildahSession(this, workspace).build(targets);
        } catch (ImageException | ApiException e) {
            throw new BuildFailure(e.getMessage());
        }
    }
}
