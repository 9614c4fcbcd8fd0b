package io.lazuli.systemtest.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.process.LazuliCloud;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;

/** The steps of {@link CommandLineIT} that examine a cloud. What the doctor finds of disks and limits depends on the machine. */
final class DoctorSteps {

    private static final Map<String, String> WORDS_BY_FILE = Map.of(
            "threads.txt", "node.Main.call", "metrics.txt", "lazuli_node_info", "configuration.txt", "lazuli.node.id = NODE",
            "environment.txt", "-Xmx", "log/node.log", "node NODE of cloud");

    private DoctorSteps() {}

    /** A node may be too busy to answer in time, and is then asked again. */
    static void everyNodeIsExaminedThroughOneOfThem(LazuliCloud cloud, Path files) throws IOException {
        String endpoint = cloud.status().at("/nodes/0/endpoints/admin").asText();
        Await.until("the doctor has examined every node", () -> {
            Output output = cloud.run("doctor", "--json", "--endpoint", endpoint, "--config", confOfFirst(cloud));
            assertTrue(List.of(0, 3, 4).contains(output.status()), output.error());
            JsonNode diagnosis = output.json();
            if (!diagnosis.path("unchecked").isEmpty()) {
                return false;
            }
            assertEquals(List.of(), diagnosis.path("findings").findValuesAsText("check").stream()
                    .filter(List.of("start", "clocks", "configuration", "versions")::contains).toList(), output.text());
            return true;
        });
        Path archive = files.resolve("bundle.zip");
        Await.until("a bundle is whole", () -> {
            archive.toFile().delete();
            return !cloud.command("support-bundle", archive.toString(), "--endpoint", endpoint, "--config", confOfFirst(cloud))
                    .error().contains("Missing");
        });
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (String node : List.of("node-1", "node-2", "node-3")) {
                for (Map.Entry<String, String> words : WORDS_BY_FILE.entrySet()) {
                    String name = node + "/" + words.getKey();
                    String text = new String(zip.getInputStream(zip.getEntry(name)).readAllBytes(), StandardCharsets.UTF_8);
                    assertTrue(text.contains(words.getValue().replace("NODE", node)), name);
                }
            }
        }
        Files.delete(archive);
    }

    /** With it the other nodes are reached only through the cluster. */
    private static String confOfFirst(LazuliCloud cloud) {
        return cloud.data().resolve("node-1/node.conf").toString();
    }
}
