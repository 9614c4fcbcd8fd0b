package io.lazuli.host.image;

import io.lazuli.host.disk.DiskNeeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/** The unpacked layers of one node. Methods block. Any thread. */
public final class ImageLayers {

    /** It does not block. @param data the node's data directory */
    public ImageLayers(Path data, ImageSource source, DiskNeeds disk) {}

    public UnpackedImage acquire(String manifestDigest) throws IOException {
        throw new IOException("this node cannot unpack images");
    }

    public void sweep(Set<String> kept) {}
}
