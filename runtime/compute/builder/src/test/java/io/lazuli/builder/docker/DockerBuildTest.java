package io.lazuli.builder.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.build.BuildApi;
import io.lazuli.builder.work.BuildFailure;
import io.lazuli.builder.work.BuildOutcome;
import io.lazuli.builder.work.MirrorAccess;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.host.ids.OwnedFiles;
import io.lazuli.kernel.ids.SystemTool;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ImageConfig;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.packing.image.PlatformImage;
import io.lazuli.packing.recipe.PackageMirror;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.JvmOfUser;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Area.BUILDS)
@Needs({Prerequisite.IMAGE_TOOLS, Prerequisite.BUSYBOX, Prerequisite.RUNC, Prerequisite.UIDMAP, Prerequisite.BUBBLEWRAP})
class DockerBuildTest {

    private static final String FROM = "FROM images.invalid/busybox\n";

    @TempDir
    Path directory;
    private DockerNode node;

    @BeforeEach
    void open() throws IOException {
        if (!IdSpace.get().hasSubordinateIds()) {
            Prerequisite.UIDMAP.abort();
        }
        node = new DockerNode(directory, "");
    }

    @AfterEach
    void removeFiles() throws IOException {
        OwnedFiles.remove(directory.resolve("data"));
    }

    private void assertFiles(ImageLock.Entry image, Map<String, String> expected) throws IOException {
        Map<String, String> found = node.filesOf(image);
        found.keySet().retainAll(expected.keySet());
        assertEquals(new TreeMap<>(expected), found, node.log());
    }

    private static void assertHas(Object text, String part) {
        assertTrue(text.toString().contains(part), text.toString());
    }

    @Test
    void aDockerfileMeansWhatItMeansToDocker() throws Exception {
        TestImage tool = new TestImage().layer(new TestTar().file("tool", "copied"));
        node.images.registry.put("tool", tool);
        node.files.put("a.txt", "source");
        node.settings.put("WHO", "it's $me");
        ImageLock.Entry image = node.build(("\uFEFF" + """
                # syntax=docker/dockerfile:1
                ARG BASE=busybox KIND="a ${TARGETOS}"
                FROM images.invalid/absent AS unused
                FROM --platform=$BUILDPLATFORM images.invalid/${BASE}:1 AS Base
                ARG WHO KIND
                WORKDIR /app
                FROM base
                VOLUME /data
                COPY --link --chown=app:app a.txt .
                COPY --from=other.invalid/tool@DIGEST /tool .
                COPY <<EOF note
                "$WHO" \\$WHO
                EOF
                RUN <<EOF
                grep -q $(hostname) /etc/hosts && [ $(ulimit -n) -gt 1024 ] && mkdir /data
                chown app /data
                EOF
                RUN <<EOF
                #!/bin/sh
                echo "$KIND" >script
                EOF
                USER app
                RUN cat <<-EOF \\
                  # a comment
                  >/data/who
                \t$WHO
                EOF
                EXPOSE 8080
                HEALTHCHECK --interval=2s --start-interval=1s CMD true
                CMD ["sh"]
                """).replace("DIGEST", tool.digest()).replace("\n", "\r\n"));

        assertFiles(image, Map.of("app/a.txt", "101:102 source", "app/tool", "0:0 copied", "app/note", "0:0 \"it's $me\" $WHO",
                "app/script", "0:0 a linux", "data/who", "101:102 it's $me"));
        ImageConfig config = node.images.resolve(image.digest()).config();
        assertEquals(new ImageConfig(List.of(), List.of("sh"), config.environment(), "/app", "app", "", List.of(8080),
                List.of("/data"), new ImageConfig.HealthCheck(List.of("/bin/sh", "-c", "true"), 2000, 0, 0, 0)), config);
        assertEquals(List.of("login@*", "login@*"), node.images.offeredSecrets);
        assertHas(node.log(), "FROM images.invalid/busybox:1");
    }

