package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.container.Container;
import io.lazuli.host.container.ContainerFiles;
import io.lazuli.host.ids.OwnedFiles;
import io.lazuli.host.image.UnpackedImage;
import io.lazuli.host.volume.VolumeWriter;
import io.lazuli.packing.image.ImageConfig;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageManifest;
import io.lazuli.spec.agent.JobProtocol;
import io.lazuli.spec.agent.RunResult;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.role.ImageHealth;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.ImageProcess;
import io.lazuli.spec.role.Resources;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.role.Sizing;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.role.VolumeOptions;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Area.CONTAINERS)
@Needs({Prerequisite.RUNC, Prerequisite.BUSYBOX, Prerequisite.BUBBLEWRAP, Prerequisite.USER_NAMESPACES})
class ImageRunTest extends ImageFixture {

    @Test
    void anImageIsConfinedAndItsSecretStaysInside() throws IOException {
        long pid = run("echo pid=$$ token=${#TOKEN} user=$USER. $(hostname) $(cat /etc/hosts /etc/resolv.conf);"
                + " echo $(grep -E 'NoNew|Seccomp:' /proc/1/status) fds=$(ls /proc/self/fd).; unshare -U true || echo no-nesting;"
                + " ip link set lo up || echo no-network; touch /dev/shm/a /new && echo writes");
        assertLogged("pid=1 token=" + SECRET.length() + " user=. main-0", "127.0.0.1 localhost 198.19.16.1 main-0",
                "198.19.16.1 my_alias", "nameserver 127.0.0.11",
                "NoNewPrivs: 1 Seccomp: 2 fds=0 1 2 3.", "no-nesting", "no-network", "writes");
        assertFalse(read(pid, "status").contains("Uid:\t0\t"));
        assertTrue(Integer.parseInt(read(pid, "oom_score_adj").strip()) >= 500);
        assertEquals(read(ProcessHandle.current().pid(), "cgroup"), read(pid, "cgroup"));
        ProcessHandle outside = ProcessHandle.of(pid).flatMap(ProcessHandle::parent).orElseThrow();
        for (; !outside.equals(ProcessHandle.current()); outside = outside.parent().orElseThrow()) {
            assertFalse((read(outside.pid(), "cmdline") + read(outside.pid(), "environ")).contains("TOKEN"));
        }
        assertEquals(0, fetches.get());
    }

    @Test
    void anImageStaysInItsGroupOfCgroup2AlsoBesideCoveredMounts() throws IOException {
        networks.mounts = "top=/sys/fs/cgroup; mount -n -t tmpfs none $top; mkdir $top/covered;"
                + " for point in $top/covered $top; do mount -n -t cgroup2 -o nosuid,nodev,noexec none $point; done";
        check("[ \"`cat /proc/1/cgroup`\" = \"`cat /proc/self/cgroup`\" ]", NEVER_MILLIS);
        assertEquals(read(ProcessHandle.current().pid(), "cgroup"), read(run("true"), "cgroup"));
    }

    @Test
    void aProgramThatChangesItsUserCanOpenItsOutput() {
        needSubordinateIds();
        run("su app -c 'echo as-$(id -u) >/dev/stdout; echo error >/dev/stderr'");
        awaitLog(KEY, log -> log.contains("as-101") && log.contains("error"));
    }

    @Test
    void volumesAreSeededOnceAndBelongToTheImagesUser() throws IOException {
        needSubordinateIds();
        image.user("app");
        options = options.withVolumes(new VolumeOptions(List.of(
                new VolumeMount("a", "/usr/data/in/ner", 1 << 20), new VolumeMount("b", "/data", 1 << 20)), false, "", 0));
        run("echo $(id -G) $HOME $(cat /data/seed) $(stat -c %u:%g:%a /data/ $LAZULI_VOLUME_A); rm -f /data/seed");
        assertLogged("102 8 /home/app seeded 7:8:770 101:102:755");
        stop();
        OwnedFiles.reclaimTree(volumes.data("b"));
        run("echo again $(stat -c %n=%u /data/*).");
        awaitLog(KEY, log -> log.contains("again /data/in=101."));
    }

