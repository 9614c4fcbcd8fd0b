package io.lazuli.builder.docker;

import static org.junit.jupiter.api.Assertions.fail;

import io.lazuli.api.Caller;
import io.lazuli.api.build.BuildApi;
import io.lazuli.builder.work.BuildJob;
import io.lazuli.builder.work.BuildNode;
import io.lazuli.builder.work.BuildOutcome;
import io.lazuli.builder.work.MirrorAccess;
import io.lazuli.image.store.ImageStore;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Compression;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestTar;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

/** Builds Dockerfiles with the machine's buildah, in a network without a link. A test changes the fields between builds. */
final class DockerNode {

    final MemoryImages images = new MemoryImages();
    final Map<String, String> files = new HashMap<>();
    final Map<String, String> settings = new HashMap<>();
    final Map<String, String> secrets = new HashMap<>();
    /** A line of the log. */
    Optional<String> stopAt = Optional.empty();
    String commit = "";
    MirrorAccess mirrors = MirrorAccess.NONE;
    List<BuildApi.Dockerfile> targets = List.of(new BuildApi.Dockerfile("web", ".", "Dockerfile", "", Map.of()));

    private final BuildNode node;

    DockerNode(Path directory, String configuration) throws IOException {
        node = new BuildNode(directory, configuration, Optional.of(images));
        images.registry.put("busybox", TestImage.busybox("sh", "cat").layer(new TestTar().directory("etc", 0755)
                .file("etc/passwd", "root:x:0:0::/root:/bin/sh\napp:x:101:102::/home/app:/bin/sh\n")
                .file("etc/group", "root:x:0:\napp:x:102:\n")));
    }

    BuildOutcome<Map<String, ImageLock.Entry>> run(String dockerfile) throws Exception {
        Stream.of(images.pulled, images.fetched, images.sent).forEach(List::clear);
        files.put("Dockerfile", dockerfile);
        DockerBuild build = new DockerBuild(images, images, images, new ImageStore.Sender(Caller.ADMIN, "default"), "login");
        CompletableFuture<Void> stop = new CompletableFuture<>();
        node.log.clear();
        return node.executor.run(new BuildJob(Tenancy.DEFAULT, 1, "shop", 0, 1, settings, secrets, mirrors, false, commit),
                node.source(files), line -> {
                    node.log.add(line);
                    stopAt.filter(line::equals).ifPresent(found -> stop.complete(null));
                }, stop, workspace -> build.run(workspace, targets));
    }

    Map<String, ImageLock.Entry> buildAll(String dockerfile) throws Exception {
        BuildOutcome<Map<String, ImageLock.Entry>> outcome = run(dockerfile);
        return outcome instanceof BuildOutcome.Succeeded<Map<String, ImageLock.Entry>> succeeded ? succeeded.result()
                : fail(outcome + "\n" + log());
    }

    ImageLock.Entry build(String dockerfile) throws Exception {
        return buildAll(dockerfile).get("web");
    }

    ActorTestKit startSampler() {
        return node.startSampler();
    }

    String log() {
        return String.join("\n", node.log);
    }

    /** The small files of an image, each as {@code UID:GID TEXT}. */
    Map<String, String> filesOf(ImageLock.Entry image) throws IOException {
        return describe(image, (entry, text) -> text);
    }

    /** The same as {@code UID:GID MODE}. */
    Map<String, String> modesOf(ImageLock.Entry image) throws IOException {
        return describe(image, (entry, text) -> Integer.toOctalString(entry.getMode() & 07777));
    }

    private Map<String, String> describe(ImageLock.Entry image, BiFunction<TarArchiveEntry, String, String> detail)
            throws IOException {
        Map<String, String> found = new TreeMap<>();
        for (Blob layer : images.resolve(image.digest()).layers()) {
            try (TarArchiveInputStream tar =
                    new TarArchiveInputStream(Compression.decoding(new ByteArrayInputStream(images.blobs.get(layer.digest()))))) {
                for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                    if (entry.getSize() < 4096) {
                        found.put(entry.getName(), entry.getLongUserId() + ":" + entry.getLongGroupId() + " "
                                + detail.apply(entry, new String(tar.readAllBytes(), StandardCharsets.UTF_8).strip()));
                    }
                }
            }
        }
        return found;
    }
}
