package io.lazuli.api.image;

import java.util.List;

/**
 * What a node has found when it tried what projects and images need. Only the compute nodes of a production cloud know the topic.
 *
 * @param failures none if all has worked
 */
public record SandboxTrial(List<Failure> failures) {

    public static final String TOPIC = "sandbox-trial";
    public static final String SANDBOX = "sandbox";
    public static final String NETWORK = "network";
    public static final String LAYER = "layer";

    /** @param part one of the constants, or that of a later version */
    public record Failure(String part, String reason) {

        /** What follows "cannot" in a sentence. */
        public String action() {
            return switch (part) {
                case NETWORK -> "make the network of a project";
                case LAYER -> "unpack the layers of images";
                default -> "run a " + part;
            };
        }
    }
}
