package io.lazuli.systemtest.workflows;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.systemtest.support.NodePackages;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code js/workflows}, which uses Microsoft's Durable Task SDK for JavaScript. */
@Needs(Prerequisite.NODE_JS)
@Tag(Area.WORKFLOWS)
class JavaScriptSdkTest {

    private static final Path DIRECTORY = Path.of("js/workflows");

    @TempDir
    private Path temporary;

    @Test
    void theSdkWorksUnchanged() throws Exception {
        NodePackages.installed(DIRECTORY, "@microsoft/durabletask-js");
        try (TestCloud cloud = TestCloud.start(1)) {
            Map<String, String> environment = Map.of("WORKFLOW_ENDPOINT", cloud.workflowEndpoint("node-1"));
            assertEquals(0, run(environment, "node", "workflows.test.mjs"), this::output);
            assertEquals(0, run(environment, "node", "entities.test.mjs"), this::output);
        }
    }

    private int run(Map<String, String> environment, String... command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).directory(DIRECTORY.toFile()).redirectErrorStream(true)
                .redirectOutput(temporary.resolve("output").toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            assertTrue(process.waitFor(2 * Await.PATIENCE.toSeconds(), TimeUnit.SECONDS), this::output);
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }

    private String output() {
        return assertDoesNotThrow(() -> Files.readString(temporary.resolve("output")));
    }
}
