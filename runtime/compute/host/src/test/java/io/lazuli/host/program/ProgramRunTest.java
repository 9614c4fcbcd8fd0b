package io.lazuli.host.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.RoleEnvironment;
import io.lazuli.host.code.CodeEvent;
import io.lazuli.host.code.CodePlace;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.link.LinkAddress;
import io.lazuli.host.log.InstanceLogs;
import io.lazuli.host.packages.PackageTrees;
import io.lazuli.host.packages.RoleJars;
import io.lazuli.host.session.SessionMode;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Single runs of real programs. */
class ProgramRunTest {

    private static final InstanceKey KEY = InstanceKey.parse("d/r/0");
    private static final String[] OWN_JAR = {"java", "-jar", "$(LAZULI_PACKAGE)"};

    private static ActorTestKit kit;
    private static Path jar;

    @TempDir
    Path directory;

    private final TestProbe<CodeEvent> events = kit.createTestProbe();
    private Machine machine = Machine.THIS;
    private Map<String, String> settings = Map.of();
    private int port;
    private ProgramRun run;

    @BeforeAll
    static void build(@TempDir Path shared) throws IOException {
        kit = ActorTestKit.create();
        jar = Programs.server()
                .entry("it's a tool", "#!/bin/sh\ncat data/text -; exit 7\n".getBytes(UTF_8))
                .entry("data/text", "from the package".getBytes(UTF_8))
                .entry("bin/odd", "#!/no/interpreter\n".getBytes(UTF_8))
                .entry("app.py", "import signal\nprint('unbuffered')\nsignal.pause()\n".getBytes(UTF_8))
                .entry("slow.sh", """
                        trap 'while [ ! -e go ]; do sleep 0.05; done; echo cleaned up; exit' TERM
                        echo trapped; while :; do sleep 1; done""".getBytes(UTF_8))
                .write(shared.resolve("programs.jar"));
    }

    @AfterEach
    void kill() {
        if (run != null) {
            run.kill();
            awaitEnd();
        }
    }

