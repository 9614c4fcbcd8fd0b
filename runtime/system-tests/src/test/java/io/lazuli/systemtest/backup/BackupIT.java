package io.lazuli.systemtest.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.data.tables.TableServiceClient;
import com.azure.data.tables.TableServiceClientBuilder;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.systemtest.load.ConstantRateClient;
import io.lazuli.systemtest.load.ConstantRateClient.Call;
import io.lazuli.systemtest.load.ConstantRateClient.Operation;
import io.lazuli.systemtest.load.ConstantRateClient.Report;
import io.lazuli.systemtest.load.ConstantRateClient.Request;
import io.lazuli.systemtest.load.NumberedOrders;
import io.lazuli.systemtest.support.ChangeCursor;
import io.lazuli.systemtest.support.WatchedCommand;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.Output;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A backup under constant load, the loss of everything, and a restore into a new cloud. The properties
 * {@code lazuli.backup-test.*} make a measurement of it; {@code kills} needs three nodes, and data for some seconds.
 */
@Tag(Area.PROMISES)
class BackupIT {

    private static final int NODES = setting("nodes", 1);
    private static final int NEW_NODES = setting("newNodes", NODES);
    private static final int REQUESTS_PER_SECOND = setting("requestsPerSecond", 15);
    private static final int QUIET_SECONDS = setting("quietSeconds", 1);
    private static final boolean KILLS = Boolean.getBoolean("lazuli.backup-test.kills");
    private static final String OPTIONS = System.getProperty("lazuli.backup-test.nodeOptions", "");
    private static final long BLOB_BYTES = setting("blobBytes", 3_000_000);
    private static final int BLOBS = setting("blobs", 3);
    private static final Map<String, String> SECRET = Map.of("LAZULI_BACKUP_PASSPHRASE", "Grüße aus dem Keller");
    private static final String NAME = NumberedOrders.NAME;
    private static final String ADD = "{\"type\": \"Add\", \"item\": \"book\", \"count\": 2}";

    private final BulkData bulk = new BulkData(setting("messages", 100), setting("entities", 500), BLOBS, BLOB_BYTES);

    @TempDir
    private Path backups;

    /** @param acknowledged the numbers of the requests that had succeeded when the last backup began */
    private record Before(BitSet acknowledged, String keys, ChangeCursor cursor) {}

    @Test
    void allThatWasAcknowledgedBeforeABackupIsInTheNewCloud() throws Exception {
        Before before;
        try (LazuliCloud cloud = LazuliCloud.start(NODES, OPTIONS)) {
            cloud.keepLogs();
            before = fillAndBackUp(cloud);
            printMemory(cloud);
            cloud.nodeIds().forEach(cloud::kill);
            cloud.deleteLogs();
        }
        try (LazuliCloud cloud = LazuliCloud.start(NEW_NODES, OPTIONS)) {
            cloud.keepLogs();
            run(cloud, "backup", "verify", backups.toString());
            runWithKills(cloud, "restore");
            printMemory(cloud);

            bulk.assertIsIn(cloud);
            BitSet missing = (BitSet) before.acknowledged().clone();
            missing.andNot(stored(cloud));
            System.out.printf("%d writes acknowledged before the backup, %d missing%n",
                    before.acknowledged().cardinality(), missing.cardinality());
            assertEquals(new BitSet(), missing);
            assertEquals(before.keys(), cloud.command("account", "keys", "shop", "--json").text());
            before.cursor().assertIsOfOtherHistoryIn(cloud);
            assertDeploymentWaitsForItsStart(cloud);
            assertOneTableComesBackAndNothingIsOverwritten(cloud);
            cloud.deleteLogs();
        }
    }

    private Before fillAndBackUp(LazuliCloud cloud) throws Exception {
        cloud.command("account", "create", "shop");
        cloud.command("deploy", "cart");
        cloud.command("ask", "cart/cart/42", ADD);
        cloud.command("queue", "create", NAME);
        tables(cloud).createTable(NAME);
        container(cloud).create();
        ChangeCursor cursor = ChangeCursor.now(cloud, NAME);
        bulk.write(cloud);
        printMemory(cloud);
        long beganNanos;
        Report report;
        JsonNode last = cloud.status().path("nodes").get(NODES - 1);
        try (ConstantRateClient client = new ConstantRateClient(REQUESTS_PER_SECOND, writesAt(last))) {
            client.awaitSuccesses(QUIET_SECONDS * REQUESTS_PER_SECOND / 3);
            long quietNanos = System.nanoTime();
            client.awaitSuccesses(QUIET_SECONDS * REQUESTS_PER_SECOND / 3);
            long firstNanos = System.nanoTime();
            JsonNode first = runWithKills(cloud, "backup").path("backup");
            beganNanos = System.nanoTime();
            JsonNode second = run(cloud, "backup", backups.toString(), "--keep", "1").path("backup");
            report = client.finish();
            System.out.printf("%s%nlatency before: %s; during the first backup: %s%nfirst: %s%nsecond: %s%n", report,
                    latency(report, quietNanos, firstNanos), latency(report, firstNanos, beganNanos), first, second);
            assertTrue(second.path("reusedBytes").asLong() >= BLOBS * BLOB_BYTES, "blobs were sent twice: " + second);
        }
        BitSet acknowledged = new BitSet();
        report.requests().stream()
                .filter(request -> request.refusal() == null && request.answeredNanos() + 1_000_000 < beganNanos)
                .forEach(request -> acknowledged.set(request.number()));
        assertFalse(acknowledged.isEmpty());
        return new Before(acknowledged, cloud.command("account", "keys", "shop", "--json").text(), cursor);
    }

