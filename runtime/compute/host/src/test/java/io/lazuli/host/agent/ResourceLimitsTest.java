package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.packages.RoleJarBuilder;
import io.lazuli.kernel.ids.UserNamespace;
import io.lazuli.spec.agent.JobProtocol;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeUse;
import io.lazuli.spec.agent.RunResult;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.Resources;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.role.Sizing;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real processes that leak and spin below a real agent. The cases with cgroups are skipped where the test may make none. */
@EnabledOnOs(OS.LINUX)
@Needs(Prerequisite.PERL)
@Tag(Area.ROLES)
class ResourceLimitsTest extends AgentFixture {

    private static final String KEY = "shop/main/0";
    private static final long MIB = 1 << 20;
    /** It stops at 400 MiB, so a limit that fails does not harm the machine. */
    private static final String LEAK = "perl -e 'for (1..400) { push @all, q(x) x (1 << 20); select undef, undef, undef, 0.002 }"
            + " sleep 600'";

    private static Path jar;
    private static String digest;

    @BeforeAll
    static void build(@TempDir Path packages) throws Exception {
        jar = new RoleJarBuilder().source("Main", """
                public class Main implements io.lazuli.role.WorkerRole {
                    public void run(io.lazuli.role.RoleContext context) throws Exception {
                        if (context.settings().containsKey("CHILD")) {
                            new ProcessBuilder("sh", "-c", context.settings().get("CHILD")).start();
                        }
                        context.stopped().toCompletableFuture().join();
                    }
                }
                """).write(packages.resolve("shop.jar"));
        digest = digestOf(jar);
    }

    @Override
    Path jar() {
        return jar;
    }

    @Override
    String digest() {
        return digest;
    }

    @ParameterizedTest
    @CsvSource({"on, false", "on, true", "off, false", "off, true"})
    void aProgramWhoseChildLeaksIsKilledAloneAndItsStatusNamesTheLimit(String cgroups, boolean sandbox) throws Exception {
        if (sandbox) {
            Prerequisite.BUBBLEWRAP.assume();
        }
        InstanceSpec neighbour = program("shop/calm/0", new Resources(32, 0), "exec sleep 600");
        long calm = startWith(cgroups, neighbour);

        assign(1, neighbour, program(KEY, new Resources(48, 0), "setsid " + LEAK + " & exec sleep 600")
                .withTenancy(new Tenancy(Tenancy.DEFAULT.project(), Tenancy.DEFAULT.account(), sandbox)));

        assertEquals(killedAt(cgroups, 48), await(KEY, status -> !status.lastError().isEmpty()).lastError());
        assertEquals(calm, await("shop/calm/0", status -> status.restartCount() == 0).pid());
        String processes = sandbox && UserNamespace.isRoot() ? "; the number of processes in sandboxes is only watched:"
                + " the node runs as root, and lazuli.host.room.cgroups is off" : "";
        assertEquals(cgroups.equals("on") ? "" : "memory is only watched: lazuli.host.room.cgroups is off" + processes,
                use().limitProblem());
    }

    @ParameterizedTest
    @ValueSource(strings = {"on", "off"})
    void aRoleHostHasTheSumOfItsInstancesAlsoAfterOneHasLeft(String cgroups) throws Exception {
        InstanceSpec first = worker(KEY, Map.of());
        startWith(cgroups, first, worker("shop/main/1", Map.of()), worker("shop/main/2", Map.of()));
        awaitUse(KEY, use -> use.sharedBy() == 3 && use.residentBytes() > MIB);
        assign(1, first);
        awaitUse(KEY, use -> use.sharedBy() == 1);

        assign(1, first, worker("shop/main/3", Map.of("CHILD", LEAK)));

        assertEquals(killedAt(cgroups, 300), await(KEY, status -> !status.lastError().isEmpty()).lastError());
    }

    @ParameterizedTest
    @ValueSource(strings = {"on", "off"})
    void aJobThatLeaksFailsAlthoughItsScriptIgnoresThat(String cgroups) throws Exception {
        startWith(cgroups, program("shop/calm/0", new Resources(32, 0), "exec sleep 600"));
        InstanceSpec job = program(KEY, new Resources(48, 0), LEAK + "; exit 0").asJob();
        TestProbe<JobProtocol.RunReport> answers = kit.createTestProbe();
        agent.tell(new JobProtocol.Sync("shop", 1, List.of(), answers.ref()));
        JobProtocol.Order order = new JobProtocol.Order(1, answers.receiveMessage(PATIENCE).runnerId(), job, List.of(), false);

        RunResult result = answers.awaitAssert(PATIENCE, () -> {
            agent.tell(new JobProtocol.Sync("shop", 2, List.of(order), answers.ref()));
            return answers.receiveMessage(PATIENCE).runs().stream().map(JobProtocol.RunStatus::result).filter(RunResult::hasEnded)
                    .findAny().orElseThrow();
        });

        assertEquals(new RunResult(RunResult.State.FAILED, 137, killedAt(cgroups, 48)), result);
    }