    @Test
    void aSecondBuildRunsAndStoresOnlyWhatHasChanged() throws Exception {
        TestImage base = node.images.registry.get("busybox").set("Healthcheck", "{\"Test\": [\"CMD\", \"true\"]}");
        String dockerfile = FROM + """
                WORKDIR /app
                RUN --mount=type=cache,target=/cache,sharing=private --mount=source=lock,target=lock \\
                    cat lock >>/cache/all && cat /cache/all >installed
                COPY code .
                """;
        node.files.putAll(Map.of("lock", "a", "code", "1"));
        ImageLock.Entry first = node.build(dockerfile);
        PlatformImage stored = node.images.resolve(first.digest());
        assertEquals(base.layers().stream().map(Digests::blobOf).toList(), stored.layers().subList(0, 2));
        assertEquals(List.of("true"), stored.config().healthCheck().command());

        assertEquals(first, node.build(dockerfile), node.log());
        assertEquals(List.of(), node.images.sent);
        assertEquals(List.of(), node.images.fetched);

        node.files.put("code", "2");
        assertFiles(node.build(dockerfile), Map.of("app/installed", "0:0 a", "app/code", "0:0 2"));
        assertEquals(2, node.images.sent.size(), "a layer and the configuration");

        node.files.put("lock", "b");
        node.images.blobs.clear();
        assertFiles(node.build(dockerfile), Map.of("app/installed", "0:0 ab"));
        assertEquals(1, inCache("-name", "installed").lines().count(), "old layers are pruned");
    }

    @Test
    void aPatternWithoutAMatchCopiesNothingUntilItHasOne() throws Exception {
        String dockerfile = """
                FROM scratch AS files
                COPY *.opt /in/
                FROM scratch
                ARG KIND=opt
                COPY .npmr[c] .lazuli.* /never/
                ADD ["a b", "*.opt", "absent/*", "/mixed/"]
                COPY ./*.$KIND /variable/
                COPY --from=files --chmod=+x /in/*.opt /in/?.opt /staged/
                COPY --from=images.invalid/busybox /etc/*.opt /never
                """;
        node.files.putAll(Map.of("a b", "1", ".lazuli.Dockerfile", ""));
        Map<String, String> without = Map.of("mixed/", "0:0 ", "mixed/a b", "0:0 1");
        assertEquals(without, node.filesOf(node.build(dockerfile)), node.log());
        assertHas(node.log(), "Line 8: '/in/*.opt' matches nothing");
        assertFalse(node.log().contains("Error"), node.log());

        node.files.put("c.opt", "2");
        assertFiles(node.build(dockerfile), Map.of("mixed/c.opt", "0:0 2", "variable/c.opt", "0:0 2", "staged/c.opt", "0:0 2"));

        node.files.remove("c.opt");
        assertEquals(without, node.filesOf(node.build(dockerfile)), node.log());

        assertHas(node.run("FROM scratch\nCOPY b* absent /in/"), "has failed");
        assertHas(node.log(), "\"/absent\": no such file");
    }

    @Test
    void aSymbolicModeChangesOnlyWhatIsCopiedAndNeedsNothingOfTheImage() throws Exception {
        String dockerfile = """
                FROM images.invalid/busybox AS made
                RUN mkdir -p /out/sub && cd /out && touch .data sub/tool && ln -s /bin/chmod link \\
                    && chmod 600 .data && chmod 700 sub sub/tool && chown 7:8 .data
                FROM scratch
                COPY --from=made /etc/passwd /etc/group /etc/
                USER app
                WORKDIR /app
                ARG MODE=+x
                COPY run.sh kept
                COPY --chmod=$MODE run.sh .
                COPY --chmod=u=rwx,go= --chown=app:app ru*.sh renamed
                COPY --from=made --chmod=a+rX /out /app
                COPY --from=made --chmod=g+w /ou? /tree
                COPY --chmod=+w <<EOF /note
                EOF
                """;
        node.files.put("run.sh", "1");
        ImageLock.Entry first = node.build(dockerfile);
        Map<String, String> modes = node.modesOf(first);
        Map.of("app/kept", "0:0 644", "app/run.sh", "0:0 755", "app/renamed", "101:102 700", "app/.data", "7:8 644",
                "app/sub/", "0:0 755", "app/sub/tool", "0:0 755", "tree/sub/tool", "0:0 720", "tree/", "0:0 755",
                "note", "0:0 666", "app/link", "0:0 777")
                .forEach((path, mode) -> assertEquals(mode, modes.get(path), path + " in " + modes));
        assertEquals(List.of(), modes.keySet().stream().filter(path -> !path.matches("(app|etc|tree)/.*|note")).toList());
        assertEquals(first, node.build(dockerfile), node.log());

        node.files.put("run.sh", "2");
        node.settings.put("MODE", "go-r");
        ImageLock.Entry changed = node.build(dockerfile);
        assertFiles(changed, Map.of("app/run.sh", "0:0 2", "app/renamed", "101:102 2"));
        assertEquals("0:0 600", node.modesOf(changed).get("app/run.sh"));
    }

