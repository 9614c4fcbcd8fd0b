package io.lazuli.systemtest.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.testing.Output;
import io.lazuli.testing.process.LazuliCloud;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code lazuli demo}, the first command of the README. The long form adds its other demonstration. */
class DemoIT {

    @Test
    void visitorsOfTheGuestbookDoNotNoticeThatANodeIsKilled() throws IOException {
        JsonNode result = demo("demo", "--json");
        assertEquals("[]", result.get("failedRequests").toString());
        assertEquals(0, result.get("lost").asInt());
        assertEquals(0, result.get("duplicates").asInt());
        assertTrue(result.get("pictures").asInt() > 0);
        assertEquals(result.get("pictures"), result.get("thumbnails"));
    }

    @Test
    @Tag("long")
    void theWordsOfAFileAreCountedAlthoughANodeIsKilled() throws IOException {
        String file = LazuliCloud.launcher().resolveSibling("../../LICENSE").toString();
        assertTrue(demo("demo", file, "--json").get("equal").asBoolean());
    }

    private static JsonNode demo(String... command) throws IOException {
        try (LazuliCloud cloud = new LazuliCloud(Files.createTempDirectory("lazuli-demo"), 3, "")) {
            cloud.keepLogs();
            Output output = cloud.launch(command);
            System.out.println(output.error());
            assertEquals(0, output.status(), output.error());
            cloud.deleteLogs();
            return output.json();
        }
    }
}