    @Test
    void pagesThatForkedWorkersShareCountOnceForTheWatch() throws Exception {
        String workers = "exec perl -e '$all = q(x); $all x= 30 << 20; fork; fork; fork; sleep 600'";
        long pid = startWith("off", program(KEY, new Resources(100, 0), workers));

        awaitUse(KEY, use -> use.residentBytes() > 200 * MIB);
        InstanceSpec witness = program("shop/late/0", new Resources(48, 0), LEAK);
        assign(1, program(KEY, new Resources(100, 0), workers), witness);
        await("shop/late/0", status -> !status.lastError().isEmpty());

        assertEquals(pid, await(KEY, status -> true).pid());
    }

    @Test
    void theKernelHoldsBackAProgramThatSpinsAndItsGroupsGoWithIt() throws Exception {
        long pid = startWith("on", program(KEY, new Resources(32, 100), "setsid sleep 600 & while :; do :; done"));
        ProcessHandle child =
                reports.awaitAssert(PATIENCE, () -> ProcessHandle.of(pid).orElseThrow().children().findAny().orElseThrow());
        List<Path> groups = groupsOf(child.pid());
        assertEquals(groupsOf(pid), groups);
        awaitUse(KEY, use -> use.cpuMillicores() > 0);
        reports.awaitAssert(PATIENCE, () -> {
            assertTrue(groups.stream().anyMatch(ResourceLimitsTest::wasThrottled), groups.toString());
            return null;
        });

        assign(1);
        awaitGone(KEY);

        assertEquals(List.of(), groups.stream().map(Path::getParent).filter(Files::exists).toList());
    }

    @Test
    void aRoleThatSaysNothingIsMeasuredWithItsChildrenAndStaysInTheGroupsOfItsNode() throws Exception {
        long pid = startWith("on",
                program(KEY, Resources.NONE, "(perl -e '$all = q(x); $all x= 40 << 20; 1 while 1' &); sleep 600"));

        awaitUse(KEY, use -> use.residentBytes() > 40 * MIB && use.cpuMillicores() > 0 && use.sharedBy() == 1);
        assertEquals(Files.readString(Path.of("/proc/self/cgroup")), Files.readString(Path.of("/proc/" + pid + "/cgroup")));
    }

    /** @return the pid of the first */
    private long startWith(String cgroups, InstanceSpec... specs) throws IOException {
        restartWith("room { sample-interval = 100 ms, memory = 1 GiB, cgroups = " + cgroups + " }");
        assign(1, specs);
        long pid = await(specs[0].key().toString(), status -> status.state() == InstanceState.READY).pid();
        if (cgroups.equals("on") && !use().limitProblem().isEmpty()) {
            System.out.println(use().limitProblem());
            Prerequisite.CGROUPS.abort();
        }
        return pid;
    }

    private static String killedAt(String cgroups, int mib) {
        return "out of memory: the " + (cgroups.equals("on") ? "kernel" : "node") + " killed it at its limit of " + mib
                + " MiB; raise 'resources.memory', or look for a leak";
    }

    private NodeUse use() {
        TestProbe<NodeUse> probe = kit.createTestProbe();
        agent.tell(new NodeAgentProtocol.ReadUse(probe.ref()));
        return probe.receiveMessage(PATIENCE);
    }

    private void awaitUse(String key, Predicate<NodeUse.InstanceUse> wanted) {
        reports.awaitAssert(PATIENCE, () -> use().of(new CopyId(InstanceKey.parse(key), 1)).filter(wanted).orElseThrow());
    }

    /** Those of the node's making, at the usual mount points. */
    private static List<Path> groupsOf(long pid) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + pid + "/cgroup")).stream().filter(line -> line.contains("-roles/"))
                .map(line -> line.split(":", 3)).map(line -> Path.of("/sys/fs/cgroup", line[1], line[2])).toList();
    }

    private static boolean wasThrottled(Path group) {
        try {
            return Files.exists(group.resolve("cpu.stat"))
                    && Files.readAllLines(group.resolve("cpu.stat")).stream()
                            .anyMatch(line -> line.matches("nr_throttled [1-9].*"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InstanceSpec program(String key, Resources resources, String script) {
        return spec(key, Isolation.PROCESS, List.of("sh", "-c", script), resources, Map.of());
    }

    private static InstanceSpec worker(String key, Map<String, String> settings) {
        return spec(key, Isolation.SERVICE, List.of(), new Resources(100, 0), settings);
    }

    private static InstanceSpec spec(
            String key, Isolation isolation, List<String> command, Resources resources, Map<String, String> settings) {
        return new InstanceSpec(InstanceKey.parse(key), 1, digest, RoleKind.WORKER, "Main", isolation, settings, NEVER_MILLIS, 32,
                new RoleOptions(command, "", 0, 0, List.of(), true).with("sizing", new Sizing(ScaleRule.NONE, resources, false)));
    }
}