    @AfterAll
    static void shutDown() {
        kit.shutdownTestKit();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            it's a tool         | exited with code 7; last output: from the package
            true                | exited with code 0, but it must run until it is stopped
            sh,-c,kill -9 $$    | ended with code 137, by SIGKILL or by its own exit
            no-such-program     | cannot start: 'no-such-program' was not found in the package or on the PATH of this node
            ./data              | cannot start: './data' is not an executable file
            bin/odd             | cannot start: the interpreter /no/interpreter of 'bin/odd' was not found on this node
            sh,-c,printf '\\033[31mbad\\r\\n\\tat A.b\\n\\n' >&2; exit 1 | exited with code 1; last output: bad
            """)
    void anEndHasItsTrueReason(String command, String reason) throws IOException {
        start(command.split(",", -1));
        assertEquals("the program " + reason, awaitEnd());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "exit | the program exited with code 3",
        "hungry | out of memory: raise 'memory' in service.conf, now 32 MiB (Java heap space)"})
    void onlyLackOfMemoryNamesTheMemoryKey(String mode, String reason) throws IOException {
        settings = Map.of("MODE", mode);
        start(OWN_JAR);
        assertEquals(reason, awaitEnd());
    }

    @Test
    void allOutputIsLoggedInBoundedLines() throws IOException {
        start("sh", "-c", "printf %0100000d 0; echo; printf unfinished >&2");
        awaitEnd();
        assertEquals(8, awaitLog("OUT unfinished\n").lines().count());
    }

    @Test
    @Needs(Prerequisite.PYTHON)
    void pythonFindsItsScriptAndIsLoggedAtOnce() throws IOException {
        start("python3", "app.py");
        awaitLog("OUT unbuffered");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServerBelowAStartScriptHasTimeToStop(boolean likeMacOs) throws IOException {
        machine = likeMacOs ? withoutProcAndSetsid() : machine;
        start("sh", "-c", "echo pid $$; sh slow.sh; true");
        ProcessHandle script = awaitProcess();
        assertTrue(awaitLog("trapped").contains("pid " + script.pid() + "\n"));
        run.stop();
        Programs.awaitDeath(events, script);
        Files.createFile(directory.resolve("work/go"));
        assertEquals("", awaitEnd());
        awaitLog("cleaned up");
    }

    @Test
    void aStopRightAfterTheStartIsNotLost() throws IOException {
        start("sleep", "600");
        awaitProcess();
        run.stop();
        assertEquals("", awaitEnd());
    }

    @Test
    void childrenEndWithTheProgramEvenIfItsWatcherWasKilled() throws IOException {
        start("sh", "-c", "sleep 600 & echo forked; wait");
        ProcessHandle program = awaitProcess();
        awaitLog("forked");
        ProcessHandle child = program.children().findFirst().orElseThrow();
        ProcessHandle watcher = awaitWatcher(program);
        watcher.destroyForcibly();
        Programs.awaitDeath(events, watcher);
        ProcessHandle replacement = awaitWatcher(program);
        program.destroyForcibly();
        Programs.awaitDeath(events, child);
        Programs.awaitDeath(events, replacement);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWebProgramIsReadyWhenItsChildListens(boolean likeMacOs) throws IOException {
        machine = likeMacOs ? withoutProcAndSetsid() : machine;
        listen().close();
        start("sh", "-c", "java -Xmx32m Server; true");
        awaitProcess();
        events.expectMessageClass(CodeEvent.Ready.class, Programs.PATIENCE);
        assertEquals(Integer.toString(port), Programs.variable(port, "SERVER_PORT"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProgramDoesNotStartOnAPortThatIsTaken(boolean likeMacOs) throws IOException {
        machine = likeMacOs ? withoutProcAndSetsid() : machine;
        try (ServerSocket stranger = listen()) {
            start("sleep", "600");
            expectEndBecauseOf(stranger);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void neitherAnotherPortNorAStrangerMakesAProgramReady() throws IOException {
        listen().close();
        settings = Map.of("MODE", "astray");
        start(OWN_JAR);
        ProcessHandle program = awaitProcess();
        awaitLog("it is Ready only when it listens on 127.0.0.1 port " + port);
        try (ServerSocket stranger = listen()) {
            expectEndBecauseOf(stranger);
        }
        Programs.awaitDeath(events, program);
    }

    private void expectEndBecauseOf(ServerSocket stranger) {
        String reason = events.expectMessageClass(CodeEvent.Ended.class, Programs.PATIENCE).error();
        run = null;
        assertTrue(reason.startsWith("another process listens on 127.0.0.1 port " + stranger.getLocalPort()), reason);
    }

    /** The first call chooses the port, and makes the program a web program. */
    private ServerSocket listen() throws IOException {
        ServerSocket socket = new ServerSocket(port, 0, InetAddress.getByName(Programs.HOST));
        port = socket.getLocalPort();
        return socket;
    }

    private Machine withoutProcAndSetsid() throws IOException {
        Prerequisite.PERL.assume();
        for (String tool : List.of("perl", "env", "cat")) {
            Optional<String> found = Executables.search(tool, directory, machine.toolPath());
            Path script = Files.writeString(directory.resolve(tool), "#!/bin/sh\nexec " + found.orElseThrow() + " \"$@\"\n");
            assertTrue(script.toFile().setExecutable(true));
        }
        return new Machine(directory.toString(), false);
    }

    private void start(String... command) throws IOException {
        CodeSpec code = new CodeSpec(
                KEY, 1, 1, port == 0 ? RoleKind.WORKER : RoleKind.WEB, "", settings, 0, 0, new RoleJars(jar, List.of()),
                new RoleOptions(List.of(command), "", 0, 0, List.of(), true), 32,
                new CodePlace(Programs.HOST, port, Files.createDirectory(directory.resolve("work")), URI.create("/roles/"),
                        LinkAddress.NONE));
        run = ProgramRun.start(code, logs(), Programs.STORAGE, new RoleEnvironment(List.of(), List.of()),
                new ProgramFiles(new PackageTrees(), true),
                Programs.room(directory), Programs.noVolumes(code, directory),
                new SessionMode.None(), events.getRef()::tell, machine);
    }

    private ProcessHandle awaitProcess() {
        return ProcessHandle.of(events.expectMessageClass(CodeEvent.Placed.class, Programs.PATIENCE).pid()).orElseThrow();
    }

    private ProcessHandle awaitWatcher(ProcessHandle program) {
        return events.awaitAssert(Programs.PATIENCE, () -> ProcessHandle.current().children()
                .filter(child -> child.info().commandLine().orElse("").endsWith("lazuli-watcher " + program.pid()))
                .findFirst().orElseThrow());
    }

    private String awaitEnd() {
        while (true) {
            if (events.receiveMessage(Programs.PATIENCE) instanceof CodeEvent.Ended ended) {
                run = null;
                return ended.error();
            }
        }
    }

    private String awaitLog(String wanted) {
        return events.awaitAssert(Programs.PATIENCE, () -> {
            String text = logs().read(KEY, 0, InstanceLogs.MAX_PAGE_BYTES).text();
            assertTrue(text.contains(wanted), text);
            return text;
        });
    }

    private InstanceLogs logs() {
        return new InstanceLogs(directory, InstanceLogs.MAX_PAGE_BYTES);
    }
}
