package io.lazuli.spec.role;

import io.lazuli.packing.ProfileWrapper;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a package can say of a role from the format level {@code IMAGES} on.
 *
 * @param reference the image as the user has named it
 * @param digest to which the reference was resolved, with {@code sha256:}; empty for a role without an image
 * @param manifests the digests of the stored manifests, by their architectures such as {@code amd64}. They decide what runs
 * @param webPort on which a web role listens inside; 0 for other kinds
 * @param files the paths in the package that are mounted read-only, by their absolute paths inside. One at the path of a volume
 *     is that volume's first content instead
 * @param anyPort whether the roles of its deployment reach all its TCP ports
 * @param aliases further names of the role within its deployment
 * @param dependsOn the roles that must be Ready, and the jobs that must have succeeded, before it starts
 * @param startsAfter the roles that must have started before it starts
 * @param filesDigest changes with the content of the mounted files; empty if there are none
 */
public record ImageOptions(
        String reference, String digest, Map<String, String> manifests, int webPort, ImageProcess process, ImageHealth health,
        Map<String, String> files, boolean anyPort, List<String> aliases, List<String> dependsOn, List<String> startsAfter,
        String filesDigest, ContainerOptions container) {

    public static final ImageOptions NONE = of("", "", Map.of(), 0);
    /** Begins the reference of an image that is a toolchain with a built application. No registry has such a name. */
    public static final String BUILT_IN = "built in ";

    public ImageOptions {
        manifests = Map.copyOf(manifests);
        files = Map.copyOf(files);
        aliases = List.copyOf(aliases);
        dependsOn = List.copyOf(dependsOn);
        startsAfter = List.copyOf(startsAfter);
        // Older nodes send none.
        container = container == null ? ContainerOptions.NONE : container;
    }

    public ImageOptions(
            String reference, String digest, Map<String, String> manifests, int webPort, ImageProcess process,
            ImageHealth health, Map<String, String> files, boolean anyPort, List<String> aliases, List<String> dependsOn,
            List<String> startsAfter, String filesDigest) {
        this(reference, digest, manifests, webPort, process, health, files, anyPort, aliases, dependsOn, startsAfter, filesDigest,
                ContainerOptions.NONE);
    }

    public ImageOptions(
            String reference, String digest, Map<String, String> manifests, int webPort, ImageProcess process,
            ImageHealth health, Map<String, String> files, boolean anyPort, List<String> aliases, List<String> dependsOn) {
        this(reference, digest, manifests, webPort, process, health, files, anyPort, aliases, dependsOn, List.of(), "");
    }

    /** The image as it is, without overrides. */
    public static ImageOptions of(String reference, String digest, Map<String, String> manifests, int webPort) {
        return new ImageOptions(reference, digest, manifests, webPort, ImageProcess.OF_IMAGE, ImageHealth.OF_IMAGE, Map.of(),
                false, List.of(), List.of());
    }

    /** What lists show of it. */
    public ImageOptions summary() {
        return of(reference, digest, Map.of(), webPort);
    }

    /** Whether it holds the files of a package. Its role then has the variables, heap and volumes of a program. */
    public boolean holdsApplication() {
        return reference.startsWith(BUILT_IN);
    }

    /** Whether its entrypoint is the {@link ProfileWrapper}, which the commands of shells need too. */
    public boolean startsWithProfile() {
        return holdsApplication() || ProfileWrapper.matches(process.entrypoint());
    }

    public boolean hasDependencies() {
        return !dependsOn.isEmpty() || !startsAfter.isEmpty();
    }

    /** All roles that it waits for. */
    public List<String> dependencies() {
        return Stream.concat(dependsOn.stream(), startsAfter.stream()).distinct().toList();
    }

    public ImageOptions withProcess(ImageProcess other) {
        return new ImageOptions(reference, digest, manifests, webPort, other, health, files, anyPort, aliases, dependsOn,
                startsAfter, filesDigest, container);
    }

    public ImageOptions withDependencies(List<String> ready, List<String> started) {
        return new ImageOptions(reference, digest, manifests, webPort, process, health, files, anyPort, aliases, ready, started,
                filesDigest, container);
    }
}
