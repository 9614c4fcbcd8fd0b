package io.lazuli.host.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.ids.TestIdSpaces;
import io.lazuli.packing.image.Digests;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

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
                    .map(digest -> threads.submit(() -> node.acquire(PROJECT, digest))).toList()) {
                run.get().close();
            }
        }
        images.clear();
        try (UnpackedImage image = startNode().acquire(PROJECT, second)) {
            assertEquals(CONFIG, image.config());
        }
        assertEquals(2, fetches.get());
    }

    @Test
    @Timeout(120)
    void anImageIsUnpackedWhileTheLayersOfAnotherProjectHang() throws Exception {
        ImageLayers node = startNode();
        CountDownLatch hanging = new CountDownLatch(LayerQueue.THREADS);
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        beforeFetch = layer -> {
            if (!layer.digest().equals(Digests.of(base))) {
                hanging.countDown();
                resumed.join();
            }
        };
        List<String> slow = Stream.of("a", "b", "c").map(name -> image(new TestTar().file(name, "").bytes(), base)).toList();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<UnpackedImage>> runs = slow.stream().map(one -> threads.submit(() -> node.acquire("slow", one))).toList();
            try {
                hanging.await();
                node.acquire(PROJECT, image(base)).close();
                assertEquals(LayerQueue.THREADS + 1, fetches.get());
            } finally {
                resumed.complete(null);
            }
            for (Future<UnpackedImage> run : runs) {
                run.get().close();
            }
        }
        assertEquals(slow.size() + 1, fetches.get());
    }

    @Test
    void aTrialTellsWhetherLayersUnpackAndLeavesNoFile() throws IOException {
        assertEquals("", LayerTrial.run(data, ids));
        assertEquals("", shell("find host -type f"));
        Files.delete(data.resolve("host/layers/tmp"));
        Files.createFile(data.resolve("host/layers/tmp"));
        assertTrue(LayerTrial.run(data, ids).contains("host/layers/tmp"));
    }

    @Test
    void damagedBytesAreNeverUsed() throws IOException {
        ImageLayers node = startNode();
        String digest = image(base);
        blobs.replaceAll((key, bytes) -> new TestTar().gzip());
        assertTrue(assertThrows(IOException.class, () -> node.acquire(PROJECT, digest)).getMessage().contains("do not match"));
        blobs.replaceAll((key, bytes) -> base);
        shell("sed -i s/app/ape/ host/layers/*.image");
        try (UnpackedImage image = node.acquire(PROJECT, digest)) {
            assertEquals(CONFIG, image.config());
        }
    }

    @Test
    void otherIdsGetTheirOwnCopy() throws IOException {
        int copies = ids.hasSubordinateIds() ? 2 : 1;
        startNode().acquire(PROJECT, image(base)).close();
        ids = TestIdSpaces.withOwnId();
        assertEquals("0", inOverlay("stat -c %u private", base));
        assertEquals(copies, fetches.get());
    }

    @Test
    void layersStayWhileTheyAreOpenRecentOrKept() throws IOException {
        ImageLayers node = startNode();
        String digest = image(base);
        UnpackedImage image = node.acquire(PROJECT, digest);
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
