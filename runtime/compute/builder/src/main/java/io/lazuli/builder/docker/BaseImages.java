package io.lazuli.builder.docker;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.image.PullApi;
import io.lazuli.builder.work.BuildFailure;
import io.lazuli.builder.work.Workspace;
import io.lazuli.host.ids.OwnedFiles;
import io.lazuli.packing.dockerfile.BuildahInputs;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ImageConfig;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageJson;
import io.lazuli.packing.image.ImageManifest;
import io.lazuli.spec.agent.ImageSupport;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Pulls the images that the Dockerfiles of one build name, and loads them into buildah. For the build's thread; blocks. */
final class BaseImages {

    /** The image gets its directory's name, and so outlasts those that are built on it. Mounting it finds a damaged cache. */
    private static final String LOAD = """
            trial=$(buildah from --quiet "dir:$1")
            buildah mount "$trial" >/dev/null
            buildah rm "$trial" >/dev/null
            """;
    private static final int MAX_PROGRESS_LINES = 5;
    /** Of all images of a build, which are in the heap together. */
    private static final int MAX_CONFIG_CHARS = 1 << 20;

    private final DockerBuild cloud;
    private final Workspace workspace;
    private final BuildahSandbox sandbox;
    private final LayerCache.Index cached;
    private final LayerCache.Index used;
    private long reportedBytes;

    /** @param used gets the images, and the layers of those that are pulled */
    BaseImages(DockerBuild cloud, Workspace workspace, BuildahSandbox sandbox, LayerCache.Index cached, LayerCache.Index used) {
        this.cloud = cloud;
        this.workspace = workspace;
        this.sandbox = sandbox;
        this.cached = cached;
        this.used = used;
    }

    /** @param inResults those of the references whose layers the cloud must have too */
    Map<String, BuildahInputs.LocalImage> provide(Set<String> references, Set<String> inResults)
            throws IOException, ImageException, InterruptedException {
        String secret = cloud.registrySecret();
        if (!secret.isEmpty() && !secret.endsWith(PullApi.FOR_SEVERAL_REGISTRIES)
                && references.stream().map(one -> one.split("/", 2)[0]).distinct().count() > 1) {
            secret += PullApi.FOR_SEVERAL_REGISTRIES;
        }
        Map<String, BuildahInputs.LocalImage> images = new HashMap<>();
        long configChars = 0;
        for (String reference : references) {
            Optional<String> known = inResults.contains(reference) || cached.images().isEmpty() ? Optional.empty()
                    : Optional.of(manifestOf(reference, cloud.pulls().resolve(cloud.sender(), reference, secret)))
                            .filter(cached.images()::containsKey);
            known.ifPresent(manifest -> used.images().put(manifest, cached.images().get(manifest)));
            images.put(reference, known.isPresent() ? cached.images().get(known.get()) : pull(reference, secret));
            configChars += images.get(reference).config().toString().length();
            if (configChars > MAX_CONFIG_CHARS) {
                throw new BuildFailure("the variables and commands of its base images have more than "
                        + (MAX_CONFIG_CHARS >> 20) + " MiB; use fewer images, or another than " + reference);
            }
        }
        return images;
    }

    private BuildahInputs.LocalImage pull(String reference, String secret)
            throws IOException, ImageException, InterruptedException {
        workspace.say("Pulling " + reference);
        reportedBytes = 0;
        String digest = manifestOf(reference, cloud.pulls().pull(cloud.sender(), reference, secret, this::report));
        ImageManifest manifest = ImageManifest.parse(read(digest));
        byte[] original = read(manifest.config().digest());
        ImageConfig process = manifest.image(original).config();
        JsonNode json = ImageJson.parse(original, "the configuration of " + reference);
        Iterator<Blob> layers = manifest.layers().iterator();
        ImageDocuments.diffIds(json).forEach(id -> used.layers().put(id, layers.next()));
        byte[] config = ImageDocuments.config(json, Set.of());
        BuildahInputs.LocalImage image = new BuildahInputs.LocalImage(Digests.hex(Digests.of(config)), process);
        if (used.images().put(digest, image) == null && !image.equals(cached.images().get(digest))) {
            load(reference, image.id(), config, manifest.layers());
        }
        return image;
    }

    private void report(PullApi.Progress progress) {
        if (progress.fetchedBytes() - reportedBytes > progress.missingBytes() / MAX_PROGRESS_LINES) {
            reportedBytes = progress.fetchedBytes();
            workspace.say("  " + (progress.fetchedBytes() >> 20) + " of "
                    + Math.ceilDiv(progress.missingBytes(), 1 << 20) + " MiB");
        }
    }

    private static String manifestOf(String reference, PullApi.Progress pulled) {
        String architecture = ImageSupport.UNTRIED.architecture();
        return Optional.ofNullable(pulled.manifests().get(architecture)).orElseThrow(() -> new BuildFailure(
                reference + " lacks linux/" + architecture + ", for which the node builds; use an image that has it"));
    }

    private byte[] read(String digest) {
        return cloud.store().read(cloud.sender(), digest)
                .orElseThrow(() -> new BuildFailure("the cloud has lost the blob " + digest + "; build again"));
    }

    /** buildah verifies the digests. */
    private void load(String reference, String id, byte[] config, List<Blob> layers) throws IOException, InterruptedException {
        workspace.say("Unpacking " + reference);
        Path directory = workspace.newDirectory("base");
        Files.write(directory.resolve("manifest.json"), ImageDocuments.manifest(config, layers));
        Files.write(directory.resolve(id), config);
        for (Blob layer : Set.copyOf(layers)) {
            workspace.checkActive();
            try (OutputStream file = Files.newOutputStream(directory.resolve(Digests.hex(layer.digest())))) {
                cloud.source().fetch(layer, file);
            }
        }
        String inside = "/base-" + id;
        sandbox.require("unpack " + reference,
                new BuildahSandbox.Call(LOAD, List.of(inside), Map.of(), Map.of(inside, BuildahSandbox.handOver(directory))));
        OwnedFiles.remove(directory);
    }
}