    @Test
    void aPauseCoversTheProgramAndItsCheck() throws IOException {
        options = options.withVolumes(new VolumeOptions(List.of(new VolumeMount("a", "/data", 1 << 20)), false, "", 0));
        check("[ ! -e /tmp/once ] || { echo checking >/proc/1/fd/1; sleep 600; }; touch /tmp/once", NEVER_MILLIS);
        long pid = run("true");
        awaitLog(KEY, log -> log.contains("checking"));
        ProcessHandle shell = ProcessHandle.of(pid).flatMap(ProcessHandle::parent).flatMap(ProcessHandle::parent).orElseThrow();
        VolumeWriter.Pause pause = volumes.lastUser.pause();
        try (pause) {
            for (ProcessHandle member : shell.descendants().toList()) {
                assertTrue(read(member.pid(), "stat").matches("(?s).*\\) [TZ] .*"));
            }
        }
        stop();
        assertEquals(0, volumes.attached.get());
    }

    @Test
    void filesOfThePackageAreReadOnlyForAnyUser() {
        image.user("app");
        files = Map.of("/etc/a b/conf.d", "conf", "/etc/site", "conf/site");
        run("echo $(cat /etc/a*/conf.d/site /etc/site) $(touch '/etc/a b/conf.d/new' 2>&1)");
        assertLogged("packed packed", "Read-only file system");
    }

    @Test
    void theMostLayersMountBelowAnyPath() throws IOException, ImageException {
        record Layers(ImageConfig config, List<Path> layers) implements UnpackedImage {
            @Override
            public void close() {}
        }
        Path top = directory.toAbsolutePath().resolve("host/layers/it's a, b: \\$c");
        List<Path> layers = IntStream.rangeClosed(1, 127).mapToObj(number -> top.resolve("%025d".formatted(number))).toList();
        for (Path layer : layers) {
            Path etc = Files.createDirectories(layer.resolve("etc"));
            Files.writeString(etc.resolve("passwd"), "root:x:0:0::/" + layer.getFileName());
        }
        Layers unpacked = new Layers(ImageManifest.parse(image.manifest()).image(image.config()).config(), layers);
        try (Container container = new Container(new EmptyNetworks(), Files.createDirectory(top.resolve("run")))) {
            ContainerFiles mounted = container.mount(unpacked, InstanceKey.parse(KEY), ImageOptions.NONE, List.of(), "");
            assertEquals("/" + layers.getLast().getFileName(), mounted.variables().get("HOME"));
        }
    }

    @Test
    void aStartSaysWhatItWaitsFor() {
        store = new CompletableFuture<>();
        kind = RoleKind.WEB;
        image.set("ExposedPorts", "{\"2222/tcp\": {}, \"8080/tcp\": {}}");
        start("httpd -p 2222; httpd -p 9000; trap 'httpd -p $PORT' TERM" + WAIT);
        await(KEY, status -> status.lastError().equals("waiting for the layers of its image"));
        image.set("StopSignal", "\"SIGKILL\"");
        store.complete(null);
        awaitLog(KEY, log -> log.contains("listens on port 9000; it is Ready only when it listens on port 8080"));
        signal(await(KEY, status -> status.state() == InstanceState.STARTING && status.pid() != 0).pid());
        assertEquals("", await(KEY, status -> status.state() == InstanceState.READY).lastError());
    }

    @Test
    void theHealthCheckRunsInsideAndDecidesAboutReadiness() {
        image.user("app").set("StopSignal", "\"SIGKILL\"");
        check("[ \"$TOKEN\" -a `readlink /proc/1/ns/net` = `readlink /proc/self/ns/net` ] && cat /tmp/well", NEVER_MILLIS);
        start("trap 'rm /tmp/well || touch /tmp/well' TERM" + WAIT);
        awaitLog(KEY, log -> log.contains("begun"));
        InstanceStatus sick = await(KEY, status -> status.lastError().contains("exited with code 1: cat: can't open"));
        assertEquals(InstanceState.STARTING, sick.state());
        for (InstanceState next : List.of(InstanceState.READY, InstanceState.UNHEALTHY, InstanceState.READY)) {
            signal(sick.pid());
            await(KEY, status -> status.state() == next);
        }
    }

