package io.lazuli.packing.image;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The result of {@code docker save} or an OCI layout, as a directory or a tar file, which may be compressed. Methods block. */
public final class ImageArchive implements Closeable {

    /** @param tags may be empty */
    public record Entry(List<String> tags, int position) {}

    /** It is empty if the source is something else, or deploys as a folder. */
    public static Optional<ImageArchive> open(Path source, Path scratch) throws IOException, ImageException {
        return Optional.empty();
    }

    /** There is at least one. */
    public List<Entry> images() {
        throw new UnsupportedOperationException();
    }

    public ResolvedImage resolve(Entry entry, Set<String> architectures) throws IOException, ImageException {
        throw new UnsupportedOperationException();
    }

    /** A manifest, configuration or layer of a resolved image. The stream verifies it. */
    public InputStream open(Blob blob) throws IOException {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() throws IOException {}
}
