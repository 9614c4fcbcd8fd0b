package io.lazuli.storage.conformance.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.azure.core.util.Context;
import com.azure.data.tables.TableClient;
import com.azure.data.tables.TableServiceClient;
import com.azure.data.tables.TableServiceClientBuilder;
import com.azure.data.tables.models.ListEntitiesOptions;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueClientBuilder;
import com.azure.storage.queue.models.QueueMessageItem;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.security.AccountSas;
import io.lazuli.security.SigningKey;
import io.lazuli.storage.conformance.cloud.LazuliCloud;
import io.lazuli.storage.conformance.fault.ConstantRateClient.Call;
import io.lazuli.storage.conformance.fault.ConstantRateClient.Operation;
import io.lazuli.testsupport.Area;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What clients may rely on that write at a constant rate to two nodes of three, while the third one, which leads, is
 * killed.
 *
 * <p>What versions are compared with: {@code -Dlazuli.fault.requestsPerSecond=400} (100) and
 * {@code -Dlazuli.fault.stableAfter=2s} (6s), which is what clouds have.
 */
@Tag(Area.STORE)
class LeaderLossIT {

    private static final int REQUESTS_PER_SECOND = Integer.getInteger("lazuli.fault.requestsPerSecond", 100);
    /** For so long the others try to reach the lost node before they remove it. */
    private static final String STABLE_AFTER = System.getProperty("lazuli.fault.stableAfter", "6s");
    private static final String OPTIONS = "-Dlazuli.store.max-groups=1 -Dlazuli.cluster.stable-after=" + STABLE_AFTER;
    private static final int WARM_UP_SECONDS = 2;
    private static final int STEADY_SECONDS = 5;
    private static final int RECEIVE_COUNT = 32;
    /** Longer than the queue is read. */
    private static final Duration HIDDEN = Duration.ofHours(1);

    static final String NAME = "orders";
    static final String PATH = "/" + LazuliCloud.ACCOUNT + "/" + NAME;
    static final String SIGNATURE = "?" + AccountSas
            .until(Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS).toString(), "bqt", "sco", "rwdlacup")
            .token(LazuliCloud.ACCOUNT, SigningKey.ofBase64(LazuliCloud.ACCOUNT_KEY));
    static final Map<String, String> HEADERS = Map.of(
            "x-ms-version", "2021-12-02", "Content-Type", "application/json", "Accept", "application/json",
            "Prefer", "return-no-content");

    @Test
    void theOthersLiveOnServeAgainAndHaveAllThatWasAcknowledged() throws InterruptedException {
        try (LazuliCloud cloud = LazuliCloud.start(3, OPTIONS)) {
            cloud.keepLogs();
            JsonNode status = cloud.status();
            String leader = status.path("groups").path(0).path("leader").asText();
            List<JsonNode> others = new ArrayList<>();
            status.path("nodes").forEach(others::add);
            others.removeIf(node -> node.path("id").asText().equals(leader));
            String endpoints = connectionString(others.getFirst());
            QueueClient queue = new QueueClientBuilder().connectionString(endpoints).queueName(NAME).buildClient();
            TableServiceClient tables = new TableServiceClientBuilder().connectionString(endpoints).buildClient();
            Traffic.create(attempt -> queue.createIfNotExists());
            Traffic.create(attempt -> tables.createTableIfNotExists(NAME));

            List<Operation> operations =
                    others.stream().flatMap(node -> Stream.of(putsAt(node), insertsAt(node))).toList();
            int successesPerSecond = REQUESTS_PER_SECOND / operations.size();
            ConstantRateClient.Report report;
            try (ConstantRateClient client = new ConstantRateClient(REQUESTS_PER_SECOND, operations)) {
                client.awaitSuccesses(WARM_UP_SECONDS * successesPerSecond);
                client.forgetGaps();
                cloud.kill(leader);
                client.awaitSuccesses(STEADY_SECONDS * successesPerSecond);
                report = client.finish();
                System.out.printf(Locale.ROOT, "%s, longest gap %.1f s%n", report, client.longestGapSeconds());
            }
            assertEquals(lives(leader, status), lives(leader, cloud.status()), "a process or actor system has ended");
            BitSet lost = report.acknowledged();
            lost.andNot(stored(queue, tables.getTableClient(NAME)));
            assertEquals(new BitSet(), lost, "acknowledged and lost");
            if (!Boolean.getBoolean("lazuli.fault.keepLogs")) {
                cloud.deleteLogs();
            }
        }
    }

    /** Of all nodes but the leader: the process, and the start of its actor system. */
    private static Map<String, String> lives(String leader, JsonNode status) {
        Map<String, String> lives = new TreeMap<>();
        status.path("nodes").forEach(node ->
                lives.put(node.path("id").asText(), node.path("pid") + " " + node.path("startedAtMillis")));
        lives.remove(leader);
        return lives;
    }

    static Operation putsAt(JsonNode node) {
        String url = node.at("/endpoints/queue").asText() + PATH + "/messages" + SIGNATURE;
        return new Operation("queue", "put", number ->
                Call.post(url, HEADERS, "<QueueMessage><MessageText>" + number + "</MessageText></QueueMessage>"));
    }

    static Operation insertsAt(JsonNode node) {
        String url = node.at("/endpoints/table").asText() + PATH + SIGNATURE;
        return new Operation("table", "insert", number ->
                Call.post(url, HEADERS, "{\"PartitionKey\":\"p\",\"RowKey\":\"" + number + "\"}"));
    }

    private static String connectionString(JsonNode node) {
        return "DefaultEndpointsProtocol=http"
                + ";AccountName=" + LazuliCloud.ACCOUNT + ";AccountKey=" + LazuliCloud.ACCOUNT_KEY
                + ";QueueEndpoint=" + node.at("/endpoints/queue").asText() + "/" + LazuliCloud.ACCOUNT
                + ";TableEndpoint=" + node.at("/endpoints/table").asText() + "/" + LazuliCloud.ACCOUNT + ";";
    }

    static BitSet stored(QueueClient queue, TableClient table) {
        BitSet found = new BitSet();
        List<QueueMessageItem> messages;
        do {
            messages = queue.receiveMessages(RECEIVE_COUNT, HIDDEN, null, Context.NONE).stream().toList();
            for (QueueMessageItem message : messages) {
                int number = Integer.parseInt(message.getBody().toString());
                assertFalse(found.get(number), "put twice, though a client sends each message once: " + number);
                found.set(number);
            }
        } while (!messages.isEmpty());
        table.listEntities(new ListEntitiesOptions().setSelect(List.of("RowKey")), null, null)
                .forEach(entity -> found.set(Integer.parseInt(entity.getProperty("RowKey").toString())));
        return found;
    }
}
