package io.lazuli.api.image;

import java.util.List;

/**
 * What the compute nodes lack for images, for {@code lazuli doctor}.
 *
 * @param nodes those that have answered; none while no deployment has an image
 */
public record ImageNodes(List<ImageNode> nodes) {

    public static final String TOPIC = "image-nodes";

    /**
     * @param problem why it can run no image; else empty
     * @param idsProblem why it has no subordinate ids; else empty
     */
    public record ImageNode(String name, String problem, String idsProblem) {}
}
