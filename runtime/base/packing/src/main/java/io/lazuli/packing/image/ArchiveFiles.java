package io.lazuli.packing.image;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/** The files of an image archive, by their paths from its top. */
interface ArchiveFiles extends Closeable {

    /** It is empty if there is no such file. Links are followed. */
    Optional<Long> sizeBytes(String path) throws IOException;

    InputStream open(String path) throws IOException;

    default boolean has(String path) throws IOException {
        return sizeBytes(path).isPresent();
    }

    default long requireSizeBytes(String path) throws IOException, ImageException {
        return sizeBytes(path).orElseThrow(
                () -> new ImageException("the archive lacks " + ImageException.quote(path) + "; save the image again"));
    }

    default byte[] document(String path) throws IOException, ImageException {
        ImageJson.checkSize(requireSizeBytes(path), ImageException.quote(path));
        try (InputStream in = open(path)) {
            return in.readNBytes(ImageLimits.MAX_DOCUMENT_BYTES);
        }
    }

    /** Links may lead out of it, as those of Bazel do. That discloses nothing, because each blob must match a digest. */
    record Directory(Path top) implements ArchiveFiles {

        @Override
        public Optional<Long> sizeBytes(String path) throws IOException {
            return Files.isRegularFile(file(path)) ? Optional.of(Files.size(file(path))) : Optional.empty();
        }

        @Override
        public InputStream open(String path) throws IOException {
            return Files.newInputStream(file(path));
        }

        private Path file(String path) throws IOException {
            try {
                return top.resolve("." + ConfigParser.absolute(path));
            } catch (InvalidPathException e) {
                throw new IOException("the archive names the invalid path " + ImageException.quote(path), e);
            }
        }

        @Override
        public void close() {}
    }
}
