package io.lazuli.packing.image;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.packing.Packer;
import io.lazuli.packing.PackingException;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** The result of {@code docker save} or an OCI layout, as a directory or a tar file, which may be compressed. Methods block. */
public final class ImageArchive implements Closeable {

    /** @param tags may be empty. Those of a layout may lack a repository, as {@code latest} does */
    public record Entry(List<String> tags, int position) {}

    record Listed(List<String> tags, TopReader top) {}

    /** Reads the index or manifest of one image, and notes the paths of blobs that are not where a layout has them. */
    interface TopReader {
        byte[] read(Map<Blob, String> paths) throws IOException, ImageException;
    }

    private final ArchiveFiles files;
    private final List<Listed> images;
    private final Map<Blob, String> paths = new ConcurrentHashMap<>();
    private final Map<Blob, byte[]> tops = new ConcurrentHashMap<>();

    private ImageArchive(ArchiveFiles files, List<Listed> images) {
        this.files = files;
        this.images = images;
    }

    /**
     * It is empty if the source is something else, or deploys as a folder.
     *
     * @param scratch a directory that holds the plain contents of a compressed archive until that is closed
     */
    public static Optional<ImageArchive> open(Path source, Path scratch) throws IOException, ImageException {
        if (Files.isDirectory(source)) {
            ArchiveFiles files = new ArchiveFiles.Directory(source);
            return (isLayout(files) || DockerArchive.readList(files).isPresent()) && !hasRoles(source)
                    ? of(files) : Optional.empty();
        }
        Optional<ArchiveFiles> files = Files.isRegularFile(source) ? TarIndex.read(source, scratch) : Optional.empty();
        Optional<ImageArchive> archive = Optional.empty();
        try {
            archive = files.isPresent() ? of(files.get()) : archive;
            return archive;
        } finally {
            if (files.isPresent() && archive.isEmpty()) {
                files.get().close();
            }
        }
    }

    /**
     * From version 25 on, Docker writes both formats. Only the layout has all platforms. But Docker's classic store, which
     * {@code LayerSources} marks, has just one, and some of its versions write faulty layouts.
     */
    private static Optional<ImageArchive> of(ArchiveFiles files) throws IOException, ImageException {
        Optional<JsonNode> saved = DockerArchive.readList(files);
        boolean classic = saved.filter(list -> list.path(0).has("LayerSources")).isPresent();
        List<Listed> images = isLayout(files) && !classic ? OciLayout.list(files) : List.of();
        if (images.isEmpty() && saved.isPresent()) {
            images = DockerArchive.list(files, saved.get());
        }
        if (images.isEmpty() && isLayout(files)) {
            throw new ImageException("the OCI layout has no image; copy one into it");
        }
        return images.isEmpty() ? Optional.empty() : Optional.of(new ImageArchive(files, images));
    }

    private static boolean isLayout(ArchiveFiles files) throws IOException {
        return files.has(OciLayout.MARK) && files.has(OciLayout.INDEX);
    }

    private static boolean hasRoles(Path folder) throws IOException {
        try {
            Packer.checkRoles(folder);
            return true;
        } catch (PackingException noRoles) {
            return false;
        }
    }

    /** There is at least one. */
    public List<Entry> images() {
        return IntStream.range(0, images.size())
                .mapToObj(i -> new Entry(images.get(i).tags().stream().map(ImageException::printable).toList(), i)).toList();
    }

    /** @param architectures of which the image must have at least one; empty for all that the archive has */
    public ResolvedImage resolve(Entry entry, Set<String> architectures) throws IOException, ImageException {
        byte[] top = images.get(entry.position()).top().read(paths);
        tops.put(Digests.blobOf(top), top);
        return ImageResolver.resolve(top, new ImageResolver.Source() {
            @Override
            public byte[] manifest(Blob blob) throws IOException, ImageException {
                return files.document(pathOf(blob));
            }

            @Override
            public byte[] config(Blob blob) throws IOException, ImageException {
                return files.document(pathOf(blob));
            }

            @Override
            public boolean has(Blob blob) throws IOException {
                return files.has(pathOf(blob));
            }
        }, architectures);
    }

    /** A manifest, configuration or layer of a resolved image. The stream {@link Digests#verifying verifies} it. */
    public InputStream open(Blob blob) throws IOException {
        return tops.containsKey(blob) ? new ByteArrayInputStream(tops.get(blob))
                : Digests.verifying(files.open(pathOf(blob)), blob);
    }

    private String pathOf(Blob blob) {
        return paths.getOrDefault(blob, OciLayout.pathOf(blob));
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
