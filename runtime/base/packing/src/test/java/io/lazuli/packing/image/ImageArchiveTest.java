package io.lazuli.packing.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestSeed;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageArchiveTest {

    private static final TestTar BASE = new TestTar().file("base", "first content");
    private static final TestImage IMAGE = new TestImage().architecture("amd64").layer(BASE).layer(BASE).command("run");
    private static final TestImage ARM = new TestImage().architecture("arm64").layer(new TestTar().file("arm", "other"));
    private static final String A = "a".repeat(64);
    private static final String B = "b".repeat(64);

    @TempDir
    private Path directory;
    @TempDir
    private Path scratch;

    @Test
    void anOldArchiveWithLinkedLayersIsTheSameImageInEachCompression() throws Exception {
        TestTar tar = saved(BASE.bytes());
        Set<String> digests = new HashSet<>();
        for (byte[] bytes : List.of(tar.bytes(), tar.gzip(), Zstd.compress(tar.bytes()))) {
            try (ImageArchive archive = open(bytes).orElseThrow()) {
                assertEquals(List.of("shop:1"), archive.images().getFirst().tags());
                ResolvedImage image = readAll(archive);
                assertEquals(List.of(Digests.blobOf(IMAGE.config()), Digests.blobOf(BASE.bytes())), image.blobs());
                digests.add(image.digest());
            }
        }
        assertEquals(1, digests.size());
        assertEquals(0, scratch.toFile().list().length);
    }

    @Test
    void layersAreVerifiedWhetherCompressedOrNot() throws Exception {
        TestTar other = new TestTar().file("base", "other content");
        assertEquals(Digests.blobOf(BASE.gzip()), readAll(saved(BASE.gzip()).bytes()).blobs().getLast());
        assertThrows(Digests.MismatchException.class, () -> readAll(saved(other.bytes()).bytes()));
        assertThrows(ImageException.class, () -> readAll(saved(other.gzip()).bytes()));
    }

    @Test
    void platformsThatDockerHasNotSavedAreLeftOut() throws Exception {
        byte[] index = TestImage.index(ARM.descriptor(), IMAGE.descriptor());
        String[] tags = Stream.of("shop:1", "shop:2").map(tag -> TestImage.descriptor(ImageManifest.MEDIA_TYPES.get(1), index,
                ",\"annotations\":{\"io.containerd.image.name\":\"" + tag + "\"}")).toArray(String[]::new);
        for (List<byte[]> more : List.of(List.of(index), List.of(index, ARM.manifest(), ARM.config()))) {
            try (ImageArchive archive = open(layout("", TestImage.index(tags), more).bytes()).orElseThrow()) {
                assertEquals(List.of(new ImageArchive.Entry(List.of("shop:1", "shop:2"), 0)), archive.images());
                assertEquals(Map.of("amd64", IMAGE.digest()), readAll(archive).manifests());
                assertEquals(Digests.of(index), readAll(archive).digest());
                assertTrue(assertThrows(ImageException.class, () -> archive.resolve(archive.images().getFirst(), Set.of("arm64")))
                        .getMessage().contains("--platform linux/arm64"));
            }
        }
    }

    @Test
    void platformsAtTheTopOfAWrappedLayoutAreOneImage() throws Exception {
        TestTar tar = layout("./shop/", TestImage.index(ARM.descriptor(), IMAGE.descriptor()), ARM.blobs().values());
        assertEquals(Map.of("amd64", IMAGE.digest(), "arm64", ARM.digest()), readAll(tar.gzip()).manifests());
    }

    @Test
    void whatDeploysAsAFolderIsNoImage() throws Exception {
        for (String name : List.of("index.html", "service.conf", "Procfile", "package.json",
                "WEB-INF/config.json", "target/a.jar")) {
            assertEquals(Optional.empty(), open(saved(BASE.bytes()).file(name, "").gzip()), name);
        }
        assertEquals(Optional.empty(), open(new TestTar().file("manifest.json", "{}").file("index.json", "[").bytes()));
        assertEquals(Optional.empty(), open("PK\3\4".repeat(500).getBytes(UTF_8)));
        assertEquals(Optional.empty(), open(new byte[0]));
        Path layout = IMAGE.writeLayout(directory.resolve("layout"), "latest");
        assertEquals(IMAGE.digest(), readAll(ImageArchive.open(layout, scratch).orElseThrow()).digest());
        Files.writeString(layout.resolve("index.html"), "");
        assertEquals(Optional.empty(), ImageArchive.open(layout, scratch));
    }

    /** Podman and Buildah write their archives with the same library. */
    @Test
    @Tag(Area.CONTAINERS)
    @Needs(Prerequisite.IMAGE_TOOLS)
    void theArchivesOfSkopeoAreRead() throws Exception {
        Path layout = IMAGE.writeLayout(directory.resolve("layout"), "one");
        for (String format : List.of("docker-archive", "oci-archive")) {
            Path file = directory.resolve(format);
            Process skopeo = new ProcessBuilder("skopeo", "copy", "oci:" + layout, format + ":" + file + ":localhost/shop:1")
                    .redirectErrorStream(true).start();
            String output = new String(skopeo.getInputStream().readAllBytes(), UTF_8);
            assertEquals(0, skopeo.waitFor(), output);
            try (ImageArchive archive = ImageArchive.open(file, scratch).orElseThrow()) {
                assertEquals(List.of("localhost/shop:1"), archive.images().getFirst().tags());
                assertEquals(2, readAll(archive).platforms().getFirst().image().layers().size());
            }
        }
    }

    @Test
    void aCutArchiveIsNamedIncomplete() {
        assertTrue(assertThrows(ImageException.class, () -> open(Arrays.copyOf(saved(BASE.bytes()).bytes(), 1_500)))
                .getMessage().contains("incomplete"));
    }

    @Test
    void aLayerOfManyGibibytesIsNotReadToListTheImage() throws Exception {
        long sizeBytes = 9L << 30;
        TarArchiveEntry entry = new TarArchiveEntry(A + "/layer.tar");
        entry.setSize(sizeBytes);
        byte[] header = new byte[512];
        entry.writeEntryHeader(header, ZipEncodingHelper.getZipEncoding(UTF_8), true);
        try (RandomAccessFile file = new RandomAccessFile(directory.resolve("sparse.tar").toFile(), "rw")) {
            file.write(header);
            file.seek(header.length + sizeBytes);
            file.write(listed(new TestTar()).bytes());
        }
        try (ImageArchive archive = ImageArchive.open(directory.resolve("sparse.tar"), scratch).orElseThrow()) {
            assertEquals(sizeBytes, archive.resolve(archive.images().getFirst(), Set.of()).blobs().getLast().sizeBytes());
        }
    }

    @Test
    void aChangedByteNeverGivesAnotherImage() throws Exception {
        Random random = new Random(TestSeed.get());
        byte[] whole = Files.readAllBytes(IMAGE.writeArchive(directory.resolve("whole.tar"), "shop:1"));
        String digest = readAll(whole).digest();
        int refusals = 0;
        for (int i = 0; i < 300; i++) {
            byte[] bytes = whole.clone();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            try (ImageArchive archive = open(bytes).orElseThrow(IOException::new)) {
                assertEquals(digest, readAll(archive).digest());
            } catch (ImageException | IOException e) {
                refusals++;
            }
        }
        assertTrue(refusals > 0);
    }

    private static TestTar saved(byte[] layer) {
        return listed(new TestTar().directory(A, 0755).file(A + "/layer.tar", 0644, layer).file(A + "/VERSION", "1.0"));
    }

    private static TestTar listed(TestTar tar) {
        return tar.symlink(B + "/layer.tar", "../" + A + "/layer.tar").file("config.json", 0644, IMAGE.config())
                .file("manifest.json", """
                        [{"Config":"config.json","RepoTags":["shop:1"],"Layers":["%s/layer.tar","%s/layer.tar"]}]"""
                        .formatted(A, B));
    }

    private static TestTar layout(String top, byte[] index, Collection<byte[]> more) {
        TestTar tar = new TestTar();
        Stream.concat(IMAGE.blobs().values().stream(), more.stream())
                .forEach(blob -> tar.file(top + OciLayout.pathOf(Digests.blobOf(blob)), 0644, blob));
        return tar.file(top + "index.json", 0644, index).file(top + "oci-layout", "{}");
    }

    private Optional<ImageArchive> open(byte[] bytes) throws Exception {
        Files.deleteIfExists(directory.resolve("archive"));
        return ImageArchive.open(Files.write(directory.resolve("archive"), bytes), scratch);
    }

    private ResolvedImage readAll(byte[] bytes) throws Exception {
        try (ImageArchive archive = open(bytes).orElseThrow()) {
            return readAll(archive);
        }
    }

    private static ResolvedImage readAll(ImageArchive archive) throws Exception {
        ResolvedImage image = archive.resolve(archive.images().getFirst(), Set.of());
        for (Blob blob : Stream.concat(image.blobs().stream(), Stream.of(image.platforms().getFirst().manifest())).toList()) {
            try (InputStream in = archive.open(blob)) {
                assertEquals(blob, Digests.blobOf(in));
            }
        }
        return image;
    }
}
