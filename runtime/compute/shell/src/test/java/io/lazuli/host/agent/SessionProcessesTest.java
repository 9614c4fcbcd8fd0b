package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.session.Session;
import io.lazuli.host.session.Sessions;
import io.lazuli.host.session.Terminal;
import io.lazuli.host.volume.VolumeWriter;
import io.lazuli.packing.Packer;
import io.lazuli.packing.ProcfileRules;
import io.lazuli.shell.posix.PosixCalls;
import io.lazuli.spec.agent.JobProtocol;
import io.lazuli.spec.agent.RunResult;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.Resources;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.role.Sizing;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.role.VolumeOptions;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.JvmOfUser;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sessions with real processes below a node agent. */
@Tag(Area.SHELLS)
@Needs({Prerequisite.RUNC, Prerequisite.BUSYBOX, Prerequisite.BUBBLEWRAP, Prerequisite.USER_NAMESPACES})
class SessionProcessesTest extends ImageFixture {

    enum Place { PLAIN, OVERLAY, SANDBOX, FILTERED_SANDBOX_WITH_OVERLAY, IMAGE }

    private static final int LARGE_ENTRIES = 1_000;
    private static final Optional<Terminal> TERMINAL = Optional.of(new Terminal("vt100", 91, 17));
    private static final String RIGHTS = "{ id; grep -E 'Cap(Inh|Prm|Eff|Amb)|NoNew|Seccomp' /proc/self/status; ls /proc/self/fd;"
            + " cat /proc/self/cgroup /proc/self/oom_score_adj; for n in /proc/$$/ns/*; do readlink $n; done; env | sort; }";
    private static final String ECHO = "while read line; do echo got-$line; done";
    private static final String DAEMON_SECONDS = "9" + ProcessHandle.current().pid();
    /** It leaves its parent, session and variables, and keeps the output open. */
    private static final String DAEMON = "(trap '' HUP; setsid env -i sleep " + DAEMON_SECONDS + " &)";

    private static Map<Boolean, Path> jars;
    private static Map<Boolean, String> digests;
    private volatile Place place = Place.PLAIN;

    @BeforeAll
    static void packSmallAndLarge(@TempDir Path shared) throws Exception {
        Path app = Files.createDirectory(shared.resolve("app"));
        Files.writeString(app.resolve("Procfile"), "web: sleep 1\n");
        Files.writeString(app.resolve(".profile"), "export OF_PROFILE=1\n");
        Path small = Packer.pack(app, Files.createDirectory(shared.resolve("small"))).file();
        for (int file = 0; file < LARGE_ENTRIES; file++) {
            Files.createFile(app.resolve("file-" + file));
        }
        jars = Map.of(false, small, true, Packer.pack(app, shared, ProcfileRules.HEROKU).file());
        digests = Map.of(false, digestOf(small), true, digestOf(jars.get(true)));
    }

    @Override
    Path jar() {
        return jars.get(place.name().contains("OVERLAY"));
    }

    @Override
    String digest() {
        return digests.get(place.name().contains("OVERLAY"));
    }

    @ParameterizedTest
    @EnumSource
    void aCommandHasTheFilesVariablesAndRightsOfItsInstanceAndLeavesItAlone(Place where) throws IOException {
        InstanceStatus before = startInstance(where);
        assertEquals(exec("cat rights").result(), exec(RIGHTS).result());
        assertEquals("private\0\r\n|" + SECRET + "|7",
                exec("cat; printf %s \"$TOKEN\" >&2; exit 7").type("private\0\r\n").result());
        assertEquals("x\n".repeat(100_000) + "||0", exec("yes x 2>&- | head -n 100000 >/dev/stdout").result());
        assertEquals("||143", exec("kill 0").result());
        try (SessionCaller caller = exec(TERMINAL, "sh")) {
            useTerminal(caller);
        }
        assertEquals(before, await(KEY, any -> true));
        assertNothingLogged();
    }

