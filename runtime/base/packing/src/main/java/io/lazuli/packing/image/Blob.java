package io.lazuli.packing.image;

/**
 * An index, manifest, configuration or layer of an image.
 *
 * @param digest {@code sha256:} and 64 lower-case hexadecimal digits
 */
public record Blob(String digest, long sizeBytes) {}
