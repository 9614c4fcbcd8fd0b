package io.lazuli.systemtest.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueClientBuilder;
import com.azure.storage.queue.models.QueueStorageException;
import com.fasterxml.jackson.databind.JsonNode;
import io.grpc.StatusRuntimeException;
import io.lazuli.storage.store.disk.Ballast;
import io.lazuli.storage.workflow.proto.Nothing;
import io.lazuli.storage.workflow.proto.PurgeRequest;
import io.lazuli.storage.workflow.proto.WorkItem;
import io.lazuli.systemtest.support.SmallDisk;
import io.lazuli.systemtest.workflows.RawCounters;
import io.lazuli.systemtest.workflows.RawHub;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.TestCloud;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A full disk stops writes, not the cloud: nodes on small file systems of their own. */
@Needs(Prerequisite.MOUNTS)
@Tag(Area.RECOVERY)
class FullDiskIT {

    private static final int DISK_MIB = 240;
    /** The reserve is a quarter of a small disk, and the ballast is a quarter of that. */
    private static final long RESERVE_BYTES = ((long) DISK_MIB << 20) / 4;
    private static final long BALLAST_BYTES = RESERVE_BYTES / 4;
    private static final int MESSAGE_BYTES = 40_000;
    /** Together, so that one commit takes many. */
    private static final int MESSAGES_AT_ONCE = 16;
    private static final int MAX_MESSAGES = 50_000;
    private static final int INSUFFICIENT_STORAGE = 507;
    private static final RequestRetryOptions ONE_TRY =
            new RequestRetryOptions(RetryPolicyType.FIXED, 1, 60, null, null, null);

    @Test
    void onAFullDiskTheCloudReadsDeletesAndStartsAndUsesWhatComesFree() throws Exception {
        try (SmallDisk disk = SmallDisk.mount(DISK_MIB);
                LazuliCloud cloud = LazuliCloud.startIn(Files.createDirectory(disk.root().resolve("cloud")), 1)) {
            QueueClient queue = queue(cloud, "node-1");
            queue.create();
            workflowsEndOnAFullDiskAndGoOnAfterwards(cloud, disk);
            Await.until("the warning ends", () -> warnings(cloud, "node-1").isEmpty());

            // The log's room comes free again after a while, so the first refusals pass.
            Await.until("the status warns", () -> {
                fill(queue);
                return !warnings(cloud, "node-1").isEmpty();
            });
            assertEquals(1, queue.peekMessages(1, null, null).stream().count());

            queue.clearMessages();
            Await.until("messages are taken again", () -> takes(queue));

            fill(queue);
            cloud.kill("node-1");
            disk.fillUp();
            cloud.up();
            assertEquals(1, queue.peekMessages(1, null, null).stream().count());
            queue.clearMessages();
            disk.empty();
            Await.until("messages are taken again", () -> takes(queue));
            awaitBallast(cloud);
            try (RawHub hub = new RawHub(cloud.workflowEndpoint("node-1"), "later")) {
                hub.start("one", "flow");
                hub.answer(hub.work().next(), RawHub.end("done"));
                assertEquals("done", hub.finished("one").getOutput().getValue());
            }
        }
    }

    /** The cloud must hold little data. Otherwise a compaction could free more than the reserve, and end the refusals. */
    private static void workflowsEndOnAFullDiskAndGoOnAfterwards(LazuliCloud cloud, SmallDisk disk) throws IOException {
        String endpoint = cloud.workflowEndpoint("node-1");
        try (RawHub hub = new RawHub(endpoint, "full"); RawHub doomed = new RawHub(endpoint, "doomed")) {
            RawCounters counters = new RawCounters(hub);
            RawHub.Worker worker = counters.work();
            counters.signal("@counter@a", 0);
            WorkItem batch = worker.next();
            hub.start("running", "flow");
            hub.answer(worker.next(), RawHub.task(0, "step", ""));
            WorkItem step = worker.next();
            doomed.start("one", "flow");

            leaveOnlyTheBallastsRoom(cloud, disk);
            Await.until("starts are refused", () -> {
                try {
                    doomed.start("", "flow");
                    return false;
                } catch (StatusRuntimeException e) {
                    return e.getMessage().contains("the disks of the cloud are full");
                }
            });
            assertTrue(assertThrows(StatusRuntimeException.class, () -> hub.signal("running", "go", "")).getMessage()
                    .contains("the disks of the cloud are full"));
            hub.complete(step, "kept");
            assertTrue(assertThrows(StatusRuntimeException.class, () -> counters.signal("@counter@a", 0)).getMessage()
                    .contains("the disks of the cloud are full"));
            counters.run(batch);
            assertEquals("1", counters.state("@counter@a"));
            cloud.command("workflow", "entity", "delete", "@counter@a", "--hub", "full", "--yes");
            assertEquals("", counters.state("@counter@a"));
            doomed.terminate("one");
            doomed.call("PurgeInstances", PurgeRequest.newBuilder().setId("one"));
            assertFalse(doomed.get("one").getExists());
            doomed.call("DeleteTaskHub", Nothing.newBuilder());

            disk.empty();
            WorkItem episode = worker.next();
            assertEquals("kept", episode.getEpisode().getFreshList().getLast().getTaskCompleted().getResult().getValue());
            hub.answer(episode, RawHub.end("done"));
            assertEquals("done", hub.finished("running").getOutput().getValue());
        }
    }

