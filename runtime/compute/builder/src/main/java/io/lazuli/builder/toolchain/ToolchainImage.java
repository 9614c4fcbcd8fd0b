package io.lazuli.builder.toolchain;

import io.lazuli.api.ApiException;
import io.lazuli.builder.work.BuildFailure;
import io.lazuli.host.container.ImageLaunch;
import io.lazuli.host.packages.RolePackage;
import io.lazuli.image.store.ImageStore;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.packing.ApplicationLayer;
import io.lazuli.packing.Packed;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.ProfileWrapper;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ExtendedImage;
import io.lazuli.packing.image.ImageConfig;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.packing.image.ImageManifest;
import io.lazuli.packing.image.PlatformImage;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.ProgramCommand;
import io.lazuli.spec.conf.ProgramVariables;
import io.lazuli.spec.role.RoleManifest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A toolchain that the sender has pulled, on which it stores built applications. Methods block. */
record ToolchainImage(ImageStore store, ImageStore.Sender sender, String reference, String architecture, String manifestDigest) {

    private static final Logger LOG = LoggerFactory.getLogger(ToolchainImage.class);
    private static final int MAX_BUSY_ANSWERS = 20;
    private static final Backoff RETRIES = Backoff.exponential(100, 10_000);

    /**
     * What only the files of an image tell.
     *
     * @param bash its path
     */
    record Traits(int uid, int gid, Optional<String> bash) {}

    /** Returns a package whose programs run in this image with one more layer, or the given one if it needs no image. */
    Packed extendWith(Packed built, Traits traits, Path scratch)
            throws IOException, PackingException, InvalidPackageException, ImageException, InterruptedException {
        List<RoleManifest> checked = RolePackage.read(built.file(), scratch).roles();
        ApplicationRoles roles = new ApplicationRoles(RolePackage.describe(built.file()).serviceConf(), checked);
        boolean runsOnlyItself = checked.stream().allMatch(role -> ProgramCommand.runsOwnJar(role.options().command()));
        if (built.ofFolder() ? roles.programs().isEmpty() : !runsOnlyItself) {
            return built;
        }
        try (built) {
            ApplicationLayer layer = new ApplicationLayer(built, traits.uid(), traits.gid());
            Path file = scratch.resolve("layer.tar.gz");
            layer.write(file);
            String digest = storeWithRetries(built, traits, file).digest();
            ImageLock.Entry image = new ImageLock.Entry(digest, Map.of(architecture, digest), List.of(), List.of());
            return layer.pack(roles.inImage(reference, image), !roles.hasOnlyPrograms(), scratch);
        }
    }

    private Blob storeWithRetries(Packed built, Traits traits, Path layer)
            throws IOException, ImageException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return store(built, traits, layer);
            } catch (ApiException e) {
                if (e.status() != 503 || attempt == MAX_BUSY_ANSWERS) {
                    throw new BuildFailure("its image could not be stored: " + e.getMessage());
                }
                LOG.debug("A build in {} waits for the store: {}", reference, e.getMessage());
                Thread.sleep(RETRIES.delayMillis(attempt));
            }
        }
    }

    private Blob store(Packed built, Traits traits, Path layer) throws IOException, ImageException {
        byte[] manifestBytes = read(manifestDigest);
        ImageManifest manifest = ImageManifest.parse(manifestBytes);
        byte[] configBytes = read(manifest.config().digest());
        PlatformImage base = manifest.image(configBytes);
        ExtendedImage image = new ExtendedImage(manifestBytes, configBytes, layer, startOf(built, base.config(), traits));
        // The question also keeps the layers until the deploy.
        if (!store.missing(sender, base.layers()).isEmpty()) {
            throw gone();
        }
        try (InputStream bytes = Files.newInputStream(layer)) {
            store.put(sender, image.layer(), bytes);
        }
        store.put(sender, Digests.blobOf(image.config()), new ByteArrayInputStream(image.config()));
        return store.putManifest(sender, image.manifest());
    }

    /** The image's variables, and the defaults of a program on a node. */
    static Map<String, String> variablesOf(ImageConfig image) {
        Map<String, String> variables =
                new HashMap<>(Map.of("PATH", ImageLaunch.DEFAULT_PATH, "LANG", "C.UTF-8", "PYTHONUNBUFFERED", "1"));
        variables.putAll(image.environment());
        return variables;
    }

    private static ExtendedImage.Start startOf(Packed application, ImageConfig base, Traits traits) {
        String top = ApplicationLayer.DIRECTORY;
        Map<String, String> variables = variablesOf(base);
        if (!application.ofFolder()) {
            variables.put(ProgramVariables.PACKAGE, ApplicationLayer.JAR);
            return new ExtendedImage.Start(List.of(), variables, top);
        }
        variables.put(ProgramVariables.PACKAGE_DIR, top);
        variables.put("PATH", String.join(":", top + "/" + ProgramCommand.TOOLS, variables.get("PATH"), top));
        return new ExtendedImage.Start(traits.bash().map(ProfileWrapper::wordsFor).orElse(ProfileWrapper.WORDS), variables, top);
    }

    private byte[] read(String digest) {
        return store.read(sender, digest).orElseThrow(this::gone);
    }

    private BuildFailure gone() {
        return new BuildFailure("the cloud no longer has all of " + reference + "; build again, and raise "
                + "lazuli.images.upload-grace if builds take longer than that");
    }
}
