package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.ProjectResources;
import io.lazuli.host.packages.RoleJarBuilder;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.SecretRef;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The code of a project below a real agent: its sandbox, account, secrets and files. */
@EnabledOnOs(OS.LINUX)
@Needs(Prerequisite.BUBBLEWRAP)
class ProjectCodeTest extends AgentFixture {

    private static final String KEY = "shop/main/0";
    private static final Tenancy SANDBOXED = new Tenancy("team", "teamdata", true);
    private static final String PASSWORD = "correct horse\nbattery staple";
    private static final Map<String, SecretRef> SECRETS = Map.of("PASSWORD", new SecretRef("db", 1));
    private static final String WAIT = "while :; do sleep 0.05; done";

    private static Path jar;
    private static String digest;
    private volatile boolean storeServes = true;

    @BeforeAll
    static void build(@TempDir Path packages) throws Exception {
        jar = new RoleJarBuilder().source("Main", """
                import java.nio.file.*;
                public class Main implements io.lazuli.role.WorkerRole {
                    public void run(io.lazuli.role.RoleContext context) throws Exception {
                        Files.writeString(context.workDirectory().resolve("own"), "x");
                        Files.createSymbolicLink(Path.of("/tmp/link"), Path.of(context.settings().get("PRECIOUS")));
                        new ProcessBuilder("setsid", "sleep", "600").start();
                        String password = context.settings().get("PASSWORD");
                        System.out.println(context.storageConnectionString() + " " + password.length() + " " + password);
                        context.stopped().toCompletableFuture().join();
                    }
                }
                """).entry("server.pl", """
                use IO::Socket::INET;
                my $server = IO::Socket::INET->new(LocalAddr => "$ENV{HOST}:$ENV{PORT}", Listen => 9, ReuseAddr => 1) or die;
                $SIG{TERM} = sub { select undef, undef, undef, 0.2; print STDERR "finished in peace\\n"; exit };
                $server->accept while 1;
                """.getBytes(StandardCharsets.UTF_8)).write(packages.resolve("shop.jar"));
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

    @Override
    ProjectResources projectResources() {
        return new ProjectResources() {
            @Override
            public CompletionStage<StorageAccess> storage(Tenancy tenancy) {
                return CompletableFuture.completedStage(new StorageAccess("AccountName=" + tenancy.account(),
                        List.of(URI.create("http://127.0.0.1:1/a")), tenancy.account(), "A".repeat(32)));
            }

            @Override
            public CompletionStage<Optional<String>> secret(String project, SecretRef secret) {
                return storeServes ? CompletableFuture.completedStage(Optional.of(PASSWORD).filter(any -> secret.version() == 1))
                        : CompletableFuture.failedStage(new IOException("no majority"));
            }
        };
    }

    @Test
    void aRoleHostGetsItsAccountAndSecretsAndLeavesNothingBehind(@TempDir Path elsewhere) throws Exception {
        Path precious = Files.writeString(elsewhere.resolve("precious"), "x");
        assign(1, spec(RoleKind.WORKER, Isolation.SERVICE, List.of(), Map.of("PRECIOUS", elsewhere.toString()))
                .withSecrets(SECRETS));

        awaitLog(KEY, log -> log.contains("OUT AccountName=teamdata 28 [hidden]\n") && log.contains("OUT [hidden]\n"));
        ProcessHandle jvm = ProcessHandle.of(await(KEY, status -> status.state() == InstanceState.READY).pid()).orElseThrow();
        assertTrue(jvm.info().command().orElseThrow().endsWith("/java"));
        assertTrue(oomScoreOf(jvm.pid()) >= 500);
        ProcessHandle child = jvm.children().findAny().orElseThrow();

        assign(1);
        awaitGone(KEY);
        reports.awaitAssert(PATIENCE, () -> {
            assertEquals(0, directory.resolve("host/instances").toFile().list().length);
            return null;
        });
        assertFalse(child.isAlive());
        assertTrue(Files.exists(precious));
    }

    @Test
    @Needs(Prerequisite.PERL)
    void aServerBelowAScriptIsReadyAndHasItsStopTimeout() throws Exception {
        assign(1, spec(RoleKind.WEB, Isolation.PROCESS, List.of("sh", "-c", "perl server.pl; echo"), Map.of()));
        long pid = await(KEY, status -> status.state() == InstanceState.READY).pid();
        assertTrue(ProcessHandle.of(pid).orElseThrow().info().commandLine().orElseThrow().endsWith("sh -c perl server.pl; echo"));
        assertFalse(ProcessHandle.of(pid).orElseThrow().info().command().orElseThrow().endsWith("bwrap"));
        assertTrue(oomScoreOf(pid) >= 500);

        assign(1);
        awaitGone(KEY);
        awaitLog(KEY, log -> log.contains("finished in peace"));
    }

    @Test
    void theExitCodeIsTheProgramsAndItsLastWordsHaveNoSecret() {
        storeServes = false;
        assign(1, program("echo \"with $PASSWORD\"; exit 7").withSecrets(SECRETS));
        assertEquals(0, awaitError("the node cannot read secret 'db': no majority").failures());

        storeServes = true;
        awaitError("the program exited with code 7; last output: with [hidden]");
        awaitLog(KEY, log -> log.contains("with [hidden]") && !log.contains("horse") && !log.contains("staple"));
    }

    @Test
    void whatCannotRunSafelyFailsWithItsReason() {
        assign(1, spec(RoleKind.WORKER, Isolation.NODE, List.of(), Map.of()));
        awaitError("'isolation = node' cannot run in the sandbox of project 'team'");
        assign(1);
        awaitGone(KEY);

        assign(1, program("echo $(PASSWORD)").withSecrets(SECRETS));
        awaitError("the program cannot start: $(PASSWORD) would put a secret on its command line;"
                + " let it read the variable PASSWORD");
        assign(1);
        awaitGone(KEY);

        assign(1, program(WAIT).withSecrets(Map.of("PASSWORD", new SecretRef("db", 2))));
        assertNotEquals(0,
                awaitError("secret 'db' has no version 2 in project 'team'; set it with 'lazuli secret set'").failures());
    }

    @Test
    void aRoleHostThatEndsAtOnceHasItsOwnExitCode() throws IOException {
        restartWith("role-host.jvm-options = [\"--no-such-option\"]");
        assign(1, spec(RoleKind.WORKER, Isolation.SERVICE, List.of(), Map.of()));
        assertEquals("the role host exited with code 1", await(KEY, status -> !status.lastError().isEmpty()).lastError());
    }

    @Test
    void withoutBubblewrapTheCodeWaitsUntilItIsInstalled(@TempDir Path programs) throws Exception {
        Path bwrap = programs.resolve("bwrap");
        restartWith("sandbox.program = \"" + bwrap + "\"");
        assertEquals("", awaitReport(any -> true).sandboxProblem());
        assign(1, program(WAIT));

        String problem = "'" + bwrap + "' is missing; install the package bubblewrap";
        assertEquals(0, awaitError("the node cannot run a sandbox: " + problem).pid());
        awaitReport(report -> report.sandboxProblem().equals(problem));

        Files.createSymbolicLink(bwrap, Path.of("/usr/bin/bwrap"));
        await(KEY, status -> status.state() == InstanceState.READY);
        awaitReport(report -> report.sandboxProblem().isEmpty());
    }

    @Test
    void aKeyBelowAShownDirectoryStaysHidden(@TempDir Path tools) throws Exception {
        Files.writeString(tools.resolve("tool"), "public\n");
        Path key = Files.writeString(Files.createDirectory(tools.resolve("keys")).resolve("master.key"), "private\n");
        restartWith("sandbox.read-only = [\"" + tools + "\"], lazuli.master-key.file = \"" + key + "\"");

        assign(1, program("cat " + tools + "/tool " + key + "; touch " + tools + "/new; echo done; " + WAIT));

        awaitLog(KEY, log -> log.contains("OUT public") && log.contains("OUT done") && !log.contains("OUT private"));
        assertFalse(Files.exists(tools.resolve("new")));
    }

    @Test
    void aRunningCopyIsRestartedWhenItsSandboxIsTurnedOn() {
        InstanceSpec spec = program("echo pid $$; " + WAIT);
        assign(1, spec.withTenancy(new Tenancy("team", "teamdata", false)));
        await(KEY, status -> status.state() == InstanceState.READY);

        assign(1, spec);
        awaitLog(KEY, log -> log.contains("OUT pid 2\n"));
    }

    @Test
    void theNextOwnerOfANameSeesNothingOfTheLastAlsoIfTheNodeMissedThePurge() throws Exception {
        List<Path> old = List.of(directory.resolve("log/instances/shop/main.0.log"), directory.resolve("host/work/shop/data"),
                directory.resolve("log/runs/shop.job/1-1/shop/job.1.log"));
        Path foreign = directory.resolve("log/runs/shop-2.job/log");
        for (Path file : Stream.concat(old.stream(), Stream.of(foreign)).toList()) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, "of the former owner\n".repeat(9));
        }
        assertTrue(directory.resolve("host/work/shop").toFile().setWritable(false));
        assertTrue(logOf(0).contains("former"));
        assertEquals("", logOf(5));

