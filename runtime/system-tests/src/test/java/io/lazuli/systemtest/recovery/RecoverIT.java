package io.lazuli.systemtest.recovery;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.core.http.HttpClient;
import com.azure.core.http.jdk.httpclient.JdkHttpClientBuilder;
import com.azure.core.util.BinaryData;
import com.azure.data.tables.TableClient;
import com.azure.data.tables.TableClientBuilder;
import com.azure.data.tables.models.TableEntity;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueClientBuilder;
import com.azure.storage.queue.models.QueueMessageItem;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.systemtest.support.ChangeCursor;
import io.lazuli.systemtest.support.SharedCloud;
import io.lazuli.systemtest.workflows.RawHub;
import io.lazuli.testing.Await;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Fixtures;
import io.lazuli.testsupport.LongForm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Two of three disks are lost, one after the other and under load. The third makes a new cloud: with the shipped launcher. */
@Order(12)
@Tag(Area.RECOVERY)
@ExtendWith(Fixtures.class)
class RecoverIT {

    private static final long PATIENCE_MILLIS = 600_000;
    /** Of each kind, so that every group has one. */
    private static final int ITEMS = 3;
    private static final int ROUNDS = LongForm.choose(4, 30);
    private static final int MAX_BLOB_BYTES = 3 << 19;
    private static final HttpClient HTTP = new JdkHttpClientBuilder().build();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;
    /** As {@code KIND/ITEM/NUMBER}. */
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    private final SharedCloud sharedCloud = Fixtures.get(SharedCloud.Mending.class);

    @Test
    void theLastDiskHasAllThatWasAcknowledgedAndGrowsToThreeNodesAgain() throws Exception {
        try (LazuliCloud lost = sharedCloud.take()) {
            lost.keepLogs();
            recover(lost, writeAndKill(lost));
            lost.deleteLogs();
        }
    }

    private void recover(LazuliCloud lost, ChangeCursor cursor) throws IOException, InterruptedException {
        Path old = lost.data();
        Path survivor = old.resolve("node-3");
        Path target = root.resolve("new");
        Map<Path, String> before = digests(survivor);

        String report = launch(lost, 0, "recover", "--from", survivor.toString(), "--to", target.toString());
        assertTrue(report.contains("Nothing was written") && report.contains("replicas found: 1 of 3"), report);
        assertFalse(Files.exists(target));
        long begin = System.nanoTime();
        System.out.println(launch(lost, 0, "recover", "--from", survivor.toString(), "--to", target.toString(), "--confirm"));
        long recoverMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
        assertEquals(before, digests(survivor));

        try (LazuliCloud cloud = new LazuliCloud(target, 1, sharedCloud.nodeOptions())) {
            cloud.keepLogs();
            cloud.up();
            long servesMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
            Set<String> found = read(cloud.connectionString("node-1"));
            System.out.printf("acknowledged %d, of them found %d, found in all %d; recovered in %d ms, serves after %d ms%n",
                    acknowledged.size(), acknowledged.stream().filter(found::contains).count(), found.size(), recoverMillis,
                    servesMillis);
            assertEquals(Set.of(), missing(found));
            cursor.assertIsOfOtherHistoryIn(cloud);
            try (RawHub hub = new RawHub(cloud.workflowEndpoint("node-1"), "recovered")) {
                hub.answer(hub.work().next(), RawHub.end("after the recovery"));
                assertEquals("after the recovery", hub.finished("one").getOutput().getValue());
            }
            assertTrue(launch(lost, 1, "recover", "--from", target.resolve("node-1").toString()).contains("a node runs in"));
            assertRefused(old.resolve("node-2"), cloud);

            cloud.growTo(3);
            cloud.awaitWhole(PATIENCE_MILLIS);
            cloud.awaitBlobsWhole(PATIENCE_MILLIS);
            cloud.stop("node-1");
            // What the new nodes serve they can only have from the recovered snapshot.
            write(new Clients(cloud.connectionString("node-2")), -1);
            assertEquals(Set.of(), missing(read(cloud.connectionString("node-2"))));
        }
    }

    /** Returns a cursor from before the writes. */
    private ChangeCursor writeAndKill(LazuliCloud cloud) throws InterruptedException {
        Clients clients = new Clients(cloud.connectionString("node-3"));
        for (int item = 0; item < ITEMS; item++) {
            clients.queue(item).create();
            clients.table(item).createTable();
            clients.container(item).create();
        }
        ChangeCursor cursor = ChangeCursor.now(cloud, "item0");
        IntStream.range(0, ROUNDS).forEach(number -> write(clients, number));
        cloud.awaitBlobsWhole(PATIENCE_MILLIS);
        // From here on each acknowledged write needs node-3, and with it all that came before in its group.
        cloud.kill("node-1");
        try (RawHub hub = new RawHub(cloud.workflowEndpoint("node-3"), "recovered")) {
            hub.start("one", "flow");
        }
        AtomicBoolean killed = new AtomicBoolean();
        Thread load = Thread.ofPlatform().daemon().start(() -> {
            for (int number = ROUNDS; !killed.get(); number++) {
                try {
                    write(clients, number);
                } catch (RuntimeException notAcknowledged) {
                    System.out.println("round " + number + " failed: " + notAcknowledged);
                }
            }
        });
        Await.until("the load goes on", () -> acknowledged.size() >= 2 * ROUNDS * ITEMS * 3);
        cloud.kill("node-2");
        cloud.kill("node-3");
        killed.set(true);
        load.interrupt();
        load.join();
        return cursor;
    }

