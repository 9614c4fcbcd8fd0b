package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.host.volume.InstanceVolumes.Obstacle;
import io.lazuli.host.volume.VolumeWriter;
import io.lazuli.kernel.files.StoppingFile;
import io.lazuli.packing.Packer;
import io.lazuli.spec.agent.JobProtocol;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.instance.VolumeVersion;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.role.VolumeOptions;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs with volumes below a node agent. A large package runs in an overlay. */
@Tag(Area.SNAPSHOTS)
@EnabledOnOs(OS.LINUX)
@Needs(Prerequisite.BUBBLEWRAP)
class ProgramVolumesTest extends AgentFixture {

    private static final String KEY = "wiki/main/0";
    private static final String WAIT = "; exec sleep 600";
    private static final int LARGE_ENTRIES = 1_000;

    private static Map<Boolean, Path> jars;
    private static Map<Boolean, String> digests;
    private final FakeVolumes volumes = new FakeVolumes(() -> directory.toAbsolutePath().resolve("volumes"));
    private volatile boolean large;
    private boolean sandbox;
    private long generation;
    private RoleKind kind = RoleKind.WORKER;
    private long stopTimeoutMillis = NEVER_MILLIS;

    @BeforeAll
    static void pack(@TempDir Path shared) throws Exception {
        Path app = shared.resolve("app");
        Files.createDirectories(app.resolve("data/sub"));
        for (String name : List.of("data/kept", "data/gone", "data/sub/old")) {
            Files.writeString(app.resolve(name), "packed\n");
        }
        Files.writeString(app.resolve("Procfile"), "work: sleep 1\n");
        Files.createSymbolicLink(app.resolve("alias"), Path.of("data"));
        Path small = Packer.pack(app, Files.createDirectory(shared.resolve("small"))).file();
        for (int file = 0; file < LARGE_ENTRIES; file++) {
            Files.createFile(app.resolve("file-" + file));
        }
        jars = Map.of(false, small, true, Packer.pack(app, shared).file());
        digests = Map.of(false, digestOf(small), true, digestOf(jars.get(true)));
    }

    @Override
    Path jar() {
        return jars.get(large);
    }

    @Override
    String digest() {
        return digests.get(large);
    }

