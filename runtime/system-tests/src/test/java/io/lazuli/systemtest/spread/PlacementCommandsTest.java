package io.lazuli.systemtest.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.storage.PartitionApi;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees while a cloud gives up a dead node and a living one. */
@Tag(Area.SPREAD)
class PlacementCommandsTest {

    private static final int CHUNKS = 12;

    @Test
    void aRemovalReturnsOnlyWhenTheOthersHaveAllChunks(@TempDir Path directory) throws IOException {
        byte[] content = new byte[CHUNKS << 20];
        new Random(TestSeed.get()).nextBytes(content);
        try (TestCloud cloud = TestCloud.start(4)) {
            cloud.awaitStatus("all nodes are holders",
                    status -> status.at("/placement/complete").asBoolean() && status.at("/placement/members").size() == 4);
            cloud.command("blob", "put", Files.write(directory.resolve("file"), content).toString(), "files");
            awaitOutput(cloud, "more, with 3 copies.", "status");
            Await.until("the leader reports the room", () -> cloud.http(cloud.leaderOf(0), "GET", "/metrics", "").body()
                    .contains("lazuli_placement_repair_headroom_bytes "));

            cloud.kill("node-4");
            awaitOutput(cloud, "lazuli node replace node-4", "status", "--chunks");
            assertFalse(chunks(cloud).placement().complete());
            assertEquals(PartitionApi.NodeChunks.silent("node-4"), chunks(cloud).nodes().getLast());
            // The order is refused while a group elects its leader.
            awaitOutput(cloud, "holds nothing any more", "node", "remove", "node-4", "--timeout", "60");
            assertEquals(Optional.empty(), chunks(cloud).placement().member("node-4"));
            assertEquals(List.of(CHUNKS, CHUNKS, CHUNKS), heldChunks(cloud));

            String refusal = cloud.run("node", "remove", "node-3").error();
            assertTrue(refusal.contains("--fewer-copies"), refusal);
            awaitOutput(cloud, "holds nothing any more", "node", "remove", "node-3", "--fewer-copies", "--timeout", "60");
            assertEquals(List.of(CHUNKS, CHUNKS, 0), heldChunks(cloud));
        }
    }

    @Test
    void aNodeThatStopsWithTheOnlyCopiesIsNotCalledEmptyAndBringsThemBack(@TempDir Path directory) throws IOException {
        try (TestCloud cloud = TestCloud.start(1, "lazuli.chunk.replication.fetch-per-second = 1 MiB")) {
            // At this rate the others need minutes for it.
            cloud.command("blob", "put", Files.write(directory.resolve("file"), new byte[160 << 20]).toString(), "files");
            cloud.growTo(3);
            cloud.awaitStatus("all nodes are holders", status -> status.at("/placement/members").size() == 3);
            cloud.stop("node-1");

            Await.until("the removal warns", () -> {
                Output removal = cloud.run("node", "remove", "node-1", "--fewer-copies", "--timeout", "60");
                assertFalse(removal.text().contains("holds nothing"), removal.toString());
                return removal.error().contains("do not wipe node-1");
            });

            cloud.start("node-1");
            awaitOutput(cloud, "No bytes are lost", "blob", "lost");
        }
    }

    private static List<Integer> heldChunks(TestCloud cloud) {
        return chunks(cloud).nodes().stream().map(node -> node.chunks().intValue()).toList();
    }

    private static PartitionApi.Chunks chunks(TestCloud cloud) {
        return cloud.admin().call(PartitionApi.CHUNKS);
    }

    private static void awaitOutput(TestCloud cloud, String words, String... command) {
        Await.until(() -> "'" + words + "' is in " + cloud.run(command), Await.PATIENCE,
                () -> cloud.run(command).text().contains(words));
    }
}