    /** The command is killed and called again. Then the node that it talks to is killed, and it must go on by itself. */
    private JsonNode runWithKills(Cloud cloud, String command) throws IOException, InterruptedException {
        if (!KILLS) {
            return run(cloud, command, backups.toString());
        }
        String[] slowly = {command, backups.toString(), "--rate", Long.toString(BLOBS * BLOB_BYTES / 20)};
        String container = "container " + Cloud.ACCOUNT + "/" + BulkData.NAME;
        try (WatchedCommand killed = new WatchedCommand(cloud, SECRET, slowly)) {
            for (int line = 0; line < 3; line++) {
                killed.await(container);
            }
        }
        try (WatchedCommand again = new WatchedCommand(cloud, SECRET, slowly)) {
            again.await(container);
            cloud.kill("node-1");
            JsonNode result = again.result();
            cloud.awaitWhole();
            return result;
        }
    }

    private static JsonNode run(Cloud cloud, String... arguments) throws IOException, InterruptedException {
        try (WatchedCommand command = new WatchedCommand(cloud, SECRET, arguments)) {
            return command.result();
        }
    }

    private static void assertDeploymentWaitsForItsStart(Cloud cloud) {
        String instances = cloud.command("ps", "cart").text();
        assertFalse(instances.contains("Ready"), instances);
        cloud.command("start", "cart");
        assertEquals(4, cloud.command("ask", "cart/cart/42", ADD).json().at("/items/book").asInt());
    }

    private void assertOneTableComesBackAndNothingIsOverwritten(Cloud cloud) {
        long entities = tables(cloud).getTableClient(NAME).listEntities().stream().count();
        tables(cloud).deleteTable(NAME);
        Output refused = cloud.run("restore", backups.toString(), "--without-secrets");
        assertEquals(1, refused.status());
        assertTrue(refused.error().contains("--replace"), refused.error());
        assertEquals(1, tables(cloud).listTables().stream().count());
        cloud.command(SECRET, "restore", backups.toString(), "--table", NAME);
        assertEquals(entities, tables(cloud).getTableClient(NAME).listEntities().stream().count());
    }

    private static List<Operation> writesAt(JsonNode node) {
        String container = node.at("/endpoints/blob").asText() + NumberedOrders.PATH;
        Map<String, String> headers = Map.of("x-ms-version", "2021-12-02", "x-ms-blob-type", "BlockBlob");
        return List.of(NumberedOrders.putsAt(node), NumberedOrders.insertsAt(node), new Operation("blob", "put", number ->
                new Call(HttpMethod.PUT, container + "/" + number + NumberedOrders.SIGNATURE, headers, "content",
                        answer -> { })));
    }

    private BitSet stored(Cloud cloud) throws IOException, InterruptedException {
        BitSet found = new BitSet();
        bulk.receiveAll(cloud, NAME).forEach(message -> found.set(Integer.parseInt(message.substring(message.indexOf(' ') + 1))));
        tables(cloud).getTableClient(NAME).listEntities().forEach(entity -> found.set(Integer.parseInt(entity.getRowKey())));
        container(cloud).listBlobs().forEach(blob -> found.set(Integer.parseInt(blob.getName())));
        return found;
    }

    private static String latency(Report report, long fromNanos, long toNanos) {
        int[] millis = report.requests().stream()
                .filter(request -> request.dueNanos() >= fromNanos && request.dueNanos() < toNanos)
                .mapToInt(Request::latencyMillis).sorted().toArray();
        return millis.length == 0 ? "no requests"
                : "p50 " + millis[millis.length / 2] + " ms, p99 " + millis[(int) (millis.length * 0.99)] + " ms";
    }

    private static void printMemory(LazuliCloud cloud) {
        System.out.println("peak resident memory of the nodes in MiB: "
                + cloud.nodeIds().stream().map(node -> WatchedCommand.peakKibibytes(cloud.pid(node)) / 1024).toList());
    }

    private static TableServiceClient tables(Cloud cloud) {
        return new TableServiceClientBuilder().connectionString(cloud.connectionString("node-1")).buildClient();
    }

    private static BlobContainerClient container(Cloud cloud) {
        return new BlobServiceClientBuilder().connectionString(cloud.connectionString("node-1")).buildClient()
                .getBlobContainerClient(NAME);
    }

    private static int setting(String name, int fallback) {
        return Integer.getInteger("lazuli.backup-test." + name, fallback);
    }
}
