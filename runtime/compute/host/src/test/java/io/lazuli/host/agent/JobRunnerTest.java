package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.packages.RoleJarBuilder;
import io.lazuli.spec.agent.JobProtocol;
import io.lazuli.spec.agent.JobProtocol.Order;
import io.lazuli.spec.agent.JobProtocol.RunReport;
import io.lazuli.spec.agent.JobProtocol.RunStatus;
import io.lazuli.spec.agent.LogTail;
import io.lazuli.spec.agent.RunResult;
import io.lazuli.spec.agent.RunResult.State;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs of classes and programs below a real agent. */
@Tag(Area.ROLES)
class JobRunnerTest extends AgentFixture {

    private static final String SLEEPER = "echo begun; while :; do sleep 1; done";

    private static Path jar;
    private static String digest;
    private int revision;

    @BeforeAll
    static void build(@TempDir Path packages) throws Exception {
        jar = new RoleJarBuilder().source("sample.Job", """
                package sample;
                public class Job implements io.lazuli.role.WorkerRole {
                    public void run(io.lazuli.role.RoleContext context) throws Exception {
                        System.out.print(context.instanceId() + " " + context.arguments());
                        switch (context.arguments().getFirst()) {
                            case "throw" -> throw new IllegalStateException("no such table");
                            case "fork" -> context.setExitCode(
                                    new ProcessBuilder("printf", "half a line").inheritIO().start().waitFor());
                            case "set" -> context.setExitCode(4);
                            case "exit" -> System.exit(Integer.parseInt(context.arguments().getLast()));
                        }
                    }
                }
                """).write(packages.resolve("jobs.jar"));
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
    @CsvSource(delimiter = '|', textBlock = """
            return | SUCCEEDED | 0 | ''
            exit 0 | SUCCEEDED | 0 | ''
            throw  | FAILED    | 1 | java.lang.IllegalStateException: no such table
            set    | FAILED    | 4 | the program exited with code 4; last output: shop/job/run-1 [set]
            exit 3 | FAILED    | 3 | the program exited with code 3; last output: shop/job/run-1 [exit, 3]
            """)
    void aClassEndsWithItsExitCode(String arguments, State state, int exitCode, String error) {
        Order order = order(digest, List.of(), 0, arguments.split(" ", -1));

        RunStatus ended = awaitEnd(order);

        assertEquals(new RunResult(state, exitCode, error), ended.result());
        assertTrue(ended.log().text().contains(" OUT shop/job/run-1 " + order.arguments()), ended.log().text());
    }

    @Test
    void whatAChildProcessPrintsIsInTheLogOfTheRun() {
        assertTrue(awaitEnd(order(digest, List.of(), 0, "fork")).log().text().contains(" OUT half a line\n"));
    }

    @Test
    void aProgramGetsItsArgumentsUnchanged() {
        Order order = order(digest, shell("printf '<%s>' \"$@\"; exit 7"), 0, "it's ü", "", "$(PATH)");

        assertEquals(new RunResult(State.FAILED, 7, "the program exited with code 7; last output: <it's ü><><$(PATH)>"),
                awaitEnd(order).result());
    }

    @Test
    void neitherALateMessageNorARestartedAgentStartsARunAgain() throws IOException {
        Order order = order(digest, shell("echo once"), 0);
        assertEquals(1, awaitEnd(order).log().text().lines().count());
        sync();

        agent.tell(new JobProtocol.Sync("shop", revision - 1, List.of(order), kit.system().ignoreRef()));
        assertEquals(List.of(), sync().runs());

        restartWith("max-instances = 1");
        assertEquals(new RunStatus(1, RunResult.of(State.LOST, "node-1 was restarted"), LogTail.EMPTY), awaitEnd(order));
    }

    @Test
    void aChangeOfItsSandboxStartsNoRunAgainAndLeavesNoneOutside() {
        Tenancy sandboxed = new Tenancy("default", "", true);
        Order ended = order(digest, shell("echo once"), 0);
        RunStatus once = awaitEnd(ended);
        assertEquals(List.of(once), sync(with(sandboxed, ended)).runs());

        Order endless = order(digest, shell(SLEEPER), 0);
        awaitRun(endless, run -> run.log().text().contains("begun"));
        assertEquals(1, sync(with(sandboxed, endless)).runs().size());
        assertEquals(RunResult.of(State.LOST, "node-1 has stopped it, because it must run in a sandbox now"),
                awaitEnd(with(sandboxed, endless)).result());
    }

    @Test
    void aRunEndsWhenItsProjectGetsItsOwnNetwork() {
        Order endless = order(digest, shell(SLEEPER), 0);
        awaitRun(endless, run -> run.log().text().contains("begun"));
        assertEquals(RunResult.of(State.LOST, "node-1 has stopped it, because its project's network has changed"),
                awaitEnd(with(new Tenancy("default", "", false, true), endless)).result());
    }

    private static Order with(Tenancy tenancy, Order order) {
        return new Order(order.startId(), order.runnerId(), order.spec().withTenancy(tenancy), order.arguments(), false);
    }

    @Test
    void aRunThatIgnoresItsTimeoutIsKilled() {
        Order order = order(digest, shell("trap '' TERM; " + SLEEPER), 1_000);

        assertEquals(RunResult.of(State.FAILED, "exceeded 'timeout' (1 s)"), awaitEnd(order).result());
    }

    @Test
    void aNodeThatStopsLosesItsRunsHoweverTheyExitAndDeclinesOthers() {
        Order order = order(digest, shell("trap 'exit 0' TERM; " + SLEEPER), 0);
        awaitRun(order, run -> run.log().text().contains("begun"));
        TestProbe<Done> stopped = kit.createTestProbe();

        agent.tell(new NodeAgent.StopAll(stopped.ref()));

        assertEquals(RunResult.of(State.LOST, "node-1 was stopped"), awaitEnd(order).result());
        assertEquals(RunResult.PENDING, sync(order(digest, shell(SLEEPER), 0)).runs().getFirst().result());
        assertFalse(sync().accepting());
        stopped.receiveMessage(PATIENCE);
    }

    @Test
    void aPackageThatCannotBeHadFailsTheRunAfterSeveralTries() {
        RunResult result = awaitEnd(order("0".repeat(64), shell(SLEEPER), 0)).result();

        assertTrue(result.error().startsWith("the node cannot get the package"), result.error());
        assertTrue(fetches.get() > 1);
    }

    @Test
    void theLogsOfOldRunsAreRemoved() throws IOException {
        Path logs = directory.resolve("log/runs/shop.job");
        for (int number = 100; number < 130; number++) {
            assertTrue(Files.createDirectories(logs.resolve("1-" + number)).toFile().setLastModified(1_000L * number));
        }

        awaitEnd(order(digest, shell("echo new"), 0));

        reports.awaitAssert(PATIENCE, () -> {
            assertEquals(16, logs.toFile().list().length);
            return null;
        });
        assertTrue(Files.exists(logs.resolve("1-1")) && Files.exists(logs.resolve("1-115")));
    }

    private static List<String> shell(String script) {
        return List.of("sh", "-c", script, "sh");
    }

    private Order order(String packageDigest, List<String> command, long timeoutMillis, String... arguments) {
        String runnerId = sync().runnerId();
        JobOptions job = new JobOptions("", "UTC", 0, false, timeoutMillis);
        InstanceSpec spec = new InstanceSpec(
                new InstanceKey("shop", "job", revision), 1, packageDigest, RoleKind.JOB, "sample.Job",
                command.isEmpty() ? Isolation.NODE : Isolation.PROCESS, Map.of(), timeoutMillis > 0 ? 100 : NEVER_MILLIS, 64,
                new RoleOptions(command, "", 0, 0, List.of(), true, 0, 0, job));
        return new Order(revision, runnerId, spec, List.of(arguments), false);
    }

    private RunStatus awaitEnd(Order order) {
        return awaitRun(order, run -> run.result().hasEnded());
    }

    private RunStatus awaitRun(Order order, Predicate<RunStatus> wanted) {
        return reports.awaitAssert(PATIENCE, () -> sync(order).runs().stream().filter(wanted).findAny().orElseThrow());
    }

    private RunReport sync(Order... orders) {
        TestProbe<RunReport> answers = kit.createTestProbe();
        agent.tell(new JobProtocol.Sync("shop", ++revision, List.of(orders), answers.ref()));
        return answers.receiveMessage(PATIENCE);
    }
}