    @Test
    void aStoppedBuildLeavesOnlyItsFinishedStepsToTheNext() throws Exception {
        String first = FROM + "RUN echo 1 >/whole\n";
        node.stopAt = Optional.of("waiting");
        assertEquals(new BuildOutcome.Stopped<>(), node.run(first + "RUN touch /half; echo waiting; sleep 600"));

        assertFiles(node.build(first + "RUN cp /whole /copy"), Map.of("copy", "0:0 1"));
        assertHas(node.log(), "--> Using cache");
        assertEquals("", inCache("-name", "half"));
    }

    @Test
    void thePortsOfTheBaseCountOnlyIfTheDockerfileHasNone() throws Exception {
        node.images.registry.get("busybox").set("ExposedPorts", "{\"5432/tcp\": {}}");
        assertEquals(List.of(8081), node.build(FROM + "EXPOSE 8081").exposedPorts());
        assertEquals(List.of(5432), node.build(FROM).exposedPorts());
    }

    private String inCache(String... expression) throws IOException {
        return SystemTool.run(Stream.of(IdSpace.get().enter(), List.of("find", directory + "/data"), List.of(expression))
                .flatMap(List::stream).toList(), Duration.ofMinutes(1));
    }

    @Test
    void targetsShareTheirStagesWhoseImagesAreNotPulledAgain() throws Exception {
        node.targets = List.of(new BuildApi.Dockerfile("web", "sub", "Dockerfile", "One", Map.of()),
                new BuildApi.Dockerfile("worker", "sub", "Dockerfile", "", Map.of("OWNER", "7")));
        String dockerfile = """
                FROM scratch AS files
                COPY a /
                FROM images.invalid/busybox
                RUN --mount=from=files,target=/in cat /in/a >/made
                FROM scratch AS one
                COPY --from=1 /made /
                FROM scratch
                ARG OWNER
                COPY --from=1 --chown=$OWNER:$OWNER /made /
                """;
        for (String content : List.of("1", "2")) {
            node.files.put("sub/a", content);
            Map<String, ImageLock.Entry> images = node.buildAll(dockerfile);
            assertEquals(Map.of("made", "0:0 " + content), node.filesOf(images.get("web")));
            assertEquals(Map.of("made", "7:7 " + content), node.filesOf(images.get("worker")));
        }
        assertEquals(List.of(), node.images.pulled);
    }

    @Test
    void stepsGetSecretsAndMirrorsWhichTheImageLacks() throws Exception {
        node.secrets.put("NPM_TOKEN", "hidden-token");
        URI mirror = URI.create("http://me:hidden-password@mirror.invalid/");
        node.mirrors = MirrorAccess.of(Map.of(PackageMirror.PYPI, mirror, PackageMirror.NPM, mirror));
        ImageLock.Entry image = node.build(FROM + """
                RUN --mount=type=secret,id=npm-token,required wc -c </run/secrets/npm-token >/tmp/file
                USER app
                RUN --mount=type=secret,id=NPM_TOKEN,env=T echo $T $PIP_INDEX_URL; echo ${#T} ${#PIP_INDEX_URL} >/tmp/env; \\
                    grep -c _auth= $NPM_CONFIG_GLOBALCONFIG >/tmp/npm
                """);

        assertFiles(image, Map.of("tmp/file", "0:0 12", "tmp/env", "101:102 12 41", "tmp/npm", "101:102 1"));
        String all = node.filesOf(image) + node.log()
                + new String(node.images.blobs.get(node.images.sent.getFirst().digest()), StandardCharsets.UTF_8);
        assertHas(all, "diff_ids");
        assertFalse(all.contains("not consumed"), all);
        assertFalse(all.contains("hidden-"), all);
        assertEquals("", inCache("-type", "f", "-exec", "grep", "-l", "hidden-token", "{}", ";"));
    }

