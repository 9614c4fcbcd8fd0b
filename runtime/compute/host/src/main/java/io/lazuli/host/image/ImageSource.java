package io.lazuli.host.image;

import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.PlatformImage;
import java.io.IOException;
import java.io.OutputStream;

/** Where a compute node gets the images that the cloud stores. Methods block. Any thread. */
public interface ImageSource {

    /**
     * Reads a manifest and its configuration.
     *
     * @throws java.nio.file.NoSuchFileException with the reason, if the cloud has none
     */
    PlatformImage resolve(String manifestDigest) throws IOException;

    /** Writes the bytes of a layer. The caller verifies them. */
    void fetch(Blob layer, OutputStream target) throws IOException;
}
