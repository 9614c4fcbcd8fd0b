package io.lazuli.storage.service;

import io.lazuli.service.blobs.UpgradeArchive;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobService.OpenBlob;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.storage.partition.blob.SystemBlobs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Keeps the archive of an upgrade as a blob of the internal account. */
record UpgradeBlob(SystemBlobs<IOException> blobs) implements UpgradeArchive {

    private static final String CONTAINER = "upgrade";
    private static final String NAME = "archive";
    private static final String DIGEST = "sha256";

    @Override
    public void write(String sha256, long sizeBytes, InputStream content) throws IOException {
        blobs.createContainerIfAbsent(CONTAINER);
        NewContent uploaded = blobs.upload(CONTAINER, NAME, sizeBytes, content::read);
        blobs.put(CONTAINER, NAME, uploaded, Map.of(DIGEST, sha256), BlobConditions.NONE);
    }

    @Override
    public Optional<Long> sizeBytes(String sha256) throws IOException {
        return blobs.open(CONTAINER, NAME).filter(blob -> sha256.equals(blob.state().metadata().get(DIGEST)))
                .map(blob -> blob.state().lengthBytes());
    }

    @Override
    public void copyTo(Path file) throws IOException {
        OpenBlob blob = blobs.open(CONTAINER, NAME).orElseThrow(() -> new IOException("the archive is no longer stored"));
        try (WritableByteChannel out = Channels.newChannel(Files.newOutputStream(file))) {
            blobs.copy(blob, 0, blob.state().lengthBytes(), out::write);
        }
    }

    @Override
    public void delete() throws IOException {
        blobs.delete(CONTAINER, NAME, BlobConditions.NONE);
    }
}
