package io.lazuli.image.store;

import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.host.image.ImageSource;
import io.lazuli.kernel.files.UncheckedIo;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageManifest;
import io.lazuli.packing.image.PlatformImage;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.store.StoreUnavailableException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Gives compute nodes the images that deploys have admitted. */
record StoredImageSource(ImageBlobs blobs) implements ImageSource {

    @Override
    public PlatformImage resolve(String manifestDigest) throws IOException {
        try {
            ImageManifest manifest = ImageManifest.parse(document(manifestDigest));
            return manifest.image(document(manifest.config().digest()));
        } catch (ImageException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private byte[] document(String digest) throws IOException {
        byte[] bytes = reading(digest, () -> blobs.document(digest)).orElseThrow(() -> absent(digest));
        if (!Digests.of(bytes).equals(digest)) {
            throw new IOException("the stored blob " + digest + " does not have that digest");
        }
        return bytes;
    }

    @Override
    public void fetch(Blob layer, OutputStream target) throws IOException {
        WritableByteChannel channel = Channels.newChannel(target);
        boolean stored = reading(layer.digest(),
                () -> blobs.copy(layer.digest(), part -> UncheckedIo.run(() -> channel.write(part))));
        if (!stored) {
            throw absent(layer.digest());
        }
    }

    private static <T> T reading(String digest, Supplier<T> read) throws IOException {
        try {
            return read.get();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (StorageException | StoreUnavailableException | CompletionException e) {
            if (e.getCause() instanceof InterruptedException) {
                throw (IOException) new InterruptedIOException("the read of " + digest + " was interrupted").initCause(e);
            }
            throw new IOException("the cloud cannot read " + digest + " (" + FabricAsking.rootMessage(e)
                    + "); if 'lazuli blob lost' names it, deploy the image again", e);
        }
    }

    private static NoSuchFileException absent(String digest) {
        return new NoSuchFileException("the cloud has lost the blob " + digest + "; deploy the image again");
    }
}
