package io.lazuli.builder.control;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.SystemBlobs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The sources of unfinished builds, as blobs of the internal account that are named by the builds' ids. Methods block. */
final class BuildSources {

    private static final String CONTAINER = "build-sources";

    private final SystemBlobs<IOException> streams;
    private final SystemBlobs<RuntimeException> blobs;

    BuildSources(BlobService service) {
        this.streams = new SystemBlobs<>(service, Blocking::await);
        this.blobs = new SystemBlobs<>(service, Blocking::await);
    }

    void write(String id, Path source) throws IOException {
        blobs.createContainerIfAbsent(CONTAINER);
        try (InputStream in = Files.newInputStream(source)) {
            blobs.put(CONTAINER, id, streams.upload(CONTAINER, id, Files.size(source), in::read), Map.of(), BlobConditions.NONE);
        }
    }

    void read(String id, Path target) throws IOException {
        BlobService.OpenBlob blob =
                blobs.open(CONTAINER, id).orElseThrow(() -> new IOException("the source is no longer stored"));
        try (OutputStream out = Files.newOutputStream(target)) {
            streams.copy(blob, 0, blob.state().lengthBytes(), Channels.newChannel(out)::write);
        }
    }

    List<String> list() {
        return blobs.containers(CONTAINER).isEmpty() ? List.of() : blobs.list(CONTAINER, "", null, null, BlobState::name);
    }

    void delete(String id) {
        blobs.delete(CONTAINER, id, BlobConditions.NONE);
    }
}
