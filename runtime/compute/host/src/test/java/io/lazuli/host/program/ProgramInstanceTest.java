package io.lazuli.host.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.packages.RoleJarBuilder;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Programs from the package to the answer, below a node agent. */
@Tag(Area.ROLES)
class ProgramInstanceTest {

    @Test
    void anExecutableJarServesAndComesBackWhenItIsKilled() throws Exception {
        try (ProgramNode node = new ProgramNode(write(Programs.server()), Map.of("GREETING", "Hi"))) {
            ProcessHandle.of(node.awaitReady(0).pid()).orElseThrow().destroyForcibly();
            InstanceStatus again = node.awaitReady(1);
            assertTrue(again.lastError().contains("SIGKILL"), again.lastError());
            assertEquals("Hi", Programs.variable(again.port(), "GREETING"));
            assertEquals("Key=a;b", Programs.variable(again.port(), "AZURE_STORAGE_CONNECTION_STRING"));
            assertEquals("shop/web/0", Programs.variable(again.port(), "LAZULI_INSTANCE_ID"));
            assertEquals("http://127.0.0.1:1/.lazuli/roles/shop/", Programs.variable(again.port(), "LAZULI_ROLES_URL"));
        }
    }

    @Test
    void whatIgnoresSigtermIsKilledAtTheStopTimeout() throws Exception {
        Path jar = write(Programs.server().conf("""
                roles.web { kind = web, stop-timeout = 100ms
                  command = [sh, "-c", "trap '' TERM; sleep 600 & java -Xmx32m Server; wait"] }"""));
        try (ProgramNode node = new ProgramNode(jar, Map.of())) {
            ProcessHandle program = ProcessHandle.of(node.awaitReady(0).pid()).orElseThrow();
            List<ProcessHandle> all = Stream.concat(Stream.of(program), program.descendants()).toList();
            assertEquals(3, all.size());
            node.assign();
            all.forEach(process -> Programs.awaitDeath(node.probe(), process));
        }
    }

    @Test
    void aNodeWithoutALocalePassesUtf8ButNoSecretsAndLeavesNothingWhenItIsKilled() throws Exception {
        Path jar = write(Programs.server()
                .entry("größe/start", "#!/bin/sh\ntrap '' TERM; sleep 600 & exec java -Xmx32m Server\n".getBytes(UTF_8))
                .conf("roles.web { kind = web, command = [größe/start], settings { GREETING = Grüße 😀 } }"));
        Process node = ProgramNode.inOwnProcess(jar, Map.of("LC_ALL", "C", "NODE_SECRET", "secret", "HANDED_ON", "wanted"));
        ActorTestKit kit = ActorTestKit.create();
        try {
            int port = ProgramNode.portOf(node);
            assertEquals("Grüße 😀", Programs.variable(port, "GREETING"));
            assertEquals("null", Programs.variable(port, "NODE_SECRET"));
            assertEquals("wanted", Programs.variable(port, "HANDED_ON"));
            List<ProcessHandle> all = node.descendants().toList();
            assertEndedBeforeTheNode(2, node);
            assertEquals(4, all.size(), "the program, its child, cat and the watcher");
            node.toHandle().destroyForcibly();
            all.forEach(process -> Programs.awaitDeath(kit.createTestProbe(), process));
        } finally {
            node.destroyForcibly();
            kit.shutdownTestKit();
        }
    }

    @Test
    void aRoleHostGetsNoSecretOfItsNodeUnlessItIsHandedOnAndIsEndedFirst() throws Exception {
        Path jar = write(new RoleJarBuilder().conf("roles.web { kind = web, class = t.Telling }").source("t.Telling", """
                package t;
                public class Telling implements com.sun.net.httpserver.HttpHandler {
                    public void handle(com.sun.net.httpserver.HttpExchange exchange) throws java.io.IOException {
                        exchange.sendResponseHeaders(200, 0);
                        String name = exchange.getRequestURI().getPath().substring(1);
                        exchange.getResponseBody().write(String.valueOf(System.getenv(name)).getBytes());
                        exchange.close();
                    }
                }"""));
        List<String> secrets = List.of("LAZULI_ACCOUNT_KEY", "LAZULI_ADMIN_TOKEN", "LAZULI_BACKUP_PASSPHRASE", "PHRASE");
        Map<String, String> variables = new TreeMap<>(Map.of("HANDED_ON", "wanted", "DATABASE_PASSWORD", "the role's"));
        secrets.forEach(name -> variables.put(name, "secret"));
        Process node = ProgramNode.inOwnProcess(jar, variables);
        try {
            int port = ProgramNode.portOf(node);
            for (String name : variables.keySet()) {
                assertEquals(secrets.contains(name) ? "null" : variables.get(name), Programs.variable(port, name), name);
            }
            assertEndedBeforeTheNode(1, node);
        } finally {
            node.descendants().forEach(ProcessHandle::destroyForcibly);
            node.destroyForcibly();
        }
    }

    /** Only Linux has the score, and none is above 1000. */
    private static void assertEndedBeforeTheNode(int processes, Process node) throws IOException {
        if (Machine.THIS.hasProc()) {
            int least = Math.min(1_000, oomScoreAdj(node.toHandle()) + 1);
            int raised = 0;
            for (ProcessHandle process : node.descendants().toList()) {
                raised += oomScoreAdj(process) >= least ? 1 : 0;
            }
            assertTrue(raised >= processes, raised + " processes");
        }
    }

    private static int oomScoreAdj(ProcessHandle process) throws IOException {
        return Integer.parseInt(Files.readString(Path.of("/proc/" + process.pid() + "/oom_score_adj")).strip());
    }

    /** Not into a directory that is removed after the test: the agent may still write there. */
    private static Path write(RoleJarBuilder jar) throws IOException {
        Path agents = Files.createDirectories(Path.of("target/node-agents"));
        return jar.write(Files.createTempDirectory(agents, "program").resolve("program.jar"));
    }
}
