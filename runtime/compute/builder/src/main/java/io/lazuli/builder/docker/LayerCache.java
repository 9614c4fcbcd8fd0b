package io.lazuli.builder.docker;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.host.ids.OwnedFiles;
import io.lazuli.packing.dockerfile.BuildahInputs;
import io.lazuli.packing.image.Blob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What one deployment's builds keep: the storage of buildah, and an index of it that no container sees. Blocks. */
final class LayerCache {

    private static final Logger LOG = LoggerFactory.getLogger(LayerCache.class);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path directory;
    private final Path indexFile;

    /**
     * @param images those that the storage has, by the digests of their manifests
     * @param layers the blobs that the results had, by the digests of their plain tars
     */
    record Index(Map<String, BuildahInputs.LocalImage> images, Map<String, Blob> layers) {

        static Index empty() {
            return new Index(new HashMap<>(), new HashMap<>());
        }
    }

    LayerCache(Path directory) {
        this.directory = directory;
        this.indexFile = directory.resolve("index.json");
    }

    Path storage() throws IOException {
        return Files.createDirectories(directory.resolve("storage"));
    }

    Path mounts() throws IOException {
        return Files.createDirectories(directory.resolve("mounts"));
    }

    /** Removes it, so that a wrong index fails at most one build. */
    Index takeIndex() throws IOException {
        try {
            return Files.exists(indexFile) ? JSON.readValue(indexFile.toFile(), Index.class) : Index.empty();
        } catch (IOException e) {
            LOG.warn("{} cannot be read, so the build loads its images again: {}", indexFile, e.toString());
            return Index.empty();
        } finally {
            Files.deleteIfExists(indexFile);
        }
    }

    void save(Index index) throws IOException {
        JSON.writeValue(indexFile.toFile(), index);
    }

    void discard() throws IOException {
        OwnedFiles.remove(storage());
        OwnedFiles.remove(mounts());
    }
}
