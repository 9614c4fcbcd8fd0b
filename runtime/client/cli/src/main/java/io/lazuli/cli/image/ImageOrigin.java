package io.lazuli.cli.image;

import io.lazuli.api.image.ImageApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.packing.image.ImageLock;

/** Where an image comes from. It is resolved first, so that a deploy can be refused before any layer moves. */
public sealed interface ImageOrigin extends AutoCloseable permits RegistryImage, ArchiveImage {

    /** @param movedBytes of the blobs that the cloud lacked */
    record Transfer(String verb, int layers, int movedLayers, long movedBytes) {

        public String text() {
            return verb + " " + movedLayers + " of " + layers + (layers == 1 ? " layer" : " layers") + " ("
                    + ByteCount.of(movedBytes) + "); the cloud had " + (layers - movedLayers);
        }
    }

    /** Stores nothing. */
    ImageLock.Entry resolve(AdminClient admin, String deployment, ImageApi.Support support);

    /** Brings what was resolved into the cloud. */
    Transfer store(AdminClient admin, String deployment);

    @Override
    default void close() {}
}
