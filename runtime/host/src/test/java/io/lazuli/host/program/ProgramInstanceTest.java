package io.lazuli.host.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.InstanceStatus;
import io.lazuli.host.packages.RoleJarBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.Test;

/** Programs from the package to the answer, below a node agent. */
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
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-Xmx128m",
                "-cp", System.getProperty("java.class.path"), ProgramNode.class.getName(), jar.toString());
        builder.environment().putAll(Map.of("LC_ALL", "C", "NODE_SECRET", "secret"));
        Process node = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        ActorTestKit kit = ActorTestKit.create();
        try {
            String ready = node.inputReader(UTF_8).lines().filter(line -> line.startsWith("port ")).findFirst().orElseThrow();
            int port = Integer.parseInt(ready.substring("port ".length()));
            assertEquals("Grüße 😀", Programs.variable(port, "GREETING"));
            assertEquals("null", Programs.variable(port, "NODE_SECRET"));
            List<ProcessHandle> all = node.descendants().toList();
            assertEquals(4, all.size(), "the program, its child, cat and the watcher");
            node.toHandle().destroyForcibly();
            all.forEach(process -> Programs.awaitDeath(kit.createTestProbe(), process));
        } finally {
            node.destroyForcibly();
            kit.shutdownTestKit();
        }
    }

    /** Not into a directory that is removed after the test: the agent may still write there. */
    private static Path write(RoleJarBuilder jar) throws IOException {
        Path agents = Files.createDirectories(Path.of("target/node-agents"));
        return jar.write(Files.createTempDirectory(agents, "program").resolve("program.jar"));
    }
}
