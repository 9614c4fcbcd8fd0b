package io.lazuli.fabric.packages;

import static io.lazuli.storage.model.StorageErrorCode.CONTAINER_NOT_FOUND;

import io.lazuli.spec.conf.PackageDescription;
import io.lazuli.spec.packages.PackageSource.Stored;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobService.OpenBlob;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.storage.partition.blob.SystemBlobs;
import io.lazuli.storage.partition.format.Ticks;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Packages as blobs in a private container of an internal account, named by their digest. A blob holds the package and then
 * its {@code service.conf}; its metadata hold the rest of the {@link PackageDescription}. So a node learns the roles without
 * fetching the package. All methods block, and hold a few chunks in memory.
 */
final class PackageBlobs {

    private static final String CONTAINER = "packages";
    private static final String PACKAGE_BYTES = "packageBytes";
    private static final String DEFAULT_CLASS = "defaultClass";
    private static final String EXECUTABLE = "executable";
    /** Absent unless it is true. */
    private static final String WAR = "war";

    private final SystemBlobs<IOException> blobs;

    PackageBlobs(BlobService blobs) {
        this.blobs = new SystemBlobs<>(blobs, StorageCalls::await);
    }

    /** The blob appears at once and whole. The chunks of a failed attempt are garbage, as those of any upload. */
    void write(String digest, Path jar, PackageDescription description) throws IOException {
        blobs.createContainerIfAbsent(CONTAINER);
        Map<String, String> metadata = new HashMap<>(Map.of(
                PACKAGE_BYTES, Long.toString(Files.size(jar)),
                DEFAULT_CLASS, description.defaultClass().orElse(""),
                EXECUTABLE, Boolean.toString(description.executable())));
        if (description.war()) {
            metadata.put(WAR, "true");
        }
        byte[] trailer = description.serviceConf().getBytes(StandardCharsets.UTF_8);
        try (InputStream in = new SequenceInputStream(Files.newInputStream(jar), new ByteArrayInputStream(trailer))) {
            NewContent content = blobs.upload(CONTAINER, digest, Files.size(jar) + trailer.length, in::read);
            blobs.put(CONTAINER, digest, content, metadata, BlobConditions.NONE);
        }
    }

    /** Gives the blob a new ETag, and tells whether it is there. */
    boolean keep(String digest) throws IOException {
        return blobs.touch(CONTAINER, digest);
    }

    /** Returns when the package was stored. */
    Instant read(String digest, OutputStream out) throws IOException {
        OpenBlob blob = open(digest);
        blobs.copy(blob, 0, packageBytes(blob), Channels.newChannel(out)::write);
        return Instant.ofEpochMilli(Ticks.toEpochMillis(blob.state().createdTicks()));
    }

    long lengthBytes(String digest) throws IOException {
        return packageBytes(open(digest));
    }

    byte[] read(String digest, long offset, int maxBytes) throws IOException {
        OpenBlob blob = open(digest);
        return blobs.read(blob, offset, Math.min(maxBytes, packageBytes(blob) - offset));
    }

    /** False if chunks of it are lost, so that sending the package again repairs it. */
    boolean isReadable(String digest) {
        try {
            OpenBlob blob = open(digest);
            blobs.copy(blob, 0, blob.state().lengthBytes(), part -> { });
            return true;
        } catch (IOException | RuntimeException e) {
            return false;
        }
    }

    PackageDescription describe(String digest) throws IOException {
        OpenBlob blob = open(digest);
        byte[] serviceConf = blobs.read(blob, packageBytes(blob), blob.state().lengthBytes() - packageBytes(blob));
        Map<String, String> metadata = blob.state().metadata();
        return new PackageDescription(
                new String(serviceConf, StandardCharsets.UTF_8),
                Optional.of(metadata.get(DEFAULT_CLASS)).filter(name -> !name.isEmpty()),
                Boolean.parseBoolean(metadata.get(EXECUTABLE)), metadata.containsKey(WAR));
    }

    private OpenBlob open(String digest) throws IOException {
        return blobs.open(CONTAINER, digest).orElseThrow(() -> new NoSuchFileException("no package " + digest + " is stored"));
    }

    private static long packageBytes(OpenBlob blob) {
        return Long.parseLong(blob.state().metadata().get(PACKAGE_BYTES));
    }

    List<Stored> list() throws IOException {
        return blobs.list(CONTAINER, "", null, null, blob -> new Stored(blob.name(), blob.etag()), CONTAINER_NOT_FOUND);
    }

    void delete(Stored listed) throws IOException {
        blobs.delete(CONTAINER, listed.digest(), SystemBlobs.ifMatch(listed.etag()));
    }
}
