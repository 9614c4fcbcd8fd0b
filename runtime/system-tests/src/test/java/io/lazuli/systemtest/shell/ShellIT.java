package io.lazuli.systemtest.shell;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shipped launcher reaches commands on node-1 through other nodes. */
@Tag(Area.SHELLS)
@Needs(Prerequisite.PYTHON)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ShellIT {

    private static final String RUN = "run -i shop/report";
    private static final String EXEC = "exec shop/app/0";
    private static final String TOKEN = "the-admin-token-of-the-shell-test";
    private static final List<Process> CLIENTS = new ArrayList<>();

    @TempDir
    static Path folder;
    private static Path launcher;
    private static TestCloud cloud;

    /** A client, and its command, which ignores a hang-up. */
    private record Held(Process client, ProcessHandle command) {

        String awaitEnd() throws IOException {
            Await.until("the client and its command have ended", () -> !client.isAlive() && command.info().command().isEmpty());
            assertNotEquals(0, client.exitValue());
            return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @BeforeAll
    static void start() throws IOException {
        launcher = LazuliCloud.launcher();
        Path shop = Files.createDirectory(folder.resolve("shop"));
        Files.writeString(shop.resolve("service.conf"), """
                name = shop
                roles.app { kind = worker, command = [sh, "-c", "echo $$ > written; exec sleep 3600"], stop-timeout = 1 s }
                roles.report { kind = job, command = [echo, reported], retries = 2, stop-timeout = 1 s }
                """);
        cloud = TestCloud.start(3, "lazuli.store.max-groups = 1", "lazuli.admin.token = " + TOKEN);
        cloud.command("node", "drain", "node-2");
        cloud.command("node", "drain", "node-3");
        cloud.command("deploy", shop.toString());
    }

    @AfterAll
    static void stop() {
        CLIENTS.forEach(client -> Stream.concat(client.descendants(), Stream.of(client.toHandle()))
                .forEach(ProcessHandle::destroyForcibly));
        cloud.close();
    }

    @Test
    void aTerminalHasItsSizeAndCtrlCAndIsRestoredAndNotRecorded() throws IOException {
        String person = "python3 '" + Path.of("src/test/resources/shell/terminal.py").toAbsolutePath() + "' ";
        assertEquals("", shell(person + "exit \"$@\" " + RUN + " -- bash --norc +o history"));
        assertEquals("", shell(person + "terminate \"$@\" " + EXEC + " -- bash --norc +o history"));

        Await.until("the audit log has both commands", () -> cloud.command("audit", "--csv").text().lines()
                .filter(entry -> entry.contains("bash --norc +o history")).count() == 2);
        assertEquals("", shell("grep -rls -D skip private-word '" + cloud.data() + "'"));
    }

    @ParameterizedTest
    @ValueSource(strings = {RUN, EXEC})
    void pipesCarryAnyBytesWithTheirEndAndTheExitCode(String way) throws IOException {
        byte[] bytes = new byte[3 << 20];
        new Random(TestSeed.get()).nextBytes(bytes);
        Files.write(folder.resolve("in"), bytes);
        assertEquals("[@in][][ä +&;$(x)]3\n",
                shell("cat in | \"$@\" " + way + " -- sh -c 'cat; printf [%s] \"$@\" >&2; exit 3' sh @in ''"
                        + " \"$(printf '\\303\\244')\"' +&;$(x)' > out; echo $?"));
        assertArrayEquals(bytes, Files.readAllBytes(folder.resolve("out")));
    }

    @Test
    void aClosedPipeEndsTheCommandQuietly() throws IOException {
        assertEquals("written\n141\n", shell("\"$@\" " + EXEC + " -- sh -c 'yes writ*' | head -n 1; echo ${PIPESTATUS[0]}"));
    }

    @Test
    void aPlainRunLeavesWaitingInputAndSaysSo() throws IOException {
        assertEquals("lazuli: the run does not get the input that waits here; 'lazuli run -i shop/report -- COMMAND' passes"
                + " input on\nreported\nleft\n", shell("echo left | { \"$@\" run shop/report; cat; }"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop", "shop/app"})
    void execFindsTheOnlyInstance(String name) throws IOException {
        assertEquals("written\n", shell("\"$@\" exec " + name + " -- ls written"));
    }

    @Test
    void mistakesAreNamed() throws IOException {
        Map.of("exec shop/report -- true", "run -i shop/report", "exec shop/app/5 -- sh", "no instance",
                "run -i shop/none sh", "no role", RUN, "command is missing", RUN + " -d sh", "--detach",
                EXEC + " ls -l", "Write --")
                .forEach((line, words) -> assertHas(words, cloud.run(line.split(" ", -1)).error()));
        assertHas("absent-program", shell("\"$@\" " + RUN + " absent-program"));
    }

    @Test
    void aKilledClientEndsItsCommand() throws IOException {
        List<Held> both = List.of(hold("node-2", TOKEN, RUN), hold("node-1", TOKEN, EXEC));
        awaitSessions(2);
        both.forEach(held -> held.client().toHandle().destroyForcibly());
        for (Held held : both) {
            held.awaitEnd();
        }
        awaitSessions(0);
    }

    @Test
    void aRevokedTokenEndsItsCommand() throws IOException {
        String token = cloud.command("token", "create", "ann", "--role", "operator", "--scope", "deployment/shop").text().strip();
        Held held = hold("node-2", token, EXEC);
        cloud.command("token", "revoke", "ann");
        assertHas("the token or its right has ended", held.awaitEnd());
    }

    @Test
    void aCommandEndsWithItsInstanceOrRun() throws IOException {
        Held beside = hold("node-2", TOKEN, EXEC);
        Held run = hold("node-2", TOKEN, RUN);
        cloud.command("restart", "shop/app/0");
        cloud.command("jobs", "stop", "shop/report");
        assertHas("lazuli: ", beside.awaitEnd());
        assertHas("lazuli: ", run.awaitEnd());
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aKilledEdgeNodeEndsItsCommands() throws IOException {
        Held held = hold("node-3", TOKEN, RUN);
        cloud.kill("node-3");
        assertHas("lazuli: ", held.awaitEnd());
        Await.until("no run is left", () -> cloud.asked("/deployments/shop/jobs").filter(jobs -> jobs.path("runs").valueStream()
                .allMatch(run -> run.hasNonNull("endedAtMillis") && run.path("attempt").asInt() == 1)).isPresent());
    }

    private static void awaitSessions(int count) {
        Await.until(count + " sessions are open", () -> cloud.http("node-1", "GET", "/metrics", "").body().lines()
                .anyMatch(line -> line.matches("lazuli_shell_sessions\\S* " + count + "(\\.0)?")));
    }

    /** Its input never ends and is never read. */
    private static Held hold(String edge, String token, String way) throws IOException {
        Process client = launch(edge, token,
                "exec \"$@\" " + way + " -- sh -c 'trap \"\" HUP; echo $$; exec sleep 3600' < /dev/zero");
        String pid = assertTimeoutPreemptively(Await.PATIENCE, () -> client.inputReader().readLine());
        return new Held(client, ProcessHandle.of(Long.parseLong(pid)).orElseThrow());
    }

    private static String shell(String script) throws IOException {
        Process client = launch("node-2", TOKEN, script);
        Await.until("this has ended: " + script, () -> !client.isAlive());
        return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** In the script, {@code "$@"} is the launcher with the cloud's options. */
    private static Process launch(String edge, String token, String script) throws IOException {
        ProcessBuilder bash = new ProcessBuilder("bash", "-c", script, "bash", launcher.toString(),
                "--endpoint=" + cloud.adminEndpoint(edge), "--token=" + token);
        bash.environment().putAll(Map.of("HOME", folder.toString(), "LAZULI_JAVA_HOME", System.getProperty("java.home")));
        CLIENTS.add(bash.directory(folder.toFile()).redirectErrorStream(true).start());
        return CLIENTS.getLast();
    }

    private static void assertHas(String words, String text) {
        assertTrue(text.contains(words), text);
    }
}