        assign(1, program(WAIT).withTenure(5));
        await(KEY, status -> status.state() == InstanceState.READY);
        assertEquals(List.of(), old.stream().filter(Files::exists).toList());
        assign(1);
        reports.awaitAssert(PATIENCE, () -> {
            assertTrue(logOf(5).contains("stopped"));
            return null;
        });

        purge(5);
        assertTrue(Files.exists(old.getFirst()));
        purge(9);
        assertFalse(Files.exists(old.getFirst()));
        assertTrue(Files.exists(foreign));
    }

    private void purge(long tenure) {
        TestProbe<Done> done = kit.createTestProbe();
        agent.tell(new NodeAgentProtocol.Purge("shop", tenure, done.ref()));
        done.receiveMessage(PATIENCE);
    }

    private String logOf(long tenure) {
        TestProbe<NodeAgentProtocol.LogPage> pages = kit.createTestProbe();
        agent.tell(new NodeAgentProtocol.ReadLog(InstanceKey.parse(KEY), 0, 1 << 20, pages.ref(), tenure));
        return pages.receiveMessage(PATIENCE).text();
    }

    private InstanceStatus awaitError(String error) {
        return await(KEY, status -> status.lastError().equals(error));
    }

    private static int oomScoreOf(long pid) throws IOException {
        return Integer.parseInt(Files.readString(Path.of("/proc/" + pid + "/oom_score_adj")).strip());
    }

    private static InstanceSpec program(String script) {
        return spec(RoleKind.WORKER, Isolation.PROCESS, List.of("sh", "-c", script), Map.of());
    }

    private static InstanceSpec spec(RoleKind kind, Isolation isolation, List<String> command, Map<String, String> settings) {
        return new InstanceSpec(InstanceKey.parse(KEY), 1, digest, kind, "Main", isolation, settings, NEVER_MILLIS, 64,
                new RoleOptions(command, "", 0, 0, List.of(), true)).withTenancy(SANDBOXED);
    }
}
