package io.lazuli.systemtest.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.azure.core.http.HttpClient;
import com.azure.core.http.jdk.httpclient.JdkHttpClientBuilder;
import com.azure.data.tables.TableServiceClientBuilder;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueClientBuilder;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.storage.store.StoreStatus;
import io.lazuli.systemtest.load.Traffic;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.TestCloud;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.TestSeed;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes with the default number of Raft groups. */
@Tag(Area.SPREAD)
class SharedWorkIT {

    private static final int NODES = LongForm.choose(4, 5);
    /** A node that is short of CPU time does not count as dead. */
    private static final String OPTIONS = "-Dlazuli.store.max-groups=auto -Dlazuli.cluster.acceptable-pause=10s";
    private static final int REQUESTS_PER_SECOND = 3;
    private static final HttpClient HTTP = new JdkHttpClientBuilder().build();

    private final List<String> accounts = IntStream.range(0, 3 * NODES).mapToObj(number -> "team" + number).toList();

    @Test
    void anAddedNodeLeadsAGroupAndGetsItsShareOfNewAccounts(@TempDir Path files) throws Exception {
        String backup = files.resolve("backup").toString();
        try (LazuliCloud cloud = LazuliCloud.start(3, OPTIONS)) {
            cloud.keepLogs();
            growWithoutAFailedRequest(cloud);
            accounts.forEach(account -> createOneOfEachKind(cloud, account));
            for (String kind : List.of("queues", "tables", "containers")) {
                JsonNode ranges = cloud.asked("/partitions?kind=" + kind).orElseThrow().path("ranges");
                assertEquals(NODES, ranges.valueStream().filter(range -> accounts.contains(range.path("account").asText()))
                        .map(range -> range.path("group")).distinct().count(), () -> kind + ": " + ranges);
            }

            cloud.kill("node-1");
            cloud.awaitWhole();
            awaitEachLeadsOne(cloud);
            cloud.command("backup", backup);
            cloud.deleteLogs();
        }
        try (Cloud restored = TestCloud.start(1)) {
            restored.command("restore", backup);
            for (String account : accounts) {
                assertEquals(account, queue(connectionString(restored, account)).peekMessage().getBody().toString());
            }
        }
    }

    @Test
    void aNodeWithAHigherLimitThanItsCloudBecomesReady() {
        try (LazuliCloud cloud = LazuliCloud.start(1, "-Dlazuli.store.max-groups=1")) {
            cloud.command(Map.of("LAZULI_NODE_OPTS", "-XX:TieredStopAtLevel=1 -Dlazuli.store.max-groups=64"), "up", "--nodes=2");
            Await.until("node-2 is ready", () -> cloud.admin("node-2").readiness().ready());
        }
    }

    private static void growWithoutAFailedRequest(LazuliCloud cloud) throws Exception {
        try (RatedBlobs load = new RatedBlobs(cloud, cloud.nodeIds(), TestSeed.get())) {
            load.write(cloud.nodeIds().size());
            load.start(REQUESTS_PER_SECOND, REQUESTS_PER_SECOND);
            cloud.growTo(NODES);
            awaitEachLeadsOne(cloud);
            load.stop();
            System.out.println("while the cloud grew: " + load);
            assertEquals(List.of(), load.failures());
            assertEquals(List.of(), load.wrongAnswers());
        }
    }

    private static void awaitEachLeadsOne(Cloud cloud) {
        cloud.awaitStatus("each node leads one group and has its share of the replicas", status -> {
            JsonNode groups = status.path("groups");
            return Cloud.isWhole(status, NODES, NODES)
                    && groups.findValuesAsText("leader").stream().sorted().toList().equals(cloud.nodeIds())
                    && cloud.nodeIds().stream().allMatch(id -> Collections.frequency(groups.findValuesAsText("node"), id) >= 3)
                    && groups.valueStream().allMatch(group ->
                            group.path("replicas").size() == StoreStatus.wantedReplicas(group.path("group").asInt(), NODES));
        });
    }

    private static void createOneOfEachKind(Cloud cloud, String account) {
        cloud.command("account", "create", account);
        String connection = connectionString(cloud, account);
        Traffic.create(attempt -> queue(connection).createIfNotExists());
        queue(connection).sendMessage(account);
        new TableServiceClientBuilder().connectionString(connection).httpClient(HTTP).buildClient()
                .createTableIfNotExists("data");
        new BlobServiceClientBuilder().connectionString(connection).httpClient(HTTP).buildClient()
                .createBlobContainerIfNotExists("data");
    }

    private static String connectionString(Cloud cloud, String account) {
        return cloud.command("account", "connection-string", account).text().strip();
    }

    private static QueueClient queue(String connection) {
        return new QueueClientBuilder().connectionString(connection).queueName("data").httpClient(HTTP).buildClient();
    }
}
