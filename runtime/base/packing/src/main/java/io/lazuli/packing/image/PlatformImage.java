package io.lazuli.packing.image;

import java.util.List;

/**
 * An image for Linux on one kind of processor.
 *
 * @param architecture as OCI names it, such as {@code amd64}
 * @param layers the lowest first. Each is a tar, which may be compressed with gzip or zstd. One may occur twice
 */
public record PlatformImage(String architecture, ImageConfig config, List<Blob> layers) {}
