package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.ProjectResources;
import io.lazuli.kernel.ids.SystemTool;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeUse;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.Resources;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.role.SecretRef;
import io.lazuli.spec.role.Sizing;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.JvmOfUser;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files in memory and processes, of real sandboxes and images. Every script is bounded, in case a limit fails. */
@Tag(Area.CONTAINERS)
@Needs({Prerequisite.RUNC, Prerequisite.BUSYBOX, Prerequisite.BUBBLEWRAP, Prerequisite.PYTHON, Prerequisite.MOUNTS,
        Prerequisite.UIDMAP})
class SandboxLimitsTest extends ImageFixture {

    private static final long MIB = 1 << 20;
    private static final String WATCHED = "room { sample-interval = 100 ms, memory = 1 GiB, cgroups = off }";
    private static final String SLEEP = "; exec sleep 600";
    private static final String SIZE = "echo size=$(($(stat -f -c '%b * %S' /dev/shm) >> 20)).";
    /** A shell ends when a fork fails, and the processes of this one have started by then. */
    private static final String FORK_100 =
            "(i=0; while [ $((i += 1)) -le 100 ]; do sleep 600 & echo $i >/dev/shm/n; done); read n </dev/shm/n; echo forked=$n.";

    @Test
    void aNodeThatIsNotRootCountsFilesInMemoryAndLimitsProcesses(@TempDir Path home) throws Exception {
        new JvmOfUser(65_534, List.of("200000:65536")).run(home, SandboxLimitsTest.class, "limitAsThisUser");
    }

    static void limitAsThisUser(Path home) throws Exception {
        SandboxLimitsTest test = new SandboxLimitsTest();
        test.start();
        try {
            test.pack(Files.createDirectory(home.resolve("package")));
            test.makeImage();
            test.restartWith(WATCHED + ", lazuli.host.sandbox.max-processes = 40");
            test.assertFilesCount();
            test.assertProcessesAreLimited();
            assertEquals("", test.use().limitProblem());
            test.removeFiles();
        } finally {
            test.kit.shutdownTestKit();
        }
    }

    private void assertFilesCount() {
        assertKilled(program(32, "head -c 60M /dev/zero >/dev/shm/a; chmod 0 /dev/shm /dev" + SLEEP), "limit of 32 MiB");
        assertKilled(program(32, "exec 3>/dev/a; rm /dev/a; head -c 60M /dev/zero >&3" + SLEEP), "limit of 32 MiB");
        assertKilled(program(32, "cd /dev/shm; seq 40000 | xargs touch" + SLEEP), "limit of 32 MiB");
        assertKilled(image(32, "chmod 700 / /dev; head -c 60000000 /dev/zero >/dev/shm/a" + SLEEP), "limit of 32 MiB");
        assertKilled(image(32, "chmod 700 /; head -c 60000000 /dev/zero >/dev/a" + SLEEP), "limit of 32 MiB");
    }

    private void assertProcessesAreLimited() {
        // The node has more threads than the limit, and both sandboxes reach it.
        assign(1, program(0, FORK_100 + SLEEP), program("shop/other/0", 0, FORK_100 + SLEEP));
        awaitForksAtLimit(KEY);
        awaitForksAtLimit("shop/other/0");
        stop();
        assign(1, image(0, "echo image; " + FORK_100 + SLEEP));
        awaitLog(KEY, log -> log.matches("(?s).*image.*forked=3[0-9]\\..*"));
        stop();
        assertKilled(image(0, "for u in 1 2 3 4; do echo u$u:x:$u:$u::/:/bin/sh >>/etc/shells;"
                + " su u$u -c 'for i in $(seq 30); do sleep 600 & done'; done" + SLEEP), "above its limit of 40 processes");
    }

    private void awaitForksAtLimit(String key) {
        awaitLog(key, log -> log.matches("(?s).*forked=3[0-9]\\..*"));
    }

    /** The user has no other processes, which would count too. */
    @Test
    void sandboxesLeaveProcessesToTheNodeAndToOtherProjects(@TempDir Path home) throws Exception {
        new JvmOfUser(64_987, List.of()).run(home, SandboxLimitsTest.class, "shareAsThisUser");
    }

