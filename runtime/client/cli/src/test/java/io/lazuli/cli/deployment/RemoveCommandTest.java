package io.lazuli.cli.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.Main;
import io.lazuli.cli.StubAdmin;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemoveCommandTest {

    private static final String QUESTION = "all entities of the role 'cart'";
    private static final String OF_HUB = "workflows and durable entities";
    private static final String ON_TERMINAL = "import pty, sys; sys.exit(pty.spawn(sys.argv[1:]) >> 8)";

    @TempDir
    private Path folder;

    @Test
    void theQuestionNamesTheHubAlsoWithoutRolesThatHaveState() {
        assertTrue(RemoveCommand.losses(List.of(), Optional.of(true)).getLast().contains(OF_HUB));
        assertEquals(List.of(), RemoveCommand.losses(List.of(), Optional.of(false)));
    }

    @ParameterizedTest
    @CsvSource({"true, n, --no-wait, true, false", "true, y, --no-wait, true, true", "true, n, --yes, false, true",
        "false, n, --no-wait, false, true"})
    void onlyATerminalIsAskedBeforeStateIsDeleted(boolean terminal, String answer, String option, boolean asks, boolean removes)
            throws IOException, InterruptedException {
        if (terminal) {
            Prerequisite.PYTHON.assume();
        }
        try (StubAdmin cloud = new StubAdmin()) {
            cloud.answers("DELETE /deployments/shop?state=delete", 202, "{}");
            if (!option.equals("--yes")) {
                cloud.answers("GET /deployments/shop", 200, "{\"roles\":[{\"name\":\"cart\",\"kind\":\"entity\"}]}");
            } else {
                cloud.answers("GET /deployments/shop/state", 200, "{\"stored\":true}");
            }
            List<String> command = new ArrayList<>(terminal ? List.of("python3", "-c", ON_TERMINAL) : List.of());
            command.addAll(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                    "-cp", System.getProperty("java.class.path"), Main.class.getName(), "rm", "shop", option,
                    "--endpoint=" + cloud.url()));
            Path written = folder.resolve("output");
            Process rm = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(written.toFile()).start();
            rm.getOutputStream().write((answer + "\n").getBytes(UTF_8));
            rm.getOutputStream().flush();
            boolean ended = rm.waitFor(1, TimeUnit.MINUTES);
            rm.destroy();
            String output = Files.readString(written);

            assertTrue(ended, output);
            assertEquals(removes ? 0 : 1, rm.exitValue(), output);
            assertEquals(asks, output.contains(QUESTION), output);
            assertEquals(asks, output.contains(OF_HUB), output);
            assertEquals(removes, cloud.requests().stream().anyMatch(request -> request.startsWith("DELETE")), output);
        }
    }
}
