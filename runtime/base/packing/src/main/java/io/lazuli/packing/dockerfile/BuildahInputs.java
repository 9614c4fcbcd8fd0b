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
 */
public record BuildahInputs(
        Map<String, LocalImage> images, Set<String> secrets, Set<String> implicitArguments, int minorVersion, Context context,
        int memoryMib) {

    /** @param id under which buildah has it */
    public record LocalImage(String id, ImageConfig config) {}

    public interface Context {

        /** It changes with anything at or below this path of the build's context. */
        String digestOf(String path) throws IOException;
    }
}