    static void shareAsThisUser(Path home) throws Exception {
        SystemTool.run(List.of("prlimit", "--pid", "" + ProcessHandle.current().pid(), "--nproc=1600"), PATIENCE);
        SandboxLimitsTest test = new SandboxLimitsTest();
        test.start();
        try {
            test.pack(Files.createDirectory(home.resolve("package")));
            test.restartWith(WATCHED);
            test.assertTheProjectWithMostProcessesYields();
            test.assertTheLastQuarterIsTheNodes();
        } finally {
            test.kit.shutdownTestKit();
        }
    }

    private void assertTheProjectWithMostProcessesYields() {
        InstanceSpec largest = threads("calm/main/0", "b", 350);
        assign(1, largest);
        awaitLog("calm/main/0", log -> log.contains("started"));

        assign(1, largest, threads(KEY, "a", 280), threads("shop/main/1", "a", 230), threads("shop/main/2", "a", 230));

        awaitReport(report -> report.instances().stream().anyMatch(one -> one.lastError().contains("project a had the most")));
        assertEquals("", await("calm/main/0", status -> true).lastError());
        assign(1);
        awaitReport(report -> report.instances().isEmpty());
    }

    private InstanceSpec threads(String key, String project, int count) {
        return program(key, 0, "exec python3 -c \"import threading, time;"
                + " [threading.Thread(target=time.sleep, args=[600]).start() for i in range(" + count + ")];"
                + " print('started', flush=True)\"")
                .withTenancy(new Tenancy(project, Tenancy.DEFAULT.account(), true));
    }

    private void assertTheLastQuarterIsTheNodes() {
        assign(1, program(0, "echo forking; while sleep 0.1; do :; done"));
        awaitLog(KEY, log -> log.contains("forking"));
        Semaphore end = new Semaphore(0);
        try {
            IntStream.range(0, 1_200).forEach(any -> Thread.ofPlatform().daemon().start(end::acquireUninterruptibly));
            awaitLog(KEY, log -> log.matches("(?is).*(cannot fork|fork: ).*"));
        } finally {
            end.release(1_200);
        }
    }

    @Test
    @Needs(Prerequisite.CGROUPS)
    void aNodeThatIsRootLimitsProcessesByACgroup() throws IOException {
        restartWith("sandbox.max-processes = 40");
        assign(1, program(0, FORK_100 + SLEEP));
        awaitLog(KEY, log -> log.contains("forked="));
        if (!use().limitProblem().isEmpty()) {
            Prerequisite.CGROUPS.abort();
        }
        awaitForksAtLimit(KEY);
    }

    @Test
    void whereTheKernelCannotLimitProcessesTheNodeSaysSoAndWatches() throws IOException {
        restartWith(WATCHED + ", lazuli.host.sandbox.max-processes = 40");
        assertKilled(program(0, FORK_100 + SLEEP), "too many processes: the node killed it above its limit of 40 processes");
        assertEquals("the number of processes in sandboxes is only watched: the node runs as root, and"
                + " lazuli.host.room.cgroups is off", use().limitProblem());
    }

    @Test
    void filesInMemoryAreShownAndHaveASizeAlsoWithoutResources() throws IOException {
        restartWith(WATCHED);
        String script = "head -c 100000000 /dev/zero >/dev/shm/a; " + SIZE + SLEEP;
        assign(1, image(0, script), program("shop/other/0", 0, script), program("shop/other/1", 200, script));

        awaitLog(KEY, log -> log.contains("size=512."));
        awaitLog("shop/other/0", log -> log.contains("size=512."));
        awaitLog("shop/other/1", log -> log.contains("size=200."));
        reports.awaitAssert(PATIENCE, () -> {
            assertEquals(3, use().instances().stream()
                    .filter(one -> one.residentBytes() > 100_000_000 && one.residentBytes() < 190 * MIB).count());
            return null;
        });
    }

