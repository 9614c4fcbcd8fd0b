package io.lazuli.systemtest.recovery;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.process.Clouds;
import io.lazuli.testsupport.Area;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fourth node takes its share of the data, and one of the first three can then be taken out. */
@Tag(Area.RECOVERY)
class GrowAndShrinkIT {

    private static final int GROUPS = 3;
    private static final int COPIES = 3;
    /** A node of four gets none of so many chunks once in four billion runs. */
    private static final long CHUNKS = 16;
    private static final int BLOB_BYTES = (int) CHUNKS << 20;
    private static final String[] SETTINGS =
            {"lazuli.chunk.replication.compare-interval=2s", "lazuli.chunk.replication.settle=2s"};

    @Test
    void aFourthNodeTakesItsShareAndTheFirstIsRemoved(@TempDir Path files) throws Exception {
        byte[] content = new byte[BLOB_BYTES];
        new Random(1).nextBytes(content);
        Path blob = Files.write(files.resolve("blob"), content);
        try (Cloud cloud = Clouds.start(3, SETTINGS)) {
            cloud.keepLogs();
            cloud.command("queue", "create", "lines");
            cloud.command("queue", "put", "lines", "hello");
            cloud.command("blob", "put", blob.toString(), "container/blob");

            cloud.growTo(4);
            cloud.awaitStatus("node-4 has two of nine copies", status ->
                    copies(status, "node-4") == 2 && copies(status, "") == GROUPS * COPIES);
            Await.until("chunks have moved to node-4, and each has three copies", () -> {
                List<Long> held = chunksByNode(cloud);
                return held.size() == 4 && held.getLast() > 0
                        && held.stream().mapToLong(Long::longValue).sum() == COPIES * CHUNKS;
            });

            String removed = cloud.command("node", "remove", "node-1").text();
            assertTrue(removed.startsWith("node-1 holds nothing any more."), removed);
            Await.until("the others have all chunks", () -> chunksByNode(cloud).equals(List.of(0L, CHUNKS, CHUNKS, CHUNKS)));
            JsonNode status = cloud.status();
            assertEquals(0, copies(status, "node-1"), status::toString);
            cloud.awaitStatus("nothing is wrong", now -> now.path("problems").isEmpty() && now.path("ready").asBoolean()
                    && copies(now, "") == GROUPS * COPIES);

            cloud.stop("node-1");
            cloud.awaitStatus("nothing is wrong without it",
                    now -> now.path("problems").isEmpty() && now.path("ready").asBoolean());
            assertEquals("hello\n", cloud.command("queue", "get", "lines", "--delete").text());
            Path read = files.resolve("read");
            cloud.command("blob", "get", "container/blob", read.toString());
            assertArrayEquals(content, Files.readAllBytes(read));

            String refusal = cloud.run("node", "remove", "node-2").error();
            assertTrue(refusal.contains("there is no other storage node to take the copies of node-2"), refusal);
            cloud.deleteLogs();
        }
    }

    /** Counts the chunks of each node that answers, in the order of their names. */
    private static List<Long> chunksByNode(Cloud cloud) {
        return cloud.asked("/chunks").stream().flatMap(all -> all.path("nodes").findValues("chunks").stream())
                .map(JsonNode::asLong).toList();
    }

    /** How many copies of groups a node has that are there, or all have if the node is empty. */
    private static int copies(JsonNode status, String node) {
        int copies = 0;
        for (JsonNode group : status.path("groups")) {
            for (JsonNode replica : group.path("replicas")) {
                if (replica.path("alive").asBoolean() && (node.isEmpty() || replica.path("node").asText().equals(node))) {
                    copies++;
                }
            }
        }
        return copies;
    }
}
