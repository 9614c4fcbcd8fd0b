package io.lazuli.builder.work;

import static io.lazuli.builder.work.BuildNode.job;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.HostPort;
import io.lazuli.packing.Packed;
import io.lazuli.packing.recipe.PackageMirror;
import io.lazuli.spec.instance.Tenancy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class BuildExecutorTest {

    private static final BuildOutcome<String> DONE = new BuildOutcome.Succeeded<>("");

    @TempDir
    Path directory;

    static void assertFails(String part, BuildOutcome<?> outcome) {
        assertTrue(outcome instanceof BuildOutcome.Failed<?> failed && failed.reason().contains(part), outcome.toString());
    }

    @Test
    void aCommandBuildsAPackageAndLeavesOnlyItsCache() throws Exception {
        BuildNode node = new BuildNode(directory, "");

        BuildOutcome<Boolean> outcome = node.run(job(false), Map.of("Procfile", "web: cat made"), workspace -> {
            Packed packed = NodeBuild.run(workspace, workspace.plan(Optional.of("echo 1 >made; chmod 0 made")));
            try (ZipFile zip = new ZipFile(packed.file().toFile())) {
                return zip.getEntry("made") != null;
            }
        });

        assertEquals(new BuildOutcome.Succeeded<>(true), outcome, node.log.toString());
        assertEquals(List.of(), node.files("running"));
        assertEquals(List.of(), node.files("trash"));
        assertEquals(1, node.files("caches").size());
    }

    @Test
    void aHugeResultIsRefusedUnreadAndADeepOneIsRemoved() throws Exception {
        BuildNode node = new BuildNode(directory, "");
        String command = "mkdir -p " + "folder/".repeat(110) + " && dd if=/dev/null of=sparse bs=1048576 seek=30000";

        assertFails("a build can leave", node.run(job(false), Map.of("Procfile", "web: true"),
                workspace -> NodeBuild.run(workspace, workspace.plan(Optional.of(command)))));
        assertEquals(List.of(), node.files("trash"));
    }

    @Test
    void aBuildGetsOnlyWhatIsMarkedAndItsLogShowsNoSecret() throws Exception {
        BuildNode node = new BuildNode(directory, "");
        MirrorAccess mirrors = MirrorAccess.of(Map.of(PackageMirror.GO, URI.create("https://me:pa%24sword@mirror.invalid/go")));
        BuildJob job = new BuildJob(Tenancy.DEFAULT, 1, "shop", 0, 1, Map.of("MODE", "it's $(so)"), Map.of("TOKEN", "sesame"),
                mirrors, false);

        assertEquals(DONE, node.script(job, "env; printf 'se\\033[1msame\\007!'"));

        assertTrue(node.log.containsAll(List.of("MODE=it's $(so)", "TOKEN=[hidden]", "[hidden]!",
                "GOPROXY=https://me:[hidden]@mirror.invalid/go")), node.log.toString());
        assertEquals(List.of("LAZULI_CACHE_DIR"), node.log.stream().map(line -> line.split("=", 2)[0])
                .filter(name -> name.matches("(LAZULI|AZURE|DATABASE|IDENTITY)_.*")).toList());
        assertEquals(Set.of(new HostPort("mirror.invalid", 443)), mirrors.endpoints());
        assertFails("bad [hidden]", node.run(job, Map.of("a", ""), workspace -> {
            throw new IOException("bad sesame");
        }));
    }

    @Test
    void theLogHidesMaskedSettingsWhereverTheyAreCutAndKeepsCommonValues() throws Exception {
        BuildNode node = new BuildNode(directory, "");
        BuildJob job = new BuildJob(Tenancy.DEFAULT, 1, "shop", 0, 1,
                Map.of("API_TOKEN", "sésame", "USE_AUTH", "1", "PIN_KEY", "ab",
                "HAS_KEY", "true", "CERT_KEY", "{\n  sésame-two\n  abcde\n}", "LONG_KEY", "Z".repeat(20_000) + "Y",
                "DATABASE", "postgres://me:sésame-three@db.invalid", "MODE", "plain"), Map.of(), MirrorAccess.NONE, false);

        assertEquals(DONE, node.script(job, """
                env; echo "step 1 is true for https://me:$PIN_KEY@host.invalid {"
                for width in 16377 16378 16379 16380 16381 16382 16383 16384; do printf "%${width}s%s.\\n" '' "$API_TOKEN"; done
                """));

        assertTrue(node.log.containsAll(List.of("API_TOKEN=[hidden]", "USE_AUTH=[hidden]", "HAS_KEY=[hidden]", "MODE=plain",
                "DATABASE=[hidden]", "[hidden]", "step 1 is true for https://me:[hidden]@host.invalid {")), node.log.toString());
        String all = String.join("", node.log).replace(" ", "");
        assertTrue(all.endsWith("[hidden].".repeat(8)), all);
        assertFalse(all.contains("same") || all.contains("abcde") || all.contains("ZZZZ"), all);
        assertFails("bad [hidden]", node.run(job, Map.of("a", ""), workspace -> {
            throw new BuildFailure("bad sésame");
        }));
    }

    @Test
    void eachLimitEndsTheBuildAndNamesItsSetting() throws Exception {
        assertFails("lazuli.builds.timeout", new BuildNode(directory, "builds.timeout = 100ms").script(job(false), "sleep 600"));
        assertFails("lazuli.builds.max-log", new BuildNode(directory, "builds.max-log = 1KiB").script(job(false), "yes"));
        BuildNode node = new BuildNode(directory, "builds.max-disk = 1MiB");
        assertFails("lazuli.builds.max-disk", node.script(job(false), "head -c 3000000 /dev/urandom >$TMPDIR/a; sleep 600"));
        assertEquals(List.of(), node.files("caches"));
    }

    @Test
    void aBuildEndsBeforeTheNodesDiskIsFull() throws Exception {
        BuildNode node = new BuildNode(directory, "");

        assertFails("nearly full", node.script(job(false), "sleep 600", line -> node.freeBytes = BuildNode.RESERVE_BYTES,
                new CompletableFuture<>()));

        assertTrue(node.executor.problem(Tenancy.DEFAULT, false).orElseThrow().contains("nearly full"));
    }

    @Test
    void aStopAlsoEndsATaskThatWaits() throws Exception {
        BuildNode node = new BuildNode(directory, "");
        CompletableFuture<Void> stop = new CompletableFuture<>();

        assertEquals(new BuildOutcome.Stopped<>(), node.executor.run(job(false), node.source(Map.of("a", "")), node.log::add,
                stop, workspace -> {
                    stop.complete(null);
                    return new CountDownLatch(1).await(1, TimeUnit.HOURS);
                }));

        assertFalse(Thread.interrupted());
    }

    @Test
    void aSuccessorGetsTheCacheOfTheBuildThatWasStopped() throws Exception {
        BuildNode node = new BuildNode(directory, "");
        CompletableFuture<Void> stop = new CompletableFuture<>();
        try (ExecutorService threads = Executors.newSingleThreadExecutor()) {
            var first = threads.submit(() -> node.script(job(false), "touch \"$LAZULI_CACHE_DIR/half\"; echo on; sleep 600",
                    line -> Optional.of(line).filter("on"::equals).ifPresent(on -> stop.complete(null)), stop));
            stop.get();

            assertEquals(DONE, node.script(job(false), "test -e \"$LAZULI_CACHE_DIR/half\""));
            assertEquals(new BuildOutcome.Stopped<>(), first.get());
        }
    }

    @Test
    void aVersionThatIsMissingIsSaidBeforeAnythingRuns() throws Exception {
        BuildNode node = new BuildNode(directory, "");

        assertFails("needs Node.js 999", node.run(job(false),
                Map.of("package.json", "{\"engines\": {\"node\": \"999\"}}", "Procfile", "web: node ."),
                workspace -> NodeBuild.run(workspace, workspace.plan(Optional.of("echo ran")))));

        assertEquals(List.of(), node.log);
    }

    @Test
    void aSourceThatIsNoArchiveFailsItsBuild() throws Exception {
        BuildNode node = new BuildNode(directory, "");
        assertFails("no source of a build", node.executor.run(job(false), Files.writeString(directory.resolve("odd"), "text"),
                node.log::add, new CompletableFuture<>(), workspace -> ""));
    }
}
