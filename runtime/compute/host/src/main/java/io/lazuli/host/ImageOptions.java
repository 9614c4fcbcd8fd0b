package io.lazuli.host;

import java.util.List;
import java.util.Map;

/**
 * What a package can say of a role from the format level {@code IMAGES} on.
 *
 * @param reference the image as the user has named it
 * @param digest of its index or manifest, with {@code sha256:}; empty for a role without an image
 * @param webPort on which a web role listens inside; 0 for other kinds
 * @param files the paths in the package that are mounted read-only, by their absolute paths inside
 * @param anyPort whether the roles of its deployment reach all its TCP ports
 * @param aliases further names of the role within its deployment
 * @param dependsOn the roles that must be Ready, and the jobs that must have succeeded, before it starts
 */
public record ImageOptions(
        String reference, String digest, int webPort, ImageProcess process, ImageHealth health, Map<String, String> files,
        boolean anyPort, List<String> aliases, List<String> dependsOn) {

    public static final ImageOptions NONE = of("", "", 0);

    public ImageOptions {
        files = Map.copyOf(files);
        aliases = List.copyOf(aliases);
        dependsOn = List.copyOf(dependsOn);
    }

    /** The image as it is, without overrides. */
    public static ImageOptions of(String reference, String digest, int webPort) {
        return new ImageOptions(
                reference, digest, webPort, ImageProcess.OF_IMAGE, ImageHealth.OF_IMAGE, Map.of(), false, List.of(), List.of());
    }
}
