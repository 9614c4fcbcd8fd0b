package io.lazuli.systemtest.images;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.Caller;
import io.lazuli.api.backup.Content;
import io.lazuli.api.image.ImageApi;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.backup.ImageContents;
import io.lazuli.host.image.ImageSource;
import io.lazuli.image.store.ImageStore;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.SystemBlobs;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestTar;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The life of an image's blobs in a cloud. Each test goes on from the one before. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Area.CONTAINERS)
class ImageStoreTest {

    private static final String NODE = "node-1";
    /** More than one part of a backup. */
    private static final int BASE_BYTES = 4_500_000;
    private static final TestTar BASE = noise();
    private static final TestImage FIRST = onBase("first");
    private static final TestImage SECOND = onBase("second");
    private static final TestImage OTHER = onBase("other");
    private static final String BASE_DIGEST = TestImage.digestOf(FIRST.layers().getFirst());

    @TempDir
    private static Path scratch;
    private static TestCloud cloud;
    private static volatile ServiceContext node;
    private static ImageSender red;
    private static ImageSender blue;

    private static final class Probe implements Service {

        @Override
        public Descriptor describe() {
            return Descriptor.named("probe");
        }

        @Override
        public void start(ServiceContext context) {
            node = context;
        }
    }

    @BeforeAll
    static void start() {
        cloud = TestCloud.startWith(() -> List.of(new Probe()), 1, "lazuli.images.unused-grace = 3s");
        cloud.command("project", "create", "red", "--no-sandbox");
        cloud.command("project", "create", "blue", "--no-sandbox");
        red = operator("red", "project/red", "shop");
        blue = operator("blue", "project/blue", "blog");
    }

    @AfterAll
    static void stop() {
        cloud.close();
    }

    @Test
    @Order(1)
    void onlyVerifiedBytesAreStored() throws IOException {
        assertRefused("another digest", () -> red.put(BASE_DIGEST, new byte[FIRST.layers().getFirst().length]));
        assertEquals(Set.of(), stored());

        red.send(FIRST);
        red.deploy(FIRST);

        assertReadable(FIRST);
        assertEquals(List.of(TestImage.ARCHITECTURE), red.client().call(ImageApi.SUPPORT).architectures());
    }

    @Test
    @Order(2)
    void aDigestGivesNobodyAnothersImage() throws IOException {
        assertEquals(List.copyOf(FIRST.blobs().keySet()), blue.missing(FIRST));
        assertEquals(new ImageApi.Images(List.of(), 0), blue.client().call(ImageApi.LIST));
        assertRefused("is not stored", () -> blue.deploy(FIRST, null, null));
        assertRefused("another digest", () -> blue.put(BASE_DIGEST, new byte[FIRST.layers().getFirst().length]));

        blue.put(OTHER.config());
        blue.put(OTHER.layers().getLast());
        assertRefused("no blob " + BASE_DIGEST, () -> blue.putManifest(OTHER));
        blue.put(OTHER.manifest());
        assertRefused("is not stored", () -> blue.deploy(OTHER));

        assertEquals(List.of(BASE_DIGEST), blue.send(OTHER));
        blue.deploy(OTHER);
        assertRefused("is not stored", () -> blue.deploy(FIRST));
        assertRefused("is not stored", () -> blue.deploy(FIRST, true, null));
    }

    @Test
    @Order(3)
    void anUpdateAndItsBackupSendOnlyNewLayers() throws IOException {
        assertEquals(1, backUp() / BASE_BYTES);
        ImageSender colleague = operator("colleague", "deployment/shop", "shop");

        assertFalse(colleague.send(SECOND).contains(BASE_DIGEST));
        colleague.deploy(SECOND);

        assertTrue(backUp() < BASE_BYTES / 10);
        cloud.command("backup", "verify", backups());
        ImageApi.Images listed = red.client().call(ImageApi.LIST);
        assertEquals(1, listed.sizeBytes() / BASE_BYTES);
        assertEquals(
                List.of(new ImageApi.Use("shop", "red", List.of(2), true), new ImageApi.Use("shop", "red", List.of(1), false)),
                listed.images().stream().flatMap(image -> image.uses().stream()).toList());
        Await.until("it is billed", () -> cloud.command("usage", "--project", "red", "--csv").text().contains("image"));
        Await.until("it is audited", () -> cloud.command("audit", "--json").text().contains("image-manifests"));
    }

    @Test
    @Order(4)
    void blobsStayWhileAVersionOrAnUploadNeedsThem() throws IOException {
        TestImage staged = onBase("staged");
        TestImage waiting = onBase("waiting");
        // As after a pull by the cloud's owner, the receipts are in a project that the deploy does not name.
        for (byte[] bytes : staged.blobs().values()) {
            node.require(ImageStore.class)
                    .put(new ImageStore.Sender(Caller.ADMIN, "red"), Digests.blobOf(bytes), new ByteArrayInputStream(bytes));
        }
        new ImageSender(cloud.admin(), "shop", scratch).deploy(staged, true, null);
        red.send(waiting);

        cloud.command("rm", "blog", "--purge", "--yes");
        awaitStored(FIRST, SECOND, staged, waiting);

        cloud.command("rm", "shop", "--purge", "--yes");
        awaitStored(waiting);

        cloud.advance(Duration.ofHours(7));
        awaitStored();
    }