    @Test
    void maskedSettingsReachTheStepsButNeitherTheLogNorACommandLine() throws Exception {
        node.settings.putAll(Map.of("API_TOKEN", "it's \"sesame\" $one", "SIGNING_KEY", "sesame-1\nsesame-2", "USE_AUTH", "1",
                "UNDECLARED_KEY", "sesame-unused", "HTTPS_PROXY", "http://me:sesame@127.0.0.1:1", "MODE", "shown",
                "LD_PRELOAD", "/token=sesame.so", "BUILDAH_ISOLATION", "token=sesame", "REGISTRY_AUTH_FILE", "/sesame/absent"));
        node.targets = List.of(new BuildApi.Dockerfile("web", ".", "Dockerfile", "", Map.of("PASSWORD", "sesame-compose")));
        String dockerfile = """
                ARG API_TOKEN
                ARG TOP=top-${API_TOKEN}
                FROM images.invalid/busybox AS base
                RUN env | grep -c -e TOKEN -e _KEY -e LAZULI_ARG >/undeclared; echo $HTTPS_PROXY >/proxy
                ARG API_TOKEN=default SIGNING_KEY USE_AUTH MODE PASSWORD TOP BUILDAH_ISOLATION REGISTRY_AUTH_FILE
                ARG URL=https://user:${API_TOKEN}@host.invalid/1
                FROM base
                ENV COPIED=$API_TOKEN
                RUN env; printf '%s|' "$URL" "$TOP" "$COPIED" "$SIGNING_KEY" $PASSWORD $BUILDAH_ISOLATION >/values
                RUN cat /proc/[0-9]*/cmdline | tr '\\0' ' ' >/tmp/all; grep -c 'MODE=show[n]' /tmp/all >/seen; \\
                    grep -c 'sesam[e]' /tmp/all >/leaked; grep -c -e 'arg=USE_AUT[H]=' /tmp/all >>/leaked; true
                """;
        String others = "|sesame-1\nsesame-2|sesame-compose|token=sesame|";

        assertFiles(node.build(dockerfile), Map.of("undeclared", "0:0 0", "proxy", "0:0 http://me:sesame@127.0.0.1:1",
                "seen", "0:0 1", "leaked", "0:0 0\n0", "values",
                "0:0 https://user:T@host.invalid/1|top-T|T".replace("T", node.settings.get("API_TOKEN")) + others));
        assertFalse(node.log().contains("sesame"), node.log());
        Stream.of("STEP 1/", "MODE=shown", "USE_AUTH=[hidden]", "URL=https://user:[hidden]@host.invalid/1")
                .forEach(part -> assertHas(node.log(), part));

        node.settings.put("API_TOKEN", "changed");
        assertFiles(node.build(dockerfile),
                Map.of("values", "0:0 https://user:changed@host.invalid/1|top-changed|changed" + others));
    }

    @Test
    void aMaskedSettingReplacesTheDefaultInATriggerOfTheBaseImage() throws Exception {
        node.images.registry.get("busybox").set("OnBuild", "[\"ARG API_TOKEN=default\"]");
        node.settings.put("API_TOKEN", "sesame");

        assertFiles(node.build(FROM + "RUN echo $API_TOKEN >/token"), Map.of("token", "0:0 sesame"));
        assertFalse(node.log().contains("sesame"), node.log());
    }

    @Test
    void aRefusalQuotesNoMaskedSetting() throws Exception {
        node.settings.put("API_TOKEN", "Sesame ".repeat(100).strip());

        assertHas(node.run("ARG API_TOKEN\nFROM images.invalid/$API_TOKEN"), "'images.invalid/[hidden]...'");
    }

    @Test
    void onlyADockerfileThatDeclaresTheCommitGetsItAndASettingGoesFirst() throws Exception {
        String undeclared = FROM + "RUN echo \"[$SOURCE_VERSION]\" >seen\n";
        node.commit = "1111111";
        ImageLock.Entry first = node.build(undeclared);
        node.commit = "2222222-dirty";
        assertEquals(first.digest(), node.build(undeclared).digest(), node.log());
        assertFiles(first, Map.of("seen", "0:0 []"));

        String declared = FROM + "ARG SOURCE_VERSION LAZULI_COMMIT\nRUN echo $SOURCE_VERSION $LAZULI_COMMIT >seen\n";
        assertFiles(node.build(declared), Map.of("seen", "0:0 2222222 2222222-dirty"));
        node.settings.put("SOURCE_VERSION", "own");
        assertFiles(node.build(declared), Map.of("seen", "0:0 own 2222222-dirty"));
    }

