package io.lazuli.host.image;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.host.WorkDirectories;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.Sha256;
import io.lazuli.kernel.ids.SystemTool;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.PlatformImage;
import io.lazuli.spec.instance.InstanceKey;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of {@link ImageLayers}: a directory for each layer, and a file for each manifest. Each is whole or absent, also after
 * a power cut. Blocks; any thread.
 */
final class LayerFiles {

    private static final Logger LOG = LoggerFactory.getLogger(LayerFiles.class);
    /** Names are short, because those of all layers of an image must fit into one page of mount options. */
    private static final int NAME_BYTES = 16;
    private static final InstanceKey SCRATCH = new InstanceKey("image", "layer", 0);
    private static final int STICKY_BIT = 01000;
    private static final int LAYER_MODE = 0755;

    /** It is loaded with the first image. */
    private static final class Json {
        static final ObjectMapper MAPPER = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
    }

    private final Path root;
    private final Path scratchRoot;
    private final WorkDirectories scratch;

    LayerFiles(Path root) {
        this.root = root;
        this.scratchRoot = root.resolve("tmp");
        this.scratch = new WorkDirectories(scratchRoot);
    }

    /** @param data the node's data directory */
    static LayerFiles below(Path data) {
        return new LayerFiles(data.toAbsolutePath().resolve("host/layers"));
    }

    Path manifestPath(String digest) {
        return root.resolve(hashOf(digest) + ".image");
    }

    /** Other ids give another name, because the files then need other owners. */
    Path layerPath(Blob layer, IdSpace ids) throws IOException {
        return root.resolve(hashOf(layer.digest() + "\n" + ids.users().text() + ids.groups().text()));
    }

    private static String hashOf(String text) {
        byte[] hash = Sha256.bytesOf(text);
        return new BigInteger(1, Arrays.copyOf(hash, NAME_BYTES)).toString(Character.MAX_RADIX);
    }

    /** For an image without layers. */
    Path emptyPath() {
        return root.resolve("empty");
    }

    /** Empty if it is absent or damaged. */
    Optional<PlatformImage> readManifest(String digest) {
        try {
            String[] lines = Files.readString(manifestPath(digest)).split("\n", 2);
            if (lines.length == 2 && lines[0].equals(hashOf(lines[1]))) {
                return Optional.of(Json.MAPPER.readValue(lines[1], PlatformImage.class));
            }
            LOG.warn("The node's copy of the manifest {} is damaged", digest);
        } catch (IOException e) {
            LOG.debug("The node has no copy of the manifest {}: {}", digest, e.toString());
        }
        return Optional.empty();
    }

    void writeManifest(String digest, PlatformImage image) throws IOException {
        String json = Json.MAPPER.writeValueAsString(image);
        Path work = scratch.reserve(SCRATCH);
        try {
            Path fresh = Files.writeString(create(work).resolve("manifest"), hashOf(json) + "\n" + json);
            DurableFiles.moveInto(fresh, manifestPath(digest));
        } finally {
            scratch.release(work);
        }
    }

    /** Fetches, verifies and unpacks it. */
    void writeLayer(Blob layer, ImageSource source, IdSpace ids, LayerBudget budget) throws IOException {
        scratch.sweep();
        Path work = scratch.reserve(SCRATCH);
        try {
            Path blob = create(work).resolve("blob");
            fetch(layer, source, blob, budget);
            Path tree = Files.createDirectory(work.resolve("tree"));
            boolean hidesAll = LayerUnpacker.unpack(blob, tree, ids, budget);
            Files.setAttribute(tree, "unix:mode", LAYER_MODE | (hidesAll ? STICKY_BIT : 0));
            Files.delete(blob);
            SystemTool.run(List.of(SystemTool.require("sync", "coreutils"), "-f", tree.toString()), LayerBudget.TIMEOUT);
            Files.move(tree, layerPath(layer, ids), StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.sync(root);
        } finally {
            scratch.release(work);
        }
    }

    /** Unpacks this archive, and removes it again. */
    void tryLayer(byte[] archive, IdSpace ids, LayerBudget budget) throws IOException {
        Path work = scratch.reserve(SCRATCH);
        try {
            Path blob = Files.write(create(work).resolve("blob"), archive);
            LayerUnpacker.unpack(blob, Files.createDirectory(work.resolve("tree")), ids, budget);
        } finally {
            scratch.release(work);
        }
    }

    /** The sticky bit of its directory says so. An overlay takes the mode of its root from the upper directory. */
    static boolean hidesAllBelow(Path layer) throws IOException {
        return ((int) Files.getAttribute(layer, "unix:mode") & STICKY_BIT) != 0;
    }

    private static void fetch(Blob layer, ImageSource source, Path file, LayerBudget budget) throws IOException {
        budget.expect(layer.sizeBytes());
        MessageDigest sha256 = Sha256.newDigest();
        try (OutputStream out = new DigestOutputStream(Files.newOutputStream(file), sha256)) {
            source.fetch(layer, new FilterOutputStream(out) {
                @Override
                public void write(byte[] bytes, int offset, int count) throws IOException {
                    budget.spend(count);
                    this.out.write(bytes, offset, count);
                }
            });
        }
        if (!layer.digest().equals("sha256:" + HexFormat.of().formatHex(sha256.digest()))) {
            throw new IOException("its bytes do not match its digest; deploy the image again");
        }
    }

    /** Other users of the machine must not reach an image's setuid programs. */
    private Path create(Path work) throws IOException {
        DurableFiles.createPrivateDirectory(root);
        return Files.createDirectories(work);
    }

    private List<Path> list() throws IOException {
        return Files.isDirectory(root)
                ? DurableFiles.list(root).stream().filter(path -> !path.equals(scratchRoot)).toList() : List.of();
    }

    /**
     * Moves files out of use. That is durable before any is deleted, so that no power cut brings half a layer back.
     *
     * @param lock is held while one is judged and moved
     */
    void removeIf(Object lock, Predicate<Path> unused) throws IOException {
        for (Path path : list()) {
            Path waste;
            synchronized (lock) {
                if (!unused.test(path) || !Files.exists(path)) {
                    continue;
                }
                waste = scratch.reserve(SCRATCH);
                Files.createDirectories(scratchRoot);
                Files.move(path, waste, StandardCopyOption.ATOMIC_MOVE);
            }
            DurableFiles.sync(root);
            scratch.release(waste);
        }
        scratch.sweep();
    }
}
