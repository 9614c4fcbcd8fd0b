package io.lazuli.host.image;

import io.lazuli.host.WorkDirectories;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.kernel.ids.SystemTool;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ImageConfig;
import io.lazuli.packing.image.PlatformImage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A node's data directory, and a cloud's images in memory. */
abstract class LayerFixture implements ImageSource {

    static final String PROJECT = "shop";
    static final long RESERVE_BYTES = 1 << 20;
    static final ImageConfig CONFIG = new ImageConfig(List.of("/app"), List.of(), Map.of("A", "é\n"), "/", "7", "", List.of(80),
            List.of(), ImageConfig.HealthCheck.NONE);

    final Map<String, byte[]> blobs = new ConcurrentHashMap<>();
    final Map<String, PlatformImage> images = new ConcurrentHashMap<>();
    final AtomicInteger fetches = new AtomicInteger();
    volatile long freeBytes = 1L << 30;
    volatile Consumer<Blob> beforeFetch = layer -> { };
    IdSpace ids = IdSpace.get();
    @TempDir
    Path data;

    @AfterEach
    void removeLayers() throws IOException {
        WorkDirectories.remove(data);
    }

    @Override
    public PlatformImage resolve(String manifestDigest) {
        return images.get(manifestDigest);
    }

    @Override
    public void fetch(Blob layer, OutputStream target) throws IOException {
        fetches.incrementAndGet();
        beforeFetch.accept(layer);
        target.write(blobs.get(layer.digest()));
    }

    ImageLayers startNode() {
        return new ImageLayers(data, this, new LayerDisk(() -> freeBytes, RESERVE_BYTES), () -> ids);
    }

    String image(byte[]... layers) {
        String digest = Digests.of(new byte[images.size()]);
        Stream.of(layers).forEach(layer -> blobs.put(Digests.of(layer), layer));
        images.put(digest, new PlatformImage("amd64", CONFIG,
                Stream.of(layers).map(layer -> new Blob(Digests.of(layer), layer.length)).toList()));
        return digest;
    }

    /** What a script prints in an overlay of these layers. */
    String inOverlay(String script, byte[]... layers) throws IOException {
        try (UnpackedImage image = startNode().acquire(PROJECT, image(layers))) {
            String lower = image.layers().reversed().stream().map(Path::toString).collect(Collectors.joining(":"));
            return shell("mkdir -p root; mount -t overlay -o userxattr,lowerdir=" + lower + ":root o root; cd root; " + script);
        }
    }

    String shell(String script) throws IOException {
        return SystemTool.run(Stream.concat(ids.enter().stream(),
                Stream.of("unshare", "--mount", "sh", "-ec", "cd \"$0\"; " + script, data.toString())).toList(),
                Duration.ofMinutes(1)).strip();
    }
}
