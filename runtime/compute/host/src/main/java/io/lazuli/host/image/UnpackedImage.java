package io.lazuli.host.image;

import io.lazuli.packing.image.ImageConfig;
import java.nio.file.Path;
import java.util.List;

/** An image whose layers are on this node. They stay until it is closed. */
public interface UnpackedImage extends AutoCloseable {

    ImageConfig config();

    /** The directories for an overlay with {@code userxattr}, the lowest first. There is at least one, and none occurs twice. */
    List<Path> layers();

    /** It does not block. */
    @Override
    void close();
}