    private void write(Clients clients, int number) {
        for (int item = 0; item < ITEMS; item++) {
            clients.queue(item).sendMessage(Integer.toString(number));
            acknowledged.add("message/" + item + "/" + number);
            clients.table(item).upsertEntity(new TableEntity("key", Integer.toString(number)));
            acknowledged.add("entity/" + item + "/" + number);
            clients.container(item).getBlobClient(Integer.toString(number)).upload(BinaryData.fromBytes(content(number)), true);
            acknowledged.add("blob/" + item + "/" + number);
        }
    }

    private static Set<String> read(String connectionString) {
        Clients clients = new Clients(connectionString);
        Set<String> found = new TreeSet<>();
        IntStream.range(0, ITEMS).forEach(item -> {
            List<QueueMessageItem> received = new ArrayList<>();
            int known = -1;
            while (received.size() > known) {
                known = received.size();
                clients.queue(item).receiveMessages(32, Duration.ofHours(1), null, null).forEach(received::add);
            }
            for (QueueMessageItem message : received) {
                found.add("message/" + item + "/" + message.getBody());
                clients.queue(item).updateMessage(message.getMessageId(), message.getPopReceipt(), null, Duration.ZERO);
            }
            clients.table(item).listEntities().forEach(entity -> found.add("entity/" + item + "/" + entity.getRowKey()));
            clients.container(item).listBlobs().forEach(blob -> {
                assertArrayEquals(content(Integer.parseInt(blob.getName())),
                        clients.container(item).getBlobClient(blob.getName()).downloadContent().toBytes());
                found.add("blob/" + item + "/" + blob.getName());
            });
        });
        return found;
    }

    private Set<String> missing(Set<String> found) {
        Set<String> missing = new TreeSet<>(acknowledged);
        missing.removeAll(found);
        return missing;
    }

    /** Short ones in rows, others in one or two chunks. */
    private static byte[] content(int number) {
        Random random = new Random(number);
        byte[] bytes = new byte[number % 2 == 0 ? 100 : random.nextInt(MAX_BLOB_BYTES)];
        random.nextBytes(bytes);
        return bytes;
    }

    /** The recovered node has the addresses of the old first one, which the old second one calls. */
    private void assertRefused(Path oldNode, LazuliCloud cloud) throws IOException, InterruptedException {
        Process process = cloud.byHand("node", "--config", oldNode.resolve("node.conf").toString())
                .redirectOutput(root.resolve("old-node.out").toFile()).start();
        try {
            Path log = cloud.data().resolve("node-1/log/node.log");
            Await.until("the Raft port refuses it", () -> text(log).contains("a node of another cloud"));
            Await.until("the cluster port refuses it", () -> text(log).contains("addressed to unknown local address"));
            assertEquals(1, cloud.status().path("nodes").size());
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private String launch(LazuliCloud lost, int status, String... arguments) throws IOException, InterruptedException {
        Path output = root.resolve("command.out");
        int ended = lost.byHand(arguments).redirectOutput(output.toFile()).start().waitFor();
        assertEquals(status, ended, text(output));
        return text(output);
    }

    private static String text(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<Path, String> digests(Path directory) throws IOException {
        Map<Path, String> digests = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                digests.put(file, Files.getLastModifiedTime(file) + (Files.isRegularFile(file) ? " " + FileDigest.of(file) : ""));
            }
        }
        return digests;
    }

    private record Clients(List<QueueClient> queues, List<TableClient> tables, List<BlobContainerClient> containers) {

        Clients(String connection) {
            this(names().map(name -> new QueueClientBuilder()
                            .connectionString(connection).httpClient(HTTP).queueName(name).buildClient()).toList(),
                    names().map(name -> new TableClientBuilder()
                            .connectionString(connection).httpClient(HTTP).tableName(name).buildClient()).toList(),
                    names().map(name -> new BlobContainerClientBuilder()
                            .connectionString(connection).httpClient(HTTP).containerName(name).buildClient()).toList());
        }

        private static Stream<String> names() {
            return IntStream.range(0, ITEMS).mapToObj(item -> "item" + item);
        }

        QueueClient queue(int item) {
            return queues.get(item);
        }

        TableClient table(int item) {
            return tables.get(item);
        }

        BlobContainerClient container(int item) {
            return containers.get(item);
        }
    }
}
