package io.lazuli.builder.docker;

import io.lazuli.builder.work.BuildFailure;
import io.lazuli.builder.work.Workspace;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.dockerfile.BuildahInputs;
import io.lazuli.packing.dockerfile.BuildahScript;
import io.lazuli.packing.dockerfile.SourcePattern;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageLock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the targets of one build through buildah. For the build's thread; blocks. */
final class BuildahSession {

    /**
     * Removes the containers of stopped builds, and the images whose ids begin with no argument. Removing one may take its
     * parents along, so rmi may miss those.
     */
    private static final String PRUNE = """
            buildah rm --all
            unused=
            for id in $(buildah images --all --quiet --no-trunc); do
              id=${id#sha256:}
              for kept; do case $id in "$kept"*) continue 2;; esac; done
              unused="$unused $id"
            done
            [ -z "$unused" ] || buildah rmi --force $unused
            """;
    /** Each step that copies nothing from a stage costs one, which takes the finished steps from the cache. */
    private static final int MAX_ATTEMPTS = 32;
    private static final Logger LOG = LoggerFactory.getLogger(BuildahSession.class);

    private final DockerBuild cloud;
    private final Workspace workspace;
    private final Buildah buildah;
    private final LayerCache cache;
    private final BuildahSandbox sandbox;
    private final LayerCache.Index cached;
    private final LayerCache.Index used = LayerCache.Index.empty();
    private final Map<String, Blob> resultLayers = new HashMap<>();

    BuildahSession(DockerBuild cloud, Workspace workspace) throws IOException {
        this.cloud = cloud;
        this.workspace = workspace;
        buildah = Buildah.find();
        // Files of other ids, or of another version, are of no use.
        cache = new LayerCache(workspace.cache("buildah 1." + buildah.minorVersion() + " " + IdSpace.get().users()));
        cached = cache.takeIndex();
        sandbox = new BuildahSandbox(workspace, buildah, cache);
    }

    Map<String, ImageLock.Entry> build(List<DockerTarget> targets)
            throws IOException, PackingException, ImageException, InterruptedException {
        Map<String, BuildahInputs.LocalImage> images = provideImages(targets);
        List<BuildahScript> scripts = new ArrayList<>();
        for (DockerTarget target : targets) {
            scripts.add(translate(target, images, Set.of()));
        }
        BuildahSandbox.handOver(workspace.source());
        BuildahLog log = new BuildahLog(images, workspace::say);
        Map<String, ImageLock.Entry> results = new LinkedHashMap<>();
        for (int i = 0; i < targets.size(); i++) {
            String tag = "localhost/target-" + i;
            runSteps(targets.get(i), scripts.get(i), images, tag, log);
            results.put(targets.get(i).order().name(), store(scripts.get(i), tag));
        }
        List<String> kept =
                Stream.concat(log.stepImages().stream(), images.values().stream().map(BuildahInputs.LocalImage::id)).toList();
        sandbox.run(new BuildahSandbox.Call(PRUNE, kept, Map.of(), Map.of()), line -> LOG.debug("buildah prunes: {}", line));
        cache.save(new LayerCache.Index(used.images(), resultLayers));
        return results;
    }

    private Map<String, BuildahInputs.LocalImage> provideImages(List<DockerTarget> targets)
            throws IOException, PackingException, ImageException, InterruptedException {
        Set<String> references = new LinkedHashSet<>();
        Set<String> inResults = new HashSet<>();
        for (DockerTarget target : targets) {
            references.addAll(target.file().images());
            target.file().baseImage().ifPresent(inResults::add);
        }
        return new BaseImages(cloud, workspace, sandbox, cached, used).provide(references, inResults);
    }

    private BuildahScript translate(DockerTarget target, Map<String, BuildahInputs.LocalImage> images,
            Set<SourcePattern> unmatched) throws IOException {
        return target.translate(images, workspace.job().secrets().keySet(), buildah, workspace.limits().memoryMib(), unmatched);
    }

    /** Only buildah sees the files of a stage, and it fails at a step whose patterns match none. Then it runs without that. */
    private void runSteps(DockerTarget target, BuildahScript first, Map<String, BuildahInputs.LocalImage> images, String tag,
            BuildahLog log) throws IOException, InterruptedException {
        String name = DockerTarget.nameOf(target.order());
        workspace.say("Building " + name + " with buildah 1." + buildah.minorVersion());
        Set<SourcePattern> unmatched = new HashSet<>();
        Set<String> notes = new HashSet<>();
        BuildahScript script = first;
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            script.notes().stream().filter(notes::add).forEach(workspace::say);
            int exitCode = sandbox.run(target.prepare(script, tag, workspace), log);
            Optional<UnmatchedError> error = log.takeUnmatched();
            if (exitCode == 0) {
                return;
            }
            String failed = script.text();
            if (error.isPresent() && unmatched.addAll(error.get().patterns())) {
                script = translate(target, images, unmatched);
            }
            if (script.text().equals(failed)) {
                error.map(UnmatchedError::line).ifPresent(log::show);
                throw new BuildFailure(
                        "a step of " + name + " has failed with exit code " + exitCode + "; the log has its reason");
            }
        }
        throw new BuildFailure(name + " has " + MAX_ATTEMPTS + " or more steps whose patterns match nothing; remove some");
    }

    private ImageLock.Entry store(BuildahScript script, String tag) throws IOException, ImageException, InterruptedException {
        Map<String, Blob> known = new HashMap<>(cached.layers());
        known.putAll(resultLayers);
        known.putAll(used.layers());
        ImageExport.Stored stored =
                new ImageExport(cloud.store(), cloud.sender(), workspace, sandbox).export(tag, script.volumes(), known);
        resultLayers.putAll(stored.layers());
        ImageLock.Entry image = stored.entry();
        // A Dockerfile cannot take back the ports of its base, so its own tell where the application listens.
        List<Integer> own = script.ports().stream().filter(image.exposedPorts()::contains).toList();
        return own.isEmpty() ? image : new ImageLock.Entry(image.digest(), image.manifests(), image.volumes(), own);
    }
}
