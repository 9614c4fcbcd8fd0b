package io.lazuli.systemtest.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.LocalNode;
import io.lazuli.kernel.files.MirroredFile;
import io.lazuli.systemtest.support.ChangeCursor;
import io.lazuli.systemtest.support.SharedCloud;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A cloud is founded once, and the cloud in a directory is the one that is there, whatever became of a node's disk or
 * of the directory: with the shipped launcher and real processes.
 */
@Order(4)
@Tag(Area.RECOVERY)
@ExtendWith(Fixtures.class)
class CloudDirectoryIT {

    private static final long PATIENCE_SECONDS = 120;
    private static final String QUEUE = "parcels";

    private final SharedCloud sharedCloud = Fixtures.get(SharedCloud.Everyday.class);

    @Test
    void aNodeWhoseDiskWasReplacedWaitsForThoseThatHaveTheData() throws IOException, InterruptedException {
        try (LazuliCloud cloud = sharedCloud.take()) {
            cloud.keepLogs();
            cloud.command("queue", "create", QUEUE);
            cloud.command("queue", "put", QUEUE, "kept");
            Path first = cloud.data().resolve("node-1");

            // The node that would form the cluster again cannot start: the others do without it.
            cloud.command("down");
            MirroredFile.write(first.resolve("node.id"), "node-7");
            Output up = cloud.command("up");
            assertTrue(up.error().contains("warning: node-1 ended while it started"), up.error());
            assertTrue(cloud.command("queue", "peek", QUEUE).text().contains("kept"));

            cloud.command("down");
            emptyButFor(first, "node.conf");
            // As 'up' starts it, while the others need longer.
            Process alone = startAlone(cloud, first);
            String waits = "node-1 has no data; waiting for node-2 or node-3";
            Await.until(waits, () -> says(first, waits));
            assertNotEquals(0, cloud.run("queue", "create", "other").status(), "an empty node took a queue");
            stop(alone);
            cloud.awaitWhole();
            assertTrue(cloud.command("queue", "peek", QUEUE).text().contains("kept"));
            assertTrue(first.resolve("store").toFile().isDirectory());
            sharedCloud.handOn(cloud);
        }
    }

    @Test
    void theCloudInADirectoryIsTheOneThatIsThere() throws IOException, InterruptedException {
        try (LazuliCloud original = LazuliCloud.start(1)) {
            original.keepLogs();
            original.command("queue", "create", QUEUE);
            original.command("queue", "put", QUEUE, "original");
            putNote(original);
            ChangeCursor shared = ChangeCursor.now(original, "notes");
            Path copied = original.data().resolveSibling(original.data().getFileName() + "-copy");
            copy(original.data(), copied);
            putNote(original);
            ChangeCursor later = ChangeCursor.now(original, "notes");
            try (LazuliCloud copy = new LazuliCloud(copied, 1, "")) {
                Output refused = copy.run("up");
                assertNotEquals(0, refused.status());
                assertTrue(refused.error().contains(original.data().toString()), refused.error());
                copy.run("down");
                assertTrue(ProcessHandle.of(original.pid("node-1")).isPresent(), "the copy's 'down' stopped the original");
                original.command("down");

                nameItsPlaceAsTheFirstReleaseDid(copied.resolve("node-1"), original.data().resolve("node-1"));
                copy.up();
                copy.command("queue", "put", QUEUE, "copy");
                // The older disks make as many changes as they have missed, and more.
                later.assertIsOfOtherHistoryIn(copy);
                putNote(copy);
                putNote(copy);
                later.assertIsOfOtherHistoryIn(copy);
                copy.command("down");
            }
            // A power cut after the first 'up' of the first release left this.
            Files.writeString(original.data().resolve("node-1/node.conf"), "");
            Path moved = original.data().resolveSibling(original.data().getFileName() + "-moved");
            Files.move(original.data(), moved);
            try (LazuliCloud again = new LazuliCloud(moved, 1, "")) {
                again.up();
                String messages = again.command("queue", "peek", QUEUE, "-n", "10").text();
                assertTrue(messages.contains("original") && !messages.contains("copy"), messages);
                assertEquals(List.of("written note"), shared.changesIn(again));
            }
            original.deleteLogs();
            Files.createDirectory(original.data());
        }
    }

    private static void putNote(LazuliCloud cloud) {
        cloud.command("blob", "put", cloud.data().resolve("node-1/node.conf").toString(), "notes/note");
    }

    private static void nameItsPlaceAsTheFirstReleaseDid(Path node, Path named) throws IOException {
        Path conf = node.resolve("node.conf");
        List<String> lines = new ArrayList<>();
        for (String line : Files.readAllLines(conf)) {
            if (line.startsWith("# Written by 'lazuli up'")) {
                lines.add("# Written by 'lazuli up' when it added this node; never overwritten, so edit it freely.");
            } else if (line.startsWith("    data-dir = ")) {
                lines.add("    data-dir = \"" + named + "\"");
            } else {
                lines.add(line);
            }
        }
        Files.write(conf, lines);
    }

    private static Process startAlone(LazuliCloud cloud, Path directory) throws IOException {
        List<String> line = new ArrayList<>(List.of("node", "--config", directory + "/node.conf"));
        for (LocalNode node : new CloudDirectory(cloud.data()).nodes()) {
            if (!node.directory().equals(directory)) {
                line.addAll(List.of("--join", node.id() + "=" + node.conf().clusterAddress()));
            }
        }
        return cloud.byHand(line.toArray(String[]::new)).directory(directory.toFile())
                .redirectOutput(directory.resolve("terminal").toFile()).start();
    }

    private static boolean says(Path directory, String text) {
        try {
            return Files.readString(directory.resolve("terminal")).contains(text);
        } catch (IOException notYet) {
            return false;
        }
    }

    private static void stop(Process process) throws InterruptedException {
        process.destroy();
        assertTrue(process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS), "a node that waits does not end");
    }

    private static void emptyButFor(Path directory, String kept) throws IOException, InterruptedException {
        run("find", directory.toString(), "-mindepth", "1", "-maxdepth", "1", "!", "-name", kept, "-exec", "rm", "-r", "{}", "+");
    }

    private static void copy(Path from, Path to) throws IOException, InterruptedException {
        run("cp", "-a", from.toString(), to.toString());
    }

    private static void run(String... command) throws IOException, InterruptedException {
        assertEquals(0, new ProcessBuilder(command).inheritIO().start().waitFor(), () -> String.join(" ", command));
    }
}