    @Test
    void aCheckThatHangsIsKilled() {
        check("mkdir /tmp/once && sleep 600; ! ps | grep -v grep | grep 'sleep 600'", 2_000);
        run("true");
    }

    @Test
    void theStopSignalReachesTheServerAlsoBelowAShellWithoutAHandler() {
        image.set("StopSignal", "\"SIGINT\"");
        run("trap 'sleep 0.4; echo orderly; exit' INT");
        stop();
        assertLogged("orderly");
        process = new ImageProcess(false, List.of(), "", "", "SIGUSR1");
        start("sh -c \"trap 'sleep 0.2; echo below; exit' USR1; echo nested" + WAIT + "\"; sleep 600");
        awaitLog(KEY, log -> log.contains("nested"));
        stop();
        assertLogged("below");
    }

    @Test
    void theStopSignalPassesAShellThatNeverSleeps() {
        start("(trap 'echo below; exit' TERM" + WAIT + ") & while :; do :; done");
        awaitLog(KEY, log -> log.contains("begun"));
        stop();
        assertLogged("below");
    }

    @Test
    void aFailedStartNamesItsCause() {
        assertFails("the image names no program");
        image.command("absent");
        assertFails("the image has no program 'absent'");
        image.layer(new TestTar().file("foreign", 0755, new byte[64])).command("/foreign");
        assertFails("built for another processor");
        image.user("stranger");
        assertFails("the image has no user 'stranger'");
        architecture = "mips";
        assertFails("the image is stored for mips");
    }

    @Test
    void theMemoryLimitHolds() {
        options = options.with("sizing", new Sizing(ScaleRule.NONE, new Resources(48, 1_000), false));
        image.command("sh", "-c", "dd if=/dev/zero bs=100M count=1 | sleep 600");
        assertFails("killed it at its limit of 48 MiB");
    }

    @Test
    void aJobGetsItsArgumentsAndKeepsItsExitCode() {
        kind = RoleKind.JOB;
        image.entrypoint("sh", "-c", "echo in $PWD, $(grep -cE 'main$|my_alias' /etc/hosts) names of its role; exit $0")
                .set("WorkingDir", "\"/new/place\"");
        TestProbe<JobProtocol.RunReport> answers = kit.createTestProbe();
        agent.tell(new JobProtocol.Sync("shop", 1, List.of(), answers.ref()));
        JobProtocol.Order order =
                new JobProtocol.Order(1, answers.receiveMessage(PATIENCE).runnerId(), spec(), List.of("7"), false);
        agent.tell(new JobProtocol.Sync("shop", 1, List.of(order), answers.ref()));
        RunResult result = Stream.generate(() -> answers.receiveMessage(PATIENCE).runs().getFirst().result())
                .filter(one -> one.state() == RunResult.State.FAILED).findFirst().orElseThrow();
        assertEquals(7, result.exitCode(), result.toString());
        assertTrue(result.toString().contains("in /new/place, 0 names of its role"), result.toString());
    }

    @Test
    void layersStayWhileTheNodeWaitsForItsFirstAssignment() throws IOException {
        restartWith("package-sweep-interval = 10 ms");
        Path layer = Files.createDirectories(directory.resolve("host/layers/earlier"));
        Path packages = Files.createDirectories(directory.resolve("host/packages"));
        for (int sweep = 0; sweep < 3; sweep++) {
            awaitRemoval(Files.createFile(packages.resolve(digest() + ".jar")));
        }
        assertTrue(Files.exists(layer));
        assign(1);
        awaitRemoval(layer);
    }

    private void awaitRemoval(Path path) {
        reports.awaitAssert(PATIENCE, () -> {
            assertFalse(Files.exists(path));
            return null;
        });
    }

    private void check(String script, long timeoutMillis) {
        health = new ImageHealth(false, List.of("sh", "-c", script), 100, timeoutMillis, 0, 2);
    }

    private static void signal(long pid) {
        assertTrue(ProcessHandle.of(pid).orElseThrow().destroy());
    }

    private static String read(long pid, String file) throws IOException {
        return Files.readString(Path.of("/proc/" + pid, file), StandardCharsets.ISO_8859_1);
    }
}
