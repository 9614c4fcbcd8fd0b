package io.lazuli.systemtest.spread;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Area.SPREAD)
class LostBlobsTest {

    private static final String BLOB = "2030/summer & sun.jpg";

    @TempDir
    Path files;

    @Test
    void bytesThatAllNodesHaveLostAreNamedUntilAnOldDiskReturns() throws IOException {
        byte[] bytes = new byte[3 << 20];
        new Random(TestSeed.get()).nextBytes(bytes);
        String original = Files.write(files.resolve("original"), bytes).toString();
        try (TestCloud cloud = TestCloud.start(3)) {
            cloud.keepLogs();
            cloud.command("blob", "put", original, "photos/" + BLOB);
            assertEquals("Checked 1 blob. No bytes are lost.", cloud.command("blob", "lost").text().strip());
            Await.until("node-3 has all chunks", () -> cloud.admin().get("/chunks").at("/nodes/2/chunks").asInt() == 3);

            cloud.nodeIds().forEach(cloud::kill);
            for (String node : cloud.nodeIds()) {
                Files.move(chunksOf(cloud, node), files.resolve(node));
            }
            cloud.up();
            cloud.command("blob", "put", original, "photos/later.jpg");
            awaitWarning(cloud, "all copies of some bytes are gone in 1 blob");
            Output gone = cloud.run("blob", "lost", "--json");
            assertEquals(4, gone.status(), gone.error());
            assertEquals(List.of(BLOB), gone.json().path("blobs").findValuesAsText("name"));
            Await.until("the doctor reports a failure", () -> cloud.run("doctor", "--json").json().path("findings").valueStream()
                    .anyMatch(finding -> finding.path("severity").asText().equals("failure")
                            && finding.path("problem").asText().contains("gone in 1 blob")));
            Await.until("the metric of the alert counts the blob", () -> cloud.admin()
                    .metrics(cloud.adminEndpoint(cloud.leaderOf(0))).join().orElse("")
                    .contains("lazuli_lost_blobs{state=\"gone\"} 1.0"));

            cloud.stop("node-3");
            awaitWarning(cloud, "unreachable in 1 blob, while node-3 is away");
            assertEquals(3, cloud.run("blob", "lost").status());

            Files.move(chunksOf(cloud, "node-3"), files.resolve("new-disk"));
            Files.move(files.resolve("node-3"), chunksOf(cloud, "node-3"));
            cloud.start("node-3");
            Await.until("no blob is listed", () -> cloud.run("blob", "lost").status() == 0);
            cloud.awaitStatus("the warning has ended", status -> !status.toString().contains("lazuli blob lost"));
            cloud.command("blob", "get", "photos/" + BLOB, files.resolve("back").toString());
            assertArrayEquals(bytes, Files.readAllBytes(files.resolve("back")));
            cloud.deleteLogs();
        }
    }

    private static Path chunksOf(TestCloud cloud, String node) {
        return cloud.data().resolve(node).resolve("chunks");
    }

    private static void awaitWarning(TestCloud cloud, String text) {
        cloud.awaitStatus("a node warns: " + text, status -> status.toString().contains(text));
        Await.until("the command shows the warning", () -> cloud.run("status").text().contains(text));
    }
}
