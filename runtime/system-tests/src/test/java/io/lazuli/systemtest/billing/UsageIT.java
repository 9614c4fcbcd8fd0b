package io.lazuli.systemtest.billing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.data.tables.TableServiceClient;
import com.azure.data.tables.TableServiceClientBuilder;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueClientBuilder;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.systemtest.load.ConstantRateClient;
import io.lazuli.systemtest.load.ConstantRateClient.Call;
import io.lazuli.systemtest.load.ConstantRateClient.Operation;
import io.lazuli.systemtest.load.NumberedOrders;
import io.lazuli.systemtest.load.Traffic;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.process.Clouds;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The meter beside a client's own count, while ranges split and nodes are killed in turn. {@code -Dlazuli.usage.kills}
 * says how often: once in the short form, three times in the long one.
 */
@Tag(Area.STORAGE)
class UsageIT {

    private static final int KILLS = Integer.getInteger("lazuli.usage.kills", LongForm.choose(1, 3));
    private static final int REQUESTS_PER_SECOND = LongForm.choose(48, 96);
    private static final int SUCCESSES_BETWEEN_KILLS = LongForm.choose(10, 50);
    private static final String[] SETTINGS =
            {"lazuli.cluster.stable-after=6s", "lazuli.partition.table-directory.split-bytes=64KiB"};
    /** The short form has few rows, and they must fill more than one range. */
    private static final int PADDING_CHARS = LongForm.choose(4_000, 0);
    private static final String NAME = NumberedOrders.NAME;

    @Test
    void writesAreCountedExactlyAndReadsNeverTwice() throws InterruptedException, IOException {
        try (Cloud cloud = Clouds.start(3, SETTINGS)) {
            cloud.keepLogs();
            String connection = cloud.connectionString(cloud.nodeIds().getFirst());
            QueueClient queue = new QueueClientBuilder().connectionString(connection).queueName(NAME).buildClient();
            TableServiceClient tables = new TableServiceClientBuilder().connectionString(connection).buildClient();
            BlobContainerClient container =
                    new BlobServiceClientBuilder().connectionString(connection).buildClient().getBlobContainerClient(NAME);
            Traffic.create(attempt -> queue.createIfNotExists());
            Traffic.create(attempt -> tables.createTableIfNotExists(NAME));
            Traffic.create(attempt -> container.createIfNotExists());
            Map<String, Long> before = transactions(cloud);

            ConstantRateClient.Report report = loadWithKills(cloud);

            Map<String, Long> stored = Map.of(
                    "queue", (long) queue.getProperties().getApproximateMessagesCount(),
                    "table", tables.getTableClient(NAME).listEntities().stream().count(),
                    "blob", container.listBlobs().stream().count());
            System.out.println(report + "\nranges: " + cloud.ranges().findValues("partition"));
            Map<String, Long> after = transactions(cloud);
            Map<String, Long> metered = new HashMap<>();
            stored.forEach((service, found) -> {
                metered.put(service, after.get(service + " write") - before.getOrDefault(service + " write", 0L));
                System.out.printf("%s: %d writes acknowledged, %d failed, %d found, %d metered%n",
                        service, count(report, service, true), count(report, service, false), found, metered.get(service));
            });
            long reads = after.get("blob read");
            long answered = count(report, "read", true);
            System.out.printf("%d reads answered, %d metered%n", answered, reads);
            assertEquals(stored, metered);
            assertTrue(reads <= answered, "reads were counted twice");
            cloud.deleteLogs();
        }
    }

    private static ConstantRateClient.Report loadWithKills(Cloud cloud) throws InterruptedException {
        List<Operation> operations = new ArrayList<>();
        cloud.status().path("nodes").forEach(node -> operations.addAll(operationsAt(node)));
        try (ConstantRateClient client = new ConstantRateClient(REQUESTS_PER_SECOND, operations)) {
            client.awaitSuccesses(2 * SUCCESSES_BETWEEN_KILLS);
            for (int kill = 0; kill < KILLS; kill++) {
                cloud.kill(cloud.nodeIds().get(kill % cloud.nodeIds().size()));
                cloud.awaitWhole();
                client.awaitSuccesses(SUCCESSES_BETWEEN_KILLS);
            }
            Await.until("the table has split", () -> cloud.ranges().findValues("partition").size() > 1);
            return client.finish();
        }
    }

    /** Each write makes something of its own, so that it can be looked up. */
    private static List<Operation> operationsAt(JsonNode node) {
        String container = node.at("/endpoints/blob").asText() + NumberedOrders.PATH;
        String table = node.at("/endpoints/table").asText() + NumberedOrders.PATH + NumberedOrders.SIGNATURE;
        Map<String, String> headers = Map.of("x-ms-version", "2021-12-02", "x-ms-blob-type", "BlockBlob");
        return List.of(
                NumberedOrders.putsAt(node),
                new Operation("table", "insert", number -> Call.post(table, NumberedOrders.HEADERS,
                        "{\"PartitionKey\":\"" + number + "\",\"RowKey\":\"" + "r".repeat(200)
                                + "\",\"Padding\":\"" + "p".repeat(PADDING_CHARS) + "\"}")),
                new Operation("blob", "put", number -> new Call(
                        HttpMethod.PUT, container + "/" + number + NumberedOrders.SIGNATURE, headers, "content", answer -> { })),
                new Operation("read", "get", number -> new Call(
                        HttpMethod.GET, container + NumberedOrders.SIGNATURE + "&restype=container", headers, "",
                        answer -> { })));
    }

    private static long count(ConstantRateClient.Report report, String service, boolean succeeded) {
        return report.requests().stream()
                .filter(request -> request.operation().service().equals(service) && (request.refusal() == null) == succeeded)
                .count();
    }

    private static Map<String, Long> transactions(Cloud cloud) throws IOException {
        Map<String, Long> counts = new HashMap<>();
        for (JsonNode line : new ObjectMapper().readTree(cloud.command("usage", "--json").text()).path("lines")) {
            if (line.path("meter").asText().equals("transactions")) {
                counts.put(line.path("resource").asText() + " " + line.path("variant").asText(), line.path("quantity").asLong());
            }
        }
        return counts;
    }
}
