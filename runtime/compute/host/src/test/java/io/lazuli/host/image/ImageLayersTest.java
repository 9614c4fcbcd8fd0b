package io.lazuli.host.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.ids.TestIdSpaces;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@Needs({Prerequisite.BUBBLEWRAP, Prerequisite.USER_NAMESPACES})
class ImageLayersTest extends LayerFixture {

    private final byte[] base = new TestTar().owner(5, 5).directory("private", 0700).file("private/a", "a").gzip();

    @Test
    void aLayerIsFetchedOnceAndServesAfterARestartWithoutTheStore() throws Exception {
        ImageLayers node = startNode();
        String first = image(base);
        String second = image(base, new TestTar().file("b", "b").bytes());
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<UnpackedImage> run : Stream.of(first, second, first, second)
                    .map(digest -> threads.submit(() -> node.acquire(digest))).toList()) {
                run.get().close();
            }
        }
        images.clear();
        try (UnpackedImage image = startNode().acquire(second)) {
            assertEquals(CONFIG, image.config());
        }
        assertEquals(2, fetches.get());
    }

    @Test
    void damagedBytesAreNeverUsed() throws IOException {
        ImageLayers node = startNode();
        String digest = image(base);
        blobs.replaceAll((key, bytes) -> new TestTar().gzip());
        assertTrue(assertThrows(IOException.class, () -> node.acquire(digest)).getMessage().contains("do not match"));
        blobs.replaceAll((key, bytes) -> base);
        shell("sed -i s/app/ape/ host/layers/*.image");
        try (UnpackedImage image = node.acquire(digest)) {
            assertEquals(CONFIG, image.config());
        }
    }

    @Test
    void otherIdsGetTheirOwnCopy() throws IOException {
        int copies = ids.hasSubordinateIds() ? 2 : 1;
        startNode().acquire(image(base)).close();
        ids = TestIdSpaces.withOwnId();
        assertEquals("0", inOverlay("stat -c %u private", base));
        assertEquals(copies, fetches.get());
    }

    @Test
    void layersStayWhileTheyAreOpenRecentOrKept() throws IOException {
        ImageLayers node = startNode();
        String digest = image(base);
        UnpackedImage image = node.acquire(digest);
        startNode().sweep(Set.of());
        node.sweep(Set.of());
        image.close();
        node.sweep(Set.of());
        node.sweep(Set.of(digest));
        assertTrue(Files.exists(image.layers().getFirst()));

        Files.createDirectories(data.resolve("host/layers/tmp/of-a-crash/tree"));
        freeBytes = RESERVE_BYTES;
        node.sweep(Set.of(digest));
        assertEquals("host/layers/tmp", shell("find host/layers -mindepth 1"));
    }
}