    @Test
    void aMappedFileCountsOnceButBesideOtherSharedMemory() throws IOException {
        restartWith(WATCHED);
        String fill = "exec python3 -c \"import mmap, time; f = open('/dev/shm/a', 'w+b'); [f.write(bytes(1 << 20))"
                + " for i in range(60)]; f.flush(); m = mmap.mmap(%s, 60 << 20); m[::4096] = bytes(15360);"
                + " print('mapped', flush=True); time.sleep(600)\"";
        InstanceSpec mapping = program("shop/other/0", 100, fill.formatted("f.fileno()"));
        assign(1, mapping);
        awaitLog("shop/other/0", log -> log.contains("mapped"));

        assign(1, mapping, program(100, fill.formatted("-1")));

        assertTrue(await(KEY, status -> !status.lastError().isEmpty()).lastError().contains("limit of 100 MiB"));
        assertEquals("", await("shop/other/0", status -> true).lastError());
        assertTrue(use().instances().stream().filter(one -> one.key().equals(mapping.key())).findAny().orElseThrow()
                .residentBytes() < 100 * MIB);
    }

    @Test
    void aSandboxKeepsItsDevicesAndTerminals() {
        assign(1, program(64, "cp /bin/true /dev/a && mv /dev/a /dev/shm && /dev/shm/a && head -c 1 /dev/urandom >/dev/null"
                + " && test -e /dev/stdout -a -e /dev/fd/1 && ! touch /dev/.pty/a && python3 -c \"import os; m, s = os.openpty();"
                + " open('/dev/pts/' + os.path.basename(os.ttyname(s)), 'w'); print('all there')\"" + SLEEP));
        awaitLog(KEY, log -> log.contains("all there"));
    }

    @Test
    void aBubblewrapThatRefusesASizeStillRunsSandboxesWhoseFilesCount(@TempDir Path tools) throws IOException {
        Path old = Files.writeString(tools.resolve("bwrap"), "#!/bin/sh\ncase \"$*\" in *--size*) exit 1;; esac\nexec "
                + SystemTool.require("bwrap", "bubblewrap") + " \"$@\"\n");
        Files.setPosixFilePermissions(old, PosixFilePermissions.fromString("rwxr-xr-x"));
        restartWith(WATCHED + ", lazuli.host.sandbox.program = \"" + old + "\"");
        assertKilled(program(32, "head -c 60M /dev/zero >/dev/shm/a" + SLEEP), "the node killed it at its limit of 32 MiB");
    }

    @Override
    ProjectResources projectResources() {
        ProjectResources ofImages = super.projectResources();
        return new ProjectResources() {
            @Override
            public CompletionStage<StorageAccess> storage(Tenancy tenancy) {
                return CompletableFuture.completedStage(
                        new StorageAccess("none", List.of(URI.create("http://127.0.0.1:1/a")), "a", "a2V5"));
            }

            @Override
            public CompletionStage<Optional<String>> secret(String project, SecretRef secret) {
                return ofImages.secret(project, secret);
            }
        };
    }

    private void assertKilled(InstanceSpec spec, String reason) {
        assign(1, spec);
        InstanceStatus status = await(KEY, one -> one.failures() > 0);
        assertTrue(status.lastError().contains(reason), spec.options().command() + ": " + status.lastError());
        stop();
    }

    private NodeUse use() {
        TestProbe<NodeUse> probe = kit.createTestProbe();
        agent.tell(new NodeAgentProtocol.ReadUse(probe.ref()));
        return probe.receiveMessage(PATIENCE);
    }

    private InstanceSpec image(int memoryMib, String script) {
        image.command("sh", "-c", script);
        options = RoleOptions.NONE.with("sizing", sizing(memoryMib));
        return spec();
    }

    private InstanceSpec program(int memoryMib, String script) {
        return program(KEY, memoryMib, script);
    }

    private InstanceSpec program(String key, int memoryMib, String script) {
        return new InstanceSpec(InstanceKey.parse(key), 1, digest(), RoleKind.WORKER, "", Isolation.PROCESS, Map.of(),
                NEVER_MILLIS, 32, new RoleOptions(List.of("sh", "-c", script), "", 0, 0, List.of(), true)
                        .with("sizing", sizing(memoryMib)))
                .withTenancy(new Tenancy(Tenancy.DEFAULT.project(), Tenancy.DEFAULT.account(), true));
    }

    private static Sizing sizing(int memoryMib) {
        return new Sizing(ScaleRule.NONE, new Resources(memoryMib, 0), false);
    }
}
