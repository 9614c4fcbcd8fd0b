package io.lazuli.host.image;

import io.lazuli.host.WorkDirectories;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.host.sandbox.AppArmor;
import io.lazuli.kernel.Clock;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.ImageConfig;
import io.lazuli.packing.image.PlatformImage;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The unpacked layers of one node, which all its images share. Methods block. Any thread. */
public final class ImageLayers {

    private static final Logger LOG = LoggerFactory.getLogger(ImageLayers.class);
    private static final long MAX_WAIT_MINUTES = 60;
    /** Of the whole JVM, as the holds are: an agent that has ended may still sweep while its successor starts runs. */
    private static final Object HOLDING = new Object();

    private final LayerFiles files;
    private final ImageSource source;
    private final LayerDisk disk;
    private final Supplier<IdSpace> ids;
    private final LayerScheduler scheduler = new LayerScheduler();
    private final Set<Path> usedSinceSweep = ConcurrentHashMap.newKeySet();

    /** It does not block. @param data the node's data directory */
    public ImageLayers(Path data, ImageSource source, LayerDisk disk) {
        this(data, source, disk, IdSpace::get);
    }

    ImageLayers(Path data, ImageSource source, LayerDisk disk, Supplier<IdSpace> ids) {
        this.files = LayerFiles.below(data);
        this.source = source;
        this.disk = disk;
        this.ids = ids;
    }

    /**
     * Asks the source only for what the node lacks. All layers have one parent directory. An interrupt ends the wait.
     *
     * @param project in whose turns the missing layers are unpacked
     */
    public UnpackedImage acquire(String project, String manifestDigest) throws IOException {
        Holds holds = new Holds();
        try {
            holds.add(files.manifestPath(manifestDigest));
            PlatformImage image = manifest(manifestDigest);
            List<Path> paths = layerPaths(image);
            paths.forEach(holds::add);
            for (Blob layer : image.layers()) {
                awaitUnpacked(project, layer);
            }
            if (image.layers().isEmpty()) {
                Files.createDirectories(files.emptyPath());
            }
            return new HeldImage(image.config(), visible(paths), holds);
        } catch (IOException | RuntimeException e) {
            holds.release();
            throw e;
        }
    }

    private PlatformImage manifest(String digest) throws IOException {
        Optional<PlatformImage> known = files.readManifest(digest);
        if (known.isPresent()) {
            return known.get();
        }
        PlatformImage image = source.resolve(digest);
        files.writeManifest(digest, image);
        // The first read in a JVM is slow, so the start that has to wait anyway does it.
        return files.readManifest(digest).orElse(image);
    }

    private List<Path> layerPaths(PlatformImage image) throws IOException {
        List<Path> paths = new ArrayList<>();
        for (Blob layer : image.layers()) {
            paths.add(files.layerPath(layer, ids.get()));
        }
        return paths.isEmpty() ? List.of(files.emptyPath()) : paths;
    }

    /** Of a layer that occurs twice only the upper one matters. */
    private static List<Path> visible(List<Path> layers) throws IOException {
        List<Path> visible = new ArrayList<>();
        for (Path layer : layers) {
            if (LayerFiles.hidesAllBelow(layer)) {
                visible.clear();
            }
            visible.remove(layer);
            visible.add(layer);
        }
        return List.copyOf(visible);
    }

    private void awaitUnpacked(String project, Blob layer) throws IOException {
        Path path = files.layerPath(layer, ids.get());
        try {
            if (!Files.isDirectory(path)) {
                scheduler.submit(project, path, () -> unpack(layer, path))
                        .orElseThrow(() -> new IOException("the node is busy with the layers of project '" + project + "'"))
                        .get(MAX_WAIT_MINUTES, TimeUnit.MINUTES);
            }
        } catch (ExecutionException e) {
            String reason = AppArmor.explain(Optional.ofNullable(e.getCause().getMessage()).orElse(e.getCause().toString()));
            throw new IOException("the layer " + layer.digest() + " cannot be unpacked: " + reason.replaceAll("\\p{C}", "?"), e);
        } catch (TimeoutException e) {
            throw new IOException("the node is busy with the layers of images", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the wait for the layer " + layer.digest() + " was interrupted");
        }
    }

    private Path unpack(Blob layer, Path path) throws IOException {
        try {
            if (!Files.isDirectory(path)) {
                files.writeLayer(layer, source, ids.get(), new LayerBudget(disk, Clock.system()));
                usedSinceSweep.add(path);
            }
            return path;
        } catch (IOException e) {
            LOG.warn("Cannot unpack the layer {}", layer.digest(), e);
            throw e;
        }
    }

    /**
     * Removes what was not used since the last sweep, and what a crash has left.
     *
     * @param kept the digests of manifests whose images stay unless the disk is nearly full
     */
    public void sweep(Set<String> kept) {
        try {
            Set<Path> spared = new HashSet<>(usedSinceSweep);
            usedSinceSweep.removeAll(spared);
            for (String digest : kept.isEmpty() || disk.spareBytes() < 0 ? Set.<String>of() : kept) {
                Optional<PlatformImage> image = files.readManifest(digest);
                spared.add(files.manifestPath(digest));
                spared.addAll(image.isPresent() ? layerPaths(image.get()) : List.of());
            }
            files.removeIf(HOLDING,
                    path -> !WorkDirectories.isHeld(path) && !spared.contains(path) && !usedSinceSweep.contains(path));
        } catch (IOException e) {
            LOG.warn("Cannot remove the layers of images that are not used any more", e);
        }
    }

    private final class Holds {

        private final Queue<Path> paths = new ConcurrentLinkedQueue<>();

        void add(Path path) {
            synchronized (HOLDING) {
                WorkDirectories.hold(path);
            }
            paths.add(path);
        }

        void release() {
            for (Path path = paths.poll(); path != null; path = paths.poll()) {
                usedSinceSweep.add(path);
                WorkDirectories.letGo(path);
            }
        }
    }

    private record HeldImage(ImageConfig config, List<Path> layers, Holds holds) implements UnpackedImage {

        @Override
        public void close() {
            holds.release();
        }
    }
}