    /** The node is paused meanwhile. Otherwise it could give up its ballast early, and the filling would take that room too. */
    private static void leaveOnlyTheBallastsRoom(LazuliCloud cloud, SmallDisk disk) throws IOException {
        File ballast = awaitBallast(cloud);
        long usedBytes = disk.root().toFile().getTotalSpace() - disk.root().toFile().getUsableSpace();
        assertTrue(usedBytes < RESERVE_BYTES, "the node holds " + usedBytes + " bytes, so it could free its reserve");
        long pid = cloud.pid("node-1");
        cloud.pause(pid);
        try {
            disk.fillUp();
        } finally {
            cloud.resume(pid);
        }
        Await.until("the ballast is given up", () -> !ballast.exists());
    }

    private static File awaitBallast(LazuliCloud cloud) {
        File ballast = cloud.data().resolve("node-1/store").resolve(Ballast.FILE).toFile();
        Await.until("the ballast is whole", () -> ballast.length() == BALLAST_BYTES);
        return ballast;
    }

    @Test
    void oneFullNodeOfThreeLeadsNothingAndStopsNobody() throws Exception {
        try (SmallDisk disk = SmallDisk.mount(DISK_MIB); TestCloud cloud = TestCloud.start(1)) {
            Files.createSymbolicLink(cloud.data().resolve("node-2"), Files.createDirectory(disk.root().resolve("node-2")));
            cloud.growTo(3);
            QueueClient queue = queue(cloud, "node-2");
            queue.create();
            cloud.awaitStatus("the node leads", status -> Cloud.isWhole(status, 3, 3) && leads(status, "node-2"));
            disk.fillUp();
            cloud.awaitStatus("the full node leads nothing", status -> !leads(status, "node-2"));
            Await.until("the status warns", () -> warnings(cloud, "node-2").contains("the disk of node-2 is full"));
            IntStream.range(0, 2 * MESSAGES_AT_ONCE).forEach(number -> assertTrue(takes(queue)));
            disk.empty();
            cloud.awaitStatus("the node leads again and has caught up", status -> leads(status, "node-2") && hasCaughtUp(status));
            assertEquals("", warnings(cloud, "node-2"));
        }
    }

    private static boolean leads(JsonNode status, String node) {
        return status.path("groups").findValuesAsText("leader").contains(node);
    }

    private static boolean hasCaughtUp(JsonNode status) {
        return Cloud.isWhole(status, 3, 3) && status.findValues("lagEntries").stream().allMatch(lag -> lag.asLong() == 0);
    }

    private static QueueClient queue(Cloud cloud, String node) {
        return new QueueClientBuilder().connectionString(cloud.connectionString(node)).queueName("letters")
                .retryOptions(ONE_TRY).buildClient();
    }

    private static String warnings(Cloud cloud, String nodeId) {
        StringBuilder warnings = new StringBuilder();
        for (JsonNode node : cloud.status().path("nodes")) {
            if (node.path("id").asText().equals(nodeId)) {
                node.path("warnings").forEach(warning -> warnings.append(warning.asText()));
            }
        }
        return warnings.toString();
    }

    /** Puts messages until one is refused for want of room. */
    private static void fill(QueueClient queue) {
        try (ExecutorService senders = Executors.newFixedThreadPool(MESSAGES_AT_ONCE)) {
            for (int sent = 0; sent < MAX_MESSAGES; sent += MESSAGES_AT_ONCE) {
                List<CompletableFuture<Boolean>> taken = IntStream.range(0, MESSAGES_AT_ONCE)
                        .mapToObj(number -> CompletableFuture.supplyAsync(() -> takes(queue), senders)).toList();
                if (!taken.stream().allMatch(CompletableFuture::join)) {
                    return;
                }
            }
        }
        throw new AssertionError("a disk of " + DISK_MIB + " MiB has taken " + MAX_MESSAGES + " messages");
    }

    /** False if the message was refused for want of room; fails if it was for anything else. */
    private static boolean takes(QueueClient queue) {
        byte[] bytes = new byte[MESSAGE_BYTES];
        new Random().nextBytes(bytes);
        try {
            queue.sendMessage(Base64.getEncoder().encodeToString(bytes));
            return true;
        } catch (QueueStorageException e) {
            assertEquals(INSUFFICIENT_STORAGE, e.getStatusCode(), e.getMessage());
            return false;
        }
    }
}
