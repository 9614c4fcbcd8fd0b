package io.lazuli.packing.dockerfile;

import io.lazuli.packing.image.ImageConfig;
import java.io.IOException;
import java.util.Map;
import java.util.Set;

/**
 * What a build offers to a Dockerfile.
 *
 * @param images by the references of {@link Dockerfile#images}
 * @param secrets their names
 * @param implicitArguments the names of the variables that every stage gets without an {@code ARG}
 * @param minorVersion of buildah 1
 * @param memoryMib the build's limit, which is the size of a tmpfs that names none
 * @param unmatched the patterns at which earlier attempts of this build have failed
 */
public record BuildahInputs(
        Map<String, LocalImage> images, Set<String> secrets, Set<String> implicitArguments, int minorVersion, Context context,
        int memoryMib, Set<SourcePattern> unmatched) {

    /** @param id under which buildah has it */
    public record LocalImage(String id, ImageConfig config) {}

    public interface Context {

        /** It changes with anything at or below this path of the build's context. */
        String digestOf(String path) throws IOException;

        /** Is false only if the pattern matches nothing in the build's context. */
        default boolean mayHave(SourcePattern pattern) throws IOException {
            return true;
        }
    }
}
