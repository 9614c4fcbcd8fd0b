package io.lazuli.systemtest.store;

import static io.lazuli.systemtest.load.NumberedOrders.NAME;
import static io.lazuli.systemtest.load.NumberedOrders.insertsAt;
import static io.lazuli.systemtest.load.NumberedOrders.putsAt;
import static io.lazuli.systemtest.load.NumberedOrders.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.azure.data.tables.TableServiceClient;
import com.azure.data.tables.TableServiceClientBuilder;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueClientBuilder;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.systemtest.load.ConstantRateClient;
import io.lazuli.systemtest.load.ConstantRateClient.Operation;
import io.lazuli.systemtest.load.Traffic;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * What clients may rely on that write at a constant rate to two nodes of three, while the third one, which leads, is
 * killed.
 *
 * <p>What versions are compared with: {@code -Dlazuli.fault.requestsPerSecond=400} (100) and
 * {@code -Dlazuli.fault.stableAfter=2s} (6s), which is what clouds have.
 */
@Tag(Area.STORE)
@Isolated("Its requests load the machine.")
class LeaderLossIT {

    private static final int REQUESTS_PER_SECOND = Integer.getInteger("lazuli.fault.requestsPerSecond", 100);
    /** For so long the others try to reach the lost node before they remove it. */
    private static final String STABLE_AFTER = System.getProperty("lazuli.fault.stableAfter", "6s");
    private static final String OPTIONS = "-Dlazuli.store.max-groups=1 -Dlazuli.cluster.stable-after=" + STABLE_AFTER;
    private static final int WARM_UP_SECONDS = 2;
    private static final int STEADY_SECONDS = 5;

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

    private static String connectionString(JsonNode node) {
        return "DefaultEndpointsProtocol=http"
                + ";AccountName=" + LazuliCloud.ACCOUNT + ";AccountKey=" + LazuliCloud.ACCOUNT_KEY
                + ";QueueEndpoint=" + node.at("/endpoints/queue").asText() + "/" + LazuliCloud.ACCOUNT
                + ";TableEndpoint=" + node.at("/endpoints/table").asText() + "/" + LazuliCloud.ACCOUNT + ";";
    }
}
