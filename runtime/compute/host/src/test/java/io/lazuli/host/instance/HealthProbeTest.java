package io.lazuli.host.instance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.instance.HealthProbe.Result;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.testsupport.TestSeed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HealthProbeTest {

    private static final long PATIENCE_MILLIS = 60_000;
    private static final String AFTER_HINTS = "HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\nHTTP/1.1 204 No Content\r\n";

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.0 204 Größe\r\n", "HTTP/1.1 204 \r\n", "HTTP/1.1 204\n", AFTER_HINTS})
    void theFinalStatusIsRead(String answer) throws IOException {
        assertEquals(204, HealthProbe.status(new ByteArrayInputStream(answer.getBytes(UTF_8))));
    }

    @Test
    void aDamagedAnswerGivesAFinalStatusOrOneOfOurMessages() {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 2_000; round++) {
            byte[] answer = AFTER_HINTS.getBytes(UTF_8);
            answer[random.nextInt(answer.length)] = (byte) random.nextInt();
            try {
                assertTrue(HealthProbe.status(new ByteArrayInputStream(answer, 0, random.nextInt(2 * answer.length))) >= 200);
            } catch (IOException e) {
                assertTrue(e.getMessage().matches("the answer is not HTTP/1|the connection was closed without an answer"));
            }
        }
    }

    @Test
    void aPortThatAcceptsAndNeverAnswersPassesOnlyTheDefaultCheck() throws IOException {
        long pid = ProcessHandle.current().pid();
        try (ServerSocket mute = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            assertEquals(Result.PASSED, check(pid, mute, "", PATIENCE_MILLIS));
            assertEquals(new Result("GET /up got no answer within 50 ms ('health-timeout')", true), check(pid, mute, "/up", 50));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aSuspendedProgramFailsTheDefaultCheck() throws Exception {
        Process program = new ProcessBuilder("sh", "-c", "kill -STOP $$").start();
        try (ServerSocket accepting = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            assertTimeoutPreemptively(Duration.ofMillis(PATIENCE_MILLIS), () -> {
                while (!check(program.pid(), accepting, "", PATIENCE_MILLIS).problem().contains("suspended")) {
                    accepting.accept().close();
                }
            });
        } finally {
            program.destroyForcibly().waitFor();
        }
    }

    private static Result check(long pid, ServerSocket server, String path, long timeoutMillis) {
        HealthCheck check = new HealthCheck(new RoleOptions(List.of(), path, 0, 0, List.of(), false), timeoutMillis, List::of);
        return HealthProbe.check(pid, server.getInetAddress().getHostAddress(), server.getLocalPort(), check)
                .toCompletableFuture().join();
    }
}