    @Override
    InstanceVolumes volumes() {
        return volumes;
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void aVolumeStartsWithThePackagesFilesAndOutlastsItsRuns(boolean inSandbox, boolean inOverlay) throws Exception {
        sandbox = inSandbox;
        large = inOverlay;
        run("rm data/gone; printf '#!/bin/sh\\necho has $(ls data)" + WAIT + "' >$LAZULI_VOLUME_V_0/tool; chmod +x data/tool",
                "alias");
        assign(1, spec(List.of("data/tool"), "data"));
        awaitLog(KEY, log -> log.contains("has kept sub tool\n"));

        assign(1);
        awaitEmpty("host/instances");
        assertEquals("packed\n", Files.readString(volumes.data("v-0").resolve("sub/old")));
        assertEquals(0, volumes.attached.get());
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void aNewVolumeTakesOverWhatTheRunningInstanceSaw(boolean inSandbox, boolean inOverlay) {
        sandbox = inSandbox;
        large = inOverlay;
        run("cd data; rm -r gone sub; mkdir sub; touch -d @1000 sub/new; chmod 604 sub/new; ln -s /nowhere link");
        run("cd data; echo has * sub/* $(stat -c '%a %Y' sub/new) $(readlink link)", "data");

        awaitLog(KEY, log -> log.contains("has kept link sub sub/new 604 1000 /nowhere\n"));
        awaitEmpty("host/takeovers");
    }

    @Test
    void aSandboxHasVolumesAnywhereAndItsLinksLeadNoSeedOutside(@TempDir Path outside) throws Exception {
        sandbox = true;
        stopTimeoutMillis = 1;
        Files.createFile(outside.resolve("private"));
        run("trap '' TERM; mkdir ~/.app; touch ~/.app/flows; ln -s " + outside + " out");
        run("touch /var/lib/app/new; echo has $(ls $LAZULI_VOLUME_V_0; ls out; ls " + volumes.data("v-0") + "/.. 2>/dev/null)",
                "~/.app", "out", "/var/lib/app");

        awaitLog(KEY, log -> log.contains("has flows\n"));
        assertTrue(Files.exists(volumes.data("v-2").resolve("new")));
    }

    @Test
    void aSandboxShowsAVolumeOfThePackageBelowAppUnlessAnotherIsThere() {
        sandbox = true;
        large = true;
        run("touch /app/data/first", "data");
        run("touch /app/data/second", "data", "/app");
        run("touch /app/data/sub/third", "data", "/app/data/sub");

        assertTrue(Files.exists(volumes.data("v-0").resolve("first")));
        assertFalse(Files.exists(volumes.data("v-0").resolve("second")));
        assertTrue(Files.exists(volumes.data("v-1").resolve("third")));
        assertFalse(Files.exists(volumes.data("v-1").resolve("data")));
    }

    @Test
    void filesGoNeitherToAnotherDeploymentNorIntoAVolumeThatExists() {
        run("touch data/private");
        assign(1, script("echo has $(ls data)", "data").ofDeployment(1, false));
        awaitLog(KEY, log -> log.contains("has gone kept sub\n"));

        run("touch data/private");
        run(":", "data");
        awaitLog(KEY, log -> log.contains("volume 'v-0' exists already"));
        assertFalse(Files.exists(volumes.data("v-0").resolve("private")));
    }

    @Test
    void theFilesFromBeforeAnUndoneUpdateGoIntoTheVolumeAtTheNextTry() {
        run("touch data/real");
        volumes.obstruct(Obstacle.Kind.WAIT);
        assign(1, script(":", "data"));
        awaitLog(KEY, log -> log.contains("wait for its new volumes"));
        run("touch data/later");
        volumes.obstruct(null);
        run("echo has $(ls data)", "data");

        awaitLog(KEY, log -> log.contains("has gone kept real sub\n") && log.contains("not those of this run"));
        assertTrue(new File(directory.resolve("host/takeovers").toFile().listFiles()[0], "work/data/later").exists());
    }

    @Test
    void aPathThatCannotBeMountedIsNamed() {
        assign(1, script(":", "/srv/app"));
        awaitError("only a sandbox");
        sandbox = true;
        Map.of("Procfile/x", "'Procfile' in the package is not a directory", "/usr", "the sandbox needs /usr",
                "/usr/no-such", "the sandbox shows that part", "/proc/x", "that path belongs").forEach((path, why) -> {
                    assign(1, script(":", path));
                    awaitError("cannot be mounted at '" + path + "': " + why);
                });
    }

    @Test
    void aProgramThatReplacesTheLinkIsEnded() {
        run("rm -r data; mkdir data", "data");
        awaitError("has removed or replaced 'data'");
        assertTrue(Files.exists(volumes.data("v-0").resolve("kept")));
    }

    @Test
    void obstaclesHoldACopyWithoutBlamingItsCode() {
        volumes.obstruct(Obstacle.Kind.WAIT);
        InstanceSpec spec = script(":", "data");
        assign(1, spec);
        assertEquals(InstanceState.STARTING, awaitError("because of WAIT").state());
        volumes.obstruct(null);
        long pid = awaitReady().pid();

        volumes.obstruct(Obstacle.Kind.WAIT);
        assign(1, spec.withVolumeVersion(new VolumeVersion(2, 0, false)));
        assertEquals(pid, awaitReady().pid());
        ProcessHandle.of(pid).orElseThrow().destroyForcibly();
        await(KEY, status -> status.state() == InstanceState.READY && status.restartCount() == 1);
        assertEquals(2, volumes.lastSpec.volumeVersion().number());

        volumes.obstruct(Obstacle.Kind.FAIL);
        InstanceStatus failed = awaitError("because of FAIL");
        assertEquals(List.of(InstanceState.FAILED, 0, 0), List.of(failed.state(), failed.failures(), volumes.attached.get()));
        volumes.obstruct(null);
        awaitReady();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStopWaitsForAPauseAndEndsDaemonsBeforeTheLastSnapshot(boolean inSandbox) throws Exception {
        sandbox = inSandbox;
        stopTimeoutMillis = 1;
        run("(setsid env -i sleep 600 >/dev/null 2>&1 &)", "data");
        TestProbe<Done> answers = kit.createTestProbe();
        List<ProcessHandle> all;
        try (VolumeWriter.Pause pause = volumes.lastUser.pause()) {
            all = volumes.lastUser.pids().stream().map(ProcessHandle::of).flatMap(Optional::stream).toList();
            assertEquals(inSandbox ? 4 : 2, all.size());
            agent.tell(new NodeAgent.HandOver(answers.getRef()));
            await(KEY, status -> status.state() == InstanceState.STOPPING);
            assertTrue(pause.hasHeld());
        }

        assertEquals(0, volumes.flushBegun.get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        all.forEach(process -> assertFalse(process.isAlive() && process.info().command().isPresent()));
        answers.expectNoMessage(Duration.ZERO);
        volumes.flushed.complete(null);
        answers.receiveMessage(PATIENCE);
    }

    @Test
    void aStopOfTheCloudThatIsGivenUpLeavesNoStoppingFile(@TempDir Path outside) throws Exception {
        Path gate = outside.resolve("gate");
        InstanceSpec slow =
                script("trap 'until [ -e " + gate + " ]; do sleep 0.05; done; exit' TERM; echo up; while :; do sleep 0.05; done");
        assign(1, slow);
        awaitLog(KEY, log -> log.contains("up\n"));
        volumes.flushed.complete(null);

        agent.tell(new NodeAgentProtocol.Suspend(Duration.ofMillis(1), kit.<Done>createTestProbe().ref()));
        await(() -> assertTrue(Files.exists(StoppingFile.in(directory))));
        assign(1, slow, new InstanceSpec(InstanceKey.parse("wiki/quick/0"), 1, digest(), kind, "", Isolation.PROCESS, Map.of(),
                NEVER_MILLIS, 32, script(":").options()));
        await("wiki/quick/0", status -> status.state() == InstanceState.READY);
        Files.createFile(gate);

        await(() -> assertFalse(Files.exists(StoppingFile.in(directory))));
    }

    @Test
    void aJobThatComesBeforeTheStopStillTakesTheFilesOverAndCanBeEvicted() {
        run("trap 'touch data/last; exit' TERM; echo done 0; while :; do sleep 0.05; done");
        InstanceSpec next = script(":", "data").withVolumeVersion(new VolumeVersion(2, 0, true));
        InstanceSpec job = new InstanceSpec(InstanceKey.parse("wiki/migrate/1"), 1, digest(), RoleKind.JOB, "", Isolation.PROCESS,
                Map.of(), NEVER_MILLIS, 32, next.options().withVolumes(next.options().volumes().ownedBy("main", 0)));
        JobProtocol.Order order =
                new JobProtocol.Order(1, sync().runnerId(), job.withVolumeVersion(next.volumeVersion()), List.of(), false);
        sync(order);
        await(() -> assertEquals(2, directory.resolve("host/instances").toFile().list().length));

        volumes.obstruct(Obstacle.Kind.WAIT);
        assign(1, next);
        await(() -> assertEquals(1, volumes.attached.get()));
        assertTrue(Files.exists(volumes.data("v-0").resolve("last")));

        volumes.lastUser.evict("too large");
        await(() -> assertEquals("too large", sync(order).runs().getFirst().result().error()));
    }

    @Test
    @Needs(Prerequisite.PERL)
    void aPauseFailsNoHealthCheck() throws Exception {
        kind = RoleKind.WEB;
        InstanceSpec paused = spec(List.of("perl", "-MIO::Socket::INET", "-e", """
                $server = IO::Socket::INET->new(LocalAddr => "$ENV{HOST}:$ENV{PORT}", Listen => 99, ReuseAddr => 1) or die;
                while ($server->accept) { kill STOP, $$ if $ENV{HANGS} && ++$checks == 3 }
                """), "data");
        assign(1, paused);
        InstanceStatus ready = awaitReady();
        try (VolumeWriter.Pause pause = volumes.lastUser.pause()) {
            assign(1, paused, new InstanceSpec(InstanceKey.parse("wiki/hung/0"), 1, digest(), kind, "", Isolation.PROCESS,
                    Map.of("HANGS", "1"), 1, 32, paused.options().withVolumes(VolumeOptions.NONE)));
            await("wiki/hung/0", status -> status.state() == InstanceState.UNHEALTHY);
            assertEquals(ready, await(KEY, any -> true));
            assertTrue(pause.hasHeld());
        }
    }

    private JobProtocol.RunReport sync(JobProtocol.Order... orders) {
        TestProbe<JobProtocol.RunReport> answers = kit.createTestProbe();
        agent.tell(new JobProtocol.Sync("wiki", 1, List.of(orders), answers.ref()));
        return answers.receiveMessage(PATIENCE);
    }

    private InstanceStatus awaitReady() {
        return await(KEY, status -> status.state() == InstanceState.READY);
    }

    private InstanceStatus awaitError(String part) {
        return await(KEY, status -> status.lastError().contains(part));
    }

    private void awaitEmpty(String path) {
        await(() -> assertEquals(List.of(), List.of(directory.resolve(path).toFile().list())));
    }

    private void await(Executable assertion) {
        reports.awaitAssert(PATIENCE, () -> {
            assertDoesNotThrow(assertion);
            return null;
        });
    }

    /** Replaces the instance, and waits until the script has run. */
    private void run(String script, String... paths) {
        String done = "done " + generation;
        assign(1, script(script + "; echo " + done, paths));
        awaitLog(KEY, log -> log.contains(done));
    }

    private InstanceSpec script(String script, String... paths) {
        return spec(List.of("sh", "-c", script + WAIT), paths);
    }

    private InstanceSpec spec(List<String> command, String... paths) {
        List<VolumeMount> mounts =
                IntStream.range(0, paths.length).mapToObj(at -> new VolumeMount("v-" + at, paths[at], 1 << 20)).toList();
        return new InstanceSpec(InstanceKey.parse(KEY), ++generation, digest(), kind, "", Isolation.PROCESS, Map.of(),
                stopTimeoutMillis, 32,
                new RoleOptions(command, "", 0, 0, List.of(), true).withVolumes(new VolumeOptions(mounts, false, "", 0)))
                .withTenancy(new Tenancy("default", "", sandbox));
    }
}