    @Test
    @Order(5)
    void aRestoreBringsTheImagesOfItsVersionsAndNoOthers() throws IOException {
        cloud.command("restore", backups(), "--deployment", "shop");
        cloud.command("restore", backups(), "--deployment", "shop", "--replace");

        awaitStored(FIRST, SECOND);
        assertEquals(2, red.client().call(ImageApi.LIST).images().size());
        assertReadable(FIRST);
        assertReadable(SECOND);
    }

    @Test
    @Order(6)
    void aLostManifestIsReportedAndCostsABackupOnlyItsVersion() {
        blobs().delete("images", FIRST.digest(), BlobConditions.NONE);
        cloud.awaitStatus("a node warns", status -> status.toString().contains("of deployment 'shop' is damaged"));

        backUp();
        cloud.command("restore", backups(), "--deployment", "shop", "--replace");

        awaitStored(SECOND);
        cloud.awaitStatus("the warning ends", status -> !status.toString().contains("is damaged"));
    }

    @Test
    @Order(7)
    void theNextUploadRepairsALayerWhoseBytesAreLost() throws IOException {
        cloud.stop(NODE);
        DurableFiles.deleteTree(cloud.data().resolve(NODE).resolve("chunks"));
        cloud.start(NODE);

        Await.until("the layer counts as absent", () -> red.missing(SECOND).equals(List.of(BASE_DIGEST)));
        assertRefused("deploy its image again", () -> node.require(ImageContents.class)
                .read(new Content(ImageContents.ID_PREFIX + Digests.hex(BASE_DIGEST), BASE_BYTES), BASE_BYTES / 2));
        assertThrows(IOException.class, () -> assertReadable(SECOND));
        assertTrue(red.client().call(ImageApi.LIST).images().getFirst().damaged());

        red.send(SECOND);

        assertReadable(SECOND);
        assertFalse(red.client().call(ImageApi.LIST).images().getFirst().damaged());
    }

    @Test
    @Order(8)
    void aRunKeepsAnImageThatHasLeftTheHistory() throws IOException {
        FabricService fabric = node.require(FabricService.class);
        blue.send(OTHER);
        blue.deploy(OTHER);
        // So the run waits for a node.
        Blocking.await(fabric.setDrained(new NodeId(NODE), true));
        int run = Blocking.await(fabric.jobs().start("blog", "web", "once", List.of("/app"))).number();
        blue.send(SECOND);
        Supplier<List<ImageApi.Use>> uses = () -> blue.client().call(ImageApi.LIST).images().stream()
                .filter(image -> image.digest().equals(OTHER.digest())).flatMap(image -> image.uses().stream()).toList();
        while (uses.get().stream().anyMatch(use -> use.versions().contains(1))) {
            blue.deploy(SECOND);
        }
        assertEquals(List.of(new ImageApi.Use("blog", "blue", List.of(), false)), uses.get());

        Blocking.await(fabric.jobs().stop("blog", "web", run));
        awaitStored(SECOND);
    }

    private static TestTar noise() {
        byte[] bytes = new byte[BASE_BYTES];
        new Random(BASE_BYTES).nextBytes(bytes);
        return new TestTar().file("noise", 0644, bytes);
    }

    private static TestImage onBase(String text) {
        return new TestImage().layer(BASE).layer(new TestTar().file("text", text)).command("/app");
    }

    private static ImageSender operator(String name, String scope, String deployment) {
        String token = cloud.command("token", "create", name, "--role", "operator", "--scope", scope).text().strip();
        return new ImageSender(cloud.admin().withToken(token), deployment, scratch);
    }

    private static String backups() {
        return scratch.resolve("backups").toString();
    }

    /** Returns the bytes that it has read from the cloud. */
    private static long backUp() {
        return cloud.command("backup", backups(), "--json").json().findPath("readBytes").asLong();
    }

    private static SystemBlobs<RuntimeException> blobs() {
        return new SystemBlobs<>(node.require(Partitions.Services.class).blobs(), Blocking::await);
    }

    private static Set<String> stored() {
        return Set.copyOf(blobs().list("images", "sha256:", null, null, BlobState::name));
    }

    private static void awaitStored(TestImage... images) {
        Set<String> expected = Stream.of(images).flatMap(image -> image.blobs().keySet().stream()).collect(Collectors.toSet());
        Await.until("the other blobs are collected", () -> expected.containsAll(stored()));
        assertEquals(expected, stored());
    }

    private static void assertReadable(TestImage image) throws IOException {
        ImageSource source = node.require(ImageSource.class);
        for (Blob layer : source.resolve(image.digest()).layers()) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            source.fetch(layer, bytes);
            assertArrayEquals(image.blobs().get(layer.digest()), bytes.toByteArray());
        }
    }

    private static void assertRefused(String reason, Executable request) {
        String message = assertThrows(RuntimeException.class, request).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