    private static void useTerminal(SessionCaller caller) throws IOException {
        caller.type("PS1=$((6 * 7))'> '; echo private $TERM $(stty size </dev/tty)\n").expect("vt100 17 91\r\n").expect("42> ");
        caller.type("test -c \"$(tty)\"; echo named=$?\n").expect("named=0").expect("42> ");
        caller.streams().resize(120, 40);
        caller.type("until stty size | grep ^40; do :; done\n").expect("40 120").expect("42> ");
        caller.type("sh -c 'echo $((5 * 5))!; " + ECHO + "'\n").expect("25!").type("\032").expect("42> ");
        caller.type("fg\n").expect("\n").type("it\n").expect("got-it").type("\003").expect("42> ");
        caller.type("echo code=$?; exit 3\n").expect("code=130").streams().output().readAllBytes();
        assertEquals(new Session.Exit(3, ""), caller.exit());
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "FILTERED_SANDBOX_WITH_OVERLAY", "IMAGE"})
    void allProcessesPauseForASnapshotAndEndWithTheCommandTheCallerOrTheInstance(Place where) throws IOException {
        startInstance(where);
        SessionCaller ending = startDaemon();
        try (VolumeWriter.Pause pause = volumes.lastUser.pause()) {
            assertTrue(volumes.lastUser.pids().containsAll(daemons()) && pause.hasHeld());
        }
        assertEquals("on||0", ending.type("on").result());
        assertEquals(List.of(), daemons());

        SessionCaller leaving = startDaemon();
        leaving.close();
        assertEquals(new Session.Exit(129, ""), leaving.exit());
        assertEquals(List.of(), daemons());

        try (SessionCaller staying = startDaemon()) {
            stop();
            assertEquals("the instance has ended", staying.exit().reason());
            assertEquals(List.of(), daemons());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "FILTERED_SANDBOX_WITH_OVERLAY", "IMAGE"})
    void anInteractiveRunEndsAsItsCommandOrWithItsCallerAndLogsNothing(Place where) throws IOException {
        choose(where);
        JobProtocol.Order shell = order("sh");
        try (SessionCaller caller = attach(shell, TERMINAL)) {
            assertTrue(attach(shell, TERMINAL).refusal().contains("has a caller already"));
            useTerminal(caller);
        }
        assertEquals(new RunResult(RunResult.State.FAILED, 3, "the program exited with code 3"), resultOf(shell));

        JobProtocol.Order piped = order("sh", "-c", "cat");
        assertEquals("private||0", attach(piped, Optional.empty()).type("private").result());
        assertEquals(RunResult.State.SUCCEEDED, resultOf(piped).state());

        JobProtocol.Order interrupted = order("sh", "-c", ECHO);
        try (SessionCaller caller = attach(interrupted, TERMINAL)) {
            assertEquals(130, caller.type("it\n").expect("got-it").type("\003").exit().exitCode());
        }
        resultOf(interrupted);

        JobProtocol.Order left = order("sh", "-c", "cat");
        attach(left, TERMINAL).type("private").expect("private").close();
        assertEquals(RunResult.State.STOPPED, resultOf(left).state());
        assertNothingLogged();
    }

    @Test
    @Needs(Prerequisite.PERL)
    void aSessionCountsForTheMemoryLimitWithoutACgroupToo() throws IOException {
        restartWith("room.cgroups = off");
        startInstance(Place.SANDBOX);
        try (SessionCaller caller = exec("perl -e '$x = 1 x 150e6; sleep'")) {
            assertTrue(caller.exit().reason().startsWith("out of memory"), caller.exit().toString());
        }
    }

    @Test
    @Needs({Prerequisite.MOUNTS, Prerequisite.UIDMAP})
    void aSessionHasTheLimitOfProcessesOnANodeThatIsNotRoot(@TempDir Path home) throws Exception {
        new JvmOfUser(65_534, List.of("200000:65536")).run(home, SessionProcessesTest.class, "enterAsThisUser");
    }

    static void enterAsThisUser(Path home) throws Exception {
        packSmallAndLarge(Files.createDirectory(home.resolve("package")));
        SessionProcessesTest test = new SessionProcessesTest();
        test.start();
        try {
            test.pack(Files.createDirectory(home.resolve("of-image")));
            test.makeImage();
            for (Place where : List.of(Place.FILTERED_SANDBOX_WITH_OVERLAY, Place.IMAGE)) {
                test.restartWith("sandbox.max-processes = 77, lazuli.ports.shared-gateway = 1");
                test.place = where;
                test.assign(1, test.specOf("sh", "-c", "echo begun; exec sleep 600"));
                InstanceStatus status = test.await(KEY, one -> one.state() != InstanceState.STARTING);
                assertEquals(InstanceState.READY, status.state(), status.lastError());
                assertEquals("/proc/1/limits:1\n/proc/self/limits:1\n||0",
                        test.exec("grep -c 'Max processes  *77  *77 ' /proc/1/limits /proc/self/limits").result());
                test.stop();
            }
        } finally {
            test.kit.shutdownTestKit();
        }
    }

    @Test
    void theProcessThatEntersASandboxHasTheOomScoreOfItsInstanceToo() throws IOException {
        startInstance(Place.SANDBOX);
        try (SessionCaller caller = exec("cat /proc/self/oom_score_adj; exec cat")) {
            caller.streams();
            long outside = ProcessHandle.current().children().filter(one -> one.info().command().orElse("").endsWith("/nsenter"))
                    .findAny().orElseThrow().pid();
            assertEquals(Files.readString(Path.of("/proc/" + outside + "/oom_score_adj")) + "||0", caller.result());
        }
    }

    @Test
    void inputThatIsCutOffNeverLooksWhole() throws IOException {
        startInstance(Place.PLAIN);
        SessionCaller caller = exec("(trap '' HUP; echo up; read line; echo >whole); true").expect("up");
        caller.close();
        caller.exit();
        assertEquals("||1", exec("test -e whole").result());
    }

    @Test
    void aRefusalNamesItsCause() throws IOException {
        JobProtocol.Order missing = order("nothing");
        assertTrue(attach(missing, TERMINAL).refusal().contains("'nothing' was not found"));
        startInstance(Place.IMAGE);
        assertTrue(attach(order("nothing"), TERMINAL).refusal().contains("the image has no program 'nothing'"));
        assertTrue(exec(TERMINAL, "nothing").refusal().contains("the image has no program 'nothing'"));
        assertTrue(exec("a\0b").refusal().contains("NUL"));
        assertTrue(new SessionCaller(sessions().exec(InstanceKey.parse(KEY), any -> false, List.of("sh"), TERMINAL)).refusal()
                .contains("is not running"));
        stop();
        assign(1, new InstanceSpec(
                InstanceKey.parse(KEY), 1, digest(), RoleKind.WORKER, "Some", Isolation.NODE, Map.of(), 1, 32));
        assertTrue(exec("true").refusal().contains("neither a program nor an image; use 'lazuli run -i shop/main"));
    }

    private void choose(Place where) throws IOException {
        place = where;
        if (where == Place.FILTERED_SANDBOX_WITH_OVERLAY) {
            restartWith("overlays = on, lazuli.ports.shared-gateway = 1");
        }
    }

    private InstanceSpec specOf(String... command) {
        VolumeMount mount = new VolumeMount("data", place == Place.IMAGE ? "/data" : "data", 1 << 20);
        options = new RoleOptions(List.of(command), "", 0, 0, List.of(), true)
                .withVolumes(new VolumeOptions(List.of(mount), false, "", 0))
                .with("sizing", new Sizing(ScaleRule.NONE, new Resources(128, 0), false));
        InstanceSpec ofImage = spec();
        return place == Place.IMAGE ? ofImage : new InstanceSpec(ofImage.key(), ofImage.generation(), digest(), kind, "",
                Isolation.PROCESS, Map.of(), NEVER_MILLIS, 32, options).withSecrets(ofImage.secrets())
                .withTenancy(new Tenancy("default", "", place.name().contains("SANDBOX")));
    }

    private InstanceStatus startInstance(Place where) throws IOException {
        choose(where);
        assign(1, specOf("sh", "-c", RIGHTS + " >rights; echo begun; exec sleep 600"));
        awaitLog(KEY, log -> log.contains("begun"));
        return await(KEY, status -> status.state() == InstanceState.READY);
    }

    private SessionCaller startDaemon() throws IOException {
        SessionCaller caller = exec(DAEMON + "; echo up; exec cat").expect("up\n");
        return reports.awaitAssert(PATIENCE, () -> {
            assertEquals(1, daemons().size());
            return caller;
        });
    }

    private static List<Long> daemons() {
        return ProcessHandle.allProcesses().filter(one -> List.of(one.info().arguments().orElse(new String[0]))
                .equals(List.of(DAEMON_SECONDS))).map(ProcessHandle::pid).toList();
    }

    private Sessions sessions() {
        TestProbe<Sessions> probe = kit.createTestProbe();
        agent.tell(new Sessions.Get(new PosixCalls(), probe.ref()));
        return probe.receiveMessage(PATIENCE);
    }

    private SessionCaller exec(String script) {
        return exec(Optional.empty(), "sh", "-c", script);
    }

    private SessionCaller exec(Optional<Terminal> terminal, String... command) {
        return new SessionCaller(sessions().exec(InstanceKey.parse(KEY), any -> true, List.of(command), terminal));
    }

    private JobProtocol.Order order(String... command) {
        InstanceSpec spec = specOf(command).asJob();
        return new JobProtocol.Order(spec.generation(), sync().runnerId(), spec, List.of(), false, true);
    }

    private SessionCaller attach(JobProtocol.Order order, Optional<Terminal> terminal) {
        SessionCaller caller = new SessionCaller(sessions().attach(order.spec().copy(), "", terminal));
        sync(order);
        return caller;
    }

    private JobProtocol.RunReport sync(JobProtocol.Order... orders) {
        TestProbe<JobProtocol.RunReport> answers = kit.createTestProbe();
        agent.tell(new JobProtocol.Sync("shop", 1, List.of(orders), answers.ref()));
        return answers.receiveMessage(PATIENCE);
    }

    private RunResult resultOf(JobProtocol.Order order) {
        return reports.awaitAssert(PATIENCE, () -> {
            RunResult result = sync(order).runs().getFirst().result();
            assertTrue(result.hasEnded());
            return result;
        });
    }

    private void assertNothingLogged() throws IOException {
        try (Stream<Path> logs = Files.walk(Files.createDirectories(directory.resolve("log")))) {
            for (Path log : logs.filter(Files::isRegularFile).toList()) {
                assertFalse(Files.readString(log).contains("private"), log.toString());
            }
        }
    }
}