    @Test
    void aFailedBuildStoresNothingAndADamagedCacheHeals() throws Exception {
        assertHas(node.run("FROM images.invalid/absent"), "cannot pull images.invalid/absent:latest");
        assertHas(node.run(FROM + "RUN echo $((6 * 7)); exit 3"), "has failed");
        assertHas(node.log(), "\n42\n");
        assertEquals(List.of(), node.images.sent);

        inCache("-path", "*/storage/overlay/*", "-delete");
        assertHas(node.run(FROM), "the next build has an empty cache");
        node.build(FROM);
    }

    @Test
    void theLimitOfDiskCountsThePrivateFilesOfOtherUsers() throws Exception {
        node = new DockerNode(directory, "builds.max-disk = 150 MiB");
        assertHas(node.run(FROM + "USER app\nRUN mkdir -m 700 /tmp/own && fallocate -l 150M /tmp/own/file && sleep 600"),
                "raise lazuli.builds.max-disk");
        assertHas(node.log(), "RUN mkdir");
    }

    @Test
    @Needs(Prerequisite.MOUNTS)
    void aNodeThatIsNotRootBuildsOnlyWithSubordinateIds(@TempDir Path with, @TempDir Path without) throws Exception {
        new JvmOfUser(65_534, List.of("200000:65536")).run(with, DockerBuildTest.class, "buildAsThisUser");
        new JvmOfUser(65_534, List.of()).run(without, DockerBuildTest.class, "buildAsThisUser");
    }

    static void buildAsThisUser(Path home) throws Exception {
        DockerNode own = new DockerNode(home, "");
        if (Files.size(Path.of("/etc/subuid")) == 0) {
            assertHas(Buildah.problem(), "usermod");
            assertHas(own.run(FROM), "need subordinate ids");
            return;
        }
        own.images.registry.get("busybox").layer(new TestTar().owner(7, 8).file("old/gone", ""));
        Map<String, String> files = own.filesOf(own.build(FROM + """
                RUN rm -r /old && mkdir /app && chown app /app && { unshare -U true || echo refused >/nested; }
                USER app
                RUN id -u >/app/user
                """));
        assertEquals("101:102 101", files.get("app/user"));
        assertTrue(files.keySet().containsAll(List.of(".wh.old", "nested")), files.toString());
    }

    @Test
    @Needs(Prerequisite.MOUNTS)
    void theLimitsOfABuildCoverItsFilesInMemoryAndItsProcesses(@TempDir Path home) throws Exception {
        new JvmOfUser(65_534, List.of("200000:65536")).run(home, DockerBuildTest.class, "exceedLimitsAsThisUser");
    }

    static void exceedLimitsAsThisUser(Path home) throws Exception {
        DockerNode own = new DockerNode(home, "builds { max-memory = 200MiB, timeout = 2m },"
                + " host { room.sample-interval = 100ms, sandbox.max-processes = 200 }");
        String fill = "head -c 300000000 /dev/zero >%s/a; sleep 600";
        ActorTestKit kit = own.startSampler();
        try {
            own.build(FROM + "RUN mkdir -m 700 /closed && grep 'Max processes  *200  *200 ' /proc/self/limits");
            assertHas(own.run(FROM + "RUN " + fill.formatted("/dev/shm")), "the node killed it at its limit of 200 MiB");
            assertHas(own.run(FROM + "RUN mkdir -m 700 /closed\nRUN --mount=type=tmpfs,target=/closed/t,size=0 "
                    + fill.formatted("/closed/t")), "the node killed it at its limit of 200 MiB");
        } finally {
            kit.shutdownTestKit();
        }
    }

    @Test
    void noLinkLeadsOutOfWhatBuildahHasWritten() throws IOException {
        Path layout = Files.createDirectory(directory.resolve("layout")).toRealPath();
        Files.createSymbolicLink(layout.resolve("index.json"), Files.writeString(directory.resolve("other"), ""));
        Files.createSymbolicLink(layout.resolve("blobs"), directory);
        assertThrows(BuildFailure.class, () -> ImageExport.open(layout, "index.json"));
        assertThrows(BuildFailure.class, () -> ImageExport.open(layout, "blobs/other"));
    }
}
