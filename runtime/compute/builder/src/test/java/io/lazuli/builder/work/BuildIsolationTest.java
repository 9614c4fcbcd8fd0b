package io.lazuli.builder.work;

import static io.lazuli.builder.work.BuildExecutorTest.assertFails;
import static io.lazuli.builder.work.BuildNode.job;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.packing.recipe.Language;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Area.BUILDS)
@Needs({Prerequisite.BUBBLEWRAP, Prerequisite.PERL})
@Timeout(180)
class BuildIsolationTest {

    private static final BuildOutcome<String> DONE = new BuildOutcome.Succeeded<>("");
    private static final String HOG = "perl -e '$x = 1 x 100_000_000; sleep 600'";

    @TempDir
    Path directory;

    @Test
    void aSandboxShowsTheOwnersToolsAndHidesTheNode() throws Exception {
        Path tool = Files.writeString(directory.resolve("tool"), "echo tool");
        BuildNode node = new BuildNode(directory, "host.sandbox.read-only = [\"" + tool + "\"]");
        Path key = Files.writeString(node.data.resolve("key"), "");

        assertEquals(DONE, node.script(job(true), "set -e; test ! -e " + key + "; test ! -e /etc/maven/settings.xml;"
                + " touch b $HOME/b $TMPDIR/b $LAZULI_CACHE_DIR/b; pwd; cat a.txt /proc/self/oom_score_adj; sh " + tool
                + "; test $(nice) -ge 10"), node.log.toString());

        assertEquals(List.of("Starting with an empty cache.", "/lazuli-build/app", "source", "1000", "tool"), node.log);
        assertEquals(DONE, node.script(job(true), "test -e $LAZULI_CACHE_DIR/b -a ! -e b -a ! -e $HOME/b -a ! -e $TMPDIR/b"));
        assertFails("lazuli.host.sandbox.read-only", node.script(job(true), "no-such-tool"));
        assertTrue(node.executor.versions(Language.JAVA, true).getFirst().startsWith("" + Runtime.version().feature()));
    }

    @Test
    void aJvmTakesTheBuildsHomeAndNotThatOfTheNodesUser() throws Exception {
        assertEquals(DONE, new BuildNode(Files.createDirectory(directory.resolve("with space")), "")
                .script(job(false), "java -XshowSettings:properties -version 2>&1 | grep -F \"user.home = $HOME\""));
    }

    @Test
    void aBuildNeverRunsWithoutItsSandbox() throws Exception {
        BuildNode node = new BuildNode(directory, "host.sandbox.program = no-such-program");

        assertFails("install the package bubblewrap", node.script(job(true), "echo ran"));

        assertFalse(node.log.contains("ran"));
        assertTrue(node.executor.problem(BuildNode.SANDBOXED, false).isPresent());
        assertEquals(Optional.empty(), node.executor.problem(Tenancy.DEFAULT, false));
    }

    @Test
    @Needs(Prerequisite.CGROUPS)
    void theKernelEndsABuildAtItsLimitOfMemory() throws Exception {
        BuildNode node = new BuildNode(directory, "host.room { cgroups = on, memory = 1GiB }, builds.max-memory = 32MiB");
        assertFails("kernel killed it at its limit of 32 MiB; raise lazuli.builds.max-memory", node.script(job(true), HOG));
    }

    @Test
    void withoutCgroupsTheNodeDoes() throws Exception {
        BuildNode node = new BuildNode(directory, "host.room.sample-interval = 100ms, builds.max-memory = 32MiB");
        ActorTestKit kit = node.startSampler();
        try {
            assertFails("node killed it at its limit of 32 MiB; raise lazuli.builds.max-memory", node.script(job(false), HOG));
            assertFails("node killed it at its limit of 32 MiB",
                    node.script(job(true), "head -c 60M /dev/zero >/dev/shm/a; sleep 600"));
        } finally {
            kit.shutdownTestKit();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDaemonEndsWithItsBuild(boolean sandbox) throws Exception {
        BuildNode node = new BuildNode(directory, "");

        assertEquals(DONE, node.script(job(sandbox), daemon()));

        awaitEndOfDaemon(node.files("caches").getFirst().resolve("files/lock"), 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingOutlastsAKilledNodeAndItsNextStart(boolean sandbox) throws Exception {
        Process killed = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), BuildNode.class.getName(),
                directory.toString(), Boolean.toString(sandbox), daemon() + "; echo in $TMPDIR; sleep 600")
                .redirectErrorStream(true).start();
        String temporary;
        try {
            temporary = killed.inputReader(StandardCharsets.UTF_8).lines().filter(line -> line.startsWith("in /")).findFirst()
                    .orElseThrow().substring("in ".length());
        } finally {
            killed.destroyForcibly().waitFor();
        }
        BuildNode next = new BuildNode(directory, "");
        awaitEndOfDaemon(next.files("running").getFirst().resolve("cache/files/lock"), 120);

        next.executor.sweep();

        for (String name : List.of("running", "trash", "caches")) {
            assertEquals(List.of(), next.files(name));
        }
        assertFalse(Files.isSymbolicLink(Path.of(temporary)));
    }

    /** It leaves the script's session, and holds a lock for as long as it lives. */
    private static String daemon() {
        return "setsid -f flock \"$LAZULI_CACHE_DIR/lock\" sh -c 'echo; exec sleep 600' | head -n 1";
    }

    private static void awaitEndOfDaemon(Path lock, int timeoutSeconds) throws Exception {
        assertTrue(Files.exists(lock));
        assertEquals(0, new ProcessBuilder("flock", "-w", "" + timeoutSeconds, lock.toString(), "true").start().waitFor());
    }
}
