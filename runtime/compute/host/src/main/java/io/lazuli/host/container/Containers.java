package io.lazuli.host.container;

import io.lazuli.host.StartFailure;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.host.image.ImageLayers;
import io.lazuli.host.image.UnpackedImage;
import io.lazuli.kernel.ids.SystemTool;
import io.lazuli.spec.agent.ImageSupport;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.web.WebCatalog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/** Knows whether a node can run images, and keeps their layers. It starts no process until it is asked to. Any thread. */
public final class Containers {

    /** A fetch may take minutes, so it stays out of shared pools. There is at most one for each project and image. */
    private static final Executor FETCHER = task -> Thread.ofPlatform().daemon().name("image-fetch").start(task);

    private final Optional<ImageLayers> layers;
    private final Executor blocking;
    private final Runnable onChange;
    private final Map<Fetch, CompletableFuture<Void>> fetches = new ConcurrentHashMap<>();
    /** By the digest of their package. */
    private final Map<String, Set<String>> usedManifests = new ConcurrentHashMap<>();
    private volatile ImageSupport support = ImageSupport.UNTRIED;
    private volatile boolean checked;

    /** Projects do not share one, or one would wait in the other's queue of layers. */
    private record Fetch(String project, String manifest) {}

    /** @param onChange is run when {@link #support} has changed */
    public Containers(Optional<ImageLayers> layers, Executor blocking, Runnable onChange) {
        this.layers = layers;
        this.blocking = blocking;
        this.onChange = onChange;
    }

    /** For a node that can run images. */
    public ImageLayers layers() {
        return layers.orElseThrow();
    }

    /** As of the last {@link #check}. */
    public ImageSupport support() {
        return support;
    }

    /** Checks once images may move here, so that placement knows a problem beforehand. */
    public void learn(WebCatalog catalog) {
        if (!checked && (!catalog.drainedNodes().isEmpty()
                || catalog.roles().stream().anyMatch(role -> !role.exposure().project().isEmpty()))) {
            check();
        }
    }

    public CompletionStage<ImageSupport> check() {
        checked = true;
        return CompletableFuture.supplyAsync(() -> {
            String problem = findProblem();
            ImageSupport found =
                    new ImageSupport(support.architecture(), problem, problem.isEmpty() ? IdSpace.get().problem() : "");
            if (!found.equals(support)) {
                support = found;
                onChange.run();
            }
            return found;
        }, blocking);
    }

    private String findProblem() {
        if (!System.getProperty("os.name").equals("Linux")) {
            return "images need Linux";
        }
        if (layers.isEmpty()) {
            return "it has no store of images";
        }
        try {
            SystemTool.require("runc", "runc");
            SystemTool.require("setpriv", "util-linux");
            SystemTool.require("mount", "mount");
            SystemTool.require("bwrap", "bubblewrap");
            SystemTool.require("tar", "tar");
            return IdSpace.get().exists() ? "" : IdSpace.get().problem();
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    /** Completes when the image's layers are on this node. It fails with a {@link StartFailure}. */
    public CompletionStage<Void> fetch(String project, ImageOptions image) {
        return check().thenCompose(found -> {
            if (!found.problem().isEmpty()) {
                throw new StartFailure(StartFailure.Kind.NO_SANDBOX, "the node cannot run images: " + found.problem());
            }
            return fetches.computeIfAbsent(
                    new Fetch(project, manifestOf(image)), fetch -> CompletableFuture.runAsync(() -> unpack(fetch), FETCHER));
        });
    }

    private void unpack(Fetch fetch) {
        try {
            layers.orElseThrow().acquire(fetch.project(), fetch.manifest()).close();
        } catch (IOException e) {
            throw StartFailure.of("the node cannot get the image", e);
        } finally {
            fetches.remove(fetch);
        }
    }

    /** It blocks, but not for long after {@link #fetch}. */
    public UnpackedImage open(String project, ImageOptions image) throws IOException {
        return layers.orElseThrow().acquire(project, manifestOf(image));
    }

    private String manifestOf(ImageOptions image) {
        return findManifest(image).orElseThrow(() -> new StartFailure(StartFailure.Kind.LASTING,
                "the image is stored for " + String.join(" and ", new TreeSet<>(image.manifests().keySet()))
                        + ", but the node's processor is " + support.architecture() + "; deploy an image for it"));
    }

    private Optional<String> findManifest(ImageOptions image) {
        return Optional.ofNullable(image.manifests().get(support.architecture()));
    }

    /** Notes which images belong to the packages of these instances. */
    public void use(List<InstanceSpec> instances) {
        instances.forEach(spec -> findManifest(spec.options().image()).ifPresent(manifest ->
                usedManifests.computeIfAbsent(spec.packageDigest(), any -> ConcurrentHashMap.newKeySet()).add(manifest)));
    }

    /** Removes unused layers, except those of the images that this node has run for these packages. */
    public void sweep(Set<String> keptPackages) {
        usedManifests.keySet().retainAll(keptPackages);
        Set<String> kept = usedManifests.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        layers.ifPresent(present -> blocking.execute(() -> present.sweep(kept)));
    }
}
